package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.telemetry.spans.SpanTree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads the spans of a run of minutes, without attributes, and joins them by id on this node, so that a call is seen once wherever its
 * two halves are stored. A run with too many spans for memory is read in partitions of trace ids.
 */
final class StatsScan {
    static final int CHUNK_SPANS = SpanRows.ROWS_MAX * 2 / 3;

    /** Receives each trace. Its spans outside the range are context and must not be counted. */
    interface Sink {
        void accept(TimeRange range, TraceId id, SpanTree tree);
    }

    private static final int SPLITS_MAX = 10;

    /** Spans this close to the run are read as context. */
    private static final long MARGIN_NANOS = 5_000_000_000L;
    /** A trace with a parent outside even that context is read by id, up to this many per partition. */
    private static final int LOOKUPS_MAX = 64;

    private final QueryRun run;
    private final TimeRange range;
    private final boolean forMap;
    private final boolean looksUp;
    private final Sink sink;

    /** @param forMap also read each span's deployment, peer and links */
    StatsScan(QueryRun run, TimeRange range, boolean forMap, Sink sink) {
        this(run, range, forMap, true, sink);
    }

    private StatsScan(QueryRun run, TimeRange range, boolean forMap, boolean looksUp, Sink sink) {
        this.looksUp = looksUp;
        this.run = run;
        this.range = range;
        this.forMap = forMap;
        this.sink = sink;
    }

    /** Reads any number of spans, given their counts by minute, a chunk at a time. False if some had to be left out. */
    static boolean readAll(QueryRun run, Set<String> nodes, NavigableMap<Long, Long> minutes, Sink sink) {

        boolean whole = true;
        Long first = minutes.isEmpty() ? null : minutes.firstKey();
        while (first != null) {
            run.reserveMemory();
            long spans = 0;
            long last = first;
            for (Map.Entry<Long, Long> minute : minutes.tailMap(first).entrySet()) {
                if (spans > 0 && spans + minute.getValue() >= CHUNK_SPANS) {
                    break;
                }
                spans += minute.getValue();
                last = minute.getKey();
            }
            TimeRange chunk = new TimeRange(first * TimeRange.MINUTE_NANOS, (last + 1) * TimeRange.MINUTE_NANOS);
            int partitions = (int) (1 + spans / CHUNK_SPANS);
            for (int partition = 0; partition < partitions; partition++) {
                whole &= !run.isOverdue() && new StatsScan(run, chunk, false, sink).read(nodes, partition, partitions);
            }
            first = minutes.higherKey(last);
        }
        return whole;
    }

    /** Reads one trace in {@code oneIn} from what these nodes received themselves, as far as one reply of each holds them. */
    static void sample(QueryRun run, Set<String> nodes, TimeRange range, int oneIn, Sink sink) {
        new StatsScan(run, range, true, false, sink).read(nodes, 0, oneIn, 0);
    }

    /** Reads the traces of one partition. False if some spans had to be left out. */
    boolean read(Set<String> nodes, int partition, int partitions) {
        return read(nodes, partition, partitions, SPLITS_MAX);
    }

    private boolean read(Set<String> nodes, int partition, int partitions, int splits) {
        ShardRequest.Builder request =
                new TimeRange(Math.max(0, range.fromNanos() - MARGIN_NANOS), range.toNanos() + MARGIN_NANOS).request();
        request.getScanBuilder()
                .setPartition(partition)
                .setPartitions(partitions)
                .setMapColumns(forMap);
        Map<String, ShardReply> replies = run.ask(nodes, request);
        boolean truncated = replies.values().stream().anyMatch(ShardReply::getTruncated);
        if (truncated && splits > 0 && !run.isOverdue()) {
            replies.clear();
            boolean first = read(nodes, 2 * partition, 2 * partitions, splits - 1);
            return read(nodes, 2 * partition + 1, 2 * partitions, splits - 1) && first;
        }
        NavigableMap<TraceId, SpanTree> incomplete = new TreeMap<>();
        SpanRows.forEachTrace(replies, (id, spans) -> {
            SpanTree tree = new SpanTree(spans);
            if (!looksUp || !needsContext(tree)) {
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
            MapColumns.replaceRecords(span);
            span.startNanos = span.timed ? span.startNanos : indexed.getOrDefault(span.id, -1L);
        });
        return trace.tree();
    }

    private void count(TraceId id, SpanTree tree) {
        sink.accept(range, id, tree);
    }
}
