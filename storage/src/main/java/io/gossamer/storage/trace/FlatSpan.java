package io.gossamer.storage.trace;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.trace.v1.Span;
import org.jspecify.annotations.Nullable;

/**
 * A span divided as the store divides it, which lets ingest skip building an OTLP message. An id of zero is absent.
 *
 * @param rest all other fields, unknown ones included
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
public record FlatSpan(
        TraceId traceId,
        long spanId,
        long parentId,
        String name,
        int kind,
        long startNanos,
        long endNanos,
        EncodedAttribute[] attributes,
        Span rest) {

    static FlatSpan of(Span span) {
        return new FlatSpan(
                TraceId.of(span.getTraceId()),
                Ids.toLong(span.getSpanId()),
                Ids.toLong(span.getParentSpanId()),
                span.getName(),
                span.getKindValue(),
                span.getStartTimeUnixNano(),
                span.getEndTimeUnixNano(),
                EncodedAttribute.of(span.getAttributesList()),
                span.toBuilder()
                        .clearTraceId()
                        .clearSpanId()
                        .clearParentSpanId()
                        .clearName()
                        .clearKind()
                        .clearStartTimeUnixNano()
                        .clearEndTimeUnixNano()
                        .clearAttributes()
                        .build());
    }

    public Span.Builder toBuilder() {
        Span.Builder span = rest.toBuilder()
                .setTraceId(traceId.isZero() ? ByteString.EMPTY : traceId.bytes())
                .setSpanId(Ids.toBytes(spanId))
                .setParentSpanId(Ids.toBytes(parentId))
                .setName(name)
                .setKindValue(kind)
                .setStartTimeUnixNano(startNanos)
                .setEndTimeUnixNano(endNanos);
        for (EncodedAttribute attribute : attributes) {
            span.addAttributes(attribute.toMessage());
        }
        return span;
    }

    /** No less than the size of the OTLP message. */
    public int sizeBound() {
        int size = 128 + 3 * name.length() + rest.getSerializedSize();
        for (EncodedAttribute attribute : attributes) {
            size += 6 + attribute.bytes.length;
        }
        return size;
    }

    /** Finds an attribute whose {@link AttributeKey} has a role. */
    @Nullable
    EncodedAttribute find(String key) {

        for (EncodedAttribute attribute : attributes) {
            if (attribute.roles != 0 && attribute.key().equals(key)) {
                return attribute;
            }
        }
        return null;
    }
}
