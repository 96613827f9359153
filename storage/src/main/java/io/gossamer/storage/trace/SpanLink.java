package io.gossamer.storage.trace;

import io.opentelemetry.proto.trace.v1.Span;

/** The target of a span link. */
public record SpanLink(TraceId traceId, long spanId) {
    public static SpanLink of(Span.Link link) {
        return new SpanLink(TraceId.of(link.getTraceId()), Ids.toLong(link.getSpanId()));
    }
}
