package io.gossamer.diagnosis.sample;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.CauseSampleRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;

/** Ranges of time, in order and without overlap. */
public record Period(List<TimeRange> ranges) {
    public static Period of(TimeRange range) {
        return new Period(range.fromNanos() < range.toNanos() ? List.of(range) : List.of());
    }

    /** The minutes with these numbers since 1970. */
    static Period ofMinutes(SortedSet<Long> minutes) {
        List<TimeRange> ranges = new ArrayList<>();
        for (long minute : minutes) {
            long from = minute * TimeRange.MINUTE_NANOS;
            boolean continues = minutes.contains(minute - 1);
            ranges.add(new TimeRange(
                    continues ? ranges.remove(ranges.size() - 1).fromNanos() : from, from + TimeRange.MINUTE_NANOS));
        }
        return new Period(ranges);
    }

    public Period without(TimeRange gap) {
        return new Period(ranges.stream()
                .flatMap(range -> Stream.of(
                        new TimeRange(range.fromNanos(), Math.min(range.toNanos(), gap.fromNanos())),
                        new TimeRange(Math.max(range.fromNanos(), gap.toNanos()), range.toNanos())))
                .filter(range -> range.fromNanos() < range.toNanos())
                .toList());
    }

    /** The latest part with at most this length. */
    public Period last(long nanos) {
        Deque<TimeRange> kept = new ArrayDeque<>();
        long left = nanos;
        for (int i = ranges.size() - 1; i >= 0 && left > 0; i--) {
            TimeRange range = ranges.get(i);
            kept.addFirst(new TimeRange(Math.max(range.fromNanos(), range.toNanos() - left), range.toNanos()));
            left -= range.toNanos() - range.fromNanos();
        }
        return new Period(List.copyOf(kept));
    }

    public long nanos() {
        return ranges.stream()
                .mapToLong(range -> range.toNanos() - range.fromNanos())
                .sum();
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** From the first start to the last end. The period must not be empty. */
    public TimeRange extent() {
        return new TimeRange(
                ranges.get(0).fromNanos(), ranges.get(ranges.size() - 1).toNanos());
    }

    boolean contains(long nanos) {
        for (TimeRange range : ranges) {
            if (nanos >= range.fromNanos() && nanos < range.toNanos()) {
                return true;
            }
        }
        return false;
    }

    CauseSampleRequest.Builder request() {
        CauseSampleRequest.Builder request = CauseSampleRequest.newBuilder();
        ranges.forEach(range ->
                request.addRangesBuilder().setFromNanos(range.fromNanos()).setToNanos(range.toNanos()));
        return request;
    }
}
