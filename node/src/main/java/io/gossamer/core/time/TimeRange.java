package io.gossamer.core.time;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.ShardRequest;
import io.gossamer.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;

/** A period in Unix nanoseconds; the end is exclusive. */
public record TimeRange(long fromNanos, long toNanos) {
    public static final long MINUTE_NANOS = 60_000_000_000L;
    public static final long DAY_MILLIS = 86_400_000L;
    public static final long DAYS_MAX = 3660;

    /** Ends in the year 2200, which leaves room for arithmetic. */
    public static final TimeRange ALL = new TimeRange(0, 7_258_118_400_000_000_000L);

    /** Applies the API's defaults. An open end lies a minute ahead, to include hosts whose clocks run fast. */
    public static TimeRange of(Timestamp start, Timestamp end, double lookbackSeconds, long nowMillis) {
        if (lookbackSeconds < 0 || Double.isNaN(lookbackSeconds)) {
            throw CallFailure.invalid("lookback_seconds must not be negative", "leave it out to search the last hour");
        }
        boolean open = end.equals(Timestamp.getDefaultInstance());
        long to = open ? nowMillis * 1_000_000 : nanos(end);
        long from = start.equals(Timestamp.getDefaultInstance())
                ? Math.max(0, to - (long) ((lookbackSeconds == 0 ? 3600 : lookbackSeconds) * 1e9))
                : nanos(start);
        to += open ? MINUTE_NANOS : 0;
        if (from >= to) {
            throw CallFailure.invalid("the time range ends before it starts", "give a start that is before the end");
        }
        return new TimeRange(from, to);
    }

    /** Clamps both ends to {@link #ALL}. */
    public static TimeRange ofMillis(long from, long to) {
        long last = ALL.toNanos / 1_000_000;
        return new TimeRange(
                Math.max(0, Math.min(last, from)) * 1_000_000, Math.max(0, Math.min(last, to)) * 1_000_000);
    }

    /** As {@link #ofMillis}, but throws IllegalArgumentException if the range is empty, starts before 1970 or is too long. */
    public static TimeRange checkedMillis(long from, long to) {
        if (from >= Math.min(to, ALL.endMillis())) {
            throw new IllegalArgumentException("since must be before until, and in the past");
        }
        if (from < 0 || to - from > DAYS_MAX * DAY_MILLIS) {
            throw new IllegalArgumentException("a range starts after 1970 and covers at most " + DAYS_MAX + " days");
        }
        return ofMillis(from, to);
    }

    /** Parses request fields. Times without an offset are UTC; an empty {@code since} means {@code fallback} before the end. */
    public static TimeRange parse(String since, String until, Duration fallback, long nowMillis) {
        long end = until.isEmpty() ? nowMillis : Math.min(nowMillis, millis("until", until, nowMillis));
        return checkedMillis(since.isEmpty() ? end - fallback.toMillis() : millis("since", since, nowMillis), end);
    }

    /** Parses one time, naming the field in errors. */
    public static long millis(String field, String text, long nowMillis) {
        try {
            Instant now = Instant.ofEpochMilli(nowMillis);
            return (field.endsWith("since")
                            ? Times.parseStart(text, now, ZoneOffset.UTC)
                            : Times.parse(text, now, ZoneOffset.UTC))
                    .toEpochMilli();
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new IllegalArgumentException(field + ": " + e.getMessage(), e);
        }
    }

    private static long nanos(Timestamp time) {
        return time.getSeconds() < 0
                ? 0
                : Math.min(ALL.toNanos / 1_000_000_000, time.getSeconds()) * 1_000_000_000 + time.getNanos();
    }

    public long firstMinute() {
        return fromNanos / MINUTE_NANOS;
    }

    /** Exclusive. */
    public long endMinute() {
        return (toNanos + MINUTE_NANOS - 1) / MINUTE_NANOS;
    }

    /** The whole steps that this range touches. Steps are aligned to the Unix epoch. */
    public TimeRange widenedTo(long stepNanos) {
        return new TimeRange(fromNanos / stepNanos * stepNanos, Math.ceilDiv(toNanos, stepNanos) * stepNanos);
    }

    /** How a reply says that a source was counted over {@code wider} instead. Empty if the two differ only in the future. */
    public Optional<QueryCoverage.Widened> reportWidened(String source, TimeRange wider, long nowNanos) {
        long end = Math.min(wider.toNanos, nowNanos);
        return wider.fromNanos >= fromNanos && end <= toNanos
                ? Optional.empty()
                : Optional.of(QueryCoverage.Widened.newBuilder()
                        .setSource(source)
                        .setStart(Timestamps.fromNanos(wider.fromNanos))
                        .setEnd(Timestamps.fromNanos(end))
                        .build());
    }

    public boolean contains(long nanos) {
        return nanos >= fromNanos && nanos < toNanos;
    }

    public long startMillis() {
        return fromNanos / 1_000_000;
    }

    /** Exclusive, so it is rounded up. */
    public long endMillis() {
        return -Math.floorDiv(-toNanos, 1_000_000);
    }

    public long lengthMillis() {
        return endMillis() - startMillis();
    }

    /** The range of the same length that ends where this one starts. */
    public TimeRange previous() {
        return checkedMillis(startMillis() - lengthMillis(), startMillis());
    }

    /** How much of [from, to), in Unix milliseconds, lies in this range. */
    public long overlapMillis(long from, long to) {
        return Math.max(0, Math.min(to, endMillis()) - Math.max(from, startMillis()));
    }

    /** How many steps the range touches. Steps are aligned to the Unix epoch. */
    public long steps(long stepMillis) {
        return (endMillis() - 1) / stepMillis - startMillis() / stepMillis + 1;
    }

    public String since() {
        return Instant.ofEpochMilli(startMillis()).toString();
    }

    public String until() {
        return Instant.ofEpochMilli(endMillis()).toString();
    }

    public ShardRequest.Builder request() {
        return ShardRequest.newBuilder().setFromNanos(fromNanos).setToNanos(toNanos);
    }
}
