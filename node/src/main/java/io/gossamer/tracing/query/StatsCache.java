package io.gossamer.tracing.query;

import io.gossamer.proto.ShardRequest;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Statistics by period, computed on demand. Every query reads each node's span count per minute, which is cheap, and scans only the
 * periods whose counts have changed. Late spans, expiry and missing nodes therefore never leave a stale result. Thread-safe.
 */
final class StatsCache {
    private static final long BYTES_MAX = 12 << 20;
    /** A period must be computable within one query, or it would never be cached. */
    private static final long PERIOD_SPANS_MAX = 2_000_000;

    private static final long MINUTE = TimeRange.MINUTE_NANOS;

    /** Minutes since the epoch; the end is exclusive. */
    private record Period(long first, long end) {}

    private record Cached(long version, PeriodStats stats, long bytes) {}

    /** The mesh's span counts for one minute. */
    private static final class Counts {
        long spans;
        long version;
    }

    /** Receives the periods that have spans, newest first, each with the start and length of the step that it belongs to. */
    interface Sink {
        void accept(long stepStartNanos, long stepNanos, PeriodStats stats);
    }

    private final Map<Period, Cached> cache = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    void read(QueryRun run, TimeRange range, Sink sink) {
        NavigableMap<Long, Counts> minutes = new TreeMap<>();
        Set<String> holders = new HashSet<>();
        ShardRequest.Builder request = new TimeRange(
                        Math.max(0, range.firstMinute() - 1) * MINUTE, (range.endMinute() + 1) * MINUTE)
                .request();
        run.askAll(request.setCounts(ShardRequest.Counts.getDefaultInstance()))
                .forEach((node, reply) -> reply.getSpansPerMinuteMap().forEach((minute, spans) -> {
                    Counts counts = minutes.computeIfAbsent(minute, absent -> new Counts());
                    counts.spans += spans;
                    counts.version = mix(mix(mix(counts.version, node.hashCode()), minute), spans);
                    holders.add(node);
                }));
        NavigableMap<Long, Counts> inRange = minutes.subMap(range.firstMinute(), true, range.endMinute(), false);
        if (inRange.isEmpty()) {
            return;
        }
        long extent = inRange.lastKey() - inRange.firstKey();
        long step = extent <= 90 ? 1 : extent <= 12 * 60 ? 10 : 60;
        for (Period period : periods(inRange, range, step)) {
            // The neighbouring minutes supply parents and children, so they are part of the version.
            long version = minutes.subMap(period.first() - 1, period.end() + 1).values().stream()
                    .mapToLong(counts -> counts.version)
                    .reduce(0, StatsCache::mix);
            PeriodStats stats = get(period, version);
            if (stats == null) {
                stats = compute(run, holders, inRange.subMap(period.first(), period.end()), period, version);
            }
            sink.accept(period.first() / step * step * MINUTE, step * MINUTE, stats);
        }
    }

    /** Whole steps where possible, and shorter periods at both ends, which change from one query to the next. */
    private static Set<Period> periods(NavigableMap<Long, Counts> minutes, TimeRange range, long step) {
        Set<Period> periods = new LinkedHashSet<>();
        for (long minute : minutes.descendingKeySet()) {
            periods.add(LongStream.of(step, Math.min(step, 10))
                    .mapToObj(length -> new Period(minute / length * length, minute / length * length + length))
                    .filter(period -> period.first() >= range.firstMinute() && period.end() < minutes.lastKey())
                    .filter(period -> minutes.subMap(period.first(), period.end()).values().stream()
                                    .mapToLong(counts -> counts.spans)
                                    .sum()
                            <= PERIOD_SPANS_MAX)
                    .findFirst()
                    .orElse(new Period(minute, minute + 1)));
        }
        return periods;
    }

    private PeriodStats compute(
            QueryRun run, Set<String> holders, Map<Long, Counts> minutes, Period period, long version) {
        run.reserveMemory();
        PeriodStats computedMeanwhile = get(period, version);
        if (computedMeanwhile != null) {
            return computedMeanwhile;
        }
        PeriodStats stats = new PeriodStats();
        boolean whole = true;
        long first = period.first();
        long spans = 0;
        for (Map.Entry<Long, Counts> minute : minutes.entrySet()) {
            if (spans > 0 && spans + minute.getValue().spans >= StatsScan.CHUNK_SPANS) {
                whole &= new StatsScan(run, new TimeRange(first * MINUTE, minute.getKey() * MINUTE), stats)
                        .read(holders, spans);
                first = minute.getKey();
                spans = 0;
            }
            spans += minute.getValue().spans;
        }
        whole &= new StatsScan(run, new TimeRange(first * MINUTE, period.end() * MINUTE), stats).read(holders, spans);
        if (!whole) {
            run.warn(
                    "Not all spans could be counted in time, so the figures are too low. Repeat the query to continue, or choose a shorter range.");
        } else if (Collections.disjoint(holders, run.missingNodes())) {
            put(period, new Cached(version, stats, stats.estimatedBytes()));
        }
        return stats;
    }

    private static long mix(long hash, long value) {
        return Long.rotateLeft((hash ^ value) * 0x9E3779B97F4A7C15L, 29);
    }

    private synchronized @Nullable PeriodStats get(Period period, long version) {
        Cached cached = cache.get(period);
        return cached != null && cached.version() == version ? cached.stats() : null;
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
