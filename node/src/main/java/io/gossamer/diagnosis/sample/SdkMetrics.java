package io.gossamer.diagnosis.sample;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.CauseSampleReply.Saturation;
import io.gossamer.services.ServiceIds;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.MetricSeries;
import io.gossamer.storage.trace.internal.MetricSource;
import io.gossamer.topology.ServiceId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Finds used-up resources in the metrics that OpenTelemetry's SDKs and Micrometer export by default. */
final class SdkMetrics {
    /** SDKs export once a minute, so the latest point may be a little older than a short range. */
    private static final long LOOKBACK_NANOS = 3 * TimeRange.MINUTE_NANOS;

    private static final int PROCESSES_MAX = 2_000;

    /** What remains after a collection cannot be freed. */
    private static final double HEAP_SHARE = 0.9;

    private static final double GC_SHARE = 0.2;
    private static final double EVENT_LOOP_SHARE = 0.9;
    private static final double EVENT_LOOP_DELAY_SECONDS = 0.25;
    private static final double LAG_MIN = 100;

    private enum Measure {
        POOL_WAITING(
                "db.client.connection.pending_requests",
                "db.client.connections.pending_requests",
                "hikaricp.connections.pending"),
        POOL_MAX("db.client.connection.max", "db.client.connections.max", "hikaricp.connections.max"),
        HEAP_LIVE("jvm.memory.used_after_last_gc", "process.runtime.jvm.memory.usage_after_last_gc"),
        HEAP_MAX("jvm.memory.limit", "process.runtime.jvm.memory.limit"),
        GC_SECONDS("jvm.gc.duration", "v8js.gc.duration"),
        EVENT_LOOP_USE("nodejs.eventloop.utilization"),
        EVENT_LOOP_DELAY("nodejs.eventloop.delay.p99"),
        LAG(
                "kafka.consumer.records_lag_max",
                "kafka.consumer.fetch.manager.records.lag.max",
                "kafka.consumer_group.lag_sum");

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        final List<String> names;

        Measure(String... names) {
            this.names = List.of(names);
        }

        static Optional<Measure> of(String name) {
            return Stream.of(values())
                    .filter(measure -> measure.names.contains(name))
                    .findFirst();
        }
    }

    private record Sender(String service, Map<String, String> resource) {}

    private record Point(long nanos, double value) {}

    private SdkMetrics() {}

    /** The resources that were used up at a process's last export in the range. */
    static List<Saturation> saturations(MetricSource store, long fromNanos, long toNanos) throws StorageException {
        Map<Sender, Map<Measure, Double>> values = new LinkedHashMap<>();
        long start = Math.max(0, Math.max(fromNanos, toNanos - LOOKBACK_NANOS) - LOOKBACK_NANOS);
        store.series(name -> Measure.of(name).isPresent(), series -> {
            Measure measure = Measure.of(series.name()).orElseThrow();
            if (values.size() >= PROCESSES_MAX
                    || ((measure == Measure.HEAP_LIVE || measure == Measure.HEAP_MAX) && !isOldGeneration(series))) {
                return;
            }
            List<Point> points = new ArrayList<>();
            store.points(series.id(), start, toNanos, (point, nanos) -> points.add(new Point(nanos, point.value())));
            if (!points.isEmpty() && points.get(points.size() - 1).nanos() >= fromNanos) {
                values.computeIfAbsent(
                                new Sender(series.service(), series.resource()), first -> new EnumMap<>(Measure.class))
                        .merge(measure, value(measure, series, points), Double::sum);
            }
        });
        Set<Saturation> found = new LinkedHashSet<>();
        values.forEach((sender, own) -> describe(ServiceIds.of(sender.service(), sender.resource()), own, found));
        return List.copyOf(found);
    }

    /** The young generation is full all the time. */
    private static boolean isOldGeneration(MetricSeries series) {
        return series.attributes().values().stream()
                .anyMatch(pool -> pool.matches(".*(Old|Tenured).*|ZHeap|Shenandoah"));
    }

    private static double value(Measure measure, MetricSeries series, List<Point> points) {
        Point last = points.get(points.size() - 1);
        Point before = points.get(Math.max(0, points.size() - 2));
        if (measure == Measure.GC_SECONDS) {
            double seconds = last.value() - (series.cumulative() ? before.value() : 0);
            return points.size() < 2 ? 0 : Math.max(0, seconds) / Math.max(1, (last.nanos() - before.nanos()) / 1e9);
        }
        // A steady lag is how some consumers work.
        return measure == Measure.LAG && last.value() < 2 * points.get(0).value() ? 0 : last.value();
    }

    private static void describe(ServiceId service, Map<Measure, Double> values, Set<Saturation> found) {
        BiConsumer<String, String> add = (kind, condition) -> found.add(Saturation.newBuilder()
                .setService(service.name())
                .setEnvironment(service.environment())
                .setNamespace(service.namespace())
                .setKind(kind)
                .setCondition(condition)
                .build());
        ToDoubleFunction<Measure> value = measure -> values.getOrDefault(measure, 0.0);
        double heap = value.applyAsDouble(Measure.HEAP_LIVE) / Math.max(1, value.applyAsDouble(Measure.HEAP_MAX));
        if (value.applyAsDouble(Measure.HEAP_MAX) > 0 && heap >= HEAP_SHARE) {
            add.accept("heap", "its heap is " + Math.round(100 * heap) + "% full after garbage collection");
        }
        if (value.applyAsDouble(Measure.GC_SECONDS) >= GC_SHARE) {
            add.accept(
                    "gc",
                    "it spends " + Math.round(100 * value.applyAsDouble(Measure.GC_SECONDS))
                            + "% of its time collecting garbage from its heap");
        }
        long waiting = Math.round(value.applyAsDouble(Measure.POOL_WAITING));
        long size = Math.round(value.applyAsDouble(Measure.POOL_MAX));
        if (waiting > 1) {
            add.accept(
                    "pool",
                    "its connection pool" + (size > 0 ? " of " + size : "") + " is exhausted, with " + waiting
                            + " requests waiting");
        }
        if (value.applyAsDouble(Measure.EVENT_LOOP_USE) >= EVENT_LOOP_SHARE) {
            add.accept(
                    "event_loop",
                    "its event loop is " + Math.round(100 * value.applyAsDouble(Measure.EVENT_LOOP_USE)) + "% busy");
        } else if (value.applyAsDouble(Measure.EVENT_LOOP_DELAY) >= EVENT_LOOP_DELAY_SECONDS) {
            add.accept(
                    "event_loop",
                    "its event loop is blocked for " + Math.round(1e3 * value.applyAsDouble(Measure.EVENT_LOOP_DELAY))
                            + " ms at a time");
        }
        if (value.applyAsDouble(Measure.LAG) >= LAG_MIN) {
            add.accept("lag", "it is " + Math.round(value.applyAsDouble(Measure.LAG)) + " messages behind");
        }
    }
}
