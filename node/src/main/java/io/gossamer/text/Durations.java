package io.gossamer.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The duration grammar of files, flags and query parameters: {@code 250ms}, {@code 1.5h}, {@code 1h30m}, {@code 2 weeks} or ISO
 * 8601's {@code PT90M}. Invalid text raises {@link IllegalArgumentException} with a message for the user.
 */
public final class Durations {
    private static final String NUMBER = "(?:\\d{1,20}(?:\\.\\d{1,20})?|\\.\\d{1,20})";
    private static final Pattern PART = Pattern.compile("\\G(" + NUMBER + ")\\h*(\\p{L}+)\\h*");
    private static final long SECOND = 1_000_000_000L;
    private static final long DAY = 86_400 * SECOND;
    private static final Duration MAX = Duration.ofDays(3650);

    private Durations() {}

    /** Parses a duration of at most ten years. A number other than 0 needs a unit. */
    public static Duration parse(String text) {
        String trimmed = text.strip();
        if (trimmed.equals("0")) {
            return Duration.ZERO;
        }
        if (trimmed.matches(NUMBER)) {
            throw invalid(text, "has no unit (ms, s, m, h, d, w)");
        }
        if (trimmed.matches("P[0-9DTHMS.]+")) {
            return iso(trimmed);
        }
        Matcher part = PART.matcher(trimmed);
        BigDecimal nanos = BigDecimal.ZERO;
        int end = 0;
        while (part.find()) {
            nanos = nanos.add(
                    new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unitNanos(part.group(2), text))));
            end = part.end();
        }
        if (end == 0 || end != trimmed.length()) {
            throw malformed(text);
        }
        BigDecimal capped = nanos.min(BigDecimal.valueOf(Long.MAX_VALUE));
        return limited(Duration.ofNanos(capped.setScale(0, RoundingMode.HALF_UP).longValueExact()), text);
    }

    /** Like {@link #parse}, but a bare number is seconds, as is usual on a command line. */
    public static Duration parseOrSeconds(String text) {
        return parse(text.strip().matches(NUMBER) ? text.strip() + "s" : text);
    }

    /** Exact text that {@link #parse} reads back, such as {@code 1h30m}. */
    public static String format(Duration duration) {
        long left = duration.abs().toNanos();
        StringBuilder text = new StringBuilder(duration.isNegative() ? "-" : "");
        for (String unit : new String[] {"d", "h", "m", "s", "ms", "us", "ns"}) {
            long nanos = unitNanos(unit, unit);
            if (left >= nanos) {
                text.append(left / nanos).append(unit);
                left %= nanos;
            }
        }
        return duration.isZero() ? "0s" : text.toString();
    }

    /** The rounded time until or since a date, such as "about 24 hours" or "about 5 days". */
    public static String about(Duration duration) {
        double seconds = (double) duration.abs().toSeconds();
        String unit = seconds < 90 ? "second" : seconds < 90 * 60 ? "minute" : seconds < 2 * 86_400 ? "hour" : "day";
        long count = Math.round(seconds * SECOND / unitNanos(unit, unit));
        return String.format(Locale.ROOT, "about %,d %s%s", count, unit, count == 1 ? "" : "s");
    }

    private static Duration iso(String text) {
        try {
            return limited(Duration.parse(text), text);
        } catch (DateTimeParseException wrong) {
            throw malformed(text);
        }
    }

    private static Duration limited(Duration duration, String text) {
        if (duration.compareTo(MAX) > 0) {
            throw invalid(text, "is longer than ten years");
        }
        return duration;
    }

    private static long unitNanos(String unit, String text) {
        if (unit.equals("M")) {
            throw invalid(text, "is ambiguous: write m for minutes, or 30d for a month");
        }
        return switch (unit.toLowerCase(Locale.ROOT)) {
            case "ns" -> 1;
            case "us", "µs", "μs" -> 1_000; // the micro sign and the Greek letter
            case "ms" -> 1_000_000;
            case "s", "sec", "secs", "second", "seconds" -> SECOND;
            case "m", "min", "mins", "minute", "minutes" -> 60 * SECOND;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600 * SECOND;
            case "d", "day", "days" -> DAY;
            case "w", "week", "weeks" -> 7 * DAY;
            case "y", "year", "years" -> 365 * DAY;
            case "mo", "month", "months" ->
                throw invalid(text, "is ambiguous: months differ in length, so write days, such as 30d");
            default -> throw malformed(text);
        };
    }

    private static IllegalArgumentException malformed(String text) {
        return invalid(text, "is not a duration such as 250ms, 10s, 1h30m or 2w");
    }

    private static IllegalArgumentException invalid(String text, String problem) {
        return new IllegalArgumentException("'" + Escape.truncate(text, 64) + "' " + problem);
    }
}
