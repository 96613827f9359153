package io.gossamer.tracing.query;

import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.tracing.tree.ServiceCalls;
import io.gossamer.tracing.tree.SpanNode;
import io.gossamer.tracing.tree.SpanTree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Computes the statistics of a run of minutes. Spans from all shards are joined by id on this node, so a call is counted once wherever
 * its two halves are stored. A run with too many spans for memory is read in partitions of trace ids.
 */
final class StatsScan {
    static final int CHUNK_SPANS = SpanRows.ROWS_MAX * 2 / 3;

    /** Spans this close to the run are read as context. */
    private static final long MARGIN_NANOS = 5_000_000_000L;
    /** A trace with a parent outside even that context is read by id, up to this many per partition. */
    private static final int LOOKUPS_MAX = 64;

    private final QueryRun run;
    private final TimeRange range;
    private final PeriodStats stats;

    StatsScan(QueryRun run, TimeRange range, PeriodStats stats) {
        this.run = run;
        this.range = range;
        this.stats = stats;
    }

    /** Adds the range's spans, of which there are about {@code spans}, to the statistics. False if some had to be left out. */
    boolean read(Set<String> nodes, long spans) {
        int partitions = (int) (1 + spans / CHUNK_SPANS);
        boolean whole = true;
        for (int partition = 0; partition < partitions; partition++) {
            whole &= !run.isOverdue() && read(nodes, partition, partitions);
        }
        return whole;
    }

    private boolean read(Set<String> nodes, int partition, int partitions) {
        ShardRequest.Builder request =
                new TimeRange(Math.max(0, range.fromNanos() - MARGIN_NANOS), range.toNanos() + MARGIN_NANOS).request();
        request.getScanBuilder().setPartition(partition).setPartitions(partitions);
        Map<String, ShardReply> replies = run.ask(nodes, request);
        boolean truncated = replies.values().stream().anyMatch(ShardReply::getTruncated);
        if (truncated && partitions < 1_024 && !run.isOverdue()) {
            replies.clear();
            boolean first = read(nodes, 2 * partition, 2 * partitions);
            return read(nodes, 2 * partition + 1, 2 * partitions) && first;
        }
        NavigableMap<TraceId, SpanTree> incomplete = new TreeMap<>();
        SpanRows.forEachTrace(replies, (id, spans) -> {
            SpanTree tree = new SpanTree(spans);
            if (!needsContext(tree)) {
                count(id, tree);
                return;
            }
            incomplete.put(id, tree);
            if (incomplete.size() > LOOKUPS_MAX) {
                Map.Entry<TraceId, SpanTree> excess = incomplete.pollLastEntry();
                count(excess.getKey(), excess.getValue());
            }
        });
        TraceFetcher.many(
                run,
                List.copyOf(incomplete.keySet()),
                traces -> traces.forEach(
                        trace -> incomplete.computeIfPresent(trace.id(), (id, part) -> complete(part, trace))));
        incomplete.forEach(this::count);
        return !truncated;
    }

    private boolean needsContext(SpanTree tree) {
        boolean counted = false;
        boolean open = false;
        for (SpanNode span : tree.spans()) {
            counted |= range.contains(span.startNanos);
            open |= span.isParentMissing() || !span.timed;
        }
        return counted && open;
    }

    /** Spans without a timestamp keep the time under which the scan found them. */
    private static SpanTree complete(SpanTree part, AssembledTrace trace) {
        if (trace.tree().spans().size() < part.spans().size()) {
            return part;
        }
        Map<Long, Long> indexed = new HashMap<>();
        part.spans().stream().filter(span -> !span.timed).forEach(span -> indexed.put(span.id, span.startNanos));
        trace.tree().spans().forEach(span -> {
            span.records = List.of();
            span.startNanos = span.timed ? span.startNanos : indexed.getOrDefault(span.id, -1L);
        });
        return trace.tree();
    }

    private void count(TraceId id, SpanTree tree) {
        for (SpanNode span : tree.spans()) {
            if (range.contains(span.startNanos)) {
                stats.add(id, span);
            }
        }
        ServiceCalls.find(tree, (edge, span, error) -> {
            if (range.contains(span.startNanos)) {
                stats.edges.of(edge).add(id, "", span.durationNanos, error);
            }
        });
    }
}
