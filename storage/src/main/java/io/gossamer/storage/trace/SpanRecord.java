package io.gossamer.storage.trace;

import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;

/** An OTLP span with its origin. A span without a timestamp starts at zero and ends at its duration. */
public record SpanRecord(Origin origin, Span span) implements Telemetry {
    @Override
    public TraceId traceId() {
        return TraceId.of(span.getTraceId());
    }

    public long spanId() {
        return Ids.toLong(span.getSpanId());
    }

    /** Zero for a root span. */
    public long parentId() {
        return Ids.toLong(span.getParentSpanId());
    }

    public long startNanos() {
        return span.getStartTimeUnixNano();
    }

    public long durationNanos() {
        return Math.max(0, span.getEndTimeUnixNano() - span.getStartTimeUnixNano());
    }

    public boolean error() {
        return span.getStatus().getCodeValue() == Status.StatusCode.STATUS_CODE_ERROR_VALUE;
    }

    /** Whether this is the server half of a Zipkin span that shares its id with the client half. */
    public boolean shared() {
        AnyValue value = Attributes.find(span.getAttributesList(), Attributes.SHARED);
        return value != null && value.getBoolValue();
    }

    /** The service at the other end of the call, or empty if the span names none. */
    public String remoteService() {
        if (origin.isZipkin()) {
            return Attributes.text(span.getAttributesList(), Attributes.REMOTE_SERVICE);
        }
        String name = Attributes.text(span.getAttributesList(), "peer.service");
        return name.isEmpty() ? Attributes.text(span.getAttributesList(), "service.peer.name") : name;
    }
}
