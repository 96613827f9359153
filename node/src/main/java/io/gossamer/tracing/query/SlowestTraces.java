package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.ShardRequest.Find;
import io.gossamer.proto.TraceQlMatch;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.QueryRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the matching traces that have the longest spans of a range, without assembling all of them.
 *
 * <p>Each round searches for the newest traces with a span above a threshold. The slowest found so far give a floor, and the search ends
 * when one page holds all traces above that floor. Every second round tries a higher threshold by bisection, so that the number of
 * rounds stays logarithmic even if the older requests are ever slower.
 */
@NullMarked
final class SlowestTraces {
    /** A page holds this many times the wanted traces, which divides the remaining candidates by about as much. */
    private static final int PAGE_FACTOR = 4;

    private record Found(TraceQlMatch match, long longestNanos) {}

    private final QueryRun run;
    private final List<Find> conditions;
    private final TimeRange range;
    private final int limit;
    private final Map<TraceId, Found> found = new HashMap<>();

    SlowestTraces(QueryRun run, List<Find> conditions, TimeRange range, int limit) {
        this.run = run;
        this.conditions = conditions;
        this.range = range;
        this.limit = limit;
    }

    /** Slowest first. {@code select} maps the traces that match to results. */
    List<TraceQlMatch> find(Function<List<AssembledTrace>, Map<TraceId, TraceQlMatch>> select) {
        long threshold = 0;
        long ceiling = Long.MAX_VALUE;
        for (boolean bisect = false; ; bisect = !bisect) {
            boolean complete = search(threshold, select);
            long floor = floorNanos();
            if (complete && threshold <= floor) {
                break;
            }
            if (run.isOverdue()) {
                run.warn(
                        "There may be slower traces, because the search ran out of time. Narrow the filter or the range.");
                break;
            }
            ceiling = complete ? threshold : ceiling;
            threshold = bisect ? floor + Math.min(floor, (ceiling - floor) / 2) : floor;
        }
        return found.values().stream()
                .map(Found::match)
                .sorted(Comparator.comparingDouble(
                                (TraceQlMatch match) -> -match.getSummary().getDurationSeconds())
                        .thenComparing(match -> match.getSummary().getTraceId()))
                .limit(limit)
                .toList();
    }

    /** Returns whether all matching traces with a span above the threshold are known now. */
    private boolean search(long thresholdNanos, Function<List<AssembledTrace>, Map<TraceId, TraceQlMatch>> select) {
        List<Find> all = new ArrayList<>(conditions);
        if (thresholdNanos > 0) {
            all.addFirst(Find.newBuilder()
                    .setTraceql("duration > " + thresholdNanos + "ns")
                    .build());
        }
        return TraceSearch.page(run, all, range, PAGE_FACTOR * limit, "", traces -> {
                    Map<TraceId, TraceQlMatch> matches = select.apply(traces);
                    for (AssembledTrace trace : traces) {
                        TraceQlMatch match = matches.get(trace.id());
                        if (match != null) {
                            found.put(trace.id(), new Found(match, Math.max(thresholdNanos + 1, longestNanos(trace))));
                        }
                    }
                    return matches;
                })
                .nextPageToken()
                .isEmpty();
    }

    private long longestNanos(AssembledTrace trace) {
        return trace.records().stream()
                .filter(span -> range.contains(span.startNanos()))
                .mapToLong(SpanRecord::durationNanos)
                .max()
                .orElse(0);
    }

    /** The longest span of the last trace that would be returned now, or zero while there are too few. */
    private long floorNanos() {
        return found.values().stream()
                .map(Found::longestNanos)
                .sorted(Comparator.reverseOrder())
                .skip(limit - 1)
                .findFirst()
                .orElse(0L);
    }
}
