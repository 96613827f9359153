package io.gossamer.config.value;

import io.gossamer.text.Durations;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The kinds of values that carry a unit: {@code 10s}, {@code 200MiB}, {@code 5%}. A bare number of them is refused. */
public final class Quantity {
    private static final Pattern SIZE = Pattern.compile("(?i)(\\d{1,18}(?:\\.\\d{1,6})?)\\h*(?:B|([KMGT])(iB?|B)?)");

    private Quantity() {}

    public static ValueType<Duration> duration(String min, String max) {
        Duration least = parseDuration(min);
        Duration most = parseDuration(max);
        return Scalars.of(
                "a duration from " + min + " to " + max,
                text -> {
                    Duration value = parseDuration(text);
                    inRange(text, value.toMillis(), least.toMillis(), most.toMillis());
                    return value;
                },
                Quantity::show);
    }

    public static ValueType<Long> size(String min, String max) {
        long least = parseSize(min);
        long most = parseSize(max);
        return Scalars.of(
                "a size from " + min + " to " + max,
                text -> (long) inRange(text, parseSize(text), least, most),
                Quantity::show);
    }

    public static ValueType<Double> ratio(double min, double max) {
        Function<Double, String> shown = Quantity::show;
        return Scalars.of(
                "a ratio from " + show(min) + " to " + show(max) + ", or a percentage",
                text -> {
                    boolean percent = text.endsWith("%");
                    double number = parseNumber(percent ? text.substring(0, text.length() - 1) : text);
                    return inRange(text, percent ? number / 100 : number, min, max);
                },
                shown);
    }

    public static ValueType<Double> number(double min, double max) {
        return Scalars.of(
                "a number from " + show(min) + " to " + show(max),
                text -> inRange(text, parseNumber(text), min, max),
                Quantity::show);
    }

    public static double inRange(String text, double value, double min, double max) {
        if (!(value >= min && value <= max)) {
            throw new IllegalArgumentException("'" + text + "' is out of range");
        }
        return value;
    }

    private static double parseNumber(String text) {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException notANumber) {
            throw new IllegalArgumentException("'" + text + "' is not a number", notANumber);
        }
    }

    public static Duration parseDuration(String text) {
        return Durations.parse(text);
    }

    /** Reads binary ({@code 200MiB}, {@code 1.5Gi}) and decimal ({@code 10MB}) sizes. */
    public static long parseSize(String text) {
        Matcher matcher = SIZE.matcher(text.equals("0") ? "0B" : text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a size such as 200MiB or 10GB");
        }
        BigDecimal bytes = new BigDecimal(matcher.group(1));
        if (matcher.group(2) != null) {
            if (matcher.group(3) == null) {
                throw new IllegalArgumentException(
                        "'" + text + "' is ambiguous: write " + text + "iB (binary) or " + text + "B (decimal)");
            }
            int power = 1 + "KMGT".indexOf(matcher.group(2).toUpperCase(Locale.ROOT));
            bytes = bytes.multiply(BigDecimal.valueOf(matcher.group(3).equalsIgnoreCase("B") ? 1000 : 1024)
                    .pow(power));
        }
        if (bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException("'" + text + "' is out of range");
        }
        return bytes.longValue();
    }

    public static String show(Duration value) {
        if (value.toNanosPart() % 1_000_000 != 0) {
            return Durations.format(value);
        }
        long millis = value.toMillis();
        long[] unitMillis = {86_400_000, 3_600_000, 60_000, 1000};
        String[] units = {"d", "h", "m", "s"};
        for (int i = 0; i < units.length; i++) {
            // 72h reads better than 3d, 10d better than 240h.
            boolean fits = millis % unitMillis[i] == 0 && millis / unitMillis[i] >= (i == 0 ? 4 : 1);
            if (millis > 0 && fits) {
                return millis / unitMillis[i] + units[i];
            }
        }
        return millis + "ms";
    }

    public static String show(long bytes) {
        String[] units = {"TiB", "GiB", "MiB", "KiB"};
        for (int i = 0; i < units.length; i++) {
            int shift = 40 - 10 * i;
            if (bytes != 0 && bytes % (1L << shift) == 0) {
                return (bytes >> shift) + units[i];
            }
        }
        return bytes + "B";
    }

    public static String show(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? String.valueOf((long) value)
                : String.format(Locale.ROOT, "%s", value);
    }
}
