package io.gossamer.metrics.otlp;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.gossamer.promql.Wire;
import io.gossamer.promql.model.Buckets;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.proto.PromQlHistogram;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.Points;
import io.gossamer.storage.series.SeriesStore;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.DataPoints;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;

/** Puts the OTLP points of one hidden series together again. They have no attributes or exemplars. See {@link Streams}. */
final class StreamReader {
    /** A point whose millisecond is taken is stored in the next free one, up to this much later. */
    static final long DISPLACED_MILLIS_MAX = 60_000;

    private static final Origin NO_ORIGIN = Origin.of("");

    private final SeriesStore store;
    private final Streams.Stream stream;
    private final Labels visible;
    private final long fromMillis;
    private final long toMillis;

    /** Prometheus' series, by suffix and bound. */
    private final Map<List<String>, Points> columns = new HashMap<>();

    private StreamReader(SeriesStore store, Labels hidden, long fromMillis, long toMillis) {
        this.store = store;
        this.fromMillis = fromMillis;
        this.toMillis = toMillis;
        stream = Streams.Stream.find(hidden).orElseThrow();
        visible = OtlpTranslator.withWriter(
                OtlpTranslator.labels(
                        stream.shape().getAttributesList(),
                        hidden.filter(name -> name.equals("job") || name.equals("instance")),
                        OtlpNames.metric(stream.metric())),
                hidden.get(Streams.WRITER));
    }

    /** Whether Prometheus' series hold all that readers use of the point, apart from its start time. */
    static boolean isRecoverable(MetricSample sample) {
        if (DataPoints.isDelta(sample.metric())) {
            return false;
        }
        if (sample.point() instanceof HistogramDataPoint point) {
            List<Double> bounds = point.getExplicitBoundsList();
            return point.getFlags() == 0
                    && point.hasSum()
                    && point.getBucketCountsCount() == bounds.size() + 1
                    && point.getBucketCountsList().stream().mapToLong(n -> n).sum() == point.getCount()
                    && bounds.stream()
                                    .mapToDouble(b -> b + 0.0)
                                    .filter(Double::isFinite)
                                    .distinct()
                                    .count()
                            == bounds.size();
        }
        if (sample.point() instanceof ExponentialHistogramDataPoint point) {
            return point.getFlags() == 0
                    && point.hasSum()
                    && point.getScale() <= Histogram.SCHEMA_MAX
                    && OtlpTranslator.histogram(point).isValid();
        }
        return sample.point() instanceof NumberDataPoint point
                ? point.getFlags() == 0
                : ((SummaryDataPoint) sample.point()).getFlags() == 0;
    }

    /** The points of the range and a few after it, by the millisecond in which they are stored. Rolled-up ones are left out. */
    static Map<Long, MetricSample> read(SeriesStore store, Labels hidden, long fromMillis, long toMillis)
            throws StorageException {
        long end = toMillis + DISPLACED_MILLIS_MAX;
        Points marks = store.read(hidden.toArray(), fromMillis, end);
        return marks.size() == 0 ? Map.of() : new StreamReader(store, hidden, fromMillis, end).read(marks);
    }

    private Map<Long, MetricSample> read(Points marks) throws StorageException {
        Map<Long, MetricSample> found = new TreeMap<>();
        Message type = DataPoints.prototype(stream.metric());
        for (int i = 0; i < marks.size(); i++) {
            long millis = marks.times()[i];
            byte[] whole = marks.payload(i);
            try {
                if (millis >= marks.rolledUpUntil()) {
                    Message point = whole == null
                            ? assemble(millis, Double.doubleToRawLongBits(marks.values()[i]))
                            : type.getParserForType().parseFrom(whole);
                    found.put(millis, new MetricSample(NO_ORIGIN, stream.metric(), point));
                }
            } catch (NoSuchElementException incomplete) {
                // A limit refused one of the point's series, and the sender was told.
            } catch (InvalidProtocolBufferException damaged) {
                throw new StorageException("a stored metric point is damaged", damaged);
            }
        }
        return found;
    }

    private Message assemble(long millis, long startNanos) throws StorageException, InvalidProtocolBufferException {
        long nanos = millis * 1_000_000;
        return switch (stream.metric().getDataCase()) {
            case HISTOGRAM ->
                explicit(millis)
                        .setStartTimeUnixNano(startNanos)
                        .setTimeUnixNano(nanos)
                        .build();
            case EXPONENTIAL_HISTOGRAM ->
                exponential(millis)
                        .setStartTimeUnixNano(startNanos)
                        .setTimeUnixNano(nanos)
                        .build();
            case SUMMARY ->
                SummaryDataPoint.newBuilder()
                        .setStartTimeUnixNano(startNanos)
                        .setTimeUnixNano(nanos)
                        .setCount((long) value("_count", "", millis))
                        .setSum(value("_sum", "", millis))
                        .build();
            default ->
                NumberDataPoint.newBuilder()
                        .setStartTimeUnixNano(startNanos)
                        .setTimeUnixNano(nanos)
                        .setAsDouble(value("", "", millis))
                        .build();
        };
    }

    private HistogramDataPoint.Builder explicit(long millis) throws StorageException {
        HistogramDataPoint.Builder point = HistogramDataPoint.newBuilder()
                .addAllExplicitBounds(stream.shape().getExplicitBoundsList())
                .setCount((long) value("_count", "", millis))
                .setSum(value("_sum", "", millis));
        long below = 0;
        for (double bound : stream.shape().getExplicitBoundsList()) {
            long upTo = (long) value("_bucket", Formats.plain(bound), millis);
            point.addBucketCounts(upTo - below);
            below = upTo;
        }
        return point.addBucketCounts(point.getCount() - below);
    }

    private ExponentialHistogramDataPoint.Builder exponential(long millis)
            throws StorageException, InvalidProtocolBufferException {
        Points column = column("", "");
        byte[] payload = column.payload(index(column, millis));
        if (payload == null) {
            throw new NoSuchElementException();
        }
        Histogram histogram = Wire.histogram(PromQlHistogram.parseFrom(payload));
        return ExponentialHistogramDataPoint.newBuilder()
                .setScale(histogram.schema())
                .setCount((long) histogram.count())
                .setSum(histogram.sum())
                .setZeroThreshold(histogram.zeroThreshold())
                .setZeroCount((long) histogram.zeroCount())
                .setPositive(dense(histogram.positive()))
                .setNegative(dense(histogram.negative()));
    }

    private static ExponentialHistogramDataPoint.Buckets.Builder dense(Buckets sparse) {
        ExponentialHistogramDataPoint.Buckets.Builder dense = ExponentialHistogramDataPoint.Buckets.newBuilder();
        for (int i = 0; i < sparse.size() && (long) sparse.index(i) - sparse.index(0) < 1 << 16; i++) {
            while (sparse.index(0) + dense.getBucketCountsCount() < sparse.index(i)) {
                dense.addBucketCounts(0);
            }
            dense.setOffset(sparse.index(0) - 1).addBucketCounts((long) sparse.count(i));
        }
        return dense;
    }

    private double value(String suffix, String bound, long millis) throws StorageException {
        Points column = column(suffix, bound);
        return column.values()[index(column, millis)];
    }

    private static int index(Points column, long millis) {
        int index = Arrays.binarySearch(column.times(), 0, column.size(), millis);
        if (index < 0) {
            throw new NoSuchElementException();
        }
        return index;
    }

    private Points column(String suffix, String bound) throws StorageException {
        Points column = columns.get(List.of(suffix, bound));
        if (column == null) {
            Labels labels = OtlpTranslator.suffixed(visible, suffix);
            column = store.read((bound.isEmpty() ? labels : labels.with("le", bound)).toArray(), fromMillis, toMillis);
            columns.put(List.of(suffix, bound), column);
        }
        return column;
    }
}
