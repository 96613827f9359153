package io.gossamer.telemetry.codec;

import io.gossamer.storage.trace.ByteSource;
import io.gossamer.storage.trace.EncodedAttribute;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import zipkin2.Endpoint;

/** Reads Zipkin v2 JSON. Unlike Zipkin's own decoder, it leaves invalid ids to cleaning, so that one bad span does not fail its batch. */
public final class ZipkinJson {
    private final Map<Endpoint, Origin> origins = new HashMap<>();
    private final DecodeBudget budget = new DecodeBudget();
    private final JsonParser in;

    ZipkinJson(JsonParser in) {
        this.in = in;
    }

    public static List<SpanRecord> read(byte[] body) throws IOException {
        List<SpanRecord> spans = new ArrayList<>();
        Json.read(new ByteArrayInputStream(body), in -> {
            ZipkinJson reader = new ZipkinJson(in);
            while (in.nextToken() != null) {
                Json.expect(in, JsonToken.START_ARRAY);
                while (Json.nextElement(in)) {
                    Json.expect(in, JsonToken.START_OBJECT);
                    ZipkinSpanBuilder span = new ZipkinSpanBuilder();
                    for (String name = Json.nextField(in); name != null; name = Json.nextField(in)) {
                        reader.readField(name, span);
                    }
                    reader.budget.spend(2);
                    spans.add(span.build());
                }
            }
        });
        return spans;
    }

    void readField(String name, ZipkinSpanBuilder span) throws IOException {
        switch (name) {
            case "traceId", "id", "parentId" -> readId(name, span);
            case "name" -> span.name(Json.text(in));
            case "kind" -> span.kind(Json.text(in).toUpperCase(Locale.ROOT));
            case "timestamp" -> span.timestampMicros = Json.integer(in);
            case "duration" -> span.durationMicros = Json.integer(in);
            case "shared" -> span.shared = Json.bool(in);
            case "debug" -> span.debug = Json.bool(in);
            case "localEndpoint" -> span.origin = origins.computeIfAbsent(readEndpoint(), ZipkinMapper::origin);
            case "remoteEndpoint" -> span.remote = ZipkinMapper.remoteAttributes(readEndpoint());
            case "annotations" -> readAnnotations(span);
            case "tags" -> readTags(span);
            case "binaryAnnotations" -> throw Json.error(in, "expected Zipkin v2 but found a v1 field");
            default -> in.skipChildren();
        }
    }

    private void readId(String name, ZipkinSpanBuilder span) throws IOException {
        ByteSource id = new ByteSource(ByteBuffer.wrap(Json.id(in).toByteArray()));
        switch (name) {
            case "traceId" -> span.traceId(id, id.remaining());
            case "id" -> span.fields.spanId(id, id.remaining());
            default -> span.fields.parentId(id, id.remaining());
        }
    }

    private void readTags(ZipkinSpanBuilder span) throws IOException {
        // Lua and PHP encode an empty map as [].
        if (in.isExpectedStartArrayToken() && in.nextToken() == JsonToken.END_ARRAY) {
            return;
        }
        Json.expect(in, JsonToken.START_OBJECT);
        for (String key = Json.nextField(in); key != null; key = Json.nextField(in)) {
            budget.spend(2);
            span.tag(EncodedAttribute.of(key, Json.text(in)));
        }
    }

    private void readAnnotations(ZipkinSpanBuilder span) throws IOException {
        Json.expect(in, JsonToken.START_ARRAY);
        while (Json.nextElement(in)) {
            Json.expect(in, JsonToken.START_OBJECT);
            budget.spend(1);
            long micros = 0;
            String value = "";
            for (String name = Json.nextField(in); name != null; name = Json.nextField(in)) {
                switch (name) {
                    case "timestamp" -> micros = Json.integer(in);
                    case "value" -> value = Json.text(in);
                    default -> in.skipChildren();
                }
            }
            span.annotation(micros, value);
        }
    }

    private Endpoint readEndpoint() throws IOException {
        Json.expect(in, JsonToken.START_OBJECT);
        budget.spend(4);
        Endpoint.Builder endpoint = Endpoint.newBuilder();
        for (String name = Json.nextField(in); name != null; name = Json.nextField(in)) {
            switch (name) {
                case "serviceName" -> endpoint.serviceName(Json.text(in));
                case "ipv4", "ipv6" -> endpoint.ip(Json.text(in));
                case "port" -> endpoint.port(ZipkinSpanBuilder.port(Json.integer(in)));
                default -> in.skipChildren();
            }
        }
        return endpoint.build();
    }
}
