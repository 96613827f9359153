package io.gossamer.services.calls;

/** How many events of one kind are usual for a pair, such as refused connects or slow calls. Twice as many are allowed. */
final class Allowance {
    /** Rare events come in clusters of about this many. */
    private static final double SAVED_MAX = 3;

    private double perMilli;
    private double learnedMillis;
    private double saved;
    private double recentExcess;

    void learn(double count, long millis) {
        learnedMillis = Math.min(CallLimits.MEMORY_MILLIS, learnedMillis + millis);
        perMilli += (count - perMilli * millis) / learnedMillis;
    }

    double usualPerSecond() {
        return 1e3 * perMilli;
    }

    /**
     * Returns how many of a window's events are beyond the allowance.
     *
     * @param activity the pair's traffic as a share of the usual, with which such events may rise
     */
    int excess(long count, long millis, double activity) {
        double available = saved + 2 * perMilli * millis * activity;
        saved = Math.min(SAVED_MAX, Math.max(0, available - count));
        int excess = (int) Math.max(0, Math.ceil(count - available - 0.5));
        recentExcess = recentExcess * Math.exp(-millis / Successes.RECENT_MILLIS) + excess;
        return excess;
    }

    double recentExcessPerSecond() {
        return 1e3 * recentExcess / Successes.RECENT_MILLIS;
    }
}
