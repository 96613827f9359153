package io.gossamer.telemetry.codec;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.EncodedAttribute;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import zipkin2.Annotation;
import zipkin2.Endpoint;

/** Maps between Zipkin and OTLP spans. Zipkin fields that OTLP lacks become {@code gossamer.*} attributes, so a round trip loses nothing. */
public final class ZipkinMapper {
    private static final InstrumentationScope SCOPE =
            InstrumentationScope.newBuilder().setName(Origin.ZIPKIN_SCOPE).build();
    private static final Endpoint NO_ENDPOINT = Endpoint.newBuilder().build();

    private ZipkinMapper() {}

    public static List<SpanRecord> fromZipkin(List<zipkin2.Span> spans) {
        Map<Endpoint, Origin> origins = new HashMap<>();
        List<SpanRecord> records = new ArrayList<>(spans.size());
        for (zipkin2.Span span : spans) {
            records.add(toOtlp(
                    span,
                    origins.computeIfAbsent(
                            Objects.requireNonNullElse(span.localEndpoint(), NO_ENDPOINT), ZipkinMapper::origin)));
        }
        return records;
    }

    public static zipkin2.Span toZipkin(SpanRecord record) {
        Span span = record.span();
        zipkin2.Span.Builder result = zipkin2.Span.newBuilder()
                .traceId(record.traceId().high(), record.traceId().low())
                .id(record.spanId())
                .parentId(record.parentId())
                .name(span.getName())
                .timestamp(record.startNanos() / 1000)
                .duration(record.durationNanos() == 0 ? 0 : Math.max(1, record.durationNanos() / 1000));
        switch (span.getKind()) {
            case SPAN_KIND_CLIENT -> result.kind(zipkin2.Span.Kind.CLIENT);
            case SPAN_KIND_SERVER -> result.kind(zipkin2.Span.Kind.SERVER);
            case SPAN_KIND_PRODUCER -> result.kind(zipkin2.Span.Kind.PRODUCER);
            case SPAN_KIND_CONSUMER -> result.kind(zipkin2.Span.Kind.CONSUMER);
            default -> {}
        }
        Endpoint.Builder local = Endpoint.newBuilder().serviceName(record.service());
        for (KeyValue attribute : record.origin().resource().getAttributesList()) {
            switch (attribute.getKey()) {
                case Attributes.SERVICE_NAME -> {}
                case Attributes.LOCAL_IPV4, Attributes.LOCAL_IPV6 ->
                    local.ip(attribute.getValue().getStringValue());
                case Attributes.LOCAL_PORT -> local.port(port(attribute));
                default -> result.putTag(attribute.getKey(), ZipkinTags.text(attribute.getValue()));
            }
        }
        Endpoint.Builder remote = Endpoint.newBuilder().serviceName(record.remoteService());
        if (!record.origin().isZipkin()) {
            addOtlpFields(record, result, remote);
        }
        for (KeyValue attribute : span.getAttributesList()) {
            switch (attribute.getKey()) {
                case Attributes.REMOTE_SERVICE -> {}
                case Attributes.REMOTE_IPV4, Attributes.REMOTE_IPV6 ->
                    remote.ip(attribute.getValue().getStringValue());
                case Attributes.REMOTE_PORT -> remote.port(port(attribute));
                case Attributes.SHARED -> result.shared(record.shared());
                case Attributes.DEBUG -> result.debug(attribute.getValue().getBoolValue());
                default -> {
                    String text = ZipkinTags.text(attribute.getValue());
                    // Zipkin reads any "error" tag as a failure, even error=false.
                    if (record.error() || !attribute.getKey().equals("error") || !text.equals("false")) {
                        result.putTag(attribute.getKey(), text);
                    }
                }
            }
        }
        for (Span.Event event : span.getEventsList()) {
            result.addAnnotation(
                    event.getTimeUnixNano() / 1000,
                    event.getAttributesCount() == 0
                            ? event.getName()
                            : event.getName() + " " + Attributes.toMap(event.getAttributesList()));
        }
        return result.localEndpoint(local.build())
                .remoteEndpoint(remote.build())
                .build();
    }

    private static void addOtlpFields(SpanRecord record, zipkin2.Span.Builder result, Endpoint.Builder remote) {
        InstrumentationScope scope = record.origin().scope();
        if (!scope.getName().isEmpty()) {
            result.putTag("otel.scope.name", scope.getName());
        }
        if (!scope.getVersion().isEmpty()) {
            result.putTag("otel.scope.version", scope.getVersion());
        }
        if (record.error()) {
            result.putTag("otel.status_code", "ERROR")
                    .putTag("error", record.span().getStatus().getMessage());
        } else if (record.span().getStatus().getCode() == Status.StatusCode.STATUS_CODE_OK) {
            result.putTag("otel.status_code", "OK");
        }
        remote.ip(Attributes.text(record.span().getAttributesList(), "network.peer.address"));
    }

    private static int port(KeyValue attribute) {
        return (int) attribute.getValue().getIntValue() & 0xffff;
    }

    static Origin origin(Endpoint local) {
        return new Origin(
                Resource.newBuilder()
                        .addAllAttributes(attributes(
                                local,
                                Attributes.SERVICE_NAME,
                                Attributes.LOCAL_IPV4,
                                Attributes.LOCAL_IPV6,
                                Attributes.LOCAL_PORT))
                        .build(),
                "",
                SCOPE,
                "");
    }

    static EncodedAttribute[] remoteAttributes(Endpoint remote) {
        return EncodedAttribute.of(attributes(
                remote,
                Attributes.REMOTE_SERVICE,
                Attributes.REMOTE_IPV4,
                Attributes.REMOTE_IPV6,
                Attributes.REMOTE_PORT));
    }

    private static List<KeyValue> attributes(
            Endpoint endpoint, String serviceKey, String ipv4Key, String ipv6Key, String portKey) {
        List<KeyValue> attributes = new ArrayList<>(4);
        if (endpoint.serviceName() != null) {
            attributes.add(Attributes.of(serviceKey, endpoint.serviceName()));
        }
        if (endpoint.ipv4() != null) {
            attributes.add(Attributes.of(ipv4Key, endpoint.ipv4()));
        }
        if (endpoint.ipv6() != null) {
            attributes.add(Attributes.of(ipv6Key, endpoint.ipv6()));
        }
        if (endpoint.portAsInt() != 0) {
            attributes.add(Attributes.of(portKey, endpoint.portAsInt()));
        }
        return attributes;
    }

    private static SpanRecord toOtlp(zipkin2.Span span, Origin origin) {
        ZipkinSpanBuilder result = new ZipkinSpanBuilder();
        result.fields.ids(TraceId.parse(span.traceId()), id(span.id()), id(span.parentId()));
        result.name(Objects.requireNonNullElse(span.name(), ""));
        result.kind(Objects.toString(span.kind(), ""));
        result.origin = origin;
        result.remote = remoteAttributes(Objects.requireNonNullElse(span.remoteEndpoint(), NO_ENDPOINT));
        result.timestampMicros = span.timestampAsLong();
        result.durationMicros = span.durationAsLong();
        result.shared = Objects.equals(span.shared(), true);
        result.debug = Objects.equals(span.debug(), true);
        span.tags().forEach((key, value) -> result.tag(EncodedAttribute.of(key, value)));
        for (Annotation annotation : span.annotations()) {
            result.annotation(annotation.timestamp(), annotation.value());
        }
        return result.build();
    }

    private static long id(@Nullable String hex) {
        return hex == null ? 0 : HexFormat.fromHexDigitsToLong(hex);
    }
}
