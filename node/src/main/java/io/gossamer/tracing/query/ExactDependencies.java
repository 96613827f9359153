package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.storage.trace.SpanGroup;
import io.gossamer.telemetry.query.HeapSize;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.spans.ServiceCalls;
import io.gossamer.telemetry.spans.ServiceCalls.Edge;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Dependency counts for Zipkin's API, which cannot mark an estimate and therefore pairs every span. Results are cached by period, and
 * only the periods whose span counts have changed are read again, so late spans, expiry and missing nodes leave nothing stale. Thread-safe.
 */
final class ExactDependencies {
    private static final long BYTES_MAX = 12 << 20;
    /** A period must be computable within one query, or it would never be cached. */
    private static final long PERIOD_SPANS_MAX = 2_000_000;

    /** Minutes since the epoch; the end is exclusive. */
    private record Period(long first, long end) {}

    private record Cached(long version, Links links, long bytes) {}

    private record Count(long calls, long errors) {}

    private static final class Links {
        final Map<Edge, Count> counts = new HashMap<>();
        final EdgeLimit limit = new EdgeLimit();

        void add(Edge edge, Count count) {
            counts.merge(limit.admit(edge), count, (a, b) -> new Count(a.calls() + b.calls(), a.errors() + b.errors()));
        }

        long heapBytes() {
            return 500
                    + counts.keySet().stream()
                            .mapToLong(edge -> 150 + HeapSize.of(edge.caller()) + HeapSize.of(edge.callee()))
                            .sum();
        }
    }

    private final Map<Period, Cached> cache = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    List<ServiceDependency> read(QueryRun run, TimeRange range) {
        SpanCounts counts = new SpanCounts(run, range);
        Links total = new Links();
        for (Period period : periods(counts, range)) {
            long version = counts.version(period.first(), period.end());
            Links links = get(period, version);
            (links == null ? compute(run, counts, period, version) : links).counts.forEach(total::add);
        }
        total.counts.keySet().stream()
                .filter(edge -> edge.callee().equals(SpanGroup.OTHER))
                .forEach(edge -> run.warn(EdgeLimit.warning(edge.caller())));
        return total.counts.entrySet().stream()
                .map(link -> ServiceDependency.newBuilder()
                        .setCaller(link.getKey().caller())
                        .setCallee(link.getKey().callee())
                        .setMessaging(link.getKey().messaging())
                        .setCalls(link.getValue().calls())
                        .setErrors(link.getValue().errors())
                        .build())
                .sorted(Comparator.comparing(ServiceDependency::getCaller).thenComparing(ServiceDependency::getCallee))
                .toList();
    }

    /** Newest first: whole steps where possible, and shorter periods at both ends, which change from one query to the next. */
    private static Set<Period> periods(SpanCounts counts, TimeRange range) {
        NavigableMap<Long, Long> minutes = counts.minutes;
        Set<Period> periods = new LinkedHashSet<>();
        for (long minute : minutes.descendingKeySet()) {
            periods.add(LongStream.of(counts.stepMinutes(), Math.min(counts.stepMinutes(), 10))
                    .mapToObj(length -> new Period(minute / length * length, minute / length * length + length))
                    .filter(period -> period.first() >= range.firstMinute() && period.end() < minutes.lastKey())
                    .filter(period -> minutes.subMap(period.first(), period.end()).values().stream()
                                    .mapToLong(Long::longValue)
                                    .sum()
                            <= PERIOD_SPANS_MAX)
                    .findFirst()
                    .orElse(new Period(minute, minute + 1)));
        }
        return periods;
    }

    private Links compute(QueryRun run, SpanCounts counts, Period period, long version) {
        run.reserveMemory();
        Links computedMeanwhile = get(period, version);
        if (computedMeanwhile != null) {
            return computedMeanwhile;
        }
        Links links = new Links();
        boolean whole = StatsScan.readAll(
                run,
                counts.holders,
                counts.minutes.subMap(period.first(), true, period.end(), false),
                (range, id, tree) -> ServiceCalls.find(tree, (edge, span, error) -> {
                    if (range.contains(span.startNanos)) {
                        links.add(edge, new Count(1, error ? 1 : 0));
                    }
                }));
        if (!whole) {
            run.warn(
                    "Not all spans could be counted in time, so the figures are too low. Repeat the query to continue, or choose a shorter range.");
        } else if (Collections.disjoint(counts.holders, run.missingNodes())) {
            put(period, new Cached(version, links, links.heapBytes()));
        }
        return links;
    }

    private synchronized @Nullable Links get(Period period, long version) {
        Cached cached = cache.get(period);
        return cached != null && cached.version() == version ? cached.links() : null;
    }

    synchronized void clear() {
        cache.clear();
        bytes = 0;
    }

    private synchronized void put(Period period, Cached cached) {
        Cached replaced = cache.put(period, cached);
        bytes += cached.bytes() - (replaced == null ? 0 : replaced.bytes());
        for (Iterator<Cached> eldest = cache.values().iterator(); bytes > BYTES_MAX; eldest.remove()) {
            bytes -= eldest.next().bytes();
        }
    }
}
