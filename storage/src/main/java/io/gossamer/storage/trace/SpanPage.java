package io.gossamer.storage.trace;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Function;

/** One page of spans in order of start. Ties are in order of arrival, so a page reads only the segments that it needs. */
public final class SpanPage<T> {
    /** A span's place in the order, and what was kept of it. */
    public record Entry<T>(long startNanos, long position, T value) {}

    private final long from;
    private final long afterPosition;
    private final long to;
    private final int limit;
    private final Function<SpanSummary, T> mapper;
    private final NavigableSet<Entry<T>> entries =
            new TreeSet<>(Comparator.<Entry<T>>comparingLong(Entry::startNanos).thenComparingLong(Entry::position));

    SpanPage(long from, long afterPosition, long to, int limit, Function<SpanSummary, T> mapper) {
        this.from = from;
        this.afterPosition = afterPosition;
        this.to = to;
        this.limit = limit;
        this.mapper = mapper;
    }

    List<Entry<T>> read(List<SegmentRef> segments) throws IOException {
        for (SegmentRef ref : segments.stream()
                .sorted(Comparator.comparingLong(each -> Math.max(from, each.info().minStart)))
                .toList()) {
            SegmentInfo info = ref.info();
            long first = (long) info.id << 32;
            if (info.spans > 0
                    && info.minStart < to
                    && isAfterCursor(info.maxStart, first + info.rows() - 1)
                    && fits(Math.max(from, info.minStart), first)) {
                ref.read(row -> add(row, first));
            }
        }
        return List.copyOf(entries);
    }

    private void add(Segment row, long firstPosition) throws IOException {
        while (row.next()) {
            long start = row.startNanos();
            long position = firstPosition + row.row();
            if (!row.isLog() && start < to && isAfterCursor(start, position) && fits(start, position)) {
                entries.add(new Entry<>(start, position, mapper.apply(row)));
                if (entries.size() > limit) {
                    entries.pollLast();
                }
            }
        }
    }

    private boolean isAfterCursor(long start, long position) {
        return start > from || (start == from && position > afterPosition);
    }

    private boolean fits(long start, long position) {
        return entries.size() < limit
                || start < entries.last().startNanos()
                || (start == entries.last().startNanos()
                        && position < entries.last().position());
    }
}
