package io.gossamer.storage.trace;

import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts between OTLP's nested messages and flat records. {@link Origin#node} travels as a resource attribute. */
public final class Otlp {
    private Otlp() {}

    public static List<SpanRecord> spans(List<ResourceSpans> resources) {
        List<SpanRecord> records = new ArrayList<>();
        for (ResourceSpans resource : resources) {
            for (ScopeSpans scope : resource.getScopeSpansList()) {
                Origin origin =
                        origin(resource.getResource(), resource.getSchemaUrl(), scope.getScope(), scope.getSchemaUrl());
                scope.getSpansList().forEach(span -> records.add(new SpanRecord(origin, span)));
            }
        }
        return records;
    }

    public static List<LogEntry> logs(List<ResourceLogs> resources) {
        List<LogEntry> records = new ArrayList<>();
        for (ResourceLogs resource : resources) {
            for (ScopeLogs scope : resource.getScopeLogsList()) {
                Origin origin =
                        origin(resource.getResource(), resource.getSchemaUrl(), scope.getScope(), scope.getSchemaUrl());
                scope.getLogRecordsList().forEach(log -> records.add(new LogEntry(origin, log)));
            }
        }
        return records;
    }

    public static List<ResourceSpans> resourceSpans(List<SpanRecord> records) {
        List<ResourceSpans> resources = new ArrayList<>();
        for (List<SpanRecord> group : byOrigin(records)) {
            Origin origin = group.get(0).origin();
            ScopeSpans.Builder scope =
                    ScopeSpans.newBuilder().setScope(origin.scope()).setSchemaUrl(origin.scopeSchemaUrl());
            group.forEach(record -> scope.addSpans(record.span()));
            resources.add(ResourceSpans.newBuilder()
                    .setResource(resourceWithNode(origin))
                    .setSchemaUrl(origin.resourceSchemaUrl())
                    .addScopeSpans(scope)
                    .build());
        }
        return resources;
    }

    public static List<ResourceLogs> resourceLogs(List<LogEntry> records) {
        List<ResourceLogs> resources = new ArrayList<>();
        for (List<LogEntry> group : byOrigin(records)) {
            Origin origin = group.get(0).origin();
            ScopeLogs.Builder scope =
                    ScopeLogs.newBuilder().setScope(origin.scope()).setSchemaUrl(origin.scopeSchemaUrl());
            group.forEach(record -> scope.addLogRecords(record.log()));
            resources.add(ResourceLogs.newBuilder()
                    .setResource(resourceWithNode(origin))
                    .setSchemaUrl(origin.resourceSchemaUrl())
                    .addScopeLogs(scope)
                    .build());
        }
        return resources;
    }

    /** Returns the records of one type. */
    public static <T extends Telemetry> List<T> only(Class<T> type, Collection<? extends Telemetry> records) {
        return records.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Groups records as OTLP does, in order of their first appearance. */
    @SuppressWarnings("ReferenceEquality") // neighbours usually share one object, and comparing contents is slow
    public static <T extends Telemetry> Collection<List<T>> byOrigin(List<T> records) {
        Map<Map.Entry<Origin, String>, List<T>> groups = new LinkedHashMap<>();
        List<T> group = new ArrayList<>();
        for (T record : records) {
            Origin origin = record.origin();
            if (group.isEmpty() || group.get(group.size() - 1).origin() != origin) {
                group = groups.computeIfAbsent(Map.entry(origin, origin.node()), key -> new ArrayList<>());
            }
            group.add(record);
        }
        return groups.values();
    }

    private static Resource resourceWithNode(Origin origin) {
        return origin.node().isEmpty()
                ? origin.resource()
                : origin.resource().toBuilder()
                        .addAttributes(Attributes.of(Attributes.NODE, origin.node()))
                        .build();
    }

    public static Origin origin(Resource resource, String resourceUrl, InstrumentationScope scope, String scopeUrl) {
        String node = Attributes.text(resource.getAttributesList(), Attributes.NODE);
        if (node.isEmpty()) {
            return new Origin(resource, resourceUrl, scope, scopeUrl);
        }
        List<KeyValue> others = resource.getAttributesList().stream()
                .filter(attribute -> !attribute.getKey().equals(Attributes.NODE))
                .toList();
        return new Origin(
                        resource.toBuilder()
                                .clearAttributes()
                                .addAllAttributes(others)
                                .build(),
                        resourceUrl,
                        scope,
                        scopeUrl)
                .withNode(node);
    }
}
