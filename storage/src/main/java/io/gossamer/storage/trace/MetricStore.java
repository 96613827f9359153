package io.gossamer.storage.trace;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Application metrics at one point per series and minute. Point keys begin with the hour, so old data is deleted as one range. Thread-safe. */
final class MetricStore {
    private static final byte SERIES = 0;
    private static final byte POINT = 1;
    private static final long HOUR_MILLIS = 3_600_000;

    /** About 50 MB of heap, with their bounds. */
    private static final int BUCKETS_PER_READ_MAX = 1_000_000;

    private final TraceDatabase database;
    /** The hour in which each series last received a point, least recent first. */
    private final Map<Long, Integer> lastHour = new LinkedHashMap<>();

    private final RecentContent recentDeltas = new RecentContent();

    MetricStore(TraceDatabase database) throws IOException {
        this.database = database;
        Map<Long, Integer> stored = new HashMap<>();
        scanSeries((key, value) -> stored.put(
                ByteBuffer.wrap(key).getLong(1),
                CodedInputStream.newInstance(value).readInt32()));
        stored.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(entry -> lastHour.put(entry.getKey(), entry.getValue()));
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
        if (seen == null && lastHour.size() >= limits.seriesMax() && !dropIdlestBefore(hour - 1)) {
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
            lastHour.remove(id);
            lastHour.put(id, hour);
        }
        return writePoint(id, sample.withAttributes(List.of()));
    }

    private MetricOutcome writePoint(long id, MetricSample sample) throws IOException {
        long minute = sample.timeNanos() / SegmentInfo.MINUTE_NANOS;
        byte[] key = pointKey((int) (minute / 60), id, (int) (minute % 60));
        byte[] value = sample.point().toByteArray();
        byte[] stored = database.get(database.metrics, key);
        boolean delta = DataPoints.isDelta(sample.metric());
        long hash = Hashes.mix(id, Hashes.of(value));
        if (stored != null) {
            if (Arrays.equals(stored, value) || recentDeltas.get(hash) != LongIntMap.ABSENT) {
                return MetricOutcome.DUPLICATE;
            }
            MetricSample other =
                    sample.withPoint(sample.point().getParserForType().parseFrom(stored));
            boolean newer = sample.timeNanos() >= other.timeNanos();
            Message later = (newer ? sample : other).point();
            value = (delta ? DataPoints.add((newer ? other : sample).point(), later) : later).toByteArray();
        }
        database.put(database.metrics, key, value);
        if (delta) {
            recentDeltas.put(hash, 0);
        }
        return MetricOutcome.STORED;
    }

    List<MetricSeries> series() throws IOException {
        List<MetricSeries> all = new ArrayList<>();
        Map<ByteString, Map<String, String>> resources = new HashMap<>();
        scanSeries((key, value) -> {
            CodedInputStream in = CodedInputStream.newInstance(value);
            Metric metric = readMetric(in);
            Map<String, String> attributes =
                    Attributes.toMap(KeyValueList.parseFrom(in.readBytes()).getValuesList());
            ByteString origin = in.readBytes();
            Map<String, String> resource = resources.get(origin);
            if (resource == null) {
                resource = Attributes.toMap(Origin.decode(origin, "").resource().getAttributesList());
                resources.put(origin, resource);
            }
            MetricSeries.Type type =
                    switch (metric.getDataCase()) {
                        case SUM -> MetricSeries.Type.SUM;
                        case HISTOGRAM, EXPONENTIAL_HISTOGRAM -> MetricSeries.Type.HISTOGRAM;
                        case SUMMARY -> MetricSeries.Type.SUMMARY;
                        default -> MetricSeries.Type.GAUGE;
                    };
            all.add(new MetricSeries(
                    ByteBuffer.wrap(key).getLong(1),
                    resource.getOrDefault(Attributes.SERVICE_NAME, ""),
                    metric.getName(),
                    metric.getUnit(),
                    metric.getDescription(),
                    type,
                    !metric.hasGauge() && !DataPoints.isDelta(metric),
                    metric.getSum().getIsMonotonic(),
                    attributes,
                    resource));
        });
        return all;
    }

    List<MetricPoint> points(long id, long from, long to) throws IOException {
        byte[] series = database.get(database.metrics, seriesKey(id));
        if (series == null) {
            return List.of();
        }
        Metric metric = readMetric(CodedInputStream.newInstance(series));
        List<MetricPoint> points = new ArrayList<>();
        AtomicLong buckets = new AtomicLong();
        long hourNanos = HOUR_MILLIS * 1_000_000;
        for (int hour = firstHourFrom((int) (Math.max(0, from) / hourNanos));
                hour <= to / hourNanos;
                hour = firstHourFrom(hour + 1)) {
            long base = hour * hourNanos;
            database.scan(database.metrics, pointKey(hour, id, 0), pointKey(hour, id, 60), (key, value) -> {
                long minuteNanos = base + key[key.length - 1] * SegmentInfo.MINUTE_NANOS;
                MetricPoint point = DataPoints.read(metric, minuteNanos, value);
                if (point != null && minuteNanos + SegmentInfo.MINUTE_NANOS > from && minuteNanos < to) {
                    if (buckets.addAndGet(point.buckets().size()) > BUCKETS_PER_READ_MAX) {
                        throw new IOException("a histogram has too many buckets in this time range; use a shorter one");
                    }
                    points.add(point);
                }
            });
        }
        return points;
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
        long id = lastHour.keySet().iterator().next();
        database.write(batch -> batch.delete(database.metrics, seriesKey(id)));
        lastHour.remove(id);
        return true;
    }

    private int firstHourFrom(int hour) {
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

    private static byte[] pointKey(int hour, long id, int minute) {
        return ByteBuffer.allocate(14)
                .put(POINT)
                .putInt(hour)
                .putLong(id)
                .put((byte) minute)
                .array();
    }
}
