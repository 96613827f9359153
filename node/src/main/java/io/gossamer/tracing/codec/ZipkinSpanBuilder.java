package io.gossamer.tracing.codec;

import com.google.protobuf.ByteString;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.util.List;
import java.util.Locale;
import zipkin2.Endpoint;

/** Collects the fields of one Zipkin span, in any order, as an OTLP span. Names are lower-cased, as Zipkin does. */
final class ZipkinSpanBuilder {
    private static final Status ERROR =
            Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR).build();
    private static final KeyValue SHARED = Attributes.of(Attributes.SHARED, true);
    private static final KeyValue DEBUG = Attributes.of(Attributes.DEBUG, true);
    private static final Origin NO_ENDPOINT =
            ZipkinMapper.origin(Endpoint.newBuilder().build());

    final Span.Builder span = Span.newBuilder();
    Origin origin = NO_ENDPOINT;
    List<KeyValue> remote = List.of();
    long timestampMicros;
    long durationMicros;
    boolean shared;
    boolean debug;

    /** A 64-bit trace id is valid in Zipkin, so it is widened here and does not count as a repair. */
    void traceId(ByteString id) {
        span.setTraceId(id.size() == Long.BYTES ? TraceId.of(id).bytes() : id);
    }

    void name(String name) {
        span.setName(name.toLowerCase(Locale.ROOT));
    }

    void kind(String kind) {
        span.setKind(
                switch (kind) {
                    case "CLIENT" -> Span.SpanKind.SPAN_KIND_CLIENT;
                    case "SERVER" -> Span.SpanKind.SPAN_KIND_SERVER;
                    case "PRODUCER" -> Span.SpanKind.SPAN_KIND_PRODUCER;
                    case "CONSUMER" -> Span.SpanKind.SPAN_KIND_CONSUMER;
                    default -> Span.SpanKind.SPAN_KIND_UNSPECIFIED;
                });
    }

    void tag(KeyValue tag) {
        span.addAttributes(tag);
        if (tag.getKey().equals("error")) {
            span.setStatus(ERROR);
        }
    }

    void annotation(long micros, String value) {
        span.addEvents(Span.Event.newBuilder().setTimeUnixNano(nanos(micros)).setName(value));
    }

    SpanRecord build() {
        for (KeyValue attribute : remote) {
            span.addAttributes(attribute);
        }
        if (debug) {
            span.addAttributes(DEBUG);
        }
        if (shared && span.getKind() != Span.SpanKind.SPAN_KIND_CLIENT) {
            span.addAttributes(SHARED);
        }
        long start = nanos(timestampMicros);
        return new SpanRecord(
                origin,
                span.setStartTimeUnixNano(start)
                        .setEndTimeUnixNano(start + nanos(durationMicros))
                        .build());
    }

    static int port(long port) {
        return port > 0 && port <= 0xffff ? (int) port : 0;
    }

    /** Saturates, so that an absurd time is rejected later instead of wrapping into a plausible one. */
    private static long nanos(long micros) {
        return Math.max(0, Math.min(micros, Long.MAX_VALUE / 2000)) * 1000;
    }
}
