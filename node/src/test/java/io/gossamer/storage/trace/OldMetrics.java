package io.gossamer.storage.trace;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.internal.DataPoints;
import io.gossamer.storage.trace.internal.MetricSource;
import io.gossamer.wire.internal.ByteSink;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes and reads metrics in a trace store as release 0.3 did. It is the reference for the series store, and the source of migrations. */
@NullMarked
public final class OldMetrics implements MetricSource {
    private static final Map<TraceStore, OldMetrics> OPEN = new WeakHashMap<>();
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long BRIEF_NANOS = 500_000_000;
    private static final int MINUTE_OFFSET = 13;

    /** Of a series without start times: enough for several resets. */
    private static final int POINTS_PER_MINUTE_MAX = 16;

    private final TraceDatabase database;
    private final MetricStore store;
    private final RecentContent recentDeltas = new RecentContent();

    private OldMetrics(TraceDatabase database) {
        this.database = database;
        store = new MetricStore(database);
    }

    public static synchronized OldMetrics of(TraceStore traces) {
        return OPEN.computeIfAbsent(traces, absent -> new OldMetrics(traces.database));
    }

    @Override
    public void series(Predicate<String> names, MetricSeries.Visitor visitor) throws StorageException {
        try {
            for (long id : store.seriesIds()) {
                Optional<MetricSeries> series = series(id, names);
                if (series.isPresent()) {
                    visitor.visit(series.get());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void points(long id, long from, long to, ObjLongConsumer<MetricPoint> visitor) {
        try {
            readPoints(id, from, to, visitor);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public synchronized MetricOutcome append(MetricSample sample) throws IOException {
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
        int hour = (int) (sample.timeNanos() / 1_000_000 / HOUR_MILLIS);
        database.put(
                database.metrics,
                MetricStore.seriesKey(id),
                new ByteSink()
                        .varint(hour)
                        .bytes(metric)
                        .bytes(attributes)
                        .bytes(sample.origin().encode())
                        .toArray());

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
        byte[] first = MetricStore.pointKey((int) (minute / 60), id, (int) (minute % 60));
        byte[] end = MetricStore.pointKey((int) (minute / 60), id, (int) (minute % 60) + 1);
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

    Optional<MetricSeries> series(long id, Predicate<String> names) throws IOException {
        byte[] value = database.get(database.metrics, MetricStore.seriesKey(id));
        if (value == null) {
            return Optional.empty();
        }
        CodedInputStream in = CodedInputStream.newInstance(value);
        Metric metric = MetricStore.readMetric(in);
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

    private void readPoints(long id, long from, long to, ObjLongConsumer<MetricPoint> visitor) throws IOException {
        byte[] series = database.get(database.metrics, MetricStore.seriesKey(id));
        if (series == null) {
            return;
        }
        Metric metric = MetricStore.readMetric(CodedInputStream.newInstance(series));

        long hourNanos = HOUR_MILLIS * 1_000_000;
        for (int hour = store.firstHourFrom((int) (Math.max(0, from) / hourNanos));
                hour <= to / hourNanos;
                hour = store.firstHourFrom(hour + 1)) {
            long base = hour * hourNanos;
            database.scan(
                    database.metrics,
                    MetricStore.pointKey(hour, id, 0),
                    MetricStore.pointKey(hour, id, 60),
                    (key, value) -> {
                        long minuteNanos = base + key[MINUTE_OFFSET] * SegmentInfo.MINUTE_NANOS;
                        MetricPoint point = DataPoints.convert(
                                DataPoints.prototype(metric).getParserForType().parseFrom(value), minuteNanos);
                        if (point != null && minuteNanos + SegmentInfo.MINUTE_NANOS > from && minuteNanos < to) {

                            visitor.accept(point, DataPoints.timeNanos(value));
                        }
                    });
        }
    }

    /** The minute is repeated after the writer, because releases before 0.3.0 read it from the last byte. */
    private static byte[] pointKey(long id, MetricSample sample, long writer) {
        long minute = sample.timeNanos() / SegmentInfo.MINUTE_NANOS;
        byte[] key = MetricStore.pointKey((int) (minute / 60), id, (int) (minute % 60));
        return writer == 0
                ? key
                : ByteBuffer.allocate(key.length + 9)
                        .put(key)
                        .putLong(writer)
                        .put(key[MINUTE_OFFSET])
                        .array();
    }
}
