package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.storage.trace.internal.LogGap;
import io.gossamer.storage.trace.internal.ScanBuffer;
import io.gossamer.wire.internal.ByteSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Remembers which recent logs retention has deleted, so that a query can say that its range is incomplete. Thread-safe. */
final class LogGaps {
    private static final String PREFIX = "log-gap/";

    /** Beyond this number, the gap that ended first is forgotten. */
    private static final int GAPS_MAX = 2_000;

    /** Of a larger origin, only the service is remembered. */
    private static final int ORIGIN_BYTES_MAX = 2_048;

    private final TraceDatabase database;
    private final Map<String, LogGap> gaps = new ConcurrentHashMap<>();

    LogGaps(TraceDatabase database) throws IOException {
        this.database = database;
        database.scan(
                database.state,
                PREFIX.getBytes(UTF_8),
                (PREFIX + Character.MAX_VALUE).getBytes(UTF_8),
                (key, value) -> {
                    ByteSource in = new ByteSource(ByteBuffer.wrap(value));
                    gaps.put(
                            new String(key, UTF_8),
                            new LogGap(
                                    OriginCache.read(in), LogGap.Cause.valueOf(in.string()), in.varint(), in.varint()));
                });
    }

    List<LogGap> within(long fromNanos, long toNanos) {
        return gaps.values().stream()
                .filter(gap -> gap.lastNanos() >= fromNanos && gap.firstNanos() < toNanos)
                .toList();
    }

    /** Notes that some services are about to lose their logs in these segments. */
    synchronized void add(List<SegmentRef> segments, Predicate<String> services, LogGap.Cause cause)
            throws IOException {
        Set<String> changed = new HashSet<>();
        for (SegmentRef ref : segments) {
            if (ref.info().logs > 0) {
                SegmentRef snapshot = ref.snapshot();
                snapshot.read(rows -> {
                    List<Origin> origins = new LogCursor(snapshot, null, 0, new ScanBuffer()).origins();
                    timesByOrigin(rows, ref.info().receivedMillis).forEach((index, times) -> {
                        if (services.test(origins.get(index).service())) {
                            changed.add(extend(origins.get(index), cause, times));
                        }
                    });
                });
            }
        }
        if (gaps.size() > GAPS_MAX) {
            List<String> oldest = gaps.entrySet().stream()
                    .sorted(Comparator.comparingLong(each -> each.getValue().lastNanos()))
                    .limit(gaps.size() - GAPS_MAX)
                    .map(Map.Entry::getKey)
                    .toList();
            oldest.forEach(gaps::remove);
            changed.addAll(oldest);
        }
        if (!changed.isEmpty()) {
            save(changed);
        }
    }

    /** A line that is dated in the future counts as of its arrival, or it would mark every later range. */
    private static Map<Integer, LongSummaryStatistics> timesByOrigin(Segment rows, long receivedMillis)
            throws IOException {
        Map<Integer, LongSummaryStatistics> times = new HashMap<>();
        while (rows.next()) {
            if (rows.isLog()) {
                times.computeIfAbsent(rows.shape().origin(), first -> new LongSummaryStatistics())
                        .accept(Math.min(rows.startNanos(), receivedMillis * 1_000_000));
            }
        }
        return times;
    }

    private String extend(Origin whole, LogGap.Cause cause, LongSummaryStatistics times) {
        Origin origin = whole.encodedBytes() > ORIGIN_BYTES_MAX ? Origin.of(whole.service()) : whole;
        String key = PREFIX + cause + "/" + Long.toHexString(origin.contentHash()) + "/" + origin.node();
        gaps.merge(
                key,
                new LogGap(origin, cause, times.getMin(), times.getMax()),
                (old, more) -> new LogGap(
                        origin,
                        cause,
                        Math.min(old.firstNanos(), more.firstNanos()),
                        Math.max(old.lastNanos(), more.lastNanos())));
        return key;
    }

    private void save(Set<String> keys) throws IOException {
        database.write(batch -> {
            for (String key : keys) {
                LogGap gap = gaps.get(key);
                if (gap == null) {
                    batch.delete(database.state, key.getBytes(UTF_8));
                } else {
                    batch.put(database.state, key.getBytes(UTF_8), encode(gap));
                }
            }
        });
    }

    private static byte[] encode(LogGap gap) {
        return new ByteSink()
                .bytes(gap.origin().encode())
                .string(gap.origin().node())
                .string(gap.cause().name())
                .varint(gap.firstNanos())
                .varint(gap.lastNanos())
                .toArray();
    }
}
