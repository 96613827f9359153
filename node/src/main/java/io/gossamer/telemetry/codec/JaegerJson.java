package io.gossamer.telemetry.codec;

import com.google.protobuf.ByteString;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Reads one trace as Jaeger's UI downloads it. Spans name their process by a key, and the processes may come after them. */
final class JaegerJson {
    private static final List<String> KINDS = List.of("internal", "server", "client", "producer", "consumer");

    /** A span whose process is either {@code inline} or named by {@code processId}. */
    private record Parsed(
            Span.Builder span, String processId, @Nullable Origin inline) {}

    private interface Element {
        void read() throws IOException;
    }

    private final JsonParser in;
    private final List<Parsed> spans = new ArrayList<>();
    private final Map<String, Origin> processes = new HashMap<>();

    JaegerJson(JsonParser in) {
        this.in = in;
    }

    void readSpans() throws IOException {
        each(this::readSpan);
    }

    void readProcesses() throws IOException {
        Json.expect(in, JsonToken.START_OBJECT);
        for (String id = Json.nextField(in); id != null; id = Json.nextField(in)) {
            processes.put(id, readProcess());
        }
    }

    /** Passes on what has been read. Jaeger shows OTLP's kind, status and scope as tags, which are turned back. */
    void finish(Consumer<SpanRecord> sink) {
        for (Parsed parsed : spans) {
            Origin process = parsed.inline() != null
                    ? parsed.inline()
                    : processes.getOrDefault(parsed.processId(), Origin.of(""));
            Span.Builder span = parsed.span();
            InstrumentationScope.Builder scope = InstrumentationScope.newBuilder();
            List<KeyValue> tags = span.getAttributesList().stream().toList();
            span.clearAttributes();
            for (KeyValue tag : tags) {
                String text = Attributes.text(tag.getValue());
                switch (tag.getKey()) {
                    case "span.kind" -> span.setKindValue(KINDS.indexOf(text) + 1);
                    case "otel.scope.name", "otel.library.name" -> scope.setName(text);
                    case "otel.scope.version", "otel.library.version" -> scope.setVersion(text);
                    case "otel.status_description" -> span.getStatusBuilder().setMessage(text);
                    case "otel.status_code", "error" -> {
                        int code = text.equals("ERROR") || text.equals("true") ? 2 : text.equals("OK") ? 1 : 0;
                        span.getStatusBuilder()
                                .setCodeValue(Math.max(code, span.getStatus().getCodeValue()));
                    }
                    default -> span.addAttributes(tag);
                }
            }
            sink.accept(new SpanRecord(new Origin(process.resource(), "", scope.build(), ""), span.build()));
        }
    }

    private void each(Element element) throws IOException {
        Json.expect(in, JsonToken.START_ARRAY);
        while (Json.nextElement(in)) {
            Json.expect(in, JsonToken.START_OBJECT);
            element.read();
        }
    }

    private void readSpan() throws IOException {
        Span.Builder span = Span.newBuilder();
        List<Span.Link> parents = new ArrayList<>();
        String processId = "";
        Origin inline = null;
        long duration = 0;
        for (String name = Json.nextField(in); name != null; name = Json.nextField(in)) {
            switch (name) {
                case "traceID" -> span.setTraceId(id(16));
                case "spanID" -> span.setSpanId(id(8));
                case "parentSpanID" -> span.setParentSpanId(id(8));
                case "operationName" -> span.setName(Json.text(in));
                case "startTime" -> span.setStartTimeUnixNano(Json.integer(in) * 1000);
                case "duration" -> duration = Json.integer(in) * 1000;
                case "references" -> each(() -> readReference(parents, span));
                case "tags" -> each(() -> span.addAttributes(readTag()));
                case "logs" -> each(() -> span.addEvents(readLog()));
                case "processID" -> processId = Json.text(in);
                case "process" -> inline = readProcess();
                default -> in.skipChildren();
            }
        }
        // As in Jaeger, a span with no CHILD_OF reference hangs under the one that it follows.
        parents.addAll(span.getLinksList());
        span.clearLinks();
        for (Span.Link reference : parents) {
            if (Ids.toLong(span.getParentSpanId()) == 0
                    && reference.getTraceId().equals(span.getTraceId())) {
                span.setParentSpanId(reference.getSpanId());
            } else if (!reference.getSpanId().equals(span.getParentSpanId())) {
                span.addLinks(reference);
            }
        }
        spans.add(new Parsed(span.setEndTimeUnixNano(span.getStartTimeUnixNano() + duration), processId, inline));
    }

    private ByteString id(int bytes) throws IOException {
        ByteString id = Json.id(in);
        return ByteString.copyFrom(new byte[Math.max(0, bytes - id.size())]).concat(id);
    }

    private void readReference(List<Span.Link> parents, Span.Builder span) throws IOException {
        Span.Link.Builder link = Span.Link.newBuilder();
        boolean child = false;
        for (String name = Json.nextField(in); name != null; name = Json.nextField(in)) {
            switch (name) {
                case "refType" -> child = Json.text(in).equals("CHILD_OF");
                case "traceID" -> link.setTraceId(id(16));
                case "spanID" -> link.setSpanId(id(8));
                default -> in.skipChildren();
            }
        }
        if (child) {
            parents.add(link.build());
        } else {
            span.addLinks(link);
        }
    }

    private Span.Event readLog() throws IOException {
        Span.Event.Builder event = Span.Event.newBuilder();
        for (String name = Json.nextField(in); name != null; name = Json.nextField(in)) {
            switch (name) {
                case "timestamp" -> event.setTimeUnixNano(Json.integer(in) * 1000);
                case "fields" ->
                    each(() -> {
                        KeyValue field = readTag();
                        if (field.getKey().equals("event")) {
                            event.setName(Attributes.text(field.getValue()));
                        } else {
                            event.addAttributes(field);
                        }
                    });
                default -> in.skipChildren();
            }
        }
        return event.build();
    }

    private Origin readProcess() throws IOException {
        Json.expect(in, JsonToken.START_OBJECT);
        Resource.Builder resource = Resource.newBuilder();
        for (String name = Json.nextField(in); name != null; name = Json.nextField(in)) {
            switch (name) {
                case "serviceName" -> resource.addAttributes(0, Attributes.of(Attributes.SERVICE_NAME, Json.text(in)));
                case "tags" -> each(() -> resource.addAttributes(readTag()));
                default -> in.skipChildren();
            }
        }
        return new Origin(resource.build(), "", InstrumentationScope.getDefaultInstance(), "");
    }

    private KeyValue readTag() throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String name = Json.nextField(in); name != null; name = Json.nextField(in)) {
            if (name.equals("value") && in.isExpectedStartArrayToken()) {
                List<String> elements = new ArrayList<>();
                while (Json.nextElement(in)) {
                    elements.add(Json.text(in));
                }
                fields.put(name, elements.toString());
            } else if (in.currentToken().isScalarValue()) {
                fields.put(name, in.getString());
            }
            in.skipChildren();
        }
        String text = fields.getOrDefault("value", "");
        AnyValue.Builder value = AnyValue.newBuilder();
        try {
            switch (fields.getOrDefault("type", "")) {
                case "bool" -> value.setBoolValue(Boolean.parseBoolean(text));
                case "int64" -> value.setIntValue(Long.parseLong(text));
                case "float64" -> value.setDoubleValue(Double.parseDouble(text));
                case "binary" -> value.setBytesValue(ByteString.copyFrom(Json.base64(text)));
                default -> value.setStringValue(text);
            }
        } catch (IllegalArgumentException notOfItsType) {
            value.setStringValue(text);
        }
        return Attributes.of(fields.getOrDefault("key", ""), value.build());
    }
}
