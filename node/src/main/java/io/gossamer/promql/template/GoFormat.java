package io.gossamer.promql.template;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints values as Go's package {@code fmt} does. */
final class GoFormat {
    private static final Pattern VERB = Pattern.compile("(?s)%([-+ 0]*+)(\\d{0,3})(?:\\.(\\d{0,3}))?(.)");

    private GoFormat() {}

    static String text(Object value) {
        if (value instanceof Double number) {
            return general(number, -1);
        } else if (value instanceof Labels labels) {
            return labels.toMap().entrySet().stream()
                    .map(label -> label.getKey() + ":" + label.getValue())
                    .collect(Collectors.joining(" ", "map[", "]"));
        } else if (value instanceof Template.Sample sample) {
            return "{" + text(sample.labels()) + " " + text(sample.value()) + "}";
        } else if (value instanceof List<?> list) {
            return Template.limited(list.stream().map(GoFormat::text).collect(Collectors.joining(" ", "[", "]")));
        }
        return value.toString();
    }

    static String print(List<Object> values) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < values.size(); i++) {
            boolean apart = i > 0 && !(values.get(i - 1) instanceof String) && !(values.get(i) instanceof String);
            out.append(apart ? " " : "").append(text(values.get(i)));
        }
        return out.toString();
    }

    static String printf(String format, List<Object> values) {
        Iterator<Object> rest = values.iterator();
        return VERB.matcher(format).replaceAll(verb -> {
            if (verb.group(4).equals("%")) {
                return "%";
            }
            if (!rest.hasNext()) {
                throw new IllegalArgumentException("printf has no value for " + verb.group());
            }
            Object value = rest.next();
            int precision = verb.group(3) == null ? -1 : Integer.parseInt("0" + verb.group(3));
            String text = convert(verb.group(4).charAt(0), precision, value);
            return java.util.regex.Matcher.quoteReplacement(
                    pad(text, value instanceof Number, verb.group(1), Integer.parseInt("0" + verb.group(2))));
        });
    }

    private static String convert(char verb, int precision, Object value) {
        if (value instanceof Double number && "fegv".indexOf(verb) >= 0) {
            int decimals = precision < 0 ? 6 : precision;
            if (verb == 'g' || verb == 'v' || !Double.isFinite(number)) {
                return general(number, precision);
            }
            BigDecimal exact = new BigDecimal(Math.abs(number));
            return (number < 0 ? "-" : "")
                    + (verb == 'f'
                            ? exact.setScale(decimals, RoundingMode.HALF_EVEN).toPlainString()
                            : scientific(exact.round(new MathContext(decimals + 1, RoundingMode.HALF_EVEN)), decimals));
        }
        String text = text(value);
        if (value instanceof String && verb == 'q') {
            return Formats.quote(text);
        } else if (value instanceof String && verb == 's' && precision >= 0) {
            return text.codePoints()
                    .limit(precision)
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining());
        } else if (verb == 'v'
                || verb == (value instanceof Long ? 'd' : value instanceof Boolean ? 't' : 's')
                        && !(value instanceof Double)) {
            return text;
        }
        String type = value instanceof Double ? "float64" : value instanceof Long ? "int" : "string";
        return "%!" + verb + "(" + type + "=" + text + ")";
    }

    private static String pad(String text, boolean number, String flags, int width) {
        boolean signed = number && (text.startsWith("-") || text.startsWith("+"));
        String plus = !number ? "" : flags.contains("+") ? "+" : flags.contains(" ") ? " " : "";
        String sign = signed ? text.substring(0, 1) : plus;
        String digits = signed ? text.substring(1) : text;
        int missing = Math.max(0, width - sign.length() - digits.length());
        if (flags.contains("-")) {
            return sign + digits + " ".repeat(missing);
        }
        return flags.contains("0") ? sign + "0".repeat(missing) + digits : " ".repeat(missing) + sign + digits;
    }

    /** The verb {@code %g}, with so many digits, or for -1 with the fewest that keep the value. */
    static String general(double value, int digits) {
        if (!Double.isFinite(value) || value == 0) {
            return Formats.plain(value);
        }
        int kept = digits < 0 ? 6 : Math.max(1, digits);
        BigDecimal decimal = (digits < 0
                        ? new BigDecimal(Formats.general(value))
                        : new BigDecimal(value).round(new MathContext(kept, RoundingMode.HALF_EVEN)))
                .stripTrailingZeros();
        int exponent = decimal.precision() - decimal.scale() - 1;
        return exponent < -4 || exponent >= kept
                ? scientific(decimal, decimal.precision() - 1)
                : decimal.toPlainString();
    }

    private static String scientific(BigDecimal decimal, int decimals) {
        int exponent = decimal.signum() == 0 ? 0 : decimal.precision() - decimal.scale() - 1;
        return decimal.scaleByPowerOfTen(-exponent)
                        .setScale(decimals, RoundingMode.HALF_EVEN)
                        .toPlainString()
                + String.format(Locale.ROOT, "e%+03d", exponent);
    }
}
