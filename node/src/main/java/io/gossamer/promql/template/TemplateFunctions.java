package io.gossamer.promql.template;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Replacement;
import io.gossamer.promql.syntax.DurationParser;
import io.gossamer.text.Escape;
import io.gossamer.text.Regexes;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The functions of Go and Prometheus that templates may call. Each throws {@link IllegalArgumentException} for a wrong argument. */
final class TemplateFunctions {

    static final Map<String, TemplateFunction> ALL = new TreeMap<>();

    private static final int ANY = 100;
    private static final DateTimeFormatter TIME = new java.time.format.DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd HH:mm:ss")
            .appendFraction(java.time.temporal.ChronoField.NANO_OF_SECOND, 0, 3, true)
            .appendLiteral(" +0000 UTC")
            .toFormatter(Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    static {
        // Expansion stops at the argument that decides "and" and "or", and runs the text that "query" returns.
        define("and", 1, ANY, all -> all.get(all.size() - 1));
        define("or", 1, ANY, all -> all.get(all.size() - 1));
        ofText("query", text -> text);
        define("not", 1, 1, all -> !isTrue(all.get(0)));
        define("eq", 2, ANY, all -> all.stream().skip(1).anyMatch(other -> compare(all.get(0), other) == 0));
        define("ne", 2, 2, all -> compare(all.get(0), all.get(1)) != 0);
        define("lt", 2, 2, all -> compare(all.get(0), all.get(1)) < 0);
        define("le", 2, 2, all -> compare(all.get(0), all.get(1)) <= 0);
        define("gt", 2, 2, all -> compare(all.get(0), all.get(1)) > 0);
        define("ge", 2, 2, all -> compare(all.get(0), all.get(1)) >= 0);
        define("len", 1, 1, all -> length(all.get(0)));
        define("index", 2, 2, all -> index(all.get(0), all.get(1)));
        define("print", 0, ANY, GoFormat::print);
        define("println", 0, ANY, all -> all.stream().map(GoFormat::text).collect(Collectors.joining(" ", "", "\n")));
        define("printf", 1, ANY, all -> GoFormat.printf(text(all.get(0)), all.subList(1, all.size())));
        define("urlquery", 0, ANY, all -> URLEncoder.encode(GoFormat.print(all), StandardCharsets.UTF_8));

        define("first", 1, 1, all -> index(samples(all.get(0)), 0L));
        define("label", 2, 2, all -> sample(all.get(1)).labels().get(text(all.get(0))));
        define("value", 1, 1, all -> sample(all.get(0)).value());
        define(
                "sortByLabel",
                2,
                2,
                all -> samples(all.get(1)).stream()
                        .sorted(Comparator.comparing(sample -> sample.labels().get(text(all.get(0)))))
                        .toList());

        define("match", 2, 2, all -> regex(all.get(0)).matcher(text(all.get(1))).find());
        define("reReplaceAll", 3, 3, all -> replaceAll(regex(all.get(0)), text(all.get(1)), text(all.get(2))));
        ofText(
                "title",
                text -> java.util.regex.Pattern.compile("(?<![\\p{L}\\p{N}_])\\p{Ll}")
                        .matcher(text)
                        .replaceAll(letter -> letter.group().toUpperCase(Locale.ROOT)));
        ofText("toUpper", text -> text.toUpperCase(Locale.ROOT));
        ofText("toLower", text -> text.toLowerCase(Locale.ROOT));
        ofText("safeHtml", text -> text);
        ofText("stripPort", text -> text.replaceFirst("^(?:\\[([^]]*+)]|([^:]*+)):[^:]*+$", "$1$2"));
        ofText(
                "stripDomain",
                text -> text.matches("[\\d.]++(:.*)?|\\[.*|.*:.*:.*") ? text : text.replaceFirst("\\.[^:]*+", ""));
        ofText(
                "parseDuration",
                text -> DurationParser.parseLiteral(text)
                                .orElseThrow(() -> new IllegalArgumentException("not a duration: " + text))
                        / 1e3);

        ofNumber("humanize", value -> Math.abs(value) < 1 ? small(value) : large(value, 1000, ""));
        ofNumber("humanize1024", value -> large(value, 1024, "i"));
        ofNumber("humanizeDuration", TemplateFunctions::duration);
        define("humanizePercentage", 1, 1, all -> GoFormat.general(100 * number(all.get(0)), 4) + "%");
        ofNumber("humanizeTimestamp", value -> TIME.format(Instant.ofEpochMilli((long) (value * 1000))));
    }

    private TemplateFunctions() {}

    private static void define(String name, int min, int max, Function<List<Object>, Object> body) {
        ALL.put(name, new TemplateFunction(min, max, body));
    }

    private static void ofText(String name, Function<String, Object> body) {
        define(name, 1, 1, all -> body.apply(text(all.get(0))));
    }

    private static void ofNumber(String name, DoubleFunction<String> body) {
        define(name, 1, 1, all -> {
            double value = number(all.get(0));
            return Double.isFinite(value) ? body.apply(value) : Formats.plain(value);
        });
    }

    static boolean isTrue(Object value) {
        if (value instanceof Number number) {
            return number.doubleValue() != 0;
        }
        return value instanceof Boolean truth
                ? truth
                : value instanceof Template.Sample || value instanceof Instant || length(value) > 0;
    }

    private static long length(Object value) {
        if (value instanceof String text) {
            return text.getBytes(StandardCharsets.UTF_8).length;
        }
        return value instanceof Labels labels ? labels.size() : samples(value).size();
    }

    private static Object index(Object of, Object key) {
        if (of instanceof Labels labels) {
            return labels.get(text(key));
        }
        if (key instanceof Long index && index >= 0 && index < samples(of).size()) {
            return samples(of).get(index.intValue());
        }
        throw new IllegalArgumentException("the vector has no element " + GoFormat.text(key));
    }

    /** Negative, zero, positive, or NaN if a side is NaN. Unlike Go, it compares whole numbers with fractions. */
    private static double compare(Object left, Object right) {
        if (left instanceof Number one && right instanceof Number other) {
            return one.doubleValue() == other.doubleValue() ? 0 : one.doubleValue() - other.doubleValue();
        }
        return left instanceof Boolean one && right instanceof Boolean other
                ? one.compareTo(other)
                : text(left).compareTo(text(right));
    }

    static com.google.re2j.Pattern regex(Object value) {
        return Regexes.compile("(?-s)" + text(value));
    }

    static String replaceAll(com.google.re2j.Pattern pattern, String replacement, String text) {
        StringBuilder out = new StringBuilder();
        int end = -1;
        com.google.re2j.Matcher match = pattern.matcher(text);
        while (match.find() && out.length() <= Template.LENGTH_MAX) {
            // Go skips an empty match directly after another match.
            if (match.end() > end) {
                out.append(text, Math.max(0, end), match.start())
                        .append(Replacement.expand(replacement, match, Template.LENGTH_MAX + 1));
                end = match.end();
            }
        }
        return out.append(text, Math.max(0, end), text.length()).toString();
    }

    private static String large(double value, int base, String suffix) {
        int power = 0;
        double scaled = value;
        for (; Math.abs(scaled) >= base && power < 8; power++) {
            scaled /= base;
        }
        return GoFormat.general(scaled, 4) + (power == 0 ? "" : "kMGTPEZY".charAt(power - 1) + suffix);
    }

    private static String small(double value) {
        int power = 0;
        double scaled = value;
        for (; scaled != 0 && Math.abs(scaled) < 1 && power < 8; power++) {
            scaled *= 1000;
        }
        return GoFormat.general(scaled, 4) + (power == 0 ? "" : "munpfazy".substring(power - 1, power));
    }

    private static String duration(double value) {
        long seconds = (long) Math.abs(value);
        if (seconds < 60) {
            return small(value) + "s";
        }
        String text = seconds / 86_400 + "d " + seconds / 3600 % 24 + "h " + seconds / 60 % 60 + "m " + seconds % 60;
        return (value < 0 ? "-" : "") + text.replaceFirst("^0d (0h )?", "") + "s";
    }

    private static String text(Object value) {
        return as(String.class, value, "text");
    }

    private static double number(Object value) {
        return value instanceof String text
                ? Formats.parse(text).orElseThrow(() -> new IllegalArgumentException("not a number: " + text))
                : as(Number.class, value, "a number").doubleValue();
    }

    private static Template.Sample sample(Object value) {
        return as(Template.Sample.class, value, "a sample");
    }

    @SuppressWarnings("unchecked") // Templates have no other lists.
    static List<Template.Sample> samples(Object value) {
        return as(List.class, value, "a vector");
    }

    private static <T> T as(Class<T> type, Object value, String expected) {
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException(
                    "expected " + expected + ", got " + Escape.truncate(GoFormat.text(value), 40));
        }
        return type.cast(value);
    }
}
