package io.gossamer.storage.trace;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import io.gossamer.storage.trace.internal.DataPoints;
import io.gossamer.wire.internal.ByteSink;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Application metrics at about one point per series, writer and minute. Point keys begin with the hour, so old data is deleted as one range.
 * Since 0.4 the daemon only copies from here to the series store; the rest serves {@link TraceStore}'s released methods. Thread-safe.
 */
final class MetricStore {
    private static final byte SERIES = 0;
    private static final byte POINT = 1;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long BRIEF_NANOS = 500_000_000;
    private static final int MINUTE_OFFSET = 13;

    /** Of a series without start times: enough for several resets. */
    private static final int POINTS_PER_MINUTE_MAX = 16;

    /** About 50 MB of heap, with their bounds. */
    private static final int BUCKETS_PER_READ_MAX = 1_000_000;

    private final TraceDatabase database;
    /** The hour in which each series last received a point, least recent first. */
    private final Map<Long, Integer> lastHour = new LinkedHashMap<>();

    /** The series of each service, least recently seen first. */
    private final Map<String, Set<Long>> byService = new HashMap<>();

    private final Map<Long, String> services = new HashMap<>();

    /** The service with the most series. */
    private String largest = "";

    private final RecentContent recentDeltas = new RecentContent();

    MetricStore(TraceDatabase database) throws IOException {
        this.database = database;
        Map<Long, Integer> stored = new HashMap<>();
        Map<Long, String> owners = new HashMap<>();
        scanSeries((key, value) -> {
            CodedInputStream in = CodedInputStream.newInstance(value);
            long id = ByteBuffer.wrap(key).getLong(1);
            stored.put(id, in.readInt32());
            in.readBytes();
            in.readBytes();
            owners.put(id, Origin.decode(in.readBytes(), "").service());
        });
        stored.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(entry -> touch(entry.getKey(), owners.getOrDefault(entry.getKey(), ""), entry.getValue()));
    }

    private void touch(long id, String service, int hour) {
        lastHour.remove(id);
        lastHour.put(id, hour);
        services.put(id, service);
        Set<Long> own = byService.computeIfAbsent(service, absent -> new LinkedHashSet<>());
        own.remove(id);
        own.add(id);
        if (own.size() > seriesOf(largest)) {
            largest = service;
        }
    }

    private int seriesOf(String service) {
        return byService.getOrDefault(service, Set.of()).size();
    }

    /** At the limit, the service with the most series gives way to one with fewer. */
    private boolean dropForFairness(String service) throws IOException {
        if (seriesOf(largest) <= seriesOf(service) + 1) {
            return false;
        }
        drop(byService.getOrDefault(largest, Set.of()).iterator().next());
        return true;
    }

    private void drop(long id) throws IOException {
        database.write(batch -> batch.delete(database.metrics, seriesKey(id)));
        lastHour.remove(id);
        String service = services.remove(id);
        byService.computeIfPresent(service, (name, own) -> own.remove(id) && own.isEmpty() ? null : own);
        if (largest.equals(service)) {
            largest = byService.keySet().stream()
                    .max(Comparator.comparingInt(this::seriesOf))
                    .orElse("");
        }
    }

    synchronized MetricOutcome append(MetricSample sample, long nowMillis, StoreLimits limits) throws IOException {
        if (sample.timeNanos() / 1_000_000 < nowMillis - limits.retention().toMillis()) {
            return MetricOutcome.TOO_OLD;
        }
        byte[] metric = sample.metric().toByteArray();
        byte[] attributes = KeyValueList.newBuilder()
                .addAllValues(sample.attributes().stream()
                        .sorted(Comparator.comparing(KeyValue::getKey))
                        .toList())
                .build()
                .toByteArray();
        long id = Hashes.mix(sample.origin().contentHash(), Hashes.mix(Hashes.of(metric), Hashes.of(attributes)));
        if (sample.point() instanceof HistogramDataPoint histogram) {
            for (double bound : histogram.getExplicitBoundsList()) {
                id = Hashes.mix(id, Double.doubleToLongBits(bound));
            }
        }
        int hour = (int) (nowMillis / HOUR_MILLIS);
        Integer seen = lastHour.get(id);
        // Idle series make room, or restarted processes with new instance ids would be locked out until retention.
        if (seen == null
                && lastHour.size() >= limits.seriesMax()
                && !dropIdlestBefore(hour - 1)
                && !dropForFairness(sample.origin().service())) {
            return MetricOutcome.SERIES_LIMIT;
        }
        if (seen == null || seen != hour) {
            database.put(
                    database.metrics,
                    seriesKey(id),
                    new ByteSink()
                            .varint(hour)
                            .bytes(metric)
                            .bytes(attributes)
                            .bytes(sample.origin().encode())
                            .toArray());
            touch(id, sample.origin().service(), hour);
        }
        return writePoint(id, sample.withAttributes(List.of()));
    }

    /** Writers with identical resources share a series. Cumulative ones differ in their start time. */
    private MetricOutcome writePoint(long id, MetricSample sample) throws IOException {
        if (DataPoints.isDelta(sample.metric())) {
            return writeDelta(id, sample);
        }
        boolean resettable = sample.metric().hasSum()
                ? sample.metric().getSum().getIsMonotonic()
                : !sample.metric().hasGauge();
        if (resettable && sample.startNanos() == 0) {
            return writeWithoutStart(id, sample);
        }
        byte[] key = pointKey(id, sample, sample.metric().hasGauge() ? 0 : sample.startNanos());
        byte[] value = sample.point().toByteArray();
        byte[] stored = database.get(database.metrics, key);
        if (Arrays.equals(stored, value)) {
            return MetricOutcome.DUPLICATE;
        }
        if (stored == null || sample.timeNanos() >= DataPoints.timeNanos(stored)) {
            database.put(database.metrics, key, value);
        }
        return MetricOutcome.STORED;
    }

    /**
     * Without a start time, only a falling total reveals a reset. So points are stored under their own times, and one is replaced only
     * if it lies between two others of its minute and the total does not fall on either side.
     */
    private MetricOutcome writeWithoutStart(long id, MetricSample sample) throws IOException {
        long minute = sample.timeNanos() / SegmentInfo.MINUTE_NANOS;
        byte[] first = pointKey((int) (minute / 60), id, (int) (minute % 60));
        byte[] end = pointKey((int) (minute / 60), id, (int) (minute % 60) + 1);
        List<MetricSample> stored = new ArrayList<>();
        database.scan(database.metrics, first, end, (key, value) -> {
            MetricSample other =
                    sample.withPoint(sample.point().getParserForType().parseFrom(value));
            if (other.startNanos() == 0) {
                stored.add(other);
            }
        });
        if (stored.stream().anyMatch(other -> other.point().equals(sample.point()))) {
            return MetricOutcome.DUPLICATE;
        }
        int last = stored.size() - 1;
        boolean full = stored.size() >= POINTS_PER_MINUTE_MAX;
        boolean newest = last < 0 || sample.timeNanos() > stored.get(last).timeNanos();
        if (full && !newest) {
            return writeLate(id, sample, stored);
        }
        boolean replaces = full
                || (newest
                        && last > 0
                        && rises(stored.get(last - 1), stored.get(last))
                        && rises(stored.get(last), sample));
        database.write(batch -> {
            if (replaces) {
                batch.delete(
                        database.metrics, pointKey(id, sample, stored.get(last).timeNanos()));
            }
            batch.put(
                    database.metrics,
                    pointKey(id, sample, sample.timeNanos()),
                    sample.point().toByteArray());
        });
        return MetricOutcome.STORED;
    }

    /** Makes room in a full minute by dropping a point that lies on a rise between its neighbours, which may be the new one. */
    private MetricOutcome writeLate(long id, MetricSample sample, List<MetricSample> stored) throws IOException {
        List<MetricSample> all = new ArrayList<>(stored);
        all.removeIf(other -> other.timeNanos() == sample.timeNanos());
        all.add(sample);
        all.sort(Comparator.comparingLong(MetricSample::timeNanos));
        Optional<MetricSample> redundant = IntStream.range(1, all.size() - 1)
                .filter(i -> rises(all.get(i - 1), all.get(i)) && rises(all.get(i), all.get(i + 1)))
                .mapToObj(all::get)
                .findFirst();
        if (redundant.isEmpty() && all.size() > stored.size()) {
            return MetricOutcome.TOO_MANY_RESETS;
        }
        database.write(batch -> {
            batch.put(
                    database.metrics,
                    pointKey(id, sample, sample.timeNanos()),
                    sample.point().toByteArray());
            if (redundant.isPresent()) {
                batch.delete(
                        database.metrics, pointKey(id, sample, redundant.get().timeNanos()));
            }
        });
        return MetricOutcome.STORED;
    }

    private static boolean rises(MetricSample earlier, MetricSample later) {
        return DataPoints.total(earlier.point()) <= DataPoints.total(later.point());
    }

    /**
     * A delta that began in an earlier minute is stored alone, so that a query can divide it between minutes. One within a minute is added
     * to its writer's previous delta, which ends where it starts. Very short ones share one entry.
     */
    private MetricOutcome writeDelta(long id, MetricSample sample) throws IOException {
        byte[] value = sample.point().toByteArray();
        long hash = Hashes.mix(id, Hashes.of(value));
        long start = sample.startNanos();
        long end = sample.timeNanos();
        boolean brief = start == 0 || end - start < BRIEF_NANOS;
        boolean chained = !brief && start / SegmentInfo.MINUTE_NANOS == end / SegmentInfo.MINUTE_NANOS;
        byte[] key = pointKey(id, sample, brief ? 0 : chained ? end : Hashes.mix(start, end));
        byte[] stored = database.get(database.metrics, key);
        if (Arrays.equals(stored, value) || recentDeltas.get(hash) != LongIntMap.ABSENT) {
            return MetricOutcome.DUPLICATE;
        }
        byte[] previousKey = pointKey(id, sample, start);
        byte[] previous = chained ? database.get(database.metrics, previousKey) : null;
        byte[] sum = add(add(sample, stored), previous).point().toByteArray();
        database.write(batch -> {
            if (previous != null) {
                batch.delete(database.metrics, previousKey);
            }
            batch.put(database.metrics, key, sum);
        });
        recentDeltas.put(hash, 0);
        return MetricOutcome.STORED;
    }

    private static MetricSample add(MetricSample sample, byte @Nullable [] stored) throws IOException {
        if (stored == null) {
            return sample;
        }
        Message other = sample.point().getParserForType().parseFrom(stored);
        return sample.withPoint(
                sample.timeNanos() >= DataPoints.timeNanos(stored)
                        ? DataPoints.add(other, sample.point())
                        : DataPoints.add(sample.point(), other));
    }

    synchronized long[] seriesIds() {
        return lastHour.keySet().stream().mapToLong(Long::longValue).sorted().toArray();
    }

    Optional<MetricSeries> series(long id, Predicate<String> names) throws IOException {
        byte[] value = database.get(database.metrics, seriesKey(id));
        if (value == null) {
            return Optional.empty();
        }
        CodedInputStream in = CodedInputStream.newInstance(value);
        Metric metric = readMetric(in);
        if (!names.test(metric.getName())) {
            return Optional.empty();
        }
        Map<String, String> attributes =
                Attributes.toMap(KeyValueList.parseFrom(in.readBytes()).getValuesList());
        Origin origin = Origin.decode(in.readBytes(), "");
        return Optional.of(new MetricSeries(
                id,
                origin.service(),
                metric.getName(),
                metric.getUnit(),
                metric.getDescription(),
                DataPoints.type(metric),
                !metric.hasGauge() && !DataPoints.isDelta(metric),
                metric.getSum().getIsMonotonic(),
                attributes,
                Attributes.toMap(origin.resource().getAttributesList())));
    }

    void points(long id, long from, long to, ObjLongConsumer<MetricPoint> visitor) throws IOException {
        byte[] series = database.get(database.metrics, seriesKey(id));
        if (series == null) {
            return;
        }
        Metric metric = readMetric(CodedInputStream.newInstance(series));

        AtomicLong buckets = new AtomicLong();
        long hourNanos = HOUR_MILLIS * 1_000_000;
        for (int hour = firstHourFrom((int) (Math.max(0, from) / hourNanos));
                hour <= to / hourNanos;
                hour = firstHourFrom(hour + 1)) {
            long base = hour * hourNanos;
            database.scan(database.metrics, pointKey(hour, id, 0), pointKey(hour, id, 60), (key, value) -> {
                long minuteNanos = base + key[MINUTE_OFFSET] * SegmentInfo.MINUTE_NANOS;
                MetricPoint point = DataPoints.convert(
                        DataPoints.prototype(metric).getParserForType().parseFrom(value), minuteNanos);
                if (point != null && minuteNanos + SegmentInfo.MINUTE_NANOS > from && minuteNanos < to) {
                    if (buckets.addAndGet(Math.max(1, point.buckets().size())) > BUCKETS_PER_READ_MAX) {
                        throw new IOException(
                                "a series has too many points or buckets in this time range; use a shorter one");
                    }
                    visitor.accept(point, DataPoints.timeNanos(value));
                }
            });
        }
    }

    /** The stored points of a series in one hour, as they were received. */
    List<MetricSample> samples(long id, int hour) throws IOException {
        byte[] series = database.get(database.metrics, seriesKey(id));
        List<MetricSample> samples = new ArrayList<>();
        if (series == null) {
            return samples;
        }
        CodedInputStream in = CodedInputStream.newInstance(series);
        Metric metric = readMetric(in);
        List<KeyValue> attributes = KeyValueList.parseFrom(in.readBytes()).getValuesList();
        Origin origin = Origin.decode(in.readBytes(), "");
        Message type = DataPoints.prototype(metric);
        database.scan(
                database.metrics,
                pointKey(hour, id, 0),
                pointKey(hour, id, 60),
                (key, value) -> samples.add(
                        new MetricSample(origin, metric, type.getParserForType().parseFrom(value))
                                .withAttributes(attributes)));
        samples.sort(Comparator.comparingLong(MetricSample::timeNanos));
        return samples;
    }

    /** Deletes the hours that ended before {@code millis}, and further hours while the points exceed {@code bytesMax}. */
    synchronized void trim(long millis, long bytesMax) throws IOException {
        int keepFrom = (int) (millis / HOUR_MILLIS);
        for (int hour = firstHourFrom(0);
                hour < keepFrom || hour != Integer.MAX_VALUE && diskBytes() > bytesMax;
                hour = firstHourFrom(0)) {
            database.purge(database.metrics, pointKey(0, 0, 0), pointKey(Math.max(keepFrom, hour + 1), 0, 0));
        }
        boolean dropped = true;
        while (dropped) {
            dropped = dropIdlestBefore(keepFrom);
        }
    }

    long diskBytes() throws IOException {
        return database.tableBytes(database.metrics);
    }

    private boolean dropIdlestBefore(int hour) throws IOException {
        if (lastHour.isEmpty() || lastHour.values().iterator().next() >= hour) {
            return false;
        }
        drop(lastHour.keySet().iterator().next());
        return true;
    }

    int firstHourFrom(int hour) {
        byte[] key = database.ceilingKey(database.metrics, pointKey(hour, 0, 0));
        return key == null ? Integer.MAX_VALUE : ByteBuffer.wrap(key).getInt(1);
    }

    private static Metric readMetric(CodedInputStream series) throws IOException {
        series.readInt32();
        return Metric.parseFrom(series.readBytes());
    }

    private void scanSeries(TraceDatabase.Entries entries) throws IOException {
        database.scan(database.metrics, new byte[] {SERIES}, new byte[] {POINT}, entries);
    }

    private static byte[] seriesKey(long id) {
        return ByteBuffer.allocate(9).put(SERIES).putLong(id).array();
    }

    /** The minute is repeated after the writer, because releases before 0.3.0 read it from the last byte. */
    private static byte[] pointKey(long id, MetricSample sample, long writer) {
        long minute = sample.timeNanos() / SegmentInfo.MINUTE_NANOS;
        byte[] key = pointKey((int) (minute / 60), id, (int) (minute % 60));
        return writer == 0
                ? key
                : ByteBuffer.allocate(key.length + 9)
                        .put(key)
                        .putLong(writer)
                        .put(key[MINUTE_OFFSET])
                        .array();
    }

    private static byte[] pointKey(int hour, long id, int minute) {
        return ByteBuffer.allocate(14)
                .put(POINT)
                .putInt(hour)
                .putLong(id)
                .put((byte) minute)
                .array();
    }
}
