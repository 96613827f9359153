package io.gossamer.telemetry.keep;

import io.gossamer.storage.trace.FairCache;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.Arrays;

/** Recognises unusually slow spans: above the 99th percentile of their operation and at least twice its median. Not thread-safe. */
final class SlowSpans {
    private static final int OPERATIONS_MAX = 4096;
    private static final int SAMPLES_MIN = 50;
    /** At this count all counts are halved, so that a lasting change becomes the new normal. */
    private static final int SAMPLES_MAX = 20_000;

    private static final long SLOW_NANOS_MIN = 5_000_000;
    private static final int BUCKETS_PER_DOUBLING = 4;

    private record Operation(String service, String name, Span.SpanKind kind) {}

    private final FairCache<Operation, Histogram> operations = new FairCache<>(OPERATIONS_MAX);

    Histogram of(String service, String name, Span.SpanKind kind) {
        return operations.computeIfAbsent(service, new Operation(service, name, kind), Histogram::new);
    }

    /** The durations of one operation. */
    static final class Histogram {
        private final int[] counts = new int[40 * BUCKETS_PER_DOUBLING];
        private int total;
        private int lastNormalBucket = Integer.MAX_VALUE;

        /** Records a span and returns whether it was slow compared with those before it. */
        boolean observe(long durationNanos) {
            long micros = Math.max(BUCKETS_PER_DOUBLING, Math.min(durationNanos / 1000, (1L << 40) - 1));
            int exponent = 63 - Long.numberOfLeadingZeros(micros);
            int bucket = exponent * BUCKETS_PER_DOUBLING + (int) (micros >> exponent - 2 & 3);
            boolean slow = bucket > lastNormalBucket && durationNanos >= SLOW_NANOS_MIN;
            add(bucket);
            return slow;
        }

        private void add(int bucket) {
            counts[bucket]++;
            if (++total % SAMPLES_MIN == 0) {
                lastNormalBucket = Math.max(quantile(0.99), quantile(0.5) + BUCKETS_PER_DOUBLING);
            }
            if (total >= SAMPLES_MAX) {
                Arrays.setAll(counts, i -> counts[i] / 2);
                total = Arrays.stream(counts).sum();
            }
        }

        /** Rounds down, so that one cold start among the first samples does not set the threshold. */
        private int quantile(double fraction) {
            int bucket = 0;
            for (int seen = counts[0]; seen < (int) (fraction * total); seen += counts[bucket]) {
                bucket++;
            }
            return bucket;
        }
    }
}
