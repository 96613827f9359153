package io.gossamer.services;

import io.gossamer.proto.ServiceBaseline;

/** Tells whether an operation's 4xx answers are failures: whether they go to clients that it used to serve. Not thread-safe. */
final class Refusals {
    /** The weight of one interval in the usual rates. */
    private static final double RATE_WEIGHT = 0.1;

    /** The recent counts fade within this time. It is long enough that an exporter's missing batch is no drop. */
    private static final double RECENT_MILLIS = 30_000;

    /** The recent counts take this many intervals to fill. */
    private static final int INTERVALS_MIN = 9;

    private static final double DROP_SURPRISE = 3;

    /** The usual gap between successes is that of about this many. */
    private static final int GAPS = 20;

    /** Refusals have the pace of the successes if their gaps differ by at most this factor. */
    private static final double PACE_FACTOR = 2.5;

    /** Requests that come more often arrive in batches, which hide their pace. */
    private static final long QUIET_GAP_MILLIS = 3_000;

    private double gapMillis;
    private int gaps;

    private double successesPerMilli;
    private double refusalsPerMilli;
    private long intervals;

    /** In this interval. */
    private int successes;

    private int refusals;

    private double recentSuccesses;
    private double recentRefusals;
    private long recentMillis;

    private long successMillis;
    private int inARow;
    private long firstRefusalMillis;

    ServiceBaseline.Answers stored() {
        return ServiceBaseline.Answers.newBuilder()
                .setSuccessesPerSecond((float) (1e3 * successesPerMilli))
                .setRefusalsPerSecond((float) (1e3 * refusalsPerMilli))
                .setIntervals(intervals)
                .setGapMillis((float) gapMillis)
                .setGaps(gaps)
                .build();
    }

    void restore(ServiceBaseline.Answers stored, long nowMillis) {
        successesPerMilli = stored.getSuccessesPerSecond() / 1e3;
        refusalsPerMilli = stored.getRefusalsPerSecond() / 1e3;
        intervals = stored.getIntervals();
        gapMillis = stored.getGapMillis();
        gaps = stored.getGaps();
        successMillis = nowMillis;
        recentSuccesses = successesPerMilli * RECENT_MILLIS;
        recentRefusals = refusalsPerMilli * RECENT_MILLIS;
        recentMillis = nowMillis;
    }

    void addSuccess(long atMillis) {
        fade(atMillis);
        successes++;
        recentSuccesses++;
        if (successMillis > 0 && inARow < SymptomLimits.REFUSALS_MIN) {
            gaps = Math.min(GAPS, gaps + 1);
            gapMillis += (Math.max(0, atMillis - successMillis) - gapMillis) / gaps;
        }
        successMillis = Math.max(successMillis, atMillis);
        inARow = 0;
    }

    /** Returns whether the refusal counts as a failure. */
    boolean add(long atMillis) {
        fade(atMillis);
        refusals++;
        recentRefusals++;
        firstRefusalMillis = inARow == 0 ? atMillis : firstRefusalMillis;
        return (++inARow >= SymptomLimits.REFUSALS_MIN
                        && ((atMillis - successMillis) * successesPerMilli >= SymptomLimits.REFUSALS_MIN
                                || keepsPace(atMillis)))
                || displacesSuccesses();
    }

    /** The rate of a quiet operation fades between two requests. Its clients show in refusals that go on at the pace of its successes. */
    private boolean keepsPace(long atMillis) {
        double expected = (atMillis - firstRefusalMillis) / gapMillis;
        return gaps == GAPS
                && gapMillis >= QUIET_GAP_MILLIS
                && expected >= SymptomLimits.REFUSALS_MIN
                && inARow <= PACE_FACTOR * expected
                && atMillis - successMillis <= PACE_FACTOR * inARow * gapMillis;
    }

    private boolean displacesSuccesses() {
        if (intervals < INTERVALS_MIN) {
            return false;
        }
        double expected = successesPerMilli * RECENT_MILLIS;
        double missing = expected - recentSuccesses;
        double added = recentRefusals - refusalsPerMilli * RECENT_MILLIS;
        return missing >= Math.max(SymptomLimits.DISPLACED_SHARE * expected, DROP_SURPRISE * Math.sqrt(expected / 2))
                && added >= Math.max(SymptomLimits.REFUSALS_MIN, missing / 2)
                && added <= 2 * missing;
    }

    /** Fades in whole seconds, which keeps the exponential out of the path of most spans. */
    private void fade(long atMillis) {
        if (recentSuccesses + recentRefusals == 0) {
            recentMillis = atMillis;
        } else if (atMillis - recentMillis >= 1_000) {
            double factor = Math.exp((recentMillis - atMillis) / RECENT_MILLIS);
            recentSuccesses *= factor;
            recentRefusals *= factor;
            recentMillis = atMillis;
        }
    }

    /** Ends an interval. The usual rates stay as they are during trouble, and hardly move while refusals surge. */
    void learn(long intervalMillis, boolean troubled) {
        if (inARow < SymptomLimits.REFUSALS_MIN && !troubled) {
            boolean surging = intervals > 0
                    && refusals >= SymptomLimits.REFUSALS_MIN
                    && refusals > SymptomLimits.UNUSUAL_FACTOR * refusalsPerMilli * intervalMillis;
            // The first intervals are averaged, so that the rates are known soon.
            double weight = Math.max(RATE_WEIGHT, 1.0 / ++intervals);
            successesPerMilli += (surging ? 0 : weight) * ((double) successes / intervalMillis - successesPerMilli);
            refusalsPerMilli +=
                    (surging ? weight / 4 : weight) * ((double) refusals / intervalMillis - refusalsPerMilli);
        }
        successes = 0;
        refusals = 0;
    }
}
