package io.gossamer.tracing.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.SpanScan;
import io.gossamer.storage.trace.SpanView;
import io.gossamer.text.Escape;
import io.gossamer.tracing.traceql.Regex;
import io.gossamer.tracing.traceql.SpanCondition;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The terms of an {@code attributes} parameter that concern one key, such as {@code status>=400 and status<500}. One span or log record
 * must meet them all. Not thread-safe.
 */
@NullMarked
final class AttributeFilter {
    private static final int LENGTH_MAX = 2_048;
    private static final int TERMS_MAX = 16;
    private static final String ERROR = "error";
    private static final String KIND = "span.kind";
    private static final Pattern TERM = Pattern.compile(
            "\\G(?:\"(?<quotedKey>[^\"]++)\"|(?<key>[^=!<>~]+?))"
                    + "(?:\\s*+(?<operator>!=|>=|<=|=~|!~|=(?![=>])|>|<)\\s*+(?:\"(?<quoted>[^\"]*)\"|(?<value>.*?)))?"
                    + "(?:\\s++(?i:and)\\s++|\\z)",
            Pattern.DOTALL);
    private static final Pattern OTHER_CONNECTIVE = Pattern.compile("(?:\\s(?i:or)\\s|&&|\\|\\|)[^=<>]*+[=<>]");
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(?:\\d{1,40}(?:\\.\\d{0,40})?|\\.\\d{1,40})(?:[eE][-+]?\\d{1,3})?");

    /** An empty operator tests presence. */
    private record Term(String text, String operator, String value, Predicate<AnyValue> test) {}

    private final String key;
    private final List<Term> terms = new ArrayList<>();

    private AttributeFilter(String key) {
        this.key = key;
    }

    /** Parses terms joined by {@code and}, and groups them by key. Throws {@link CallFailure}. */
    static List<AttributeFilter> parse(String text) {
        String all = text.strip();
        if (all.length() > LENGTH_MAX) {
            throw CallFailure.invalid("the attribute filter is too long", "use at most 2,048 characters");
        }
        Map<String, AttributeFilter> filters = new TreeMap<>();
        Matcher term = TERM.matcher(all);
        for (int at = 0, count = 1; at < all.length(); at = term.end(), count++) {
            if (!term.find() || hasOtherConnective(term)) {
                throw CallFailure.invalid(
                        "cannot read the attribute filter at character " + (at + 1),
                        "write key, or key and value around one of = != < <= > >= =~ !~, joined by 'and'; quote anything else, or use TraceQL");
            }
            if (count > TERMS_MAX) {
                throw CallFailure.invalid("too many attribute conditions", "use at most " + TERMS_MAX);
            }
            String key = first(term.group("quotedKey"), term.group("key"));
            filters.computeIfAbsent(key, AttributeFilter::new).add(term);
        }
        return List.copyOf(filters.values());
    }

    private static boolean hasOtherConnective(Matcher term) {
        return OTHER_CONNECTIVE.matcher(first(term.group("value"), null)).find()
                || OTHER_CONNECTIVE
                        .matcher(first(term.group("key"), null) + "=")
                        .find();
    }

    private static String first(@Nullable String text, @Nullable String otherwise) {
        return text != null ? text : Objects.requireNonNullElse(otherwise, "");
    }

    private void add(Matcher term) {
        String value = first(term.group("quoted"), term.group("value"));
        String written = first(term.group("operator"), null);
        String operator = written.equals("=") && value.isEmpty() ? "" : written;
        if (operator.equals("=") && terms.stream().anyMatch(other -> other.operator.equals("="))) {
            throw CallFailure.invalid(
                    "the attribute filter repeats '" + Escape.truncate(key, 64) + "'",
                    "give each key one value, or use =~ with a|b");
        }
        int end = Math.max(
                Math.max(term.end("quotedKey") + 1, term.end("key")),
                Math.max(term.end("quoted") + 1, term.end("value")));
        String text = term.group().substring(0, end - term.start());
        String wanted = key.equals(KIND) && operator.endsWith("=") ? value.toLowerCase(Locale.ROOT) : value;
        terms.add(new Term(text, operator, value, test(operator, value).or(test(operator, wanted))));
    }

    /** For a negated operator, the test of its opposite. */
    private static Predicate<AnyValue> test(String operator, String value) {
        BigDecimal number = number(value);
        if (operator.isEmpty()) {
            return any -> true;
        }
        if (operator.equals("=") || operator.equals("!=")) {
            return any -> Attributes.text(any).equals(value)
                    || (number != null && !any.hasStringValue() && compares(any, "=", number));
        }
        if (operator.endsWith("~")) {
            try {
                Regex regex = new Regex(value);
                return any -> regex.matches(Attributes.text(any));
            } catch (IllegalArgumentException wrong) {
                throw CallFailure.invalid(String.valueOf(wrong.getMessage()), "the syntax is RE2's");
            }
        }
        if (number == null) {
            throw CallFailure.invalid(
                    "'" + operator + "' needs a number, not '" + Escape.truncate(value, 64) + "'", "leave out units");
        }
        return any -> compares(any, operator, number);
    }

    /** Text counts as the number that it spells, because Zipkin's tags are all text. */
    private static boolean compares(AnyValue value, String operator, BigDecimal number) {
        BigDecimal own = value.hasIntValue() ? BigDecimal.valueOf(value.getIntValue()) : number(Attributes.text(value));
        return own != null
                && operator.indexOf("<=>".charAt(1 + own.subtract(number).signum())) >= 0;
    }

    private static @Nullable BigDecimal number(String text) {
        return NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
    }

    /** Looks in the span, its resource, scope, events and links. A bare key may also be the name of an event. */
    boolean matches(SpanView span) {
        List<AnyValue> values = new ArrayList<>(2);
        addValue(values, span.attribute(key));
        addValue(values, span.resourceAttribute(key));
        addValue(values, Attributes.find(span.origin().scope().getAttributesList(), key));
        boolean named = false;
        for (Span.Event event : span.details().getEventsList()) {
            addValue(values, Attributes.find(event.getAttributesList(), key));
            named |= event.getName().equals(key);
        }
        span.details().getLinksList().forEach(link -> addValue(values, Attributes.find(link.getAttributesList(), key)));
        if (key.equals(ERROR) && span.error()) {
            values.add(AnyValue.newBuilder().setBoolValue(true).build());
        } else if (key.equals(KIND) && span.kind() != Span.SpanKind.SPAN_KIND_UNSPECIFIED) {
            values.add(AnyValue.newBuilder()
                    .setStringValue(span.kind().name().replace("SPAN_KIND_", "").toLowerCase(Locale.ROOT))
                    .build());
        }
        return matches(values) || (named && terms.stream().allMatch(term -> term.operator.isEmpty()));
    }

    /** Looks in the record, its resource and scope. */
    boolean matches(LogEntry entry) {
        List<AnyValue> values = new ArrayList<>(2);
        addValue(values, Attributes.find(entry.log().getAttributesList(), key));
        addValue(values, Attributes.find(entry.origin().resource().getAttributesList(), key));
        addValue(values, Attributes.find(entry.origin().scope().getAttributesList(), key));
        return matches(values);
    }

    private static void addValue(List<AnyValue> values, @Nullable AnyValue value) {
        if (value != null) {
            values.add(value);
            values.addAll(value.getArrayValue().getValuesList());
        }
    }

    private boolean matches(List<AnyValue> values) {
        return !values.isEmpty()
                && terms.stream()
                        .allMatch(term -> values.stream().anyMatch(term.test) != term.operator.startsWith("!"));
    }

    void narrow(SpanScan scan) {
        if (key.equals(KIND)) {
            return;
        }
        List<String> texts = new ArrayList<>();
        String value = key.equals(ERROR) ? "" : exactValue();
        if (!value.isEmpty()) {
            texts.add(value);
            BigDecimal number = number(value);
            if (number != null) {
                texts.add(number.stripTrailingZeros().toPlainString());
                texts.addAll(SpanCondition.indexTexts(number.doubleValue()));
                texts.add(Double.toString(number.doubleValue()));
            }
        }
        scan.requireAttribute(key, texts, true);
    }

    /** The nearest condition that release 0.2.0 understands. */
    Map<String, String> forOlderNodes() {
        return key.equals(KIND) ? Map.of() : Map.of(key, key.equals(ERROR) ? "" : exactValue());
    }

    private String exactValue() {
        return terms.stream()
                .filter(term -> term.operator.equals("="))
                .map(Term::value)
                .findFirst()
                .orElse("");
    }

    /** Text that parses to this filter. */
    @Override
    public String toString() {
        return terms.stream().map(Term::text).collect(Collectors.joining(" and "));
    }
}
