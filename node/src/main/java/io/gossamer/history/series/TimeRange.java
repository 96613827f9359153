package io.gossamer.history.series;

import io.gossamer.storage.archive.TieredHistory;
import io.gossamer.text.Durations;
import io.gossamer.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.stream.LongStream;

/** A half-open range of Unix milliseconds. */
public record TimeRange(long startMillis, long endMillis) {
    public static final long DAY_MILLIS = 86_400_000L;
    private static final long DAYS_MAX = 3660;

    public TimeRange {
        if (startMillis >= endMillis) {
            throw new IllegalArgumentException("since must be before until, and in the past");
        }
        if (startMillis < 0 || endMillis - startMillis > DAYS_MAX * DAY_MILLIS) {
            throw new IllegalArgumentException("a range starts after 1970 and covers at most " + DAYS_MAX + " days");
        }
    }

    /** Parses request fields. Times without an offset are UTC; an empty {@code since} means {@code fallback} before the end. */
    public static TimeRange parse(String since, String until, Duration fallback, long nowMillis) {
        long end = until.isEmpty() ? nowMillis : Math.min(nowMillis, millis("until", until, nowMillis));
        return new TimeRange(since.isEmpty() ? end - fallback.toMillis() : millis("since", since, nowMillis), end);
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

    /** Parses a step, which must be a whole number of windows. */
    public static long parseStep(String text) {
        long millis = Durations.parse(text).toMillis();
        if (millis <= 0 || millis % TieredHistory.WINDOW_MILLIS != 0 || millis > DAYS_MAX * DAY_MILLIS) {
            throw new IllegalArgumentException("step must be a multiple of 10s, such as 1m, 1h or 1d");
        }
        return millis;
    }

    /** This range with both ends rounded down to a window, so that the window still open is not counted as a gap. */
    public TimeRange wholeWindows() {
        int window = TieredHistory.WINDOW_MILLIS;
        long start = startMillis / window * window;
        return new TimeRange(start, Math.max(start + window, endMillis / window * window));
    }

    public long lengthMillis() {
        return endMillis - startMillis;
    }

    /** The range of the same length that ends where this one starts. */
    public TimeRange previous() {
        return new TimeRange(startMillis - lengthMillis(), startMillis);
    }

    /** How much of [from, to) lies in this range. */
    public long overlapMillis(long from, long to) {
        return Math.max(0, Math.min(to, endMillis) - Math.max(from, startMillis));
    }

    /** How many steps the range touches. Steps are aligned to the Unix epoch. */
    public long steps(long stepMillis) {
        return (endMillis - 1) / stepMillis - startMillis / stepMillis + 1;
    }

    /** A round step that divides the range into at most about 60 parts. */
    public long chartStepMillis() {
        return LongStream.of(10, 60, 300, 1800, 3600, 3 * 3600, 6 * 3600, 86_400, 7 * 86_400)
                .map(seconds -> seconds * 1000)
                .filter(step -> lengthMillis() <= 62 * step)
                .findFirst()
                .orElse(60 * DAY_MILLIS);
    }

    public String since() {
        return Instant.ofEpochMilli(startMillis).toString();
    }

    public String until() {
        return Instant.ofEpochMilli(endMillis).toString();
    }
}
