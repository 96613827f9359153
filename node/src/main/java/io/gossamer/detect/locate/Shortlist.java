package io.gossamer.detect.locate;

import io.gossamer.detect.locate.Tomography.Candidate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The candidates worth showing to the neural network, each with its input features. Training and inference both use it. */
public final class Shortlist {
    public static final int FEATURES = 22;
    private static final int BY_OWN_SCORE = 12;
    private static final int BY_RESIDUAL_SCORE = 4;
    /** A blamed component with at least this Jaccard index competes with a candidate instead of coexisting with it. */
    static final double RIVAL_SIMILARITY = 0.2;

    private Shortlist() {}

    /** One candidate. */
    public static final class Entry {
        final Fit fit;
        private final float[] features = new float[FEATURES];

        private Entry(Fit fit, double... values) {
            this.fit = fit;
            for (int i = 0; i < FEATURES; i++) {
                features[i] = (float) values[i];
            }
        }

        public float[] features() {
            return features.clone();
        }
    }

    public static List<Entry> of(Tomography problem) {
        Hypothesis empty = new Hypothesis(problem);
        Hypothesis likely = Hypothesis.mostLikely(problem);
        Set<Candidate> listed = new LinkedHashSet<>();
        for (Fit blamed : likely.blamed()) {
            listed.add(blamed.candidate());
            likely.rivals(blamed, StatisticalLocaliser.RIVALS).forEach(rival -> listed.add(rival.candidate()));
        }
        listed.addAll(top(problem, empty, BY_OWN_SCORE));
        listed.addAll(top(problem, likely, BY_RESIDUAL_SCORE));
        return listed.stream()
                .map(candidate -> entry(problem, empty.fit(candidate), likely))
                .toList();
    }

    private static List<Candidate> top(Tomography problem, Hypothesis given, int count) {
        return problem.candidates.stream()
                .map(given::fit)
                .filter(fit -> fit.ratio() > 0 && fit.score() > -8)
                .sorted(Comparator.comparingDouble(Fit::score).reversed())
                .limit(count)
                .map(Fit::candidate)
                .toList();
    }

    /** Describes a candidate on its own, and in place of the blamed components that it would replace. */
    private static Entry entry(Tomography problem, Fit alone, Hypothesis likely) {
        Candidate candidate = alone.candidate();
        Hypothesis others = new Hypothesis(problem);
        double replacedScore = 0;
        double strongestReplaced = 0;
        double similarity = 0;
        double nested = 0;
        int replaced = 0;
        int siblings = 0;
        for (Fit blamed : likely.blamed()) {
            Candidate other = blamed.candidate();
            if (other.index == candidate.index) {
                continue;
            }
            int overlap = other.overlap(candidate);
            similarity = Math.max(similarity, other.similarity(candidate));
            nested = Math.max(nested, (double) overlap / candidate.through.length);
            siblings += other.component().isSingle() == candidate.component().isSingle() ? 1 : 0;
            if (!likely.blames(candidate)
                    && (other.similarity(candidate) >= RIVAL_SIMILARITY || 2 * overlap > other.through.length)) {
                replaced++;
                replacedScore += blamed.score();
                strongestReplaced = Math.max(strongestReplaced, blamed.score());
            } else {
                others.add(blamed);
            }
        }
        Fit fit = others.fit(candidate);
        double trials = Arrays.stream(candidate.through)
                .map(at -> problem.observations.get(at).trials())
                .average()
                .orElse(0);
        return new Entry(
                fit,
                likely.blames(candidate) ? 1 : 0,
                candidate.component().isSingle() ? 1 : 0,
                candidate.component().isHop() ? 1 : 0,
                fit.plausible() ? 1 : 0,
                squash(fit.score()),
                squash(alone.score()),
                squash(fit.score() - replacedScore),
                squash(fit.score() - strongestReplaced),
                squash(Math.max(0, fit.score()) / (1 + replacedScore) * 10),
                squash(100 * fit.ratio()),
                fit.cleanShare(),
                fit.touchedShare(),
                squash(fit.dispersion()),
                alone.cleanShare(),
                alone.touchedShare(),
                squash(alone.dispersion()),
                similarity,
                nested,
                squash(replaced),
                squash(siblings),
                squash(candidate.through.length),
                squash(trials * fit.ratio()));
    }

    private static double squash(double value) {
        return Math.signum(value) * Math.log1p(Math.abs(value)) / 3;
    }
}
