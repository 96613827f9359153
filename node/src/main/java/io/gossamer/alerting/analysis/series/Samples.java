package io.gossamer.alerting.analysis.series;

import java.util.Arrays;

/** The newest values of a series with their times. Age 0 is the newest. */
final class Samples {
    private final long[] times;
    private final double[] values;
    private int next;
    private int size;

    Samples(int capacity) {
        times = new long[capacity];
        values = new double[capacity];
    }

    void add(long time, double value) {
        times[next] = time;
        values[next] = value;
        next = (next + 1) % values.length;
        size = Math.min(size + 1, values.length);
    }

    int size() {
        return size;
    }

    long time(int age) {
        return times[Math.floorMod(next - 1 - age, times.length)];
    }

    double value(int age) {
        return values[Math.floorMod(next - 1 - age, values.length)];
    }

    /** Up to {@code count} values, from {@code age} backwards, in ascending order. */
    double[] sorted(int age, int count) {
        double[] sorted = new double[Math.min(count, size - age)];
        Arrays.setAll(sorted, i -> value(age + i));
        Arrays.sort(sorted);
        return sorted;
    }

    double median(int age, int count) {
        return quantile(sorted(age, count), 0.5);
    }

    static double quantile(double[] sorted, double share) {
        double rank = share * (sorted.length - 1);
        int below = (int) rank;
        return sorted[below] + (rank - below) * (sorted[Math.min(below + 1, sorted.length - 1)] - sorted[below]);
    }
}
