package io.gossamer.telemetry.codec;

import com.google.protobuf.ByteString;
import io.gossamer.storage.trace.ByteSource;
import io.gossamer.storage.trace.EncodedAttribute;
import io.gossamer.storage.trace.FlatSpan;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects the fields of one span in any order. A span with an id that a {@link FlatSpan} cannot hold exactly becomes an OTLP message. */
final class SpanFields {
    private static final TraceId NO_TRACE = new TraceId(0, 0);

    String name = "";
    int kind;
    long startNanos;
    long endNanos;

    private TraceId traceId = NO_TRACE;
    private long spanId;
    private long parentId;
    private @Nullable ByteString irregularTraceId;
    private @Nullable ByteString irregularSpanId;
    private @Nullable ByteString irregularParentId;
    private EncodedAttribute[] attributes = new EncodedAttribute[16];
    private int attributeCount;

    /** @param widen whether an id of 64 bits is regular */
    void traceId(ByteSource in, int length, boolean widen) throws IOException {
        if (length == 2 * Long.BYTES) {
            traceId = new TraceId(id(in, Long.BYTES), id(in, Long.BYTES));
        } else {
            long low = id(in, length);
            traceId = widen ? new TraceId(0, low) : NO_TRACE;
        }
        irregularTraceId = traceId.isZero() ? justRead(in, length) : null;
    }

    void spanId(ByteSource in, int length) throws IOException {
        spanId = id(in, length);
        irregularSpanId = spanId == 0 ? justRead(in, length) : null;
    }

    void parentId(ByteSource in, int length) throws IOException {
        parentId = id(in, length);
        irregularParentId = parentId == 0 ? justRead(in, length) : null;
    }

    private static long id(ByteSource in, int length) throws IOException {
        if (length == Long.BYTES) {
            return Long.reverseBytes(in.fixed64());
        }
        in.skip(length);
        return 0;
    }

    private static @Nullable ByteString justRead(ByteSource in, int length) {
        return length == 0 ? null : ByteString.copyFrom(in.array(), in.position() - length, length);
    }

    void ids(TraceId trace, long span, long parent) {
        traceId = trace;
        spanId = span;
        parentId = parent;
    }

    /** Starts the next span. */
    void clear() {
        name = "";
        kind = 0;
        startNanos = 0;
        endNanos = 0;
        ids(NO_TRACE, 0, 0);
        irregularTraceId = null;
        irregularSpanId = null;
        irregularParentId = null;
        attributeCount = 0;
    }

    void add(EncodedAttribute attribute) {
        if (attributeCount == attributes.length) {
            attributes = Arrays.copyOf(attributes, attributeCount * 2);
        }
        attributes[attributeCount++] = attribute;
    }

    SpanRecord build(Origin origin, Span rest) {
        FlatSpan flat = new FlatSpan(
                traceId,
                spanId,
                parentId,
                name,
                kind,
                startNanos,
                endNanos,
                Arrays.copyOf(attributes, attributeCount),
                rest);
        if (irregularTraceId == null && irregularSpanId == null && irregularParentId == null) {
            return new SpanRecord(origin, flat);
        }
        Span.Builder span = flat.toBuilder();
        return new SpanRecord(
                origin,
                span.setTraceId(Objects.requireNonNullElse(irregularTraceId, span.getTraceId()))
                        .setSpanId(Objects.requireNonNullElse(irregularSpanId, span.getSpanId()))
                        .setParentSpanId(Objects.requireNonNullElse(irregularParentId, span.getParentSpanId()))
                        .build());
    }
}
