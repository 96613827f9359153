package io.gossamer.cluster.traceql;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A random span as plain values, for the brute-force evaluator. */
final class ModelSpan {
    static final long MINUTE = 60_000_000_000L;
    static final List<String> NODES = List.of("n1", "n2", "n3");
    static final List<String> SERVICES = List.of("web", "cart", "Cart", "db");
    static final List<String> NAMES = List.of("GET /a", "GET /b", "select", "say \"hi\"");
    static final List<String> KINDS = List.of("unspecified", "internal", "server", "client", "producer", "consumer");
    static final List<String> STATUSES = List.of("unset", "ok", "error");
    static final List<String> KEYS = List.of("code", "user.id", "odd key");
    static final List<Object> SCALARS =
            List.of(0L, 7L, 200L, 500L, -3L, 500.0, 0.5, "500", "a", "ab", "B", "", true, false);

    final List<ModelSpan> trace;
    final long traceId;
    final long id;
    final long parentId;
    /** Null also if the parent was never stored. */
    final @Nullable ModelSpan parent;

    final String node;
    final String service;
    final String name;
    final String kind;
    final String status;
    final long start;
    final long duration;
    final Map<String, Object> attributes;
    final Map<String, Object> resource;
    final Map<String, Object> scope;
    final List<Map<String, Object>> events = new ArrayList<>();
    final List<Map<String, Object>> links = new ArrayList<>();

    private ModelSpan(Random random, List<ModelSpan> trace, long traceId, long traceStart) {
        this.trace = trace;
        this.traceId = traceId;
        id = trace.size() + 1L;
        parent = trace.isEmpty() || random.nextInt(15) == 0 ? null : pick(random, trace);
        parentId = parent != null ? parent.id : trace.isEmpty() && random.nextInt(8) > 0 ? 0 : 999;
        node = pick(random, NODES);
        service = pick(random, SERVICES);
        name = pick(random, NAMES);
        kind = pick(random, KINDS);
        status = pick(random, STATUSES);
        start = traceStart + (random.nextInt(12) == 0 ? random.nextInt(15) * MINUTE : random.nextInt(3) * 1_000_000L);
        duration = random.nextInt(4) == 0 ? 100_000_000 : 1 + random.nextInt(400_000_000);
        attributes = attributes(random, 2);
        resource = attributes(random, 4);
        scope = attributes(random, 10);
        while (random.nextInt(4) == 0) {
            (random.nextBoolean() ? events : links).add(attributes(random, 2));
        }
    }

    /** Traces that start within half an hour, many at the same instant. */
    static List<List<ModelSpan>> traces(long seed, int count, long firstStart) {
        Random random = new Random(seed);
        List<List<ModelSpan>> traces = new ArrayList<>();
        for (int id = 1; id <= count; id++) {
            List<ModelSpan> trace = new ArrayList<>();
            long start = firstStart + random.nextInt(30) * MINUTE;
            for (int spans = 1 + random.nextInt(9); spans > 0; spans--) {
                trace.add(new ModelSpan(random, trace, id, start));
            }
            traces.add(trace);
        }
        return traces;
    }

    static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Map<String, Object> attributes(Random random, int oneIn) {
        Map<String, Object> attributes = new TreeMap<>();
        for (String key : KEYS) {
            if (random.nextInt(oneIn) == 0) {
                attributes.put(
                        key,
                        random.nextInt(6) == 0
                                ? List.of(pick(random, SCALARS), pick(random, SCALARS))
                                : pick(random, SCALARS));
            }
        }
        return attributes;
    }

    boolean descendsFrom(ModelSpan other) {
        return parent != null && (parent.equals(other) || parent.descendsFrom(other));
    }

    SpanRecord record() {
        Span.Builder span = Span.newBuilder()
                .setTraceId(new TraceId(0, traceId).bytes())
                .setSpanId(Ids.toBytes(id))
                .setParentSpanId(Ids.toBytes(parentId))
                .setName(name)
                .setKindValue(KINDS.indexOf(kind))
                .setStartTimeUnixNano(start)
                .setEndTimeUnixNano(start + duration)
                .addAllAttributes(otlp(attributes));
        span.getStatusBuilder().setCodeValue(STATUSES.indexOf(status));
        events.forEach(event -> span.addEventsBuilder()
                .setName("exception")
                .setTimeUnixNano(start)
                .addAllAttributes(otlp(event)));
        links.forEach(link -> span.addLinksBuilder()
                .setTraceId(new TraceId(0, 1).bytes())
                .setSpanId(Ids.toBytes(1))
                .addAllAttributes(otlp(link)));
        return new SpanRecord(
                new Origin(
                        Resource.newBuilder()
                                .addAttributes(Attributes.of("service.name", service))
                                .addAllAttributes(otlp(resource))
                                .build(),
                        "",
                        InstrumentationScope.newBuilder()
                                .setName("library")
                                .addAllAttributes(otlp(scope))
                                .build(),
                        ""),
                span.build());
    }

    private static List<KeyValue> otlp(Map<String, Object> attributes) {
        return attributes.entrySet().stream()
                .map(entry -> Attributes.of(entry.getKey(), value(entry.getValue())))
                .toList();
    }

    private static AnyValue value(Object value) {
        AnyValue.Builder out = AnyValue.newBuilder();
        if (value instanceof List<?> list) {
            out.setArrayValue(ArrayValue.newBuilder()
                    .addAllValues(list.stream().map(ModelSpan::value).toList()));
        } else if (value instanceof Long number) {
            out.setIntValue(number);
        } else if (value instanceof Double number) {
            out.setDoubleValue(number);
        } else if (value instanceof Boolean flag) {
            out.setBoolValue(flag);
        } else {
            out.setStringValue((String) value);
        }
        return out.build();
    }
}
