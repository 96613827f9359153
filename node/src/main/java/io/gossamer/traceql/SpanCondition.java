package io.gossamer.traceql;

import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.SpanScan;
import io.gossamer.storage.trace.SpanView;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.traceql.Expression.Binary;
import io.gossamer.traceql.Expression.Literal;
import io.gossamer.traceql.Expression.Logical;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A condition that a node can test on each of its stored spans. Not thread-safe. */
public final class SpanCondition implements Predicate<SpanView> {
    private final Expression expression;
    private final Evaluator evaluator = new Evaluator();
    private final Predicate<SpanView> test;

    SpanCondition(Expression expression) {
        this.expression = expression;
        test = evaluator.condition(expression);
    }

    /** Reads the text of {@link #toString}, which may be longer and deeper than the query that it came from. */
    public static SpanCondition parse(String text) {
        Tokens tokens = new Tokens(text, 3 * Query.DEPTH_MAX);
        Expression condition = new ExpressionParser(tokens, false).parse(Type.BOOLEAN);
        if (!tokens.atEnd() || !Plan.isLocal(condition)) {
            throw tokens.error("expected a condition on one span");
        }
        return new SpanCondition(condition);
    }

    @Override
    public boolean test(SpanView span) {
        return test.test(span);
    }

    /** Tests a log record as if it were a span with the same attributes, resource and scope. */
    public boolean test(LogEntry entry) {
        Span attributes = Span.newBuilder()
                .addAllAttributes(entry.log().getAttributesList())
                .build();
        return test(new RecordView(new SpanRecord(entry.origin(), attributes), ""));
    }

    /** About the spans tested so far. */
    public List<String> warnings() {
        return evaluator.warnings();
    }

    /** The service of every matching span, or empty. */
    public String service() {
        return requiredText(Attribute.SERVICE);
    }

    /** The name of every matching span, or empty. */
    public String operation() {
        return requiredText(Intrinsic.NAME);
    }

    public boolean needsError() {
        return required(Intrinsic.STATUS, Operator.EQUAL) == Keyword.ERROR;
    }

    public long minDurationNanos() {
        Object greater = required(Intrinsic.DURATION, Operator.GREATER);
        Object least = greater != null ? greater : required(Intrinsic.DURATION, Operator.AT_LEAST);
        return least instanceof Long nanos ? Math.max(0, nanos) : 0;
    }

    /** Tells a scan which segments cannot have a matching span. */
    public void narrow(SpanScan scan) {
        scan.requireName(service());
        scan.requireName(operation());
        scan.requireDuration(minDurationNanos());
        if (needsError()) {
            scan.requireError();
        }
        if (!requiredText(Intrinsic.TRACE_ID).isEmpty()) {
            scan.requireTrace(TraceId.parse(requiredText(Intrinsic.TRACE_ID)));
        }
        for (Expression part : conjuncts()) {
            if (part instanceof Tag tag) {
                tag.narrow(scan);
            } else if (part instanceof Expression.Named named) {
                scan.requireName(named.name());
            }
        }
        for (Binary comparison : comparisons()) {
            if (comparison.left() instanceof Attribute attribute
                    && comparison.right() instanceof Literal literal
                    && (literal.value() != null || comparison.operator() == Operator.NOT_EQUAL)) {
                scan.requireAttribute(
                        attribute.key(),
                        comparison.operator() == Operator.EQUAL ? indexTexts(literal.value()) : List.of(),
                        attribute.scope() != Attribute.Scope.SPAN && attribute.scope() != Attribute.Scope.RESOURCE);
            }
        }
    }

    /** The texts under which a value equal to this one may be indexed; none if they cannot be listed. */
    static List<String> indexTexts(@Nullable Object value) {
        if (!(value instanceof Number number)) {
            return List.of(String.valueOf(value));
        }
        double real = number.doubleValue();
        if (Math.abs(real) >= 0x1p53) {
            // Several integers round to this double.
            return value instanceof Long ? List.of(value.toString(), Double.toString(real)) : List.of();
        }
        return List.of(
                Long.toString((long) real), Double.toString(real + 0.0), Double.toString(real == 0 ? -0.0 : real));
    }

    private String requiredText(Expression field) {
        return required(field, Operator.EQUAL) instanceof String text ? text : "";
    }

    private @Nullable Object required(Expression field, Operator operator) {
        for (Binary comparison : comparisons()) {
            if (comparison.left().equals(field)
                    && comparison.operator() == operator
                    && comparison.right() instanceof Literal literal) {
                return literal.value();
            }
        }
        return null;
    }

    private List<Expression> conjuncts() {
        return expression instanceof Logical logical && logical.all() ? logical.operands() : List.of(expression);
    }

    /** Those that must all hold. */
    private List<Binary> comparisons() {
        List<Binary> found = new ArrayList<>();
        for (Expression part : conjuncts()) {
            if (part instanceof Binary comparison) {
                found.add(comparison);
            } else if (part instanceof Expression.Same same) {
                found.addAll(new SpanCondition(same.condition()).comparisons());
            }
        }
        return found;
    }

    @Override
    public String toString() {
        return expression.toString();
    }
}
