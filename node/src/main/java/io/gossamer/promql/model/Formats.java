package io.gossamer.promql.model;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalDouble;
import tools.jackson.core.io.NumberOutput;

/** Numbers and strings as Prometheus writes and reads them. */
public final class Formats {
    /** A byte that is not valid UTF-8 is held in a string as this lone surrogate plus the byte. */
    public static final int RAW_BYTE = 0xdc00;

    private static final java.util.regex.Pattern DECIMAL =
            java.util.regex.Pattern.compile("[-+]?+(?:\\d++\\.?+\\d*+|\\.\\d++)(?:[eE][-+]?+\\d++)?+");

    private Formats() {}

    /** The shortest decimal that reads back as the value, without an exponent. */
    public static String plain(double value) {
        if (!Double.isFinite(value)) {
            return Double.isNaN(value) ? "NaN" : value > 0 ? "+Inf" : "-Inf";
        }
        if (value == 0) {
            return 1 / value < 0 ? "-0" : "0";
        }
        String text = NumberOutput.toString(value, true);
        if (text.indexOf('E') >= 0) {
            return shortest(value).toPlainString();
        }
        return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
    }

    /** Like {@link #plain}, but with an exponent for values below 0.0001 and from 1e21. */
    public static String general(double value) {
        return withExponentFrom(1e21, value);
    }

    private static String withExponentFrom(double limit, double value) {
        double size = Math.abs(value);
        if (!Double.isFinite(value) || value == 0 || (size >= 1e-4 && size < limit)) {
            return plain(value);
        }
        BigDecimal decimal = shortest(value);
        int exponent = decimal.precision() - decimal.scale() - 1;
        return decimal.scaleByPowerOfTen(-exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent);
    }

    /** The form of the scraped labels {@code le} and {@code quantile}: a whole number ends in ".0", and a million has an exponent. */
    public static String bound(double value) {
        String text = withExponentFrom(1e6, value + 0.0);
        return Double.isFinite(value) && text.indexOf('.') < 0 && text.indexOf('e') < 0 ? text + ".0" : text;
    }

    private static BigDecimal shortest(double value) {
        return new BigDecimal(NumberOutput.toString(value, true)).stripTrailingZeros();
    }

    /** Reads a decimal number, an infinity or NaN. */
    public static OptionalDouble parse(String text) {
        if (DECIMAL.matcher(text).matches()) {
            return OptionalDouble.of(Double.parseDouble(text));
        }
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "inf", "+inf", "infinity", "+infinity" -> OptionalDouble.of(Double.POSITIVE_INFINITY);
            case "-inf", "-infinity" -> OptionalDouble.of(Double.NEGATIVE_INFINITY);
            case "nan" -> OptionalDouble.of(Double.NaN);
            default -> OptionalDouble.empty();
        };
    }

    /** A PromQL string literal. */
    public static String quote(String text) {
        StringBuilder out = new StringBuilder("\"");
        text.codePoints().forEach(c -> {
            int named = "\"\\\n\r\t".indexOf(c);
            if (named >= 0) {
                out.append('\\').append("\"\\nrt".charAt(named));
            } else if (c < ' ' || c == 0x7f || (c & ~0xff) == RAW_BYTE) {
                out.append(String.format(Locale.ROOT, "\\x%02x", c & 0xff));
            } else {
                out.appendCodePoint(c);
            }
        });
        return out.append('"').toString();
    }

    /** Whether the name needs no quotes. */
    public static boolean isClassicLabelName(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (!(c == '_' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || i > 0 && c >= '0' && c <= '9')) {
                return false;
            }
        }
        return !name.isEmpty();
    }
}
