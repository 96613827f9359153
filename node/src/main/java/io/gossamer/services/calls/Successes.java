package io.gossamer.services.calls;

/** The rate of one pair's or one operation's successes, and whether it has dropped beyond chance and beyond its habit. */
final class Successes {
    /** The recent counts fade within this time. */
    static final double RECENT_MILLIS = CallLimits.RECENT_MILLIS;

    private static final double LOST_SHARE_MIN = 0.25;

    /** In standard deviations. */
    private static final double SURPRISE = 3;

    /** A silence is a drop if this many successes were expected in it. */
    private static final double EXPECTED_MIN = 7;

    /** A drop that ends within this time, without errors, shows how the traffic comes and goes. */
    private static final long ORDINARY_DROP_MILLIS_MAX = 60_000;

    /** One error may cost all calls of a transaction, but is not taken to cost more than this. */
    private static final double CALLS_PER_ERROR_MAX = 10;

    /** A drop that stays below this share for a while is a lower rate, and not the beginning of a stop. */
    private static final double PLATEAU_SHARE_MAX = 0.6;

    /** A steady rate that grows by this factor has a peak, such as a storm of retries. It ends at half of that growth. */
    private static final double PEAK_FACTOR = 3;

    private static final double HABIT_MILLIS = 3_600_000;

    private double usualPerMilli;
    private double learnedMillis;
    private double recent;
    private double recentErrors;
    private double recentMillis;
    private double watchedShare = 1;
    private double expectedSinceLast;
    private double ordinaryDropMillis;
    private double ordinaryLostShare;
    private long dropMillis;
    private double deepestLostShare;
    private double unconfirmedMillis;
    /** For how long the drop has stayed shallow, and its age when it last had for a while. */
    private long shallowMillis;

    private long plateauAgeMillis;
    /** The calls that drops have cost, which a backlog may make up for. */
    private double owed;

    private long catchingUpMillis;
    private long peakMillis;
    private long endedDropMillis;
    /** Whether the drop is known to be trouble, although its errors are not among this one's. */
    private boolean troubled;

    /** When errors were last seen in excess, as the age of the drop then; negative before it. */
    private long errorsAgeMillis = Long.MIN_VALUE / 2;

    private boolean displaced;

    /** The rate just before the latest run of errors, that run's age, and the time since its last error. */
    private double beforeErrorsPerMilli;

    private long errorsForMillis;
    private long withoutErrorsMillis = CallLimits.TOGETHER_MILLIS;

    /** @param excess the window's errors beyond the usual that may be this one's */
    void add(double count, long millis, double watched, int excess) {
        boolean errors = excess > 0;
        if (errors && withoutErrorsMillis >= CallLimits.TOGETHER_MILLIS) {
            beforeErrorsPerMilli = recent / Math.max(1, recentMillis);
            errorsForMillis = 0;
        }
        errorsForMillis += millis;
        withoutErrorsMillis = errors ? 0 : withoutErrorsMillis + millis;
        double fading = Math.exp(-millis / RECENT_MILLIS);
        recent = fading * recent + count;
        recentErrors = fading * recentErrors + excess;
        recentMillis = fading * recentMillis + millis;
        watchedShare = watched;
        unconfirmedMillis = Math.max(0, unconfirmedMillis - millis);
        expectedSinceLast = count > 0 ? 0 : expectedSinceLast + watched * usualPerMilli * millis;
        ordinaryDropMillis *= Math.exp(-millis / HABIT_MILLIS);
        ordinaryLostShare *= Math.exp(-millis / HABIT_MILLIS);
        double expected = usualPerMilli * recentMillis;
        double variance = expected * (0.5 + recentMillis / Math.max(1, learnedMillis)) / watchedShare;
        // A drop goes on until most of the rate is back, so that it does not come and go at the threshold.
        boolean low = expectedSinceLast >= EXPECTED_MIN
                || (dropMillis > 0
                        ? lostShare() >= LOST_SHARE_MIN * 2 / 3
                        : lostShare() >= LOST_SHARE_MIN && expected - recent >= SURPRISE * Math.sqrt(variance));
        boolean high = recent - expected >= SURPRISE * Math.sqrt(variance);
        boolean surge = high && owed > 0;
        peakMillis = recent >= (1 + PEAK_FACTOR) / 2 * expected ? peakMillis + millis : 0;
        boolean peak =
                high && recent >= PEAK_FACTOR * expected && peakMillis < CallLimits.QUIET_ADOPTION_MILLIS && isSteady();
        catchingUpMillis = surge || peak ? CallLimits.TOGETHER_MILLIS : Math.max(0, catchingUpMillis - millis);
        owed = Math.max(
                0, owed * Math.exp(-millis / HABIT_MILLIS) + (surge || areLost() ? usualPerMilli * millis - count : 0));
        shallowMillis = low && lostShare() < PLATEAU_SHARE_MAX ? shallowMillis + millis : 0;
        endedDropMillis = low ? 0 : dropMillis;
        if (!low) {
            plateauAgeMillis = 0;
            boolean ordinary = !displaced && !troubled && dropMillis <= ORDINARY_DROP_MILLIS_MAX;
            ordinaryDropMillis = Math.max(ordinaryDropMillis, ordinary ? (double) dropMillis : 0);
            ordinaryLostShare = Math.max(ordinaryLostShare, ordinary ? deepestLostShare : 0);
            deepestLostShare = 0;
            dropMillis = 0;
            displaced = false;
            troubled = false;
            errorsAgeMillis = errors ? 0 : errorsAgeMillis - millis;
            return;
        }
        dropMillis += millis;
        plateauAgeMillis = shallowMillis >= CallLimits.TOGETHER_MILLIS ? dropMillis : plateauAgeMillis;
        deepestLostShare = Math.max(deepestLostShare, lostShare());
        errorsAgeMillis = errors ? dropMillis : errorsAgeMillis;
        displaced |= dropMillis <= CallLimits.TOGETHER_MILLIS && errorsAgeMillis >= -CallLimits.TOGETHER_MILLIS / 3;
        displaced |= errors && hasVanishedWithErrors();
        displaced &= !hasOutlastedErrors();
    }

    private boolean isSteady() {
        return learnedMillis >= CallLimits.ESTABLISHED_MILLIS
                && usualPerSecond() >= CallLimits.STEADY_PER_SECOND
                && ordinaryLostShare < CallLimits.STOPPED_SHARE;
    }

    /** Errors that ceased while the drop went on were not its reason, and later ones did not begin with it. */
    private boolean hasOutlastedErrors() {
        double missed = watchedShare * lostShare() * usualPerMilli * Math.min(dropMillis, withoutErrorsMillis);
        return withoutErrorsMillis >= CallLimits.TOGETHER_MILLIS
                && lostShare() < CallLimits.NEARLY_ALL
                && missed >= EXPECTED_MIN * CALLS_PER_ERROR_MAX;
    }

    /** Errors may also take the place of what an earlier drop had left. */
    private boolean hasVanishedWithErrors() {
        return errorsForMillis <= CallLimits.TOGETHER_MILLIS
                && recent / Math.max(1, recentMillis) < beforeErrorsPerMilli / 8
                && watchedShare * beforeErrorsPerMilli * errorsForMillis >= 2 * EXPECTED_MIN;
    }

    /** Continues a drop that began before a restart. */
    void resumeDrop(long lastedMillis) {
        dropMillis = lastedMillis;
        owed = usualPerMilli * lastedMillis;
        recentMillis = RECENT_MILLIS;
        unconfirmedMillis = Math.max(RECENT_MILLIS, Math.min(CallLimits.TOGETHER_MILLIS, EXPECTED_MIN / usualPerMilli));
    }

    /** Whether a resumed drop has been watched for long enough to know that it goes on. */
    boolean isConfirmed() {
        return unconfirmedMillis <= 0;
    }

    /** Leaves out the draining of a backlog and the first minutes of a peak, whose end would otherwise be a drop. */
    void learn(double count, long millis) {
        if (catchingUpMillis > 0) {
            return;
        }
        learnedMillis = Math.min(CallLimits.MEMORY_MILLIS, learnedMillis + millis);
        usualPerMilli += (count - usualPerMilli * millis) / learnedMillis;
    }

    /** Takes the present rate as the usual one. */
    void adopt() {
        usualPerMilli = recent / Math.max(1, recentMillis);
        learnedMillis = RECENT_MILLIS;
        expectedSinceLast = 0;
        dropMillis = 0;
        plateauAgeMillis = 0;
        owed = 0;
        displaced = false;
    }

    double usualPerSecond() {
        return 1e3 * usualPerMilli;
    }

    double recentPerSecond() {
        return 1e3 * recent / Math.max(1, recentMillis);
    }

    double lostShare() {
        return usualPerMilli == 0 ? 0 : Math.max(0, 1 - recentPerSecond() / usualPerSecond());
    }

    /** For how long the rate has been low; 0 if it is not. */
    long dropMillis() {
        return dropMillis;
    }

    /** How long the drop lasted that has ended with the latest window; 0 if none has. */
    long endedDropMillis() {
        return endedDropMillis;
    }

    /** Keeps the present drop from becoming a habit, which would delay the alert of a relapse. */
    void markTroubled() {
        troubled = dropMillis > 0;
    }

    /** The drop's age, without the time in which the rate was only lower than usual. */
    long stopMillis() {
        return dropMillis - plateauAgeMillis;
    }

    /** Whether the drop is longer or deeper than the ordinary ones. */
    boolean areLost() {
        return dropMillis > 1.5 * ordinaryDropMillis
                || (dropMillis > 0 && lostShare() > ordinaryLostShare + LOST_SHARE_MIN);
    }

    /** Whether errors began when they were lost, and are about as many as are missing. */
    boolean areDisplaced() {
        double missing = usualPerSecond() - recentPerSecond();
        double errorsPerSecond = 1e3 * recentErrors / RECENT_MILLIS;
        return areLost()
                && displaced
                && errorsPerSecond > 0
                && (lostShare() >= CallLimits.NEARLY_ALL
                        || (errorsPerSecond >= missing / CALLS_PER_ERROR_MAX && errorsPerSecond <= 4 * missing));
    }
}
