package io.gossamer.traceql;

import io.gossamer.storage.trace.SpanView;
import io.gossamer.text.Escape;
import io.gossamer.traceql.Expression.Binary;
import io.gossamer.traceql.Expression.Literal;
import io.gossamer.traceql.Expression.Logical;
import io.gossamer.traceql.Expression.Not;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compiles the expressions of one query to functions of a span, and notes types that did not fit. Not thread-safe. */
final class Evaluator {
    interface SpanFunction {
        @Nullable
        Object apply(SpanView span);
    }

    /** Keys may contain operators, but these forms are more likely a calculation. */
    private static final Pattern ARITHMETIC = Pattern.compile("[*%+]|/[\\d.]++$|[-/](?:span|resource)?\\.");

    private final IdentityHashMap<Expression, Predicate<SpanView>> conditions = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, SpanFunction> functions = new IdentityHashMap<>();
    private final Set<Expression> mistyped = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Expression> several = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<String> warnings = new LinkedHashSet<>();

    /** Warnings about comparisons that failed only because of a type, and about keys that look like arithmetic. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    void noteMistyped(Expression field, boolean isString) {
        if (field instanceof Attribute && mistyped.add(field)) {
            warnings.add(
                    Escape.truncate(field.toString(), 100)
                            + (isString
                                    ? " is a string in some spans, which were left out where the query needs a number or a boolean. Compare it with text in quotes to include them."
                                    : " is a number or a boolean in some spans, which were left out where the query needs a string. Compare it without quotes to include them."));
        }
    }

    void noteSeveral(Expression field) {
        if (several.add(field)) {
            warnings.add(Escape.truncate(field.toString(), 100)
                    + " has several values in some spans, which were left out where the query needs one number.");
        }
    }

    Predicate<SpanView> condition(Expression expression) {
        Predicate<SpanView> compiled = conditions.get(expression);
        if (compiled == null) {
            compiled = compileCondition(expression);
            conditions.put(expression, compiled);
        }
        return compiled;
    }

    SpanFunction function(Expression expression) {
        SpanFunction compiled = functions.get(expression);
        if (compiled == null) {
            compiled = compileFunction(expression);
            functions.put(expression, compiled);
        }
        return compiled;
    }

    private SpanFunction compileFunction(Expression expression) {
        if (expression instanceof Literal literal) {
            return span -> literal.value();
        }
        if (expression instanceof Attribute attribute) {
            if (ARITHMETIC.matcher(attribute.key()).find()) {
                warnings.add(Escape.truncate(attribute.toString(), 100)
                        + " is read as one attribute name. For arithmetic, put spaces around the operator.");
            }
            return attribute::read;
        }
        if (expression instanceof Intrinsic intrinsic) {
            return intrinsic::read;
        }
        if (expression instanceof Binary binary && !binary.operator().isComparison()) {
            SpanFunction left = function(binary.left());
            SpanFunction right = function(binary.right());
            return span -> Values.calculate(binary.operator(), left.apply(span), right.apply(span));
        }
        return condition(expression)::test;
    }

    private Predicate<SpanView> compileCondition(Expression expression) {
        if (expression instanceof Logical logical) {
            if (!logical.all()) {
                excuseBothTypes(logical.operands());
            }
            List<Predicate<SpanView>> operands =
                    logical.operands().stream().map(this::condition).toList();
            return span -> {
                for (int i = 0; i < operands.size(); i++) {
                    if (operands.get(i).test(span) != logical.all()) {
                        return !logical.all();
                    }
                }
                return logical.all();
            };
        }
        if (expression instanceof Expression.Same same) {
            Predicate<SpanView> condition = condition(same.condition());
            return span -> same.record().views(span).stream().anyMatch(condition);
        }
        if (expression instanceof Tag tag) {
            return tag.compile();
        }
        if (expression instanceof Expression.Named named) {
            return span -> named.name().equalsIgnoreCase(named.field().apply(span));
        }
        if (expression instanceof Not not) {
            return condition(not.operand()).negate();
        }
        if (expression instanceof Binary binary) {
            return comparison(binary);
        }
        if (expression instanceof Literal literal) {
            boolean constant = literal.equals(Literal.TRUE);
            return span -> constant;
        }
        return comparison(new Binary(Operator.EQUAL, expression, Literal.TRUE, Type.BOOLEAN));
    }

    /** A field that is compared both with a string and with another type, as in {@code .a = 1 || .a = "1"}, leaves no span out. */
    private void excuseBothTypes(List<Expression> alternatives) {
        Map<Expression, Boolean> wantsString = new HashMap<>();
        Set<Expression> both = new HashSet<>();
        for (Expression alternative : alternatives) {
            if (alternative instanceof Binary binary
                    && binary.left() instanceof Attribute field
                    && binary.right() instanceof Literal literal
                    && literal.value() != null) {
                boolean isString = literal.value() instanceof String;
                if (wantsString.computeIfAbsent(field, _ -> isString) != isString) {
                    both.add(field);
                }
            }
        }
        for (Expression alternative : alternatives) {
            if (alternative instanceof Binary binary && both.contains(binary.left())) {
                mistyped.add(binary.left());
            }
        }
    }

    private Predicate<SpanView> comparison(Binary binary) {
        Operator operator = binary.operator();
        SpanFunction left = function(binary.left());
        SpanFunction right = function(binary.right());
        if (binary.left().type() == Type.NIL || binary.right().type() == Type.NIL) {
            return span -> (left.apply(span) == null && right.apply(span) == null) == (operator == Operator.EQUAL);
        }
        if (!(binary.right() instanceof Literal literal)) {
            return span -> Values.compare(operator, left.apply(span), right.apply(span));
        }
        Object constant = literal.value();
        if (binary.left() == Intrinsic.STATUS && constant == Keyword.ERROR) {
            // The error flag is stored apart from the span's details.
            return span -> span.error() == (operator == Operator.EQUAL);
        }
        Predicate<Object> test = operator.isRegex()
                ? matcher(operator, String.valueOf(constant))
                : value -> Values.compare(operator, value, constant);
        boolean wantsString = constant instanceof String;
        return span -> {
            Object value = left.apply(span);
            if (value == null) {
                return false;
            }
            if (value instanceof String != wantsString && !(value instanceof List)) {
                noteMistyped(binary.left(), !wantsString);
            }
            return test.test(value);
        };
    }

    private static Predicate<Object> matcher(Operator operator, String pattern) {
        Regex regex = new Regex(pattern);
        Predicate<Object> matches = value -> value instanceof String text && regex.matches(text);
        return operator == Operator.MATCH
                ? value -> Values.any(value, matches)
                : value -> Values.isComparable(value, pattern) && !Values.any(value, matches);
    }
}
