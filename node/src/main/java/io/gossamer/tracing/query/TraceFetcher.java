package io.gossamer.tracing.query;

import com.google.protobuf.ByteString;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.SpanColumns;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.HeapSize;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.spans.Placement;
import io.gossamer.telemetry.spans.SpanNode;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/** Reads whole traces by id in bounded memory. A batch that turns out too large is split. */
public final class TraceFetcher {
    /** The most that is read of one trace, in OTLP protobuf. */
    static final int TRACE_BYTES_MAX = 8 << 20;

    /** The budget of a first attempt, for all nodes together. */
    public static final int BATCH_BYTES = 2 << 20;

    /** The most spans that are counted of a trace that exceeds {@link #TRACE_BYTES_MAX}. */
    static final int OUTLINE_ROWS_MAX = 200_000;

    private static final int NODE_BYTES_MIN = 128 << 10;

    /** The heap that a span takes in a tree and its summary. */
    private static final int TREE_NODE_BYTES = 300;

    /** With fewer stores, asking all of them is one round of calls and needs no directory. */
    private static final int DIRECTORY_STORES_MIN = 128;

    /** Two lookups, and about two holders. */
    private static final int DIRECTORY_CALLS_PER_TRACE = 4;

    /** Spans of one origin that were read from this node's own store, and so were never encoded. */
    private record OwnSpans(String node, List<SpanRecord> spans) {}

    private TraceFetcher() {}

    /** Asks the likely holders first, and every node if that leaves the trace incomplete. */
    public static Optional<AssembledTrace> one(QueryRun run, TraceId id) {
        List<AssembledTrace> found = new ArrayList<>();
        run.shards().holders(id).ifPresent(holders -> fetch(run, holders, List.of(id), List.of(), found::addAll));
        if (found.isEmpty()
                || !run.missingNodes().isEmpty()
                || found.get(0).tree().spans().stream().anyMatch(SpanNode::isParentMissing)) {
            found.clear();
            fetch(run, run.stores(), List.of(id), List.of(), found::addAll);
        }
        found.forEach(trace -> run.memory().charge(trace.heapBytes()));
        return found.stream().findFirst();
    }

    /** Passes the traces that exist to the sink, in one or more batches. A batch is charged to the budget until the sink returns. */
    public static void many(QueryRun run, List<TraceId> ids, Consumer<List<AssembledTrace>> sink) {
        many(run, ids, Set.of(), List.of(), sink);
    }

    /**
     * Of a trace that is too large, spans that meet one of the TraceQL {@code filters} are read first.
     *
     * @param foundOn nodes that are known to hold spans of these traces, whether or not the directory has heard from them
     */
    static void many(
            QueryRun run,
            List<TraceId> ids,
            Set<String> foundOn,
            List<String> filters,
            Consumer<List<AssembledTrace>> sink) {
        Set<TraceId> left = new LinkedHashSet<>(ids);
        int stores = run.stores().size();
        if (stores > DIRECTORY_STORES_MIN && DIRECTORY_CALLS_PER_TRACE * ids.size() < stores) {
            fetchFromHolders(run, left, foundOn, filters, sink);
        }
        if (!left.isEmpty()) {
            fetch(run, run.stores(), List.copyOf(left), filters, sink);
        }
    }

    /** Removes from {@code ids} the traces that were whole on the nodes that the directory names. */
    private static void fetchFromHolders(
            QueryRun run,
            Set<TraceId> ids,
            Set<String> foundOn,
            List<String> filters,
            Consumer<List<AssembledTrace>> sink) {
        Map<TraceId, Set<String>> holders = run.shards().holders(List.copyOf(ids));
        Set<String> nodes = new HashSet<>(foundOn);
        holders.values().forEach(nodes::addAll);
        if (holders.isEmpty()) {
            return;
        }
        fetch(run, nodes, ids.stream().filter(holders::containsKey).toList(), filters, traces -> {
            Set<String> missing = run.missingNodes();
            List<AssembledTrace> whole = traces.stream()
                    .filter(trace -> Collections.disjoint(missing, holders.getOrDefault(trace.id(), Set.of())))
                    .filter(trace -> trace.tree().spans().stream().noneMatch(SpanNode::isParentMissing))
                    .toList();
            whole.forEach(trace -> ids.remove(trace.id()));
            sink.accept(whole);
        });
    }

    private static void fetch(
            QueryRun run,
            Set<String> nodes,
            List<TraceId> ids,
            List<String> filters,
            Consumer<List<AssembledTrace>> sink) {
        ShardRequest.Builder request = ShardRequest.newBuilder()
                .setMaxBytes(Math.max(NODE_BYTES_MIN, BATCH_BYTES / Math.max(1, nodes.size())));
        ids.forEach(id -> request.getFetchBuilder().addTraceIds(id.bytes()));
        List<OwnSpans> own = new ArrayList<>();
        Map<String, ShardReply> replies = new TreeMap<>();
        List<String> cut = new ArrayList<>();
        run.ask(nodes, request, (node, spans) -> own.add(new OwnSpans(node, spans)))
                .forEach((node, reply) -> {
                    if (reply.getResourceSpansCount() > 0
                            || reply.getTruncated()
                            || (!own.isEmpty() && own.get(0).node().equals(node))) {
                        replies.put(node, reply);
                    }
                    if (reply.getTruncated()) {
                        cut.add(node);
                    }
                });
        if (!cut.isEmpty() && ids.size() > 1) {
            Set<String> holders = Set.copyOf(replies.keySet());
            replies.clear();
            own.clear();
            fetch(run, holders, ids.subList(0, ids.size() / 2), filters, sink);
            fetch(run, holders, ids.subList(ids.size() / 2, ids.size()), filters, sink);
            return;
        }
        request.getFetchBuilder().setImportantFirst(true).addAllTraceql(filters);
        for (String node : cut) {
            run.reserveMemory();
            int others = replies.entrySet().stream()
                    .filter(reply -> !reply.getKey().equals(node))
                    .mapToInt(reply -> reply.getValue().getSerializedSize())
                    .sum();
            others += own.stream()
                    .mapToInt(each -> HeapSize.encoded(each.spans()))
                    .sum();
            replies.putAll(
                    run.ask(List.of(node), request.setMaxBytes(Math.max(NODE_BYTES_MIN, TRACE_BYTES_MAX - others))));
        }
        List<AssembledTrace> traces = assemble(run, replies, own);
        Set<String> partial = new HashSet<>(cut);
        partial.removeIf(node -> !Objects.requireNonNull(replies.get(node)).getTruncated());
        replies.clear();
        if (!partial.isEmpty() && !traces.isEmpty()) {
            addOutline(run, partial, traces.get(0));
        }
        sink.accept(traces);
        traces.forEach(trace -> run.memory().release(trace.heapBytes()));
    }

    /** Reads all spans of a partial trace without their attributes, so that its summary is right. */
    private static void addOutline(QueryRun run, Set<String> nodes, AssembledTrace trace) {
        ShardRequest.Builder request = ShardRequest.newBuilder();
        request.getFetchBuilder()
                .addTraceIds(trace.id().bytes())
                .setOutlineRows(Math.max(1, OUTLINE_ROWS_MAX / nodes.size()));
        List<SpanNode> spans = trace.newNodes();
        spans.forEach(span -> span.instance >>>= 4); // as in the store's columns, so that repeats are merged
        boolean whole = true;
        for (String node : nodes) {
            ShardReply reply = run.ask(List.of(node), request).getOrDefault(node, ShardReply.getDefaultInstance());
            SpanColumns rows = reply.getColumns();
            whole &= rows.getSpanIdCount() > 0 && !reply.getTruncated();
            charge(run, trace, (long) TREE_NODE_BYTES / 2 * rows.getSpanIdCount());
            for (int row = 0; row < rows.getSpanIdCount(); row++) {
                spans.add(SpanRows.node(node, rows, row));
            }
        }
        trace.setOutline(spans);
        run.warn("Trace " + trace.id() + " exceeds " + (TRACE_BYTES_MAX >> 20) + " MiB; some spans are left out"
                + (whole
                        ? ", but its summary covers all "
                                + trace.outline().spans().size() + "."
                        : ", and its counts are too low."));
    }

    private static void charge(QueryRun run, AssembledTrace trace, long bytes) {
        run.memory().charge(bytes);
        trace.addHeapBytes(bytes);
    }

    private static List<AssembledTrace> assemble(QueryRun run, Map<String, ShardReply> replies, List<OwnSpans> own) {
        Placement placement = new Placement(run.shards()::nodeAt);
        Map<TraceId, AssembledTrace> traces = new LinkedHashMap<>();
        replies.forEach((node, reply) -> {
            ObjLongConsumer<List<SpanRecord>> add = (records, parsedBytes) -> {
                for (SpanRecord record : records) {
                    AssembledTrace trace =
                            traces.computeIfAbsent(record.traceId(), id -> new AssembledTrace(id, placement));
                    charge(run, trace, parsedBytes / records.size() + TREE_NODE_BYTES);
                    trace.add(record, node);
                }
            };
            for (OwnSpans each : own) {
                if (each.node().equals(node)) {
                    add.accept(each.spans(), HeapSize.parsed(each.spans()));
                }
            }
            for (ByteString bytes : reply.getResourceSpansList()) {
                try {
                    long parsedBytes = HeapSize.parsed(ResourceSpans.getDescriptor(), bytes);
                    run.memory().charge(parsedBytes);
                    List<SpanRecord> records = Otlp.spans(List.of(ResourceSpans.parseFrom(bytes)));
                    run.memory().release(parsedBytes);
                    add.accept(records, parsedBytes);
                } catch (IOException malformed) {
                    run.warn("Spans from " + node + " could not be decoded and are left out.");
                }
            }
            for (ShardReply.Hit arrival : reply.getArrivalsList()) {
                AssembledTrace trace = traces.get(TraceId.of(arrival.getTraceId()));
                if (trace != null) {
                    trace.arrivedAt(arrival.getStartNanos());
                }
            }
        });
        return List.copyOf(traces.values());
    }
}
