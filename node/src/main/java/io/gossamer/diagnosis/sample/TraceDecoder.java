package io.gossamer.diagnosis.sample;

import io.gossamer.diagnosis.spans.SampledSpan;
import io.gossamer.proto.CauseSampleReply;
import io.gossamer.services.ServiceIds;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.spans.Placement;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.telemetry.spans.SpanTree;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Joins the nodes' parts of the drawn traces. When they exceed the limit, the last traces are dropped. Not thread-safe. */
final class TraceDecoder {
    private record Part(CauseSampleReply.Span sent, SampledSpan span) {}

    private record Line(long spanId, SampledSpan.Log log, List<String> flags) {}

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
    private final Map<SampledSpan.Peer, SampledSpan.Peer> peers = new HashMap<>();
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
                        ServiceIds.of(resource.getService(), resource.getAttributesMap()),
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
                span.status = sent.getStatus();
                span.weight = Math.max(1, sent.getWeight());
                span.hasParent = sent.getParentId() != 0;
                span.peer = peer(sent, strings, span.source.node);
                if (sent.getAttributesCount() > 0) {
                    span.attributes =
                            sent.getAttributesList().stream().map(strings::get).toList();
                }
                traces.get(sent.getTrace()).spans.add(new Part(sent, span));
                records++;
            }
        }
        for (CauseSampleReply.Log log : reply.getLogsList()) {
            if (log.getTrace() < traces.size()) {
                SampledSpan.Log line = new SampledSpan.Log(
                        log.getTimeNanos(),
                        log.getSeverity(),
                        strings.get(log.getTemplate()),
                        strings.get(log.getExample()),
                        strings.get(log.getException()));
                traces.get(log.getTrace())
                        .logs
                        .add(new Line(
                                log.getSpanId(),
                                line,
                                log.getFlagsList().stream().map(strings::get).toList()));
                records++;
            }
        }
        while (traces.size() > reply.getTraces() || records > recordsMax) {
            records -= traces.remove(traces.size() - 1).size();
        }
    }

    private SampledSpan.Peer peer(CauseSampleReply.Span sent, List<String> strings, String callerNode) {
        if (sent.getPeer() == 0 && sent.getAddress() == 0 && sent.getPort() == 0 && sent.getDetail() == 0) {
            return SampledSpan.Peer.NONE;
        }
        String address = strings.get(sent.getAddress());
        String socket = strings.get(sent.getSocketAddress());
        Optional<String> node = nodeAt(address, callerNode);
        Optional<String> socketNode = nodeAt(socket, callerNode);
        SampledSpan.Peer peer = new SampledSpan.Peer(
                strings.get(sent.getPeer()),
                strings.get(sent.getSystem()),
                address,
                node.orElse(address.toLowerCase(Locale.ROOT)),
                socketNode.orElse(socket),
                node.or(() -> socketNode).orElse(""),
                sent.getPort(),
                strings.get(sent.getDetail()));
        return peers.computeIfAbsent(peer, first -> first);
    }

    private Optional<String> nodeAt(String address, String callerNode) {
        return Placement.isLoopback(address) ? Optional.of(callerNode) : nodes.nodeAt(address);
    }

    /** Returns the traces and releases the replies. Call it once. */
    List<List<SampledSpan>> assemble(Consumer<SampledSpan> mark) {
        List<List<SampledSpan>> assembled = new ArrayList<>();
        for (Parts parts : traces) {
            if (parts.size() < TraceEncoder.TRACE_RECORDS_MAX) {
                List<SampledSpan> trace = link(parts);
                trace.forEach(mark);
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
            SampledSpan span = byId.get(line.spanId());
            if (span != null && !line.flags().isEmpty()) {
                span.attributes = Stream.concat(span.attributes.stream(), line.flags().stream())
                        .toList();
            } else if (span != null && !line.log().template().isEmpty()) {
                span.addLog(line.log());
            }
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
        node.service = part.span().source.service.name();
        node.operation = part.span().operation;
        return node;
    }
}
