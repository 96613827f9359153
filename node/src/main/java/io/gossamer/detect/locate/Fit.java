package io.gossamer.detect.locate;

import io.gossamer.aggregate.link.WilsonInterval;
import io.gossamer.detect.locate.Tomography.Candidate;
import java.util.List;

/**
 * How well one more faulty component would explain its paths, under a binomial model.
 *
 * @param ratio the maximum-likelihood share of packets that it affects
 * @param score the gain in log-likelihood minus the candidate's penalty, in nats
 * @param cleanShare the share of its paths that are significantly better than that predicts
 * @param touchedShare paths with a bad packet, relative to the number predicted
 * @param dispersion Pearson's chi-squared per path; about 1 if the model holds
 * @param plausible whether the evidence is spread over its paths evenly enough to blame it
 */
record Fit(
        Candidate candidate,
        double ratio,
        double score,
        double cleanShare,
        double touchedShare,
        double dispersion,
        boolean plausible) {
    private static final double RATIO_MAX = 0.98;
    private static final double CLEAN_SHARE_MAX = 0.05;
    private static final double TOUCHED_SHARE_MIN = 0.6;
    private static final int STEPS = 3;

    /** Fits a candidate on top of {@code expected}, each observation's share of bad packets that is already explained. */
    static Fit of(Candidate candidate, List<Observation> observations, double[] expected) {
        double ratio = ratio(candidate, observations, expected);
        if (ratio <= Observation.BACKGROUND_LOSS) {
            return new Fit(candidate, 0, -candidate.penalty, 0, 0, 0, false);
        }
        double gain = 0;
        double clean = 0;
        double touched = 0;
        double predicted = 0;
        double chiSquared = 0;
        for (int at : candidate.through) {
            Observation path = observations.get(at);
            double share = joined(expected[at], ratio);
            gain += path.bad() * Math.log(share / expected[at]) + (path.trials() - path.bad()) * Math.log(1 - ratio);
            double surplus = path.bad() - share * path.trials();
            chiSquared += surplus * surplus / (path.trials() * share * (1 - share) + 0.1);
            clean += surplus < 0 && WilsonInterval.of(path.bad(), path.trials()).high() < share / 2 ? 1 : 0;
            // Paths that another fault dominates say little about this one.
            if (expected[at] < ratio) {
                predicted += 1 - Math.pow(1 - share, path.trials());
                touched += path.bad() > 0 ? 1 : 0;
            }
        }
        int size = candidate.through.length;
        boolean even = clean <= CLEAN_SHARE_MAX * size
                && predicted >= (candidate.component().isHop() ? 0.9 : Math.min(2, 0.9 * size))
                && touched >= TOUCHED_SHARE_MIN * predicted;
        return new Fit(
                candidate,
                ratio,
                gain - candidate.penalty,
                clean / size,
                touched / Math.max(1, predicted),
                chiSquared / size,
                even || candidate.component().isSingle());
    }

    private static double ratio(Candidate candidate, List<Observation> observations, double[] expected) {
        double ratio = 0;
        // Iteratively reweighted least squares, which converges on the maximum likelihood.
        for (int step = 0; step < STEPS; step++) {
            double surplus = 0;
            double room = 0;
            for (int at : candidate.through) {
                Observation path = observations.get(at);
                double weight = 1 / joined(expected[at], step == 0 ? 0.05 : ratio);
                surplus += weight * (path.bad() - path.trials() * expected[at]);
                room += weight * path.trials() * (1 - expected[at]);
            }
            if (surplus <= 0 || room <= 0) {
                return 0;
            }
            ratio = Math.min(RATIO_MAX, surplus / room);
        }
        return ratio;
    }

    static double joined(double one, double other) {
        return 1 - (1 - one) * (1 - other);
    }
}
