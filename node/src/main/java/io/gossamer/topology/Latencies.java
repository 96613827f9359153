package io.gossamer.topology;

import io.gossamer.proto.CallDurations;
import java.util.Arrays;

/** A histogram of durations from 16 µs to an hour, with four buckets for each doubling. Not thread-safe. */
public final class Latencies {
    public static final int BUCKETS = 112;

    private static final int PER_DOUBLING = 4;
    private static final double FIRST_MICROS = 16;
    private static final long[] ENDS_MICROS = new long[BUCKETS];

    static {
        Arrays.setAll(ENDS_MICROS, bucket -> Math.round(1e3 * endMillis(bucket)));
    }

    private final float[] counts = new float[BUCKETS];
    private double sumMicros;

    public static Latencies of(CallDurations durations) {
        Latencies latencies = new Latencies();
        latencies.add(durations, 1);
        return latencies;
    }

    /** The durations in a bucket are below this. */
    public static double endMillis(int bucket) {
        return FIRST_MICROS / 1e3 * Math.pow(2, (bucket + 1.0) / PER_DOUBLING);
    }

    /** What stands for the durations in a bucket. It is within 9% of each. */
    public static double middleMillis(int bucket) {
        return FIRST_MICROS / 1e3 * Math.pow(2, (bucket + 0.5) / PER_DOUBLING);
    }

    public static long count(CallDurations durations) {
        return countOver(durations, 0);
    }

    public static long countOver(CallDurations durations, double millis) {
        int first = bucket((long) (1e3 * millis));
        long count = 0;
        for (int i = 0; i < durations.getCountsCount(); i++) {
            count += durations.getFirstBucket() + i >= first ? durations.getCounts(i) : 0;
        }
        return count;
    }

    private static int bucket(long micros) {
        int found = Arrays.binarySearch(ENDS_MICROS, micros);
        return Math.min(BUCKETS - 1, found < 0 ? -found - 1 : found + 1);
    }

    public void add(long micros, int count) {
        counts[bucket(micros)] += count;
        sumMicros += (double) micros * count;
    }

    public void add(CallDurations durations, double weight) {
        int first = Math.max(0, Math.min(BUCKETS, durations.getFirstBucket()));
        for (int i = 0; i < durations.getCountsCount() && first + i < BUCKETS; i++) {
            counts[first + i] += (float) (weight * durations.getCounts(i));
        }
        sumMicros += weight * durations.getSumMicros();
    }

    /** Multiplies all counts, as when old ones fade. */
    public void scale(double factor) {
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            counts[bucket] *= (float) factor;
        }
        sumMicros *= factor;
    }

    public double count() {
        return countOver(0);
    }

    public double countOver(double millis) {
        double count = 0;
        for (int bucket = bucket((long) (1e3 * millis)); bucket < BUCKETS; bucket++) {
            count += counts[bucket];
        }
        return count;
    }

    /** 0 if it is empty. */
    public double quantileMillis(double quantile) {
        double left = quantile * count();
        int last = -1;
        for (int bucket = 0; bucket < BUCKETS && (left > 0 || last < 0); bucket++) {
            left -= counts[bucket];
            last = counts[bucket] > 0 ? bucket : last;
        }
        return last < 0 ? 0 : middleMillis(last);
    }

    public CallDurations toProto() {
        int first = 0;
        int end = BUCKETS;
        while (first < end && Math.round(counts[first]) == 0) {
            first++;
        }
        while (end > first && Math.round(counts[end - 1]) == 0) {
            end--;
        }
        CallDurations.Builder durations = CallDurations.newBuilder()
                .setFirstBucket(first < end ? first : 0)
                .setSumMicros((long) sumMicros);
        for (int bucket = first; bucket < end; bucket++) {
            durations.addCounts(Math.round(counts[bucket]));
        }
        return durations.build();
    }
}
