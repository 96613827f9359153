package io.gossamer.history.series;

import io.gossamer.model.DelayHistogram;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.Quantiles;
import io.gossamer.proto.PeriodFigures;
import io.gossamer.proto.SeriesStep;
import io.gossamer.storage.archive.SeriesRow;
import java.util.Arrays;
import java.util.Objects;

/** Running sums over any number of links and any length of time. Not thread-safe. */
public final class Totals {
    private static final int GROWTH_BUCKETS = 16;

    private long sent;
    private long lost;
    private long upMillis;
    private long degradedMillis;
    private long downMillis;
    private long minNanos = Long.MAX_VALUE;
    private long maxNanos;
    private long samples;
    private long mediansOnly;
    private int firstBucket;
    private long[] counts = new long[0];

    /** Adds a stored row. One without a histogram contributes its median, weighted by its replies. */
    public void add(SeriesRow row) {
        LinkSummary summary = row.summary();
        sent += summary.counts().sent();
        lost += summary.counts().lost();
        upMillis += row.upMillis();
        degradedMillis += row.degradedMillis();
        downMillis += row.downMillis();
        summary.rtt().ifPresent(rtt -> {
            minNanos = Math.min(minNanos, rtt.min());
            maxNanos = Math.max(maxNanos, rtt.max());
            if (summary.detail().rtt().count() > 0) {
                summary.detail().rtt().forEachBucket(this::count);
            } else {
                count(
                        DelayHistogram.bucket(rtt.p50()),
                        Math.max(1, summary.counts().received()));
                mediansOnly += Math.max(1, summary.counts().received());
            }
        });
    }

    public Totals add(SeriesStep step) {
        sent += step.getSent();
        lost += step.getLost();
        upMillis += step.getUpMillis();
        degradedMillis += step.getDegradedMillis();
        downMillis += step.getDownMillis();
        mediansOnly += step.getMediansOnly();
        int buckets = Math.min(step.getRttBucketsCount(), step.getRttCountsCount());
        for (int i = 0; i < buckets; i++) {
            count(Objects.checkIndex(step.getRttBuckets(i), DelayHistogram.BUCKETS_MAX), step.getRttCounts(i));
        }
        if (buckets > 0) {
            minNanos = Math.min(minNanos, step.getRttNanosMin());
            maxNanos = Math.max(maxNanos, step.getRttNanosMax());
        }
        return this;
    }

    private void count(int bucket, long count) {
        if (counts.length == 0) {
            firstBucket = bucket;
        }
        if (bucket < firstBucket) {
            int added = firstBucket - bucket + GROWTH_BUCKETS;
            long[] wider = new long[counts.length + added];
            System.arraycopy(counts, 0, wider, added, counts.length);
            counts = wider;
            firstBucket -= added;
        } else if (bucket - firstBucket >= counts.length) {
            counts = Arrays.copyOf(counts, bucket - firstBucket + GROWTH_BUCKETS);
        }
        counts[bucket - firstBucket] += count;
        samples += count;
    }

    /** Approximate heap size, including the message that is made from it. */
    int heapBytes() {
        return 400 + Long.BYTES * counts.length;
    }

    SeriesStep toStep(long startMillis, long lengthMillis) {
        SeriesStep.Builder step = SeriesStep.newBuilder()
                .setStartUnixMillis(startMillis)
                .setLengthMillis(lengthMillis)
                .setSent(sent)
                .setLost(lost)
                .setUpMillis(upMillis)
                .setDegradedMillis(degradedMillis)
                .setDownMillis(downMillis)
                .setMediansOnly(mediansOnly);
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                step.addRttBuckets(firstBucket + i).addRttCounts(counts[i]);
            }
        }
        return samples == 0
                ? step.build()
                : step.setRttNanosMin(minNanos).setRttNanosMax(maxNanos).build();
    }

    /** The time of a step in which the link's state was known. */
    public static long measuredMillis(SeriesStep step) {
        return step.getUpMillis() + step.getDegradedMillis() + step.getDownMillis();
    }

    /** Everything except start and coverage. Unmeasured time counts neither as up nor as down. */
    public PeriodFigures.Builder figures() {
        PeriodFigures.Builder figures = PeriodFigures.newBuilder()
                .setSent(sent)
                .setLost(lost)
                .setUpSeconds(upMillis / 1e3)
                .setDegradedSeconds(degradedMillis / 1e3)
                .setDownSeconds(downMillis / 1e3);
        long measured = upMillis + degradedMillis + downMillis;
        if (measured > 0) {
            figures.setAvailabilityRatio((double) (measured - downMillis) / measured);
        }
        if (sent > 0) {
            figures.setLossRatio((double) lost / sent);
        }
        if (samples > 0) {
            figures.setRttP50Seconds(percentileSeconds(50));
        }
        // Medians say nothing about the tail, so there is no p99 where they are more than a tenth of the samples.
        if (samples >= Quantiles.TAIL_SAMPLES_MIN && mediansOnly * 10 <= samples) {
            figures.setRttP99Seconds(percentileSeconds(99));
        }
        return figures;
    }

    private double percentileSeconds(int percent) {
        long remaining = (samples * percent + 99) / 100;
        int index = 0;
        while (remaining > counts[index]) {
            remaining -= counts[index++];
        }
        return Math.max(minNanos, Math.min(maxNanos, DelayHistogram.middle(firstBucket + index))) / 1e9;
    }
}
