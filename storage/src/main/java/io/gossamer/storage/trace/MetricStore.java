package io.gossamer.storage.trace;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import io.gossamer.storage.trace.internal.DataPoints;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.metrics.v1.Metric;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Reads and expires the application metrics that releases before 0.4 stored here. Point keys begin with the hour, so old data is deleted as
 * one range. Thread-safe.
 */
final class MetricStore {
    private static final byte SERIES = 0;
    private static final byte POINT = 1;
    private static final long HOUR_MILLIS = 3_600_000;

    private final TraceDatabase database;

    MetricStore(TraceDatabase database) {
        this.database = database;
    }

    List<Long> seriesIds() throws IOException {
        List<Long> ids = new ArrayList<>();
        database.scan(
                database.metrics,
                new byte[] {SERIES},
                new byte[] {POINT},
                (key, value) -> ids.add(ByteBuffer.wrap(key).getLong(1)));
        return ids;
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
        if (firstHourFrom(0) == Integer.MAX_VALUE && !seriesIds().isEmpty()) {
            database.purge(database.metrics, new byte[] {SERIES}, new byte[] {POINT});
        }
    }

    long diskBytes() throws IOException {
        return database.tableBytes(database.metrics);
    }

    int firstHourFrom(int hour) {
        byte[] key = database.ceilingKey(database.metrics, pointKey(hour, 0, 0));
        return key == null ? Integer.MAX_VALUE : ByteBuffer.wrap(key).getInt(1);
    }

    static Metric readMetric(CodedInputStream series) throws IOException {
        series.readInt32();
        return Metric.parseFrom(series.readBytes());
    }

    static byte[] seriesKey(long id) {
        return ByteBuffer.allocate(9).put(SERIES).putLong(id).array();
    }

    static byte[] pointKey(int hour, long id, int minute) {
        return ByteBuffer.allocate(14)
                .put(POINT)
                .putInt(hour)
                .putLong(id)
                .put((byte) minute)
                .array();
    }
}
