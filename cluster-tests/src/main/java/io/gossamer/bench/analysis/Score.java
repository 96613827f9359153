package io.gossamer.bench.analysis;

import java.util.Locale;

/** Counts behind precision, recall and F1. */
public record Score(int correct, int reported, int actual) {
    public static final Score ZERO = new Score(0, 0, 0);

    public Score plus(Score other) {
        return new Score(correct + other.correct, reported + other.reported, actual + other.actual);
    }

    public double f1() {
        return 2.0 * correct / Math.max(1, reported + actual);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "F1 %.3f (%d right, %d wrong, %d missed)",
                f1(),
                correct,
                reported - correct,
                actual - correct);
    }
}
