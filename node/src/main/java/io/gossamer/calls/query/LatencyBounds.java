package io.gossamer.calls.query;

import io.gossamer.topology.Latencies;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Converts between the narrow buckets of {@link Latencies} and the wide ones of the series. */
final class LatencyBounds {
    private static final double[] SECONDS = {
        0.0001,
        0.00025,
        0.0005,
        0.001,
        0.0025,
        0.005,
        0.01,
        0.025,
        0.05,
        0.1,
        0.25,
        0.5,
        1,
        2.5,
        10,
        30,
        120,
        Double.POSITIVE_INFINITY
    };

    static final int COUNT = SECONDS.length;

    /** For each narrow bucket, the wide one that holds its middle. */
    private static final int[] WIDE = IntStream.range(0, Latencies.BUCKETS)
            .map(narrow -> indexOf(Latencies.middleMillis(narrow) / 1e3))
            .toArray();

    private LatencyBounds() {}

    /** Of the wide bucket that holds a duration. */
    static int indexOf(double seconds) {
        int found = Arrays.binarySearch(SECONDS, seconds);
        return Math.min(COUNT - 1, found < 0 ? -found - 1 : found);
    }

    static ClassicHistogramBuckets widen(double[] narrow) {
        long[] counts = new long[COUNT];
        for (int bucket = 0; bucket < narrow.length; bucket++) {
            counts[WIDE[bucket]] += Math.round(narrow[bucket]);
        }
        return ClassicHistogramBuckets.of(SECONDS, counts);
    }

    /** Spreads each wide bucket evenly over its narrow ones. What exceeds the last bound counts just above it. */
    static void spread(double[] cumulative, double[] narrow) {
        for (int first = 0, end = 0; first < narrow.length; first = end) {
            int wide = WIDE[first];
            while (end < narrow.length && WIDE[end] == wide) {
                end++;
            }
            double count = Math.max(0, cumulative[wide] - (wide == 0 ? 0 : cumulative[wide - 1]));
            int width = wide == COUNT - 1 ? 1 : end - first;
            for (int bucket = first; bucket < first + width; bucket++) {
                narrow[bucket] += count / width;
            }
        }
    }
}
