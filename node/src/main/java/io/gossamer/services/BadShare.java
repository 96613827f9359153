package io.gossamer.services;

import java.util.stream.IntStream;

/**
 * A series of bad and total requests, newest first, and its current run of trouble: what came after the latest recovery, from the period
 * in which the share most probably rose.
 */
final class BadShare {
    /** The two resolutions at which requests are tested. */
    enum Scale {
        /** Trouble must outlast a restart (10 s), and a recovery an exporter's batch (8 s). */
        STEPS(1, 6, 8, 4, SymptomLimits.SUSPICION),

        /** One burst touches at most two slots. A recovery discards up to half an hour of evidence, so it needs more of its own. */
        SLOTS(SymptomLimits.STEPS_PER_SLOT, 3, 3, 1, 2 * SymptomLimits.SUSPICION);

        final int steps;
        final int periodsMin;
        final int badMin;
        final int recoveryPeriods;
        final double recoveryNats;

        Scale(int steps, int periodsMin, int badMin, int recoveryPeriods, double recoveryNats) {
            this.steps = steps;
            this.periodsMin = periodsMin;
            this.badMin = badMin;
            this.recoveryPeriods = recoveryPeriods;
            this.recoveryNats = recoveryNats;
        }
    }

    /** A stretch without bad requests is a pause if this many were expected in it. */
    private static final int PAUSE_BAD = 8;

    /** The present is the last 20 s, or as much more as it takes for a share to be known to about a tenth. */
    private static final int PRESENT_PERIODS = 10;

    private static final int PRESENT_SPANS = 40;

    final Scale scale;

    /** Running sums: element i covers the newest i periods. */
    private final double[] bad;

    private final double[] total;
    private final double sampled;
    private final double healthyShare;
    private final double limit;

    /** The number of periods since the latest recovery, or of the whole series. */
    private int relevant;

    /** The oldest and newest bad period of the current run; -1 without one. */
    private int first = -1;

    private int last = -1;

    /**
     * @param sampled spans per counted request; only spans are evidence
     * @param healthyShare a share up to this is no trouble
     */
    BadShare(Scale scale, double[] bad, double[] total, double sampled, double healthyShare, double limit) {
        this.scale = scale;
        this.bad = runningSums(bad);
        this.total = runningSums(total);
        this.sampled = sampled;
        this.healthyShare = healthyShare;
        this.limit = limit;
        relevant = bad.length;
        findRecovery();
        double best = 0;
        for (int period = 0; period < relevant; period++) {
            if (bad[period] > 0) {
                last = last < 0 ? period : last;
                double nats = Surprise.natsOver(share(0, period + 1), total(0, period + 1), healthyShare);
                if (nats > best) {
                    best = nats;
                    first = period;
                }
            }
        }
    }

    /** Follows the excess of bad requests from the oldest period on. What comes after its peak is a recovery once it differs enough. */
    private void findRecovery() {
        int start = relevant;
        int peak = start;
        for (int period = start - 1; period >= 0; period--) {
            double before = share(peak, start);
            double since = share(period, peak);
            if (since > recoveredShare(before)) {
                peak = period;
            } else if (peak - period >= scale.recoveryPeriods
                    && Surprise.natsBetween(before, sampled * total(peak, start), since, sampled * total(period, peak))
                            >= scale.recoveryNats) {
                relevant = peak;
                start = period;
                peak = period;
            } else if (share(period, start) <= healthyShare) {
                start = period;
                peak = period;
            }
        }
    }

    private double recoveredShare(double troubledShare) {
        return Math.max(healthyShare, Math.min(limit, troubledShare / SymptomLimits.UNUSUAL_FACTOR));
    }

    /** Whether the newest periods show that a run of a coarser series is over. */
    boolean refutes(BadShare coarser) {
        double troubled = coarser.share(coarser.last, coarser.runPeriods());
        for (int periods = scale.recoveryPeriods; periods < bad.length; periods++) {
            double share = share(0, periods);
            if (share <= recoveredShare(troubled)
                    && Surprise.natsOver(1 - share, sampled * total(0, periods), Math.max(0.1, 1 - troubled))
                            >= coarser.scale.recoveryNats) {
                return true;
            }
        }
        return false;
    }

    /** The number of periods since the latest recovery, or of the whole series. */
    int periods() {
        return relevant;
    }

    /** For how many periods the service is known to have been as it is now. */
    int steadyPeriods() {
        return relevant < bad.length - 1 || last < 0 ? relevant : last;
    }

    /** The number of periods since the current run began, including its first; 0 without one. */
    int runPeriods() {
        return first + 1;
    }

    /** The periods of the run that follow its latest pause, if the bad requests since then are too many to have paused by chance. */
    int episodePeriods() {
        int start = last + 1;
        for (int period = start; period <= first; period++) {
            if (bad(period, period + 1) > 0) {
                if (period - start >= scale.periodsMin
                        && Surprise.natsBetween(share(0, start), spans(start), 0, sampled * total(start, period))
                                >= 2 * SymptomLimits.SUSPICION) {
                    return start;
                }
                start = period + 1;
            }
        }
        return runPeriods();
    }

    /** The number of periods since the oldest bad one among the newest {@code periods}, or {@code periods} if the series does not show that. */
    int sinceFirstBad(int periods) {
        int since = periods;
        while (periods < bad.length && since > 0 && bad(since - 1, since) == 0) {
            since--;
        }
        return since > 0 ? since : periods;
    }

    /** The steps from the run's first bad request to its last. */
    int spanSteps() {
        return first < 0 ? 0 : (first - last + 1) * scale.steps;
    }

    /** Of the newest period that has requests. */
    double newestShare() {
        return IntStream.range(1, total.length)
                .filter(periods -> total[periods] > 0)
                .mapToDouble(periods -> share(0, periods))
                .findFirst()
                .orElse(0);
    }

    /** The number of the newest periods with requests that are too good to be a part of the trouble just before them. */
    int healthyPeriods() {
        int all = bad.length - 1;
        int empty = 0;
        while (empty < all && total[empty + 1] == 0) {
            empty++;
        }
        for (int good = empty + 2; good < all; good++) {
            for (int end : new int[] {Math.min(all, good + PRESENT_PERIODS), all}) {
                double before = share(good, end);
                double recovered = recoveredShare(before);
                if (share(good, good + 1) > recovered
                        && before > healthyShare
                        && Math.max(share(0, good), share(0, empty + 2)) <= recovered
                        && Surprise.natsBetween(before, sampled * total(good, end), share(0, good), spans(good))
                                >= 3 * SymptomLimits.SUSPICION) {
                    return good - empty;
                }
            }
        }
        return 0;
    }

    /** The number of periods since the latest bad request. */
    int quietPeriods() {
        return (int) IntStream.range(1, bad.length)
                .takeWhile(periods -> bad[periods] == 0)
                .count();
    }

    int presentPeriods() {
        int periods = PRESENT_PERIODS;
        while (periods < bad.length - 1 && spans(periods) < PRESENT_SPANS) {
            periods++;
        }
        return periods;
    }

    /** The share that the newest periods prove. */
    double presentShare() {
        int periods = presentPeriods();
        return spans(periods) < PRESENT_SPANS ? 0 : Surprise.atLeast(share(0, periods), spans(periods));
    }

    double runShare() {
        return share(0, runPeriods());
    }

    double runSpans() {
        return spans(runPeriods());
    }

    /** The spans of the newest periods. */
    double spans(int periods) {
        return sampled * total(0, periods);
    }

    /** The size of the run, as the number of steps of a total outage with as many bad requests. */
    double spoiledSteps() {
        return first < 0 ? 0 : share(last, first + 1) * spanSteps();
    }

    /** Whether the run's latest bad request is still in the window. */
    boolean isFresh() {
        return last * scale.steps < SymptomLimits.WINDOW_STEPS;
    }

    /** Whether the newer half of the run has twice the share of the older half. */
    boolean isGrowing() {
        int middle = (last + runPeriods()) / 2;
        return share(0, middle) > 2 * share(middle, runPeriods());
    }

    /** Whether the run began in the newer half of the series, with a rise that is beyond chance. */
    boolean isSudden() {
        int all = bad.length - 1;
        return first >= 0
                && 2 * runPeriods() <= all
                && Surprise.natsBetween(
                                runShare(), runSpans(), share(runPeriods(), all), sampled * total(runPeriods(), all))
                        >= 2 * SymptomLimits.SUSPICION;
    }

    boolean hasEnoughBad() {
        return sampled * bad(0, runPeriods()) >= scale.badMin;
    }

    /** Whether the run has lasted this many periods, with enough bad requests and a fair part of them in each third of its time. */
    boolean hasLasted(int periods) {
        int length = first - last + 1;
        if (first < 0
                || length < periods
                || !hasEnoughBad()
                || IntStream.rangeClosed(last, first)
                                .filter(period -> bad(period, period + 1) > 0)
                                .count()
                        < 3) {
            return false;
        }
        // A run that began with a burst may still have lasted since.
        return (isSpread(length) && !hasPause(length)) || (isSpread(periods) && !hasPause(periods));
    }

    /** Whether so many requests in a row went well that the trouble must have stopped, as between the restarts of a rolling deploy. */
    private boolean hasPause(int length) {
        int pause = scale.recoveryPeriods + 1;
        double share = share(last, last + length);
        return IntStream.rangeClosed(last, last + length - pause)
                .anyMatch(start ->
                        bad(start, start + pause) == 0 && share * sampled * total(start, start + pause) >= PAUSE_BAD);
    }

    /** Within seconds, two bursts with good requests between them are what a rolling restart causes, however few those are. */
    private boolean isSpread(int length) {
        double whole = share(last, last + length);
        double expected = scale == Scale.STEPS ? 1 : whole;
        return IntStream.range(0, 3).allMatch(third -> {
            int start = last + third * length / 3;
            int end = last + (third + 1) * length / 3;
            return bad(start, end) > 0
                    ? share(start, end) >= whole / 4
                    : third == 1 && expected * sampled * total(start, end) < 2;
        });
    }

    double share(int from, int to) {
        double all = total(from, to);
        return all <= 0 ? 0 : Math.min(1, bad(from, to) / all);
    }

    double total(int from, int to) {
        return total[to] - total[from];
    }

    private double bad(int from, int to) {
        return bad[to] - bad[from];
    }

    private static double[] runningSums(double[] values) {
        double[] sums = new double[values.length + 1];
        for (int i = 0; i < values.length; i++) {
            sums[i + 1] = sums[i] + values[i];
        }
        return sums;
    }
}
