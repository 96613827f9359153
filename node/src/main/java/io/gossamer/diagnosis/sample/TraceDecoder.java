package io.gossamer.diagnosis.sample;

import io.gossamer.diagnosis.rank.SampledSpan;
import io.gossamer.proto.CauseSampleReply;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.tracing.tree.SpanNode;
import io.gossamer.tracing.tree.SpanTree;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Joins the nodes' parts of the drawn traces. When they exceed the limit, the last traces are dropped. Not thread-safe. */
final class TraceDecoder {
    private record Part(CauseSampleReply.Span sent, SampledSpan span) {}

    private record Line(long spanId, SampledSpan.Log log) {}

    private static final class Parts {
        final List<Part> spans = new ArrayList<>();
        final List<Line> logs = new ArrayList<>(0);

        int size() {
            return spans.size() + logs.size();
        }
    }

    private final List<TraceId> ids;
    private final int recordsMax;
    private final Sampler.Nodes nodes;
    private final List<Parts> traces = new ArrayList<>();
    private int records;

    TraceDecoder(List<TraceId> ids, int recordsMax, Sampler.Nodes nodes) {
        this.ids = ids;
        this.recordsMax = recordsMax;
        this.nodes = nodes;
        ids.forEach(id -> traces.add(new Parts()));
    }

    /** How many of the traces, from the first, every node sent whole. */
    int wholeTraces() {
        return traces.size();
    }

    void add(String node, CauseSampleReply reply) {
        List<String> strings = List.copyOf(reply.getStringsList());
        List<SampledSpan.Source> sources = reply.getResourcesList().stream()
                .map(resource -> new SampledSpan.Source(
                        resource.getService(),
                        nodes.place(
                                resource.getAttributesMap(), resource.getNode().isEmpty() ? node : resource.getNode()),
                        resource.getAttributesMap()))
                .toList();
        for (CauseSampleReply.Span sent : reply.getSpansList()) {
            if (sent.getTrace() < traces.size()) {
                SampledSpan span = new SampledSpan(ids.get(sent.getTrace()), sources.get(sent.getResource()));
                span.operation = strings.get(sent.getOperation());
                span.kind =
                        Objects.requireNonNullElse(SpanKind.forNumber(sent.getKind()), SpanKind.SPAN_KIND_UNSPECIFIED);
                span.startNanos = sent.getStartNanos();
                span.durationNanos = sent.getDurationNanos();
                span.error = sent.getError();
                span.message = strings.get(sent.getMessage());
                span.peer = strings.get(sent.getPeer());
                span.address = strings.get(sent.getAddress());
                if (sent.getAttributesCount() > 0) {
                    span.attributes =
                            sent.getAttributesList().stream().map(strings::get).toList();
                }
                traces.get(sent.getTrace()).spans.add(new Part(sent, span));
                records++;
            }
        }
        for (CauseSampleReply.Log log : reply.getLogsList()) {
            if (log.getTrace() < traces.size() && log.getTemplate() != 0) {
                SampledSpan.Log line = new SampledSpan.Log(
                        log.getTimeNanos(),
                        log.getSeverity(),
                        strings.get(log.getTemplate()),
                        strings.get(log.getExample()));
                traces.get(log.getTrace()).logs.add(new Line(log.getSpanId(), line));
                records++;
            }
        }
        while (traces.size() > reply.getTraces() || records > recordsMax) {
            records -= traces.remove(traces.size() - 1).size();
        }
    }

    /** Returns the traces and releases the replies. Call it once. */
    List<List<SampledSpan>> assemble(Predicate<SampledSpan> counted) {
        List<List<SampledSpan>> assembled = new ArrayList<>();
        for (Parts parts : traces) {
            if (parts.size() < TraceEncoder.TRACE_RECORDS_MAX) {
                List<SampledSpan> trace = link(parts);
                trace.forEach(span -> span.counted = counted.test(span));
                if (!trace.isEmpty()) {
                    assembled.add(trace);
                }
            }
            parts.spans.clear();
        }
        return assembled;
    }

    private static List<SampledSpan> link(Parts parts) {
        IdentityHashMap<SpanNode, SampledSpan> spans = new IdentityHashMap<>(parts.spans.size());
        List<SpanNode> nodes = new ArrayList<>();
        for (Part part : parts.spans) {
            if (part.span().startNanos > 0) {
                nodes.add(node(part));
                spans.put(nodes.get(nodes.size() - 1), part.span());
            }
        }
        if (nodes.isEmpty()) {
            return List.of();
        }
        List<SampledSpan> trace = new ArrayList<>(nodes.size());
        Map<Long, SampledSpan> byId = new HashMap<>();
        for (SpanNode node : new SpanTree(nodes).spans()) {
            SampledSpan span = Objects.requireNonNull(spans.get(node));
            Optional.ofNullable(spans.get(node.parent())).ifPresent(parent -> parent.addChild(span));
            trace.add(span);
            if (!parts.logs.isEmpty()) {
                byId.put(node.id, span);
            }
        }
        for (Line line : parts.logs) {
            Optional.ofNullable(byId.get(line.spanId())).ifPresent(span -> span.addLog(line.log()));
        }
        return trace;
    }

    private static SpanNode node(Part part) {
        SpanNode node = new SpanNode();
        node.id = part.sent().getId();
        node.parentId = part.sent().getParentId();
        node.shared = part.sent().getShared();
        node.timed = true;
        node.startNanos = part.span().startNanos;
        node.durationNanos = part.span().durationNanos;
        node.kind = part.span().kind;
        node.service = part.span().source.service();
        node.operation = part.span().operation;
        return node;
    }
}
