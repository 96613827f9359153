package io.gossamer.metrics.otlp;

import io.gossamer.metrics.series.SampleSink;
import io.gossamer.promql.model.Buckets;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.DataPoints;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Turns OTLP points into the samples that Prometheus would store for them. Deltas are added up to running totals, which start again at
 * zero with the daemon, like any counter that is reset. Not thread-safe.
 */
final class OtlpTranslator {
    private static final int NO_RECORDED_VALUE = 1;

    /** Streams whose totals and writers are remembered, at about 150 bytes each. A forgotten total starts again at zero. */
    private static final int STREAMS_MAX = 100_000;

    static final int WRITERS_MAX = 16;

    /** Within the lookback, so that {@code target_info} is always there to be joined. */
    private static final long INFO_PERIOD_MILLIS = 60_000;

    /** A Java command line can be longer than all labels of a series may be. */
    private static final int INFO_LENGTH_MAX = 2_048;

    private static final Set<String> IDENTIFYING = Set.of("service.name", "service.namespace", "service.instance.id");

    /** The label of {@link SharedTargets}. A marked resource's {@code target_info} has it too, so that the two can be joined. */
    private static final String MARK = OtlpNames.label(Streams.RESOURCE_HASH);

    /** A total that has had no sample for this long is repeated at the start of its next delta. */
    private static final long QUIET_MILLIS = 90_000;

    /** What is remembered of one series. */
    private static final class Stream {
        /** For each writer, its start time and the time of its last point. */
        final List<long[]> writers = new ArrayList<>(0);

        double total;

        @Nullable
        Histogram histogram;

        long lastMillis;
    }

    private final String node;

    /** By fingerprint, least recently used first. */
    private final Map<Long, Stream> streams = new LinkedHashMap<>(16, 0.75f, true);

    private @Nullable Origin origin;
    private @Nullable Metric metric;
    private Labels target = Labels.EMPTY;
    private Labels info = Labels.EMPTY;
    private String name = "";

    OtlpTranslator(String node) {
        this.node = node;
    }

    private Stream stream(Labels labels) {
        Stream stream = streams.computeIfAbsent(labels.fingerprint(), absent -> new Stream());
        if (streams.size() > STREAMS_MAX) {
            streams.remove(streams.keySet().iterator().next());
        }
        return stream;
    }

    /** Starts on the points of one stream, and returns the labels of its series. */
    Labels begin(MetricSample point, SampleSink sink) throws StorageException {
        if (!point.origin().equals(origin)) {
            origin = point.origin();
            target = target(point.origin(), node);
            info = labels(
                    point.origin().resource().getAttributesList().stream()
                            .filter(each -> !IDENTIFYING.contains(each.getKey()))
                            .map(each -> Attributes.of(
                                    each.getKey(), Escape.truncate(Attributes.text(each.getValue()), INFO_LENGTH_MAX)))
                            .toList(),
                    target,
                    "target_info");
        }
        if (!point.metric().equals(metric)) {
            name = OtlpNames.metric(point.metric());
            metric = point.metric();
            sink.describe(
                    name,
                    OtlpNames.type(point.metric()),
                    point.metric().getUnit(),
                    point.metric().getDescription());
        }
        Labels labels = labels(point.attributes(), target, name);
        if (!info.get(MARK).equals(labels.get(MARK))) {
            info = info.with(MARK, labels.get(MARK));
        }
        return labels;
    }

    /** Adds a sample of the current stream's {@code target_info}, if one is due. */
    void addTargetInfo(long millis, SampleSink sink) throws StorageException {
        if (info.size() > target.size() + 1 && Math.abs(millis - stream(info).lastMillis) >= INFO_PERIOD_MILLIS) {
            stream(info).lastMillis = millis;
            sink.add(info, millis, 1);
        }
    }

    /** Without an instance id, the host and the process stand in for it, or the counters of all hosts would be one series. */
    static Labels target(Origin origin, String node) {
        Map<String, String> resource = Attributes.toMap(origin.resource().getAttributesList());
        String namespace = resource.getOrDefault("service.namespace", "");
        String process = resource.containsKey("process.pid") ? ":" + resource.get("process.pid") : "";
        return Labels.of(
                "instance",
                resource.getOrDefault("service.instance.id", resource.getOrDefault("host.name", node) + process),
                "job",
                namespace.isEmpty() ? origin.service() : namespace + "/" + origin.service());
    }

    /** The values of attributes that get the same name are joined in the order of their keys. */
    static Labels labels(List<KeyValue> attributes, Labels target, String name) {
        Map<String, String> labels = new HashMap<>();
        new TreeMap<>(Attributes.toMap(attributes))
                .forEach((key, value) -> labels.merge(OtlpNames.label(key), value, (a, b) -> a + ";" + b));
        target.toMap().forEach((label, value) -> {
            String own = labels.put(label, value);
            if (own != null && !own.equals(value)) {
                labels.put("exported_" + label, own);
            }
        });
        labels.put(Labels.NAME, name);
        return Labels.of(labels);
    }

    /**
     * Processes with the same resource differ only in the start times of their totals. The second and further ones get a label
     * {@code writer}, since their mixed totals would read as constant resets. One that starts after another has ended takes its place.
     */
    int writer(Labels labels, MetricSample point) {
        long start = point.startNanos();
        if (!hasWriters(point)) {
            return 1;
        }
        List<long[]> writers = stream(labels).writers;
        int slot = IntStream.range(0, writers.size())
                .filter(i -> writers.get(i)[0] == start)
                .findFirst()
                .orElseGet(() -> IntStream.range(0, writers.size())
                        .filter(i -> writers.get(i)[1] <= start)
                        .findFirst()
                        .orElse(writers.size()));
        if (slot == WRITERS_MAX) {
            slot = IntStream.range(0, WRITERS_MAX)
                    .boxed()
                    .min(Comparator.comparingLong(i -> writers.get(i)[1]))
                    .orElseThrow();
        } else if (slot == writers.size()) {
            writers.add(new long[2]);
        }
        writers.get(slot)[0] = start;
        writers.get(slot)[1] = Math.max(writers.get(slot)[1], point.timeNanos());
        return slot + 1;
    }

    static boolean hasWriters(MetricSample point) {
        return point.startNanos() != 0 && !point.metric().hasGauge() && !DataPoints.isDelta(point.metric());
    }

    static Labels withWriter(Labels labels, String writer) {
        return writer.isEmpty() ? labels : labels.with(Streams.WRITER, writer);
    }

    /**
     * Returns whether the samples are sure to be the only ones of their series at that time. Several streams can share a series.
     *
     * @param startMillis when a delta began, or zero if no sample may be added there
     */
    boolean add(MetricSample sample, long startMillis, Labels visible, int writer, SampleSink sink)
            throws StorageException {
        Labels labels = withWriter(visible, writer == 1 ? "" : Integer.toString(writer));
        long millis = sample.timeNanos() / 1_000_000;
        boolean delta = DataPoints.isDelta(sample.metric());
        Map<Labels, Double> floats = new LinkedHashMap<>();
        int flags;
        if (sample.point() instanceof NumberDataPoint point) {
            flags = point.getFlags();
            floats.put(labels, point.hasAsInt() ? (double) point.getAsInt() : point.getAsDouble());
        } else if (sample.point() instanceof HistogramDataPoint point) {
            flags = point.getFlags();
            putBuckets(point, labels, floats);
        } else if (sample.point() instanceof SummaryDataPoint point) {
            flags = point.getFlags();
            floats.put(suffixed(labels, "_sum"), point.getSum());
            floats.put(suffixed(labels, "_count"), (double) point.getCount());
            point.getQuantileValuesList()
                    .forEach(each ->
                            floats.put(labels.with("quantile", Formats.plain(each.getQuantile())), each.getValue()));
        } else {
            ExponentialHistogramDataPoint point = (ExponentialHistogramDataPoint) sample.point();
            flags = point.getFlags();
            if ((flags & NO_RECORDED_VALUE) == 0) {
                addHistogram(labels, startMillis, millis, histogram(point), delta, sink);
                return !delta && claim(labels, millis);
            }
            floats.put(labels, Samples.STALE);
        }
        boolean alone = !delta && labels.get("le").isEmpty();
        for (Map.Entry<Labels, Double> entry : floats.entrySet()) {
            // Whatever shares a histogram's buckets also shares its count.
            if (!delta
                    && !(sample.metric().hasHistogram()
                            && entry.getKey().metricName().endsWith("_bucket"))) {
                alone &= claim(entry.getKey(), millis);
            }
            if ((flags & NO_RECORDED_VALUE) != 0) {
                sink.add(entry.getKey(), millis, Samples.STALE);
            } else if (!delta) {
                sink.add(entry.getKey(), millis, entry.getValue());
            } else if (Double.isFinite(entry.getValue())) {
                if (followsPause(entry.getKey(), startMillis, millis)) {
                    sink.add(entry.getKey(), startMillis, stream(entry.getKey()).total);
                }
                Stream stream = advance(entry.getKey(), millis);
                stream.total += entry.getValue();
                sink.add(entry.getKey(), stream.lastMillis, stream.total);
            }
        }
        return alone;
    }

    /** Notes a sample, and returns whether the series is known to end before it. */
    private boolean claim(Labels labels, long millis) {
        Stream stream = stream(labels);
        boolean newest = stream.lastMillis != 0 && stream.lastMillis < millis;
        stream.lastMillis = Math.max(stream.lastMillis, millis);
        return newest;
    }

    /** A sender of deltas is silent while nothing happens, but {@code increase} needs the total before a delta in the same range. */
    private boolean followsPause(Labels labels, long startMillis, long millis) {
        long lastMillis = stream(labels).lastMillis;
        return millis - lastMillis > QUIET_MILLIS && lastMillis < startMillis && startMillis < millis;
    }

    /** Whether a total of this stream is remembered. */
    boolean hasTotal(Labels visible, MetricSample point) {
        return stream(point.metric().hasHistogram() ? suffixed(visible, "_count") : visible).lastMillis != 0;
    }

    /** A total must not fall in order of time, so a delta that arrives late is dated just after the previous one. */
    private Stream advance(Labels labels, long millis) {
        Stream stream = stream(labels);
        stream.lastMillis = Math.max(millis, stream.lastMillis + 1);
        return stream;
    }

    private void addHistogram(
            Labels labels, long startMillis, long millis, Histogram histogram, boolean delta, SampleSink sink)
            throws StorageException {
        if (!delta || !histogram.isValid()) {
            sink.add(labels, millis, histogram);
            return;
        }
        if (followsPause(labels, startMillis, millis)) {
            sink.add(
                    labels,
                    startMillis,
                    Objects.requireNonNullElse(stream(labels).histogram, histogram.map(value -> 0)));
        }
        Stream stream = advance(labels, millis);
        Histogram total = stream.histogram == null ? histogram : stream.histogram.plus(histogram);
        stream.histogram = total;
        sink.add(labels, stream.lastMillis, total);
    }

    static Labels suffixed(Labels labels, String suffix) {
        return labels.with(Labels.NAME, labels.metricName() + suffix);
    }

    private static void putBuckets(HistogramDataPoint point, Labels labels, Map<Labels, Double> floats) {
        Labels bucket = suffixed(labels, "_bucket");
        double below = 0;
        for (int i = 0; i < Math.min(point.getExplicitBoundsCount(), point.getBucketCountsCount()); i++) {
            below += (double) point.getBucketCounts(i);
            floats.put(bucket.with("le", Formats.plain(point.getExplicitBounds(i))), below);
        }
        floats.put(bucket.with("le", "+Inf"), (double) point.getCount());
        floats.put(suffixed(labels, "_count"), (double) point.getCount());
        if (point.hasSum()) {
            floats.put(suffixed(labels, "_sum"), point.getSum());
        }
    }

    static Histogram histogram(ExponentialHistogramDataPoint point) {
        return new Histogram(
                        point.getScale(),
                        (double) point.getCount(),
                        point.getSum(),
                        point.getZeroThreshold(),
                        (double) point.getZeroCount(),
                        buckets(point.getPositive()),
                        buckets(point.getNegative()),
                        List.of(),
                        Histogram.Hint.UNKNOWN)
                .withSupportedSchema();
    }

    /** OTLP numbers a bucket by its lower bound, and Prometheus by its upper one. */
    private static Buckets buckets(ExponentialHistogramDataPoint.Buckets in) {
        Buckets.Builder buckets = new Buckets.Builder();
        for (int i = 0; i < in.getBucketCountsCount(); i++) {
            buckets.add((int) Math.min(Integer.MAX_VALUE, in.getOffset() + 1L + i), (double) in.getBucketCounts(i));
        }
        return buckets.build();
    }
}
