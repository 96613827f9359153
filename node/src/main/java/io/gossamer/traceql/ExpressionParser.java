package io.gossamer.traceql;

import io.gossamer.text.Escape;
import io.gossamer.traceql.Expression.Aggregate;
import io.gossamer.traceql.Expression.Binary;
import io.gossamer.traceql.Expression.Literal;
import io.gossamer.traceql.Expression.Logical;
import io.gossamer.traceql.Expression.Not;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Parses expressions and checks their types.
 *
 * <pre>
 * expression = comparison { ("&amp;&amp;" | "||") comparison }
 * comparison = sum [ ("=" | "!=" | "&lt;" | "&lt;=" | "&gt;" | "&gt;=" | "=~" | "!~") sum ]
 * sum        = product { ("+" | "-") product }
 * product    = unary { ("*" | "/" | "\" | "%") unary }
 * unary      = ("!" | "-") unary | primary [ "^" unary ]
 * primary    = literal | attribute | intrinsic | aggregate | [ "same" ] "(" expression ")"
 * </pre>
 */
final class ExpressionParser {
    private static final List<String> AGGREGATES = List.of("count", "avg", "min", "max", "sum");
    private static final Map<String, Literal> CONSTANTS = Map.of(
            "true", Literal.TRUE,
            "false", new Literal(false, Type.BOOLEAN),
            "nil", new Literal(null, Type.NIL),
            "minInt", new Literal(Long.MIN_VALUE, Type.NUMBER),
            "maxInt", new Literal(Long.MAX_VALUE, Type.NUMBER));

    private final Tokens tokens;
    /** Whether expressions are about a set of spans, so that they have aggregates in place of fields. */
    private final boolean onSets;

    ExpressionParser(Tokens tokens, boolean onSets) {
        this.tokens = tokens;
        this.onSets = onSets;
    }

    static boolean isAggregate(String word) {
        return AGGREGATES.contains(word);
    }

    /** Parses an expression that can have the type. */
    Expression parse(Type type) {
        return typed(type, this::parse);
    }

    Expression parse() {
        int start = tokens.position();
        Expression left = comparison();
        while (tokens.at("&&") || tokens.at("||")) {
            String symbol = tokens.at("&&") ? "&&" : "||";
            List<Expression> operands = new ArrayList<>(List.of(check(left, Type.BOOLEAN, start)));
            while (tokens.take(symbol)) {
                operands.add(typed(Type.BOOLEAN, this::comparison));
            }
            left = limited(new Logical(symbol.equals("&&"), operands));
        }
        return left;
    }

    Expression comparison() {
        Expression left = sum();
        int position = tokens.position();
        Operator operator = operator(Operator.COMPARISONS);
        if (operator == null) {
            return left;
        }
        if (operator == Operator.EQUAL && tokens.at("=")) {
            throw new TraceQlException(position, "write = to test equality");
        }
        int rightStart = tokens.position();
        Expression right = sum();
        if (operator.isRegex()) {
            checkRegex(right, rightStart);
        }
        boolean nil = left.type() == Type.NIL || right.type() == Type.NIL;
        if (!nil && !left.type().isComparableWith(right.type())) {
            throw new TraceQlException(
                    position, "cannot compare " + left.type().description + " with " + right.type().description);
        }
        for (Type type : List.of(left.type(), right.type())) {
            if (!operator.isEquality() && !type.mayBe(Type.NUMBER) && !type.mayBe(Type.STRING)) {
                throw new TraceQlException(position, "use = or != with " + type.description);
            }
        }
        if (left instanceof Attribute && (right.type() == Type.STATUS || right.type() == Type.KIND)) {
            throw new TraceQlException(
                    rightStart,
                    "an attribute is never " + right.type().description.split(" \\(", 2)[0] + "; put text in quotes");
        }
        if (operator.isEquality() && left instanceof Intrinsic field && field.idDigits() > 0) {
            right = fullId(right, field.idDigits(), rightStart);
        }
        return limited(new Binary(operator, left, right, Type.BOOLEAN));
    }

    private static void checkRegex(Expression pattern, int position) {
        if (!(pattern instanceof Literal literal) || !(literal.value() instanceof String text)) {
            throw new TraceQlException(position, "a regular expression must be a string in quotes");
        }
        try {
            var unused = new Regex(text);
        } catch (IllegalArgumentException wrong) {
            throw new TraceQlException(position, String.valueOf(wrong.getMessage()));
        }
    }

    /** Ids may be written in either case and without leading zeros. */
    private static Expression fullId(Expression id, int digits, int position) {
        if (!(id instanceof Literal literal) || !(literal.value() instanceof String hex) || hex.isEmpty()) {
            return id;
        }
        if (hex.length() > digits || !hex.chars().allMatch(HexFormat::isHexDigit)) {
            throw new TraceQlException(position, "this id has up to " + digits + " hex digits");
        }
        return new Literal("0".repeat(digits - hex.length()) + hex.toLowerCase(Locale.ROOT), Type.STRING);
    }

    private Expression sum() {
        return chain(
                List.of(Operator.PLUS, Operator.MINUS),
                () -> chain(
                        List.of(Operator.TIMES, Operator.DIVIDE, Operator.WHOLE_DIVIDE, Operator.REMAINDER),
                        this::unary));
    }

    private Expression chain(List<Operator> operators, Supplier<Expression> operand) {
        int start = tokens.position();
        Expression left = operand.get();
        for (Operator operator = operator(operators); operator != null; operator = operator(operators)) {
            left = arithmetic(operator, check(left, Type.NUMBER, start), typed(Type.NUMBER, operand));
        }
        return left;
    }

    private Expression arithmetic(Operator operator, Expression left, Expression right) {
        boolean leftTime = left.type() == Type.DURATION;
        boolean rightTime = right.type() == Type.DURATION;
        boolean divides = operator == Operator.DIVIDE || operator == Operator.WHOLE_DIVIDE;
        boolean time = divides ? leftTime && !rightTime : leftTime || rightTime;
        return limited(new Binary(operator, left, right, time ? Type.DURATION : Type.NUMBER));
    }

    private Expression unary() {
        if (tokens.take("!")) {
            return limited(new Not(tokens.nested(() -> typed(Type.BOOLEAN, this::unary))));
        }
        if (tokens.take("-")) {
            Expression operand = tokens.nested(() -> typed(Type.NUMBER, this::unary));
            return operand instanceof Literal number
                    ? new Literal(Values.calculate(Operator.MINUS, 0L, number.value()), number.type())
                    : arithmetic(Operator.MINUS, new Literal(0L, Type.NUMBER), operand);
        }
        int start = tokens.position();
        Expression base = primary();
        return tokens.take("^")
                ? arithmetic(
                        Operator.POWER,
                        check(base, Type.NUMBER, start),
                        tokens.nested(() -> typed(Type.NUMBER, this::unary)))
                : base;
    }

    private Expression primary() {
        if (tokens.take("(")) {
            Expression inner = tokens.nested(this::parse);
            tokens.expect(")");
            return inner;
        }
        if (tokens.atNumber()) {
            return tokens.number();
        }
        if (onSets) {
            return aggregate();
        }
        if (tokens.at("\"") || tokens.at("`")) {
            return new Literal(tokens.string(), Type.STRING);
        }
        if (tokens.take(".")) {
            return new Attribute(Attribute.Scope.ANY, tokens.attributeKey());
        }
        for (Attribute.Scope scope : Attribute.Scope.NAMED) {
            if (tokens.take(scope.prefix + ".")) {
                return new Attribute(scope, tokens.attributeKey());
            }
        }
        return tokens.takeWord("same") ? same() : word();
    }

    private Expression same() {
        tokens.expect("(");
        int start = tokens.position();
        Expression condition = tokens.nested(() -> parse(Type.BOOLEAN));
        tokens.expect(")");
        SubRecord record = SubRecord.ofAllFields(condition);
        if (record == null) {
            throw new TraceQlException(start, "same() takes a condition on event fields only, or on link fields only");
        }
        return limited(new Expression.Same(record, condition));
    }

    private Expression word() {
        String word = tokens.word();
        if (word.isEmpty()) {
            throw tokens.at("'")
                    ? tokens.error("strings are in double quotes")
                    : tokens.unexpected("a field or a value");
        }
        if (word.equals("parent")) {
            throw tokens.error("the parent scope is not supported; use the > operator between two filters");
        }
        Expression known = CONSTANTS.containsKey(word) ? CONSTANTS.get(word) : Intrinsic.named(word);
        for (Keyword keyword : Keyword.values()) {
            known = keyword.toString().equals(word) ? new Literal(keyword, keyword.type) : known;
        }
        if (known == null || tokens.at(word + ".")) {
            throw tokens.error(
                    "unknown name '" + Escape.truncate(word, 40)
                            + "'; an attribute starts with its scope or a dot, as in span.http.route, and a string is in quotes");
        }
        tokens.expect(word);
        return known;
    }

    private Expression aggregate() {
        String function = tokens.word();
        if (!isAggregate(function)) {
            throw tokens.unexpected("a number, count(), avg(), min(), max() or sum()");
        }
        tokens.expect(function);
        tokens.expect("(");
        List<Expression> argument =
                function.equals("count") ? List.of() : List.of(new ExpressionParser(tokens, false).parse(Type.NUMBER));
        tokens.expect(")");
        return new Aggregate(function, argument);
    }

    @Nullable
    Operator operator(List<Operator> operators) {
        for (Operator operator : operators) {
            if (tokens.take(operator.symbol)) {
                return operator;
            }
        }
        return null;
    }

    private Expression typed(Type type, Supplier<Expression> parser) {
        int start = tokens.position();
        return check(parser.get(), type, start);
    }

    private static Expression check(Expression expression, Type type, int position) {
        if (!expression.type().mayBe(type)) {
            throw new TraceQlException(
                    position,
                    "expected " + (type == Type.BOOLEAN ? "a condition" : type.description) + ", but this is "
                            + expression.type().description);
        }
        return expression;
    }

    /** A chain of operators is as deep as it is long, and evaluation recurses. */
    private Expression limited(Expression expression) {
        tokens.checkDepth(depth(expression));
        return expression;
    }

    private static int depth(Expression expression) {
        int deepest = 0;
        for (Expression operand : expression.operands()) {
            deepest = Math.max(deepest, 1 + depth(operand));
        }
        return deepest;
    }
}
