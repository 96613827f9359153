package io.gossamer.tracing.query;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.tracing.tree.SpanNode;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads whole traces by id in bounded memory. A batch that turns out too large is split. */
public final class TraceFetcher {
    /** The most that is read of one trace, in OTLP protobuf. */
    static final int TRACE_BYTES_MAX = 8 << 20;

    /** The budget of a first attempt, for all nodes together. */
    public static final int BATCH_BYTES = 2 << 20;

    private static final int NODE_BYTES_MIN = 128 << 10;

    private TraceFetcher() {}

    /** Asks the likely holders first, and every node if that leaves the trace incomplete. */
    public static Optional<AssembledTrace> one(QueryRun run, TraceId id) {
        List<AssembledTrace> found = new ArrayList<>();
        run.shards().holders(id).ifPresent(holders -> fetch(run, holders, List.of(id), found::addAll));
        if (found.isEmpty()
                || !run.missingNodes().isEmpty()
                || found.get(0).tree().spans().stream().anyMatch(SpanNode::isParentMissing)) {
            found.clear();
            many(run, List.of(id), found::addAll);
        }
        return found.stream().findFirst();
    }

    /** Passes the traces that exist to the sink, in one or more batches. */
    public static void many(QueryRun run, List<TraceId> ids, Consumer<List<AssembledTrace>> sink) {
        if (!ids.isEmpty()) {
            fetch(run, run.stores(), ids, sink);
        }
    }

    private static void fetch(QueryRun run, Set<String> nodes, List<TraceId> ids, Consumer<List<AssembledTrace>> sink) {
        ShardRequest.Builder request = ShardRequest.newBuilder()
                .setMaxBytes(Math.max(NODE_BYTES_MIN, BATCH_BYTES / Math.max(1, nodes.size())));
        ids.forEach(id -> request.getFetchBuilder().addTraceIds(id.bytes()));
        Map<String, ShardReply> replies = new TreeMap<>(run.ask(nodes, request));
        replies.values().removeIf(reply -> reply.getResourceSpansCount() == 0 && !reply.getTruncated());
        List<String> cut = replies.entrySet().stream()
                .filter(reply -> reply.getValue().getTruncated())
                .map(Map.Entry::getKey)
                .toList();
        if (!cut.isEmpty() && ids.size() > 1) {
            Set<String> holders = Set.copyOf(replies.keySet());
            replies.clear();
            fetch(run, holders, ids.subList(0, ids.size() / 2), sink);
            fetch(run, holders, ids.subList(ids.size() / 2, ids.size()), sink);
            return;
        }
        for (String node : cut) {
            run.reserveMemory();
            int others = replies.entrySet().stream()
                    .filter(reply -> !reply.getKey().equals(node))
                    .mapToInt(reply -> reply.getValue().getSerializedSize())
                    .sum();
            replies.putAll(
                    run.ask(List.of(node), request.setMaxBytes(Math.max(NODE_BYTES_MIN, TRACE_BYTES_MAX - others))));
        }
        if (replies.values().stream().anyMatch(ShardReply::getTruncated)) {
            run.warn("Trace " + ids.get(0) + " exceeds " + (TRACE_BYTES_MAX >> 20) + " MiB; some spans are left out.");
        }
        sink.accept(assemble(run, replies));
    }

    private static List<AssembledTrace> assemble(QueryRun run, Map<String, ShardReply> replies) {
        Map<TraceId, AssembledTrace> traces = new LinkedHashMap<>();
        replies.forEach((node, reply) -> {
            for (ByteString bytes : reply.getResourceSpansList()) {
                try {
                    for (SpanRecord record : Otlp.spans(List.of(ResourceSpans.parseFrom(bytes)))) {
                        traces.computeIfAbsent(record.traceId(), AssembledTrace::new)
                                .add(record, node);
                    }
                } catch (InvalidProtocolBufferException malformed) {
                    run.warn("Spans from " + node + " could not be decoded and are left out.");
                }
            }
        });
        return List.copyOf(traces.values());
    }
}
