package io.gossamer.tracing.api;

import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.telemetry.spans.SpanTree;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Gives a trace the shape that Grafana relies on: each span occurs once, with an id of its own and with a status. */
@NullMarked
final class TempoSpans {

    private TempoSpans() {}

    static List<SpanRecord> of(List<SpanRecord> records) {
        if (records.isEmpty()) {
            return records;
        }
        List<SpanNode> parts = new ArrayList<>();
        Set<Long> taken = new HashSet<>(Set.of(0L));
        for (SpanRecord record : records) {
            parts.add(SpanNode.of(record, ""));
            taken.add(record.spanId());
            taken.add(record.parentId());
        }
        Set<Long> seen = new HashSet<>();
        Map<SpanNode, Long> ids = new HashMap<>();
        List<SpanRecord> spans = new ArrayList<>();
        // Parents come first, so the client half of a shared Zipkin span keeps the id.
        for (SpanNode node : new SpanTree(parts).spans()) {
            long id = node.id;
            if (!seen.add(id)) {
                do {
                    id = replacement(id);
                } while (!taken.add(id));
            }
            ids.put(node, id);
            SpanRecord main = node.records.stream()
                    .filter(record -> record.service().equals(node.service))
                    .findFirst()
                    .orElse(node.records.get(0));
            Span.Builder span = merged(node).setSpanId(Ids.toBytes(id));
            Long parent = ids.get(node.parent());
            if (parent != null) {
                span.setParentSpanId(Ids.toBytes(parent));
            }
            if (!span.hasStatus()) {
                span.setStatus(Status.getDefaultInstance());
            }
            spans.add(new SpanRecord(main.origin(), span.build()));
        }
        return spans;
    }

    /** The id that the second span with this one gets. */
    static long replacement(long id) {
        return id * 0x9E3779B97F4A7C15L + 1;
    }

    /** Zipkin lets a span be reported in parts. */
    private static Span.Builder merged(SpanNode node) {
        Span.Builder span = node.records.get(0).span().toBuilder();
        if (node.records.size() == 1) {
            return span;
        }
        Map<String, KeyValue> attributes = new LinkedHashMap<>();
        Set<Span.Event> events = new LinkedHashSet<>();
        Set<Span.Link> links = new LinkedHashSet<>();
        for (SpanRecord part : node.records) {
            part.span().getAttributesList().forEach(attribute -> attributes.putIfAbsent(attribute.getKey(), attribute));
            events.addAll(part.span().getEventsList());
            links.addAll(part.span().getLinksList());
            if (part.error()) {
                span.setStatus(part.span().getStatus());
            }
        }
        return span.setName(node.operation)
                .setKind(node.kind == Span.SpanKind.UNRECOGNIZED ? Span.SpanKind.SPAN_KIND_UNSPECIFIED : node.kind)
                .setStartTimeUnixNano(node.startNanos)
                .setEndTimeUnixNano(node.startNanos + node.durationNanos)
                .clearAttributes()
                .addAllAttributes(attributes.values())
                .clearEvents()
                .addAllEvents(events)
                .clearLinks()
                .addAllLinks(links);
    }
}
