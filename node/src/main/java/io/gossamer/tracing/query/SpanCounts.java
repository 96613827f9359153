package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.telemetry.query.QueryRun;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** How many spans the mesh has in each minute of a range. Nodes answer from memory, so every statistics query starts with this. */
final class SpanCounts {
    private static final long MINUTE = TimeRange.MINUTE_NANOS;

    /** The minutes of the range that have spans. */
    final NavigableMap<Long, Long> minutes = new TreeMap<>();
    /** The nodes with spans in the range or next to it. */
    final Set<String> holders = new HashSet<>();

    /** The nodes with requests from access logs in the range, and the first and last such minute of each. */
    final Map<String, List<Long>> logged = new HashMap<>();

    private final NavigableMap<Long, Long> versions = new TreeMap<>();

    private final TimeRange asked;

    /** The range that figures are to cover. */
    private TimeRange counted;

    SpanCounts(QueryRun run, TimeRange range) {
        asked = range;
        counted = range;
        ShardRequest.Builder request = new TimeRange(
                        Math.max(0, range.firstMinute() - 1) * MINUTE, (range.endMinute() + 1) * MINUTE)
                .request();
        Map<String, ShardReply> replies = run.askAll(request.setCounts(ShardRequest.Counts.getDefaultInstance()));
        replies.forEach((node, reply) -> {
            if (reply.getLoggedMinutesCount() > 0) {
                logged.put(node, reply.getLoggedMinutesList());
            }
        });
        replies.forEach((node, reply) -> reply.getSpansPerMinuteMap().forEach((minute, spans) -> {
            long version = versions.getOrDefault(minute, 0L);
            versions.put(minute, mix(mix(mix(version, node.hashCode()), minute), spans));
            holders.add(node);
            if (minute >= range.firstMinute() && minute < range.endMinute()) {
                minutes.merge(minute, spans, Long::sum);
            }
        }));
    }

    /** Summaries and access logs have totals per minute, so figures that use either cover the whole minutes of the range. */
    void widen() {
        counted = asked.widenedTo(MINUTE);
    }

    Optional<QueryCoverage.Widened> widened(long nowNanos) {
        return asked.reportWidened("requests", counted, nowNanos);
    }

    /** The time that rates are of. It leaves out the future, and the minutes before the mesh's first request in the range. */
    TimeRange period(long nowNanos) {
        return minutes.isEmpty() && logged.isEmpty()
                ? counted
                : new TimeRange(
                        Math.max(counted.fromNanos(), withLogged().fromNanos()), Math.min(nowNanos, counted.toNanos()));
    }

    long total() {
        return minutes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The power of two by which to divide the traces for a sample of half to all of {@code spansMax} spans. */
    int oneIn(double spansMax) {
        long shares = (long) Math.max(1, Math.min(1 << 20, Math.ceil((double) total() / spansMax)));
        return Integer.highestOneBit((int) (2 * shares - 1));
    }

    /** The counted range from the first minute that has spans to the last. There must be one. */
    TimeRange occupied() {
        return new TimeRange(
                Math.max(counted.fromNanos(), minutes.firstKey() * MINUTE),
                Math.min(counted.toNanos(), (minutes.lastKey() + 1) * MINUTE));
    }

    /** From the first whole minute that has spans or requests from access logs to the last. */
    TimeRange withLogged() {
        LongSummaryStatistics all = Stream.concat(
                        minutes.keySet().stream(), logged.values().stream().flatMap(List::stream))
                .mapToLong(Long::longValue)
                .summaryStatistics();
        return new TimeRange(all.getMin() * MINUTE, (all.getMax() + 1) * MINUTE);
    }

    /** The minutes per point of a time series. */
    int stepMinutes() {
        long extent = withLogged().endMinute() - 1 - withLogged().firstMinute();
        return extent <= 90 ? 1 : extent <= 12 * 60 ? 10 : 60;
    }

    /** Changes when spans arrive or expire in these minutes, or in the two next to them, which supply parents and children. */
    long version(long first, long end) {
        return versions.subMap(first - 1, end + 1).values().stream().reduce(0L, SpanCounts::mix);
    }

    private static long mix(long hash, long value) {
        return Long.rotateLeft((hash ^ value) * 0x9E3779B97F4A7C15L, 29);
    }
}
