package io.gossamer.promql;

import java.util.function.Consumer;

/** Estimates from the cumulative buckets of a classic histogram at one step, with linear interpolation. */
final class ClassicDistribution implements Distribution {
    /** Relative differences between buckets below this come from rounding. */
    private static final double TOLERANCE = 1e-12;

    private final double[] bounds;
    private final double[] counts;
    private final Consumer<String> inform;
    private int size;

    ClassicDistribution(int capacity, Consumer<String> inform) {
        bounds = new double[capacity];
        counts = new double[capacity];
        this.inform = inform;
    }

    /** Bounds must ascend. Buckets with the same bound are added up. */
    void add(double bound, double count) {
        if (size == 0 || bounds[size - 1] != bound) {
            bounds[size++] = bound;
        }
        counts[size - 1] += count;
    }

    boolean isEmpty() {
        return size == 0;
    }

    @Override
    public double quantile(double quantile) {
        if (bounds[size - 1] != Double.POSITIVE_INFINITY) {
            return Double.NaN;
        }
        forceMonotonic();
        if (size < 2 || counts[size - 1] == 0) {
            return Double.NaN;
        }
        double rank = quantile * counts[size - 1];
        int bucket = 0;
        while (bucket < size - 1 && !(counts[bucket] >= rank)) {
            bucket++;
        }
        if (bucket == size - 1) {
            return bounds[size - 2];
        }
        if (bucket == 0 && bounds[0] <= 0) {
            return bounds[0];
        }
        double lower = bucket == 0 ? 0 : bounds[bucket - 1];
        double below = bucket == 0 ? 0 : counts[bucket - 1];
        return lower + (bounds[bucket] - lower) * ((rank - below) / (counts[bucket] - below));
    }

    private void forceMonotonic() {
        for (int i = 1; i < size; i++) {
            boolean rounding =
                    Math.abs(counts[i] - counts[i - 1]) < TOLERANCE * (Math.abs(counts[i]) + Math.abs(counts[i - 1]));
            if (!rounding && counts[i] < counts[i - 1]) {
                inform.accept("input to histogram_quantile needed to be fixed for monotonicity"
                        + " (see https://prometheus.io/docs/prometheus/latest/querying/functions/#histogram_quantile)");
            }
            if (rounding || counts[i] < counts[i - 1]) {
                counts[i] = counts[i - 1];
            }
        }
    }

    @Override
    public double fraction(double lower, double upper) {
        if (bounds[size - 1] != Double.POSITIVE_INFINITY
                || counts[size - 1] == 0
                || Double.isNaN(lower)
                || Double.isNaN(upper)) {
            return Double.NaN;
        }
        return lower >= upper ? 0 : (rank(upper) - rank(lower)) / counts[size - 1];
    }

    /** The number of observations up to a value. Those of an unbounded bucket lie beyond any finite value. */
    private double rank(double value) {
        double total = counts[size - 1];
        double lower = bounds[0] > 0 ? 0 : Double.NEGATIVE_INFINITY;
        double below = 0;
        for (int i = 0; i < size && value > lower; i++) {
            if (value < bounds[i]) {
                double share = Double.isInfinite(lower) ? 1 : (value - lower) / (bounds[i] - lower);
                return Math.min(total, below + share * (counts[i] - below));
            }
            lower = bounds[i];
            below = counts[i];
        }
        return Math.min(total, below);
    }
}
