package io.gossamer.promql;

import java.util.Arrays;

/** Arithmetic that aggregations across series and over time share. */
final class Statistics {
    /** Values are multiplied by this before they are added up for a mean, so that the sum cannot overflow. A power of two loses no bits. */
    static final double MEAN_SCALE = 0x1p-32;

    private Statistics() {}

    /** What {@code a + b} loses by rounding (Knuth's TwoSum). */
    static double roundingError(double a, double b) {
        double sum = a + b;
        double part = sum - a;
        return (a - (sum - part)) + (b - part);
    }

    /** The error of an infinite sum is NaN, and is ignored. */
    static double corrected(double sum, double error) {
        return Double.isFinite(error) ? sum + error : sum;
    }

    /** Interpolates between the two nearest ranks, with NaN as the smallest value. Sorts the array, which must not be empty. */
    static double quantile(double quantile, double[] values) {
        if (!(quantile >= 0 && quantile <= 1)) {
            return outOfRange(quantile);
        }
        Arrays.sort(values);
        int size = values.length;
        int numbers = size;
        while (numbers > 0 && Double.isNaN(values[numbers - 1])) {
            numbers--;
        }
        double rank = quantile * (size - 1);
        int lower = (int) rank;
        int upper = Math.min(size - 1, lower + 1);
        double weight = rank - lower;
        // The sort puts NaN last, so the ranks are rotated.
        return values[(lower + numbers) % size] * (1 - weight) + values[(upper + numbers) % size] * weight;
    }

    /** The result for a quantile that is not between 0 and 1. */
    static double outOfRange(double quantile) {
        return quantile < 0 ? Double.NEGATIVE_INFINITY : quantile > 1 ? Double.POSITIVE_INFINITY : Double.NaN;
    }
}
