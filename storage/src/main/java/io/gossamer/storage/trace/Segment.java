package io.gossamer.storage.trace;

import com.google.protobuf.ByteString;
import io.gossamer.storage.trace.internal.FieldColumns;
import io.gossamer.storage.trace.internal.ScanBuffer;
import io.gossamer.wire.internal.ByteSink;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A forward-only cursor over the rows of a segment. Attributes and other details are loaded only if asked for. Not thread-safe. */
final class Segment implements StoredSpan {
    static final int IDS_PER_ROW = 4;

    /** What many rows have in common. */
    record Shape(int origin, int instance, boolean log, int kind, SpanName name) {}

    /** Loads a {@link Part}. The buffer may be shared, so it must not be moved. */
    interface Source {
        ByteBuffer load(int part) throws IOException;

        /** As {@link #load}, but the result is valid only until the scan's buffer is used again. */
        default ByteBuffer load(int part, ScanBuffer buffer) throws IOException {
            return load(part);
        }

        /** A source whose parts belong together, even if a deletion replaces the segment meanwhile. */
        default Source snapshot() {
            return this;
        }

        default FieldColumns fields() {
            return new FieldColumns(part -> load(Part.FIELDS + part), SegmentBuilder.ROWS_MAX);
        }

        /** {@link Part#SEEK}, which is empty if the segment has none. */
        default ByteBuffer seekPoints() throws IOException {
            return ByteBuffer.allocate(0);
        }
    }

    private final Source source;
    private final ShapeColumn shapes;
    private final byte[] ids;
    private final ByteSource rows;
    private final ByteSource times;
    private final long[] rowIds = new long[IDS_PER_ROW];
    private @Nullable SegmentDetails details;
    private @Nullable FieldColumns fields;
    private int row = -1;
    private int idsRead;
    private int shape;
    private int flags;
    private long start;
    private long duration;

    Segment(Source parts) throws IOException {
        source = parts.snapshot();
        shapes = new ShapeColumn(source.load(Part.SHAPES));
        ids = source.load(Part.IDS).array();
        rows = new ByteSource(source.load(Part.ROWS));
        times = new ByteSource(source.load(Part.TIMES));
    }

    static List<Shape> readShapes(ByteBuffer column) throws IOException {
        ShapeColumn shapes = new ShapeColumn(column);
        return IntStream.range(0, shapes.size()).mapToObj(shapes::get).toList();
    }

    /** Moves to the next row that is not erased; false at the end. */
    boolean next() throws IOException {
        while (advance()) {
            if ((flags & Row.ERASED) == 0) {
                return true;
            }
        }
        return false;
    }

    private boolean advance() throws IOException {
        if (!rows.hasMore()) {
            return false;
        }
        row++;
        shape = rows.varint32();
        flags = rows.varint32();
        for (int field = 0; field < IDS_PER_ROW; field++) {
            int code = rows.varint32();
            if (code != 1) {
                int index = code == 0 ? idsRead++ : idsRead + 1 - code;
                rowIds[field] = (long) ByteSink.LONGS.get(ids, index * Long.BYTES);
            }
        }
        long unit = (flags & Row.MICROS) != 0 ? 1000 : 1;
        long delta = times.signed() * unit;
        long stored = times.signed() * unit;
        start += delta;
        duration = (flags & Row.OBSERVED_NEXT) != 0 ? duration + 1 - delta : stored;
        return true;
    }

    /** Moves to the next row whose trace id has one of these low halves; false at the end. */
    boolean nextOf(LongIntMap lowHalves) throws IOException {
        while (next()) {
            if (lowHalves.get(traceLow()) != LongIntMap.ABSENT) {
                return true;
            }
        }
        return false;
    }

    int row() {
        return row;
    }

    boolean isLog() {
        return (flags & Row.LOG) != 0;
    }

    int shapeIndex() {
        return shape;
    }

    Shape shape() {
        return shapes.get(shape);
    }

    /** Evaluates a condition once per shape, and returns a test of the current row. */
    BooleanSupplier where(Predicate<Shape> condition) {
        BitSet matching = new BitSet();
        for (int i = 0; i < shapes.size(); i++) {
            matching.set(i, condition.test(shapes.get(i)));
        }
        return () -> matching.get(shape);
    }

    TraceId traceId() {
        return new TraceId(traceHigh(), traceLow());
    }

    Telemetry record() throws IOException {
        return isLog() ? log() : span();
    }

    @Override
    public SpanRecord span() throws IOException {
        SegmentDetails found = details();
        long rawStart = timed() ? start : 0;
        return new SpanRecord(
                found.origin(shape().origin()),
                Span.newBuilder()
                        .mergeFrom(found.remainder())
                        .setTraceId(traceId().bytes())
                        .setSpanId(Ids.toBytes(spanId()))
                        .setParentSpanId(Ids.toBytes(parentId()))
                        .setName(operation())
                        .setKindValue(shape().kind())
                        .setStartTimeUnixNano(rawStart)
                        .setEndTimeUnixNano(rawStart + duration)
                        .addAllAttributes(found.attributes())
                        .build());
    }

    LogEntry log() throws IOException {
        if (fields == null) {
            fields = source.fields();
        }
        SegmentDetails found = details();
        long rawTime = timed() ? start : 0;
        return new LogEntry(
                found.origin(shape().origin()),
                fields.addTo(LogRecord.newBuilder().mergeFrom(found.remainder()), row)
                        .setTraceId(
                                traceId().isZero()
                                        ? ByteString.EMPTY
                                        : traceId().bytes())
                        .setSpanId(Ids.toBytes(spanId()))
                        .setTimeUnixNano(rawTime)
                        .setObservedTimeUnixNano(observedNanos())
                        .addAllAttributes(found.attributes())
                        .build());
    }

    long observedNanos() {
        return (timed() ? start : 0) + duration;
    }

    /** The details of the current row. */
    SegmentDetails details() throws IOException {
        if (details == null) {
            details = new SegmentDetails(source);
        }
        details.advanceTo(row);
        return details;
    }

    @Override
    public long traceHigh() {
        return rowIds[0];
    }

    @Override
    public long traceLow() {
        return rowIds[1];
    }

    @Override
    public long spanId() {
        return rowIds[2];
    }

    @Override
    public long parentId() {
        return rowIds[3];
    }

    @Override
    public long startNanos() {
        return start;
    }

    @Override
    public long durationNanos() {
        return Math.max(0, duration);
    }

    @Override
    public boolean timed() {
        return (flags & Row.UNTIMED) == 0;
    }

    @Override
    public Span.SpanKind kind() {
        return Objects.requireNonNullElse(
                Span.SpanKind.forNumber(shapes.kind(shape)), Span.SpanKind.SPAN_KIND_UNSPECIFIED);
    }

    @Override
    public boolean shared() {
        return (flags & Row.SHARED) != 0;
    }

    @Override
    public boolean error() {
        return (flags & Row.ERROR) != 0;
    }

    @Override
    public Object group() {
        return shape();
    }

    @Override
    public int instance() {
        return shapes.instance(shape);
    }

    @Override
    public String service() {
        return shape().name().service();
    }

    @Override
    public String operation() {
        return shape().name().operation();
    }

    @Override
    public String remoteService() {
        return shape().name().remoteService();
    }
}
