package io.gossamer.logs.logql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import io.gossamer.promql.template.LineTemplate;
import io.gossamer.promql.template.Template;
import io.gossamer.promql.template.TemplateFunction;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;
import java.util.function.LongBinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The functions that LogQL's templates have besides those of rules. */
final class LineFunctions {
    static final Map<String, TemplateFunction> ALL = new HashMap<>();

    /** The parts of Go's reference time, each with Java's pattern. Longer ones come first. */
    private static final List<String> LAYOUT = List.of(
            ("January MMMM Jan MMM Monday EEEE Mon EEE MST zzz 2006 uuuu Z07:00 XXX Z0700 XX -07:00 xxx -0700 xx"
                            + " .000000000 .SSSSSSSSS .000000 .SSSSSS .000 .SSS .00 .SS 01 MM 02 dd _2 ppd 15 HH 03 hh 04 mm 05 ss 06 uu PM a 1 M 2 d 3 h 4 m 5 s")
                    .split(" "));

    private static final Pattern LAYOUT_PART = Pattern.compile(IntStream.range(0, LAYOUT.size() / 2)
            .mapToObj(i -> Pattern.quote(LAYOUT.get(2 * i)) + (LAYOUT.get(2 * i).startsWith(".") ? "(?!\\d)" : ""))
            .collect(Collectors.joining("|")));

    private record Arguments(List<Object> all) {
        String text(int index) {
            return LineTemplate.text(all.get(index));
        }

        /** Text that is no number counts as zero. */
        double number(int index) {
            return all.get(index) instanceof Number number
                    ? number.doubleValue()
                    : Conversion.NUMBER.parse(text(index)).orElse(0);
        }

        long whole(int index) {
            return text(index).matches("-?[0-8]?\\d{1,18}") ? Long.parseLong(text(index)) : (long) number(index);
        }

        /** A count of characters. The template refuses a result that is too long. */
        int size(int index) {
            return (int) Math.max(-Template.LENGTH_MAX, Math.min(Template.LENGTH_MAX + 1, whole(index)));
        }

        Instant time(int index) {
            if (all.get(index) instanceof Instant time) {
                return time;
            }
            throw new IllegalArgumentException("expected a time, such as __timestamp__");
        }

        double converted(Conversion conversion) {
            return conversion
                    .parse(text(0))
                    .orElseThrow(() -> new IllegalArgumentException(conversion.problem("value", text(0))));
        }
    }

    static {
        define("lower ToLower", 1, in -> in.text(0).toLowerCase(Locale.ROOT));
        define("upper ToUpper", 1, in -> in.text(0).toUpperCase(Locale.ROOT));
        define("trim TrimSpace", 1, in -> in.text(0).strip());
        define("trimAll", 2, in -> CharMatcher.anyOf(in.text(0)).trimFrom(in.text(1)));
        define(
                "trimPrefix",
                2,
                in -> in.text(1)
                        .substring(
                                in.text(1).startsWith(in.text(0)) ? in.text(0).length() : 0));
        define(
                "trimSuffix",
                2,
                in -> in.text(1)
                        .substring(
                                0,
                                in.text(1).length()
                                        - (in.text(1).endsWith(in.text(0))
                                                ? in.text(0).length()
                                                : 0)));
        define("contains", 2, in -> in.text(1).contains(in.text(0)));
        define("hasPrefix", 2, in -> in.text(1).startsWith(in.text(0)));
        define("hasSuffix", 2, in -> in.text(1).endsWith(in.text(0)));
        define("default", 2, in -> in.all().get(in.text(1).isEmpty() ? 0 : 1));
        define("replace", 3, in -> replace(in.text(2), in.text(0), in.text(1), -1));
        define("Replace", 4, in -> replace(in.text(0), in.text(1), in.text(2), in.whole(3)));
        define("repeat", 2, in -> replace(" ".repeat(in.size(0)), " ", /* replacement= */ in.text(1), -1));
        define("indent", 2, in -> indent(in).substring(1));
        define("nindent", 2, LineFunctions::indent);
        define("trunc", 2, in -> in.size(0) < 0 ? last(in.text(1), -in.size(0)) : slice(in.text(1), 0, in.size(0)));
        define("substr", 3, in -> slice(in.text(2), in.size(0), in.size(1) < 0 ? Integer.MAX_VALUE : in.size(1)));
        define("alignLeft", 2, in -> slice(in.text(1) + " ".repeat(in.size(0)), 0, in.size(0)));
        define("alignRight", 2, in -> last(" ".repeat(in.size(0)) + in.text(1), in.size(0)));
        define("regexReplaceAll", 3, in -> LineTemplate.replaceAll(in.text(0), in.text(2), in.text(1)));
        define(
                "regexReplaceAllLiteral",
                3,
                in -> LineTemplate.replaceAll(in.text(0), in.text(2).replace("$", "$$"), in.text(1)));
        define("urlencode", 1, in -> URLEncoder.encode(in.text(0), UTF_8));
        define("urldecode", 1, in -> URLDecoder.decode(in.text(0), UTF_8));
        define("b64enc", 1, in -> Base64.getEncoder().encodeToString(in.text(0).getBytes(UTF_8)));
        define("b64dec", 1, in -> new String(Base64.getDecoder().decode(in.text(0)), UTF_8));

        define("int", 1, in -> in.whole(0));
        define("float64", 1, in -> in.number(0));
        define("ceil", 1, in -> Math.ceil(in.number(0)));
        define("floor", 1, in -> Math.floor(in.number(0)));
        define("round", 2, in -> Math.floor(in.number(0) * Math.pow(10, in.size(1)) + 0.5) / Math.pow(10, in.size(1)));
        define("mod", 2, in -> in.whole(0) % in.whole(1));
        define("bytes", 1, in -> in.converted(Conversion.SIZE));
        define("duration duration_seconds", 1, in -> in.converted(Conversion.DURATION));
        arithmetic("add", Long::sum, Double::sum);
        arithmetic("sub", (a, b) -> a - b, (a, b) -> a - b);
        arithmetic("mul", (a, b) -> a * b, (a, b) -> a * b);
        arithmetic("div", (a, b) -> a / b, (a, b) -> a / b);
        arithmetic("min", Math::min, Math::min);
        arithmetic("max", Math::max, Math::max);

        define("date", 2, in -> date(in.text(0), in.time(1).atZone(ZoneId.of("UTC"))));
        define("unixEpoch", 1, in -> in.time(0).getEpochSecond());
        define("unixEpochMillis", 1, in -> in.time(0).toEpochMilli());
        define(
                "unixEpochNanos",
                1,
                in -> Duration.between(Instant.EPOCH, in.time(0)).toNanos());
    }

    private LineFunctions() {}

    private static void define(String names, int count, Function<Arguments, Object> body) {
        for (String name : names.split(" ", -1)) {
            ALL.put(name, new TemplateFunction(count, count, body.compose(Arguments::new)));
        }
    }

    private static void arithmetic(String name, LongBinaryOperator whole, DoubleBinaryOperator real) {
        ALL.put(
                name,
                new TemplateFunction(
                        1,
                        100,
                        all -> IntStream.range(0, all.size())
                                .mapToLong(new Arguments(all)::whole)
                                .reduce(whole)
                                .orElseThrow()));
        ALL.put(
                name + "f",
                new TemplateFunction(
                        1,
                        100,
                        all -> IntStream.range(0, all.size())
                                .mapToDouble(new Arguments(all)::number)
                                .reduce(real)
                                .orElseThrow()));
    }

    /** Stops once the result is too long for a template. A negative count means all. */
    private static String replace(String text, String old, String replacement, long count) {
        StringBuilder out = new StringBuilder();
        int at = 0;
        for (long left = count; left != 0 && !old.isEmpty() && out.length() <= Template.LENGTH_MAX; left--) {
            int found = text.indexOf(old, at);
            if (found < 0) {
                break;
            }
            out.append(text, at, found).append(replacement);
            at = found + old.length();
        }
        return out.append(text, at, text.length()).toString();
    }

    private static String indent(Arguments in) {
        return replace("\n" + in.text(1), "\n", "\n" + " ".repeat(in.size(0)), -1);
    }

    /** By code points. */
    private static String slice(String text, int from, int to) {
        int[] kept = text.codePoints().limit(to).skip(Math.max(0, from)).toArray();
        return new String(kept, 0, kept.length);
    }

    private static String last(String text, int count) {
        return slice(text, text.codePointCount(0, text.length()) - count, Integer.MAX_VALUE);
    }

    private static String date(String layout, ZonedDateTime time) {
        return LAYOUT_PART
                .matcher(layout)
                .replaceAll(part -> DateTimeFormatter.ofPattern(LAYOUT.get(LAYOUT.indexOf(part.group()) + 1), Locale.US)
                        .format(time));
    }
}
