package io.gossamer.daemon.exporters;

import io.gossamer.model.DelayHistogram;
import io.gossamer.model.LinkSummary;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.gossamer.time.Clock;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Three metrics per label set: attempts, failures and a latency histogram. All three appear together, so the failure counter starts
 * at zero. Label sets beyond the limit are summed under {@value #OVERFLOW}, and idle ones are removed. Thread-safe.
 */
final class OutcomeSeries implements MultiCollector {
    static final String OVERFLOW = "(other)";
    private static final double[] BOUNDS = {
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
        Double.POSITIVE_INFINITY
    };
    private static final long[] BOUND_NANOS = Arrays.stream(BOUNDS)
            .mapToLong(seconds -> Math.round(seconds * 1e9))
            .toArray();
    private static final long SWEEP_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Names names;
    private final List<String> labelNames;
    private final int labelSetsMax;
    private final Duration idle;
    private final Clock clock;
    private final Map<List<String>, Counts> series = new HashMap<>();
    private long sweptNanos;

    /** Metric names, without {@code _total}, and what is counted. Failures without a name are not exported. */
    record Names(String attempts, String failures, String latency, String what) {
        static Names ofProbes(String kind) {
            return new Names(
                    "gossamer_" + kind + "_probes_sent",
                    "gossamer_" + kind + "_probes_lost",
                    "gossamer_" + kind + "_rtt_seconds",
                    "probes sent by this node");
        }
    }

    /** Not thread-safe. */
    static final class Counts {
        final long[] buckets = new long[BOUNDS.length];
        long attempts;
        long failures;
        double sumSeconds;
        long usedNanos;

        void add(boolean failed, long nanos, long count) {
            attempts += count;
            failures += failed ? count : 0;
            observe(nanos, count);
        }

        void add(SpanBatch.Group group) {
            List<SpanRecord> spans = group.spans();
            for (int i = 0; i < spans.size(); i++) {
                add(group.shape().failed(), spans.get(i).durationNanos(), 1);
            }
        }

        void add(Counts other) {
            attempts += other.attempts;
            failures += other.failures;
            sumSeconds += other.sumSeconds;
            for (int i = 0; i < buckets.length; i++) {
                buckets[i] += other.buckets[i];
            }
        }

        void observe(long nanos, long count) {
            int bucket = 0;
            while (nanos > BOUND_NANOS[bucket]) {
                bucket++;
            }
            buckets[bucket] += count;
            sumSeconds += nanos / 1e9 * count;
        }
    }

    OutcomeSeries(Names names, List<String> labelNames, int labelSetsMax, Duration idle, Clock clock) {
        this.idle = idle;
        this.names = names;
        this.labelNames = labelNames;
        this.labelSetsMax = labelSetsMax;
        this.clock = clock;
        this.sweptNanos = clock.monotonicNanos();
    }

    /** Counts a closed window. Without a histogram, its replies count at their median. */
    synchronized void addWindow(List<String> labels, LinkSummary window) {
        Counts counts = counts(labels);
        counts.attempts += window.counts().sent();
        counts.failures += window.counts().lost();
        if (window.detail().rtt().count() > 0) {
            window.detail()
                    .rtt()
                    .forEachBucket((bucket, count) -> counts.observe(DelayHistogram.middle(bucket), count));
        } else {
            window.rtt()
                    .ifPresent(rtt -> counts.observe(rtt.p50(), window.counts().received()));
        }
    }

    /** For requests that are counted elsewhere. */
    synchronized void addFailures(List<String> labels, long count) {
        counts(labels).failures += count;
    }

    /** Adds requests that the caller has summed, which is cheaper than finding the label set for each. */
    synchronized void addAll(List<String> labels, Counts batch) {
        counts(labels).add(batch);
    }

    private Counts counts(List<String> labels) {
        long now = clock.monotonicNanos();
        sweep(now);
        boolean fits = series.size() < labelSetsMax || series.containsKey(labels);
        Counts counts = series.computeIfAbsent(
                fits ? labels : Collections.nCopies(labels.size(), OVERFLOW), absent -> new Counts());
        counts.usedNanos = now;
        return counts;
    }

    private void sweep(long nowNanos) {
        if (nowNanos - sweptNanos > SWEEP_NANOS) {
            sweptNanos = nowNanos;
            series.values().removeIf(counts -> nowNanos - counts.usedNanos > idle.toNanos());
        }
    }

    @Override
    public synchronized MetricSnapshots collect() {
        sweep(clock.monotonicNanos());
        CounterSnapshot.Builder attempts =
                CounterSnapshot.builder().name(names.attempts).help("Number of " + names.what + ".");
        CounterSnapshot.Builder failures = CounterSnapshot.builder().help("Failures among the " + names.what + ".");
        HistogramSnapshot.Builder latency =
                HistogramSnapshot.builder().name(names.latency).help("Latency of the " + names.what + ".");
        series.forEach((values, counts) -> {
            Labels labels = Labels.of(labelNames, values);
            attempts.dataPoint(CounterDataPointSnapshot.builder()
                    .labels(labels)
                    .value((double) counts.attempts)
                    .build());
            failures.dataPoint(CounterDataPointSnapshot.builder()
                    .labels(labels)
                    .value((double) counts.failures)
                    .build());
            latency.dataPoint(HistogramDataPointSnapshot.builder()
                    .labels(labels)
                    .sum(counts.sumSeconds)
                    .classicHistogramBuckets(ClassicHistogramBuckets.of(BOUNDS, counts.buckets))
                    .build());
        });
        return names.failures.isEmpty()
                ? MetricSnapshots.of(attempts.build(), latency.build())
                : MetricSnapshots.of(
                        attempts.build(), failures.name(names.failures).build(), latency.build());
    }
}
