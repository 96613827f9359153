package io.gossamer.tracing.alerts;

import java.util.stream.IntStream;

/**
 * The bad requests of one service in each step of the window, newest first. It finds the current run of trouble: what came after the
 * latest recovery, from the step at which the share most probably rose.
 */
final class BadShare {
    /** The requests of the newest steps, and the share of them that are bad. */
    record Counts(double share, double total, int steps) {}

    private final double[] bad;
    private final double[] total;

    /** Spans per counted request. Only spans are evidence. */
    private final double sampled;

    /** The number of steps since the latest recovery, or of the whole window. */
    private final int relevant;

    /** The oldest and newest bad step of the current run; -1 without one. */
    private int first = -1;

    private int last = -1;

    /** @param limit the share above which the service is in trouble */
    BadShare(double[] bad, double[] total, double sampled, double limit) {
        this.bad = bad;
        this.total = total;
        this.sampled = sampled;
        relevant = stepsSinceRecovery(limit);
        double best = -1;
        for (int step = 0; step < relevant; step++) {
            if (bad[step] > 0) {
                last = last < 0 ? step : last;
                double background = Math.min(limit, share(0, relevant)) / 2;
                double surprise = Surprise.over(share(0, step + 1), sum(total, 0, step + 1), background);
                if (surprise >= best) {
                    best = surprise;
                    first = step;
                }
            }
        }
    }

    private int stepsSinceRecovery(double limit) {
        int found = bad.length;
        double best = SymptomLimits.RECOVERY_SURPRISE;
        for (int split = SymptomLimits.RECOVERY_STEPS; split < bad.length; split++) {
            double since = share(0, split);
            double before = share(split, bad.length);
            if (bad[split] > 0 && since <= limit / 2 && since <= before / SymptomLimits.UNUSUAL_FACTOR) {
                double surprise = Surprise.between(
                        before, sampled * sum(total, split, bad.length), since, sampled * sum(total, 0, split));
                if (surprise > best) {
                    best = surprise;
                    found = split;
                }
            }
        }
        return found;
    }

    Counts window() {
        return new Counts(share(), total(), relevant);
    }

    Counts run() {
        return new Counts(runShare(), runTotal(), runSteps());
    }

    /** The share in the window, or since the recovery if there was one. */
    double share() {
        return share(0, relevant);
    }

    double total() {
        return sum(total, 0, relevant);
    }

    /** For how many steps the service is known to have been as it is now. */
    int steadySteps() {
        return relevant < bad.length ? relevant : last < 0 ? bad.length : last;
    }

    /** The number of steps since the current run began, including its first. */
    int runSteps() {
        return first < 0 ? relevant : first + 1;
    }

    double runShare() {
        return share(0, runSteps());
    }

    double runTotal() {
        return sum(total, 0, runSteps());
    }

    /** The number of spans of bad requests in the current run. */
    double runEvidence() {
        return sampled * sum(bad, 0, runSteps());
    }

    /** Whether the run has lasted this many steps, with enough bad requests and a fair part of them in each third of its time. */
    boolean hasLasted(int steps) {
        int length = first - last + 1;
        if (first < 0 || length < steps || runEvidence() < SymptomLimits.BAD_MIN) {
            return false;
        }
        // A run that began with a burst may still have lasted since.
        return (isSpread(last, length) && !hasPause(last, length)) || (isSpread(last, steps) && !hasPause(last, steps));
    }

    /** Whether so many requests in a row went well that the trouble must have stopped, as between the restarts of a rolling deploy. */
    private boolean hasPause(int from, int length) {
        int pause = SymptomLimits.RECOVERY_STEPS + 1;
        double share = share(from, from + length);
        return IntStream.rangeClosed(from, from + length - pause)
                .anyMatch(start -> sum(bad, start, start + pause) == 0
                        && share * sampled * sum(total, start, start + pause) >= SymptomLimits.BAD_MIN);
    }

    private boolean isSpread(int from, int length) {
        double whole = share(from, from + length);
        return IntStream.range(0, 3).allMatch(third -> {
            int start = from + third * length / 3;
            int end = from + (third + 1) * length / 3;
            return sum(bad, start, end) > 0
                    ? share(start, end) >= whole / 4
                    : third == 1 && sum(total, start, end) == 0;
        });
    }

    double surpriseOver(double limit) {
        return Surprise.over(runShare(), sampled * runTotal(), limit);
    }

    /** How far the run lies above the usual share, if it is many times that; otherwise 0. */
    double surpriseOver(double usualBad, double usualCount) {
        double usual = usualBad / Math.max(1, usualCount);
        return runShare() < SymptomLimits.UNUSUAL_FACTOR * usual
                ? 0
                : Surprise.between(runShare(), sampled * runTotal(), usual, usualCount);
    }

    private double share(int from, int to) {
        double all = sum(total, from, to);
        return all <= 0 ? 0 : Math.min(1, sum(bad, from, to) / all);
    }

    private static double sum(double[] values, int from, int to) {
        double sum = 0;
        for (int i = from; i < to; i++) {
            sum += values[i];
        }
        return sum;
    }
}
