package io.gossamer.storage.trace.internal;

import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.RecordBudget;
import io.gossamer.storage.trace.TraceStore;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps the first records of a scan by time, and narrows its range once there are enough. A record that is in both tiers counts once. */
public final class FirstLogs<T> {
    /** Orders the records of one store. */
    public record Rank(long timeNanos, long observedNanos, long position) implements Comparable<Rank> {
        public static Rank of(LogRow row) {
            return new Rank(row.timeNanos(), row.observedNanos(), row.position());
        }

        @Override
        public int compareTo(Rank other) {
            if (timeNanos != other.timeNanos) {
                return Long.compare(timeNanos, other.timeNanos);
            }
            return observedNanos != other.observedNanos
                    ? Long.compare(observedNanos, other.observedNanos)
                    : Long.compare(position, other.position);
        }
    }

    private record Held<T>(LogEntry entry, T value, long bytes) {}

    /** As in {@link RecordBudget}. */
    private static final int ELEMENT_BYTES = 20;

    private final LogScan<?> scan;
    private final int limit;
    private final long bytesMax;
    private final Comparator<Rank> order;
    private final NavigableMap<Rank, Held<T>> held;
    private final Map<LogEntry, Rank> ranks = new HashMap<>();
    private final IdentityHashMap<Origin, Integer> originUses = new IdentityHashMap<>();
    private @Nullable Rank last;
    private long bytes;

    /** Of the held entries and their origins, which can be far larger than the values. */
    private long entryBytes;

    /** The result ends with the record that exceeds {@code bytesMax}, or {@link TraceStore#BATCH_BYTES_MAX} of entries. */
    public FirstLogs(LogScan<?> scan, int limit, long bytesMax) {
        this.scan = scan;
        this.limit = limit;
        this.bytesMax = bytesMax;
        order = scan.order == LogScan.Order.NEWEST_FIRST ? Comparator.reverseOrder() : Comparator.naturalOrder();
        held = new TreeMap<>(order);
    }

    public boolean wants(LogRow row) {
        return last == null || isBeforeLast(Rank.of(row));
    }

    private boolean isBeforeLast(Rank rank) {
        return last == null || order.compare(rank, last) < 0;
    }

    /** Adds a row that it {@link #wants}. */
    public void add(LogRow row, LogEntry entry, T value, long size) {
        add(Rank.of(row), entry, value, size);
    }

    /** Adds what a fork has found. If that was full, it has skipped later records, so none of those is kept here either. */
    public void addAll(FirstLogs<T> other) {
        other.held.forEach((rank, each) -> {
            if (isBeforeLast(rank)) {
                add(rank, each.entry(), each.value(), each.bytes());
            }
        });
        if (other.last != null && isBeforeLast(other.last)) {
            List.copyOf(held.tailMap(other.last, false).keySet()).forEach(this::remove);
            endAt(other.last);
        }
    }

    /** An estimate of its heap. */
    public long heldBytes() {
        return bytes + entryBytes;
    }

    private void add(Rank rank, LogEntry entry, T value, long size) {
        Rank copy = ranks.get(entry);
        if (copy != null) {
            if (order.compare(copy, rank) < 0) {
                return;
            }
            remove(copy);
        }
        ranks.put(entry, rank);
        held.put(rank, new Held<>(entry, value, size));
        bytes += size;
        originUses.merge(entry.origin(), 1, Integer::sum);
        entryBytes += ownBytes(entry);
        while (held.size() > limit || isOverBudgetWithout(held.lastEntry().getValue())) {
            remove(held.lastKey());
        }
        if (held.size() == limit || bytes > bytesMax || entryBytes > TraceStore.BATCH_BYTES_MAX) {
            endAt(held.lastKey());
        }
    }

    private void endAt(Rank rank) {
        last = rank;
        if (scan.order == LogScan.Order.NEWEST_FIRST) {
            scan.fromNanos = rank.timeNanos();
        } else {
            scan.toNanos = rank.timeNanos() + 1;
        }
    }

    private void remove(Rank rank) {
        Held<T> removed = Objects.requireNonNull(held.remove(rank));
        ranks.remove(removed.entry());
        bytes -= removed.bytes();
        entryBytes -= ownBytes(removed.entry());
        originUses.computeIfPresent(removed.entry().origin(), (origin, uses) -> uses == 1 ? null : uses - 1);
    }

    private boolean isOverBudgetWithout(Held<T> one) {
        return bytes - one.bytes() > bytesMax || entryBytes - ownBytes(one.entry()) > TraceStore.BATCH_BYTES_MAX;
    }

    /** Includes its origin if no other held entry has that. */
    private long ownBytes(LogEntry entry) {
        Origin origin = entry.origin();
        long size = Math.max(entry.log().getSerializedSize(), ELEMENT_BYTES * RecordBudget.elements(entry));
        return originUses.getOrDefault(origin, 0) > 1
                ? size
                : size
                        + Math.max(
                                origin.resource().getSerializedSize()
                                        + origin.scope().getSerializedSize(),
                                ELEMENT_BYTES * RecordBudget.elements(origin));
    }

    /** Whether more records may match. */
    public boolean isFull() {
        return last != null;
    }

    public List<T> values() {
        return held.values().stream().map(Held::value).toList();
    }
}
