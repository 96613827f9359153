package io.gossamer.logs.push;

import com.google.protobuf.Timestamp;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.syntax.Parser;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.ByteSource;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.telemetry.codec.DecodeBudget;
import io.gossamer.telemetry.codec.Json;
import io.gossamer.text.Surrogates;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.resource.v1.Resource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Decodes a request to Loki's push endpoint. A stream's labels become resource attributes, and structured metadata becomes attributes. */
public final class LokiPush {
    /** The scope of the records. */
    public static final String SCOPE = "gossamer.loki";

    /** The first of these labels names the service. */
    private static final List<String> SERVICE_LABELS = List.of(
            "service_name",
            "service.name",
            "service",
            "app",
            "application",
            "name",
            "app_kubernetes_io_name",
            "container",
            "container_name",
            "component",
            "workload",
            "job");

    // Tags of length-delimited fields. A request has streams (1). A stream has labels (1) and entries (2).
    // An entry has a time (1), a line (2) and pairs (3). A pair has a name (1) and a value (2).
    private static final int FIRST = 10;
    private static final int SECOND = 18;
    private static final int THIRD = 26;

    private final DecodeBudget budget = new DecodeBudget();
    private final List<LogEntry> entries = new ArrayList<>();

    // Of the current stream, whose labels may follow its records.
    private final Map<String, String> labels = new TreeMap<>();
    private final List<LogRecord> records = new ArrayList<>();

    private LokiPush() {}

    /** Reads a body that is no longer compressed. */
    public static List<LogEntry> read(byte[] body, boolean json) throws IOException {
        LokiPush push = new LokiPush();
        if (json) {
            Json.read(new ByteArrayInputStream(body), push::jsonRequest);
        } else {
            push.protoRequest(new ByteSource(body, 0, body.length));
        }
        return push.entries;
    }

    private void jsonRequest(JsonParser in) throws IOException {
        in.nextToken();
        Json.expect(in, JsonToken.START_OBJECT);
        for (String field = Json.nextField(in); field != null; field = Json.nextField(in)) {
            if (!field.equals("streams")) {
                throw Json.error(in, "expected the field streams");
            }
            Json.expect(in, JsonToken.START_ARRAY);
            while (Json.nextElement(in)) {
                jsonStream(in);
            }
        }
        if (in.nextToken() != null) {
            throw Json.error(in, "expected only one object");
        }
    }

    private void jsonStream(JsonParser in) throws IOException {
        Json.expect(in, JsonToken.START_OBJECT);
        for (String field = Json.nextField(in); field != null; field = Json.nextField(in)) {
            if (field.equals("stream")) {
                jsonPairs(in, labels::put);
            } else if (field.equals("values")) {
                Json.expect(in, JsonToken.START_ARRAY);
                while (Json.nextElement(in)) {
                    jsonEntry(in);
                }
            } else {
                throw Json.error(in, "expected the fields stream and values");
            }
        }
        endStream();
    }

    private void jsonEntry(JsonParser in) throws IOException {
        Json.expect(in, JsonToken.START_ARRAY);
        in.nextToken();
        LogRecord.Builder log = LogRecord.newBuilder().setTimeUnixNano(Json.integer(in));
        in.nextToken();
        log.setBody(AnyValue.newBuilder().setStringValue(Surrogates.repair(Json.text(in))));
        while (Json.nextElement(in)) {
            jsonPairs(in, (name, value) -> log.addAttributes(Attributes.of(name, value)));
        }
        add(log);
    }

    private void jsonPairs(JsonParser in, BiConsumer<String, String> sink) throws IOException {
        Json.expect(in, JsonToken.START_OBJECT);
        for (String name = Json.nextField(in); name != null; name = Json.nextField(in)) {
            budget.spend(3);
            sink.accept(Surrogates.repair(name), Surrogates.repair(Json.text(in)));
        }
    }

    private void protoRequest(ByteSource in) throws IOException {
        while (in.hasMore()) {
            int tag = in.varint32();
            if (tag == FIRST) {
                protoStream(in);
            } else {
                in.skipField(tag);
            }
        }
    }

    private void protoStream(ByteSource in) throws IOException {
        int outer = in.enter();
        while (in.hasMore()) {
            int tag = in.varint32();
            switch (tag) {
                case FIRST -> readLabels(in.string());
                case SECOND -> protoEntry(in);
                default -> in.skipField(tag);
            }
        }
        in.leave(outer);
        endStream();
    }

    private void readLabels(String text) throws IOException {
        // The parser would compile a regular expression before it could be refused.
        if (text.replaceAll("\"(?:[^\"\\\\]++|\\\\.)*+\"", "").matches("(?s).*[!~'`#].*")) {
            throw new IOException("a stream's labels must look like {name=\"value\"}");
        }
        try {
            for (Matcher label : Parser.parseMatchers(text)) {
                budget.spend(3);
                labels.put(label.name(), label.value());
            }
        } catch (QueryException invalid) {
            throw new IOException("invalid labels of a stream: " + invalid.getMessage(), invalid);
        }
    }

    private void protoEntry(ByteSource in) throws IOException {
        int outer = in.enter();
        LogRecord.Builder log = LogRecord.newBuilder();
        while (in.hasMore()) {
            int tag = in.varint32();
            switch (tag) {
                case FIRST -> log.setTimeUnixNano(protoTime(in));
                case SECOND -> log.setBody(AnyValue.newBuilder().setStringValue(in.string()));
                case THIRD -> log.addAttributes(protoPair(in));
                default -> in.skipField(tag);
            }
        }
        in.leave(outer);
        add(log);
    }

    private static long protoTime(ByteSource in) throws IOException {
        int outer = in.enter();
        long nanos = 0;
        while (in.hasMore()) {
            int tag = in.varint32();
            switch (tag) {
                case Timestamp.SECONDS_FIELD_NUMBER << 3 -> nanos += TimeUnit.SECONDS.toNanos(in.varint());
                case Timestamp.NANOS_FIELD_NUMBER << 3 -> nanos += in.varint32();
                default -> in.skipField(tag);
            }
        }
        in.leave(outer);
        return nanos;
    }

    private KeyValue protoPair(ByteSource in) throws IOException {
        budget.spend(3);
        int outer = in.enter();
        String name = "";
        String value = "";
        while (in.hasMore()) {
            int tag = in.varint32();
            switch (tag) {
                case FIRST -> name = in.string();
                case SECOND -> value = in.string();
                default -> in.skipField(tag);
            }
        }
        in.leave(outer);
        return Attributes.of(name, value);
    }

    /** The observed time is the record's own, so that a retry is recognised as a duplicate. */
    private void add(LogRecord.Builder log) throws IOException {
        budget.spend(3);
        records.add(log.setObservedTimeUnixNano(log.getTimeUnixNano()).build());
        DecodeBudget.checkRecords(entries.size() + records.size());
    }

    private void endStream() throws IOException {
        labels.values().removeIf(String::isEmpty);
        labels.put(
                Attributes.SERVICE_NAME,
                SERVICE_LABELS.stream()
                        .filter(labels::containsKey)
                        .findFirst()
                        .map(labels::get)
                        .orElse("unknown_service"));
        labels.remove("service_name");
        Resource.Builder resource = Resource.newBuilder();
        labels.forEach((name, value) -> resource.addAttributes(Attributes.of(name, value)));
        Origin origin = new Origin(
                resource.build(),
                "",
                InstrumentationScope.newBuilder().setName(SCOPE).build(),
                "");
        budget.spendScopes(origin.resource(), "", 1);
        records.forEach(log -> entries.add(new LogEntry(origin, log)));
        labels.clear();
        records.clear();
    }
}
