package io.gossamer.telemetry.codec;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.ByteSource;
import io.gossamer.storage.trace.EncodedAttribute;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import zipkin2.Endpoint;

/** Collects the fields of one Zipkin span, in any order, as an OTLP span. Names are lower-cased, as Zipkin does. */
final class ZipkinSpanBuilder {
    private static final Span FAILED = Span.newBuilder()
            .setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR))
            .build();
    private static final EncodedAttribute SHARED = EncodedAttribute.of(Attributes.of(Attributes.SHARED, true));
    private static final EncodedAttribute DEBUG = EncodedAttribute.of(Attributes.of(Attributes.DEBUG, true));
    private static final EncodedAttribute[] NO_ATTRIBUTES = {};
    private static final Origin NO_ENDPOINT =
            ZipkinMapper.origin(Endpoint.newBuilder().build());

    final SpanFields fields = new SpanFields();
    Origin origin = NO_ENDPOINT;
    EncodedAttribute[] remote = NO_ATTRIBUTES;
    long timestampMicros;
    long durationMicros;
    boolean shared;
    boolean debug;

    private final List<Span.Event> events = new ArrayList<>();
    private boolean failed;

    /** A 64-bit trace id is valid in Zipkin, so it is widened here and does not count as a repair. */
    void traceId(ByteSource in, int length) throws IOException {
        fields.traceId(in, length, true);
    }

    void name(String name) {
        fields.name = name.toLowerCase(Locale.ROOT);
    }

    void kind(String kind) {
        fields.kind = switch (kind) {
            case "CLIENT" -> Span.SpanKind.SPAN_KIND_CLIENT_VALUE;
            case "SERVER" -> Span.SpanKind.SPAN_KIND_SERVER_VALUE;
            case "PRODUCER" -> Span.SpanKind.SPAN_KIND_PRODUCER_VALUE;
            case "CONSUMER" -> Span.SpanKind.SPAN_KIND_CONSUMER_VALUE;
            default -> Span.SpanKind.SPAN_KIND_UNSPECIFIED_VALUE;
        };
    }

    void tag(EncodedAttribute tag) {
        fields.add(tag);
        failed |= tag.key().equals("error")
                || (tag.key().equals("otel.status_code") && tag.text().equals("ERROR"));
    }

    void annotation(long micros, String value) {
        events.add(Span.Event.newBuilder()
                .setTimeUnixNano(nanos(micros))
                .setName(value)
                .build());
    }

    SpanRecord build() {
        for (EncodedAttribute attribute : remote) {
            fields.add(attribute);
        }
        if (debug) {
            fields.add(DEBUG);
        }
        if (shared && fields.kind != Span.SpanKind.SPAN_KIND_CLIENT_VALUE) {
            fields.add(SHARED);
        }
        fields.startNanos = nanos(timestampMicros);
        fields.endNanos = fields.startNanos + nanos(durationMicros);
        Span rest = failed ? FAILED : Span.getDefaultInstance();
        return fields.build(
                origin,
                events.isEmpty() ? rest : rest.toBuilder().addAllEvents(events).build());
    }

    static int port(long port) {
        return port > 0 && port <= 0xffff ? (int) port : 0;
    }

    /** Saturates, so that an absurd time is rejected later instead of wrapping into a plausible one. */
    private static long nanos(long micros) {
        return Math.max(0, Math.min(micros, Long.MAX_VALUE / 2000)) * 1000;
    }
}
