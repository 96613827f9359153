package io.gossamer.traceql;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.SpanScan;
import io.gossamer.storage.trace.SpanView;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A comparison of an attribute that ignores its type, as the {@code attributes} parameter and Zipkin's tags have it. TraceQL has no syntax
 * for it. The key {@code error} also stands for the status, and {@code span.kind} for the kind.
 *
 * @param operator empty to test for presence, which the name of an event also satisfies
 * @param zipkin whether only text in the span and its resource counts, and not also numbers, array elements, scopes, events and links
 */
record Tag(String key, String operator, String value, boolean zipkin) implements Expression {
    private static final String ERROR = "error";
    private static final String KIND = "span.kind";
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(?:\\d{1,40}(?:\\.\\d{0,40})?|\\.\\d{1,40})(?:[eE][-+]?\\d{1,3})?");

    @Override
    public Type type() {
        return Type.BOOLEAN;
    }

    /** Throws {@link IllegalArgumentException} if the value does not suit the operator. */
    Predicate<SpanView> compile() {
        if (operator.isEmpty()) {
            return span -> !values(span).isEmpty()
                    || (key.equals(ERROR) && span.error())
                    || span.details().getEventsList().stream()
                            .anyMatch(event -> event.getName().equals(key));
        }
        Predicate<AnyValue> test =
                isKind() && operator.endsWith("=") ? test(value).or(test(value.toLowerCase(Locale.ROOT))) : test(value);
        boolean negated = operator.startsWith("!");
        return span -> {
            List<AnyValue> values = values(span);
            return !values.isEmpty() && values.stream().anyMatch(test) != negated;
        };
    }

    private boolean isKind() {
        return !zipkin && key.equals(KIND);
    }

    /** For a negated operator, the test of its opposite. */
    private Predicate<AnyValue> test(String wanted) {
        BigDecimal number = zipkin ? null : number(wanted);
        if (operator.equals("=") || operator.equals("!=")) {
            return any -> Attributes.text(any).equals(wanted)
                    || (number != null && !any.hasStringValue() && compares(any, "=", number));
        }
        if (operator.endsWith("~")) {
            Regex regex = new Regex(wanted);
            return any -> regex.matches(Attributes.text(any));
        }
        if (number == null) {
            throw new IllegalArgumentException(
                    "'" + operator + "' needs a number, not '" + Escape.truncate(wanted, 64) + "'");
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

    private List<AnyValue> values(SpanView span) {
        List<AnyValue> values = new ArrayList<>(2);
        add(values, span.attribute(key));
        add(values, span.resourceAttribute(key));
        if (zipkin) {
            return values;
        }
        add(values, Attributes.find(span.origin().scope().getAttributesList(), key));
        span.details().getEventsList().forEach(event -> add(values, Attributes.find(event.getAttributesList(), key)));
        span.details().getLinksList().forEach(link -> add(values, Attributes.find(link.getAttributesList(), key)));
        if (key.equals(ERROR) && span.error()) {
            values.add(AnyValue.newBuilder().setBoolValue(true).build());
        } else if (isKind() && span.kind() != Span.SpanKind.SPAN_KIND_UNSPECIFIED) {
            values.add(AnyValue.newBuilder()
                    .setStringValue(span.kind().name().replace("SPAN_KIND_", "").toLowerCase(Locale.ROOT))
                    .build());
        }
        return values;
    }

    private void add(List<AnyValue> values, @Nullable AnyValue found) {
        if (found != null) {
            values.add(found);
            values.addAll(zipkin ? List.of() : found.getArrayValue().getValuesList());
        }
    }

    void narrow(SpanScan scan) {
        if (isKind()) {
            return;
        }
        List<String> texts = new ArrayList<>();
        if (operator.equals("=") && !key.equals(ERROR)) {
            texts.add(value);
            BigDecimal number = zipkin ? null : number(value);
            if (number != null) {
                texts.add(number.stripTrailingZeros().toPlainString());
                texts.addAll(SpanCondition.indexTexts(number.doubleValue()));
                texts.add(Double.toString(number.doubleValue()));
            }
        }
        // Presence may be that of an event, by its name.
        scan.requireAttribute(key, texts, !zipkin || operator.isEmpty());
    }
}
