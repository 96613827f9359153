package io.gossamer.promql.syntax;

import io.gossamer.promql.model.Formats;
import java.util.List;

/** Builds the nodes that have operands, and refuses operands and modifiers that do not fit. */
final class TypeChecker {
    private final Lexer lexer;

    TypeChecker(Lexer lexer) {
        this.lexer = lexer;
    }

    Expr binary(Expr.Span span, Operator operator, Expr left, Expr right, boolean bool, Expr.Matching matching) {
        for (Expr side : List.of(left, right)) {
            require(
                    side.type() == ValueType.SCALAR || side.type() == ValueType.VECTOR,
                    side.span(),
                    "binary expression must contain only scalar and instant vector types");
        }
        boolean scalars = left.type() == ValueType.SCALAR && right.type() == ValueType.SCALAR;
        boolean vectors = left.type() == ValueType.VECTOR && right.type() == ValueType.VECTOR;
        boolean fills = matching.fillLeft() != null || matching.fillRight() != null;
        String name = Formats.quote(operator.symbol());
        require(!bool || operator.isComparison(), span, "bool modifier can only be used on comparison operators");
        require(
                bool || !scalars || !operator.isComparison(),
                span,
                "comparisons between scalars must use BOOL modifier");
        require(!scalars || !operator.isTrim(), span, "operator " + name + " not allowed between scalars");
        require(
                vectors || !operator.isSet(),
                span,
                "set operator " + name + " not allowed in binary scalar expression");
        require(
                vectors || matching.grouping().names().isEmpty(),
                span,
                "vector matching only allowed between instant vectors");
        require(vectors || !fills, span, "filling in missing series only allowed between instant vectors");
        require(!operator.isSet() || !fills, span, "filling in missing series not allowed for set operators");
        require(
                !operator.isSet() || matching.many() == Expr.Many.NEITHER,
                span,
                "no grouping allowed for " + name + " operation");
        for (String label : matching.include()) {
            require(
                    matching.grouping().excludes()
                            || !matching.grouping().names().contains(label),
                    span,
                    "label " + Formats.quote(label) + " must not occur in ON and GROUP clause at once");
        }
        return new Expr.Binary(
                span, operator, left, right, bool, matching, scalars ? ValueType.SCALAR : ValueType.VECTOR);
    }

    Expr aggregation(Expr.Span span, Aggregator aggregator, List<Expr> arguments, Expr.Grouping grouping) {
        ValueType parameterType = aggregator.parameterType();
        int expected = parameterType == null ? 1 : 2;
        require(
                arguments.size() == expected,
                span,
                "wrong number of arguments for aggregate expression provided, expected " + expected + ", got "
                        + arguments.size());
        Expr operand = arguments.get(expected - 1);
        requireType(operand, ValueType.VECTOR, "aggregation expression");
        if (parameterType != null) {
            requireType(arguments.get(0), parameterType, "aggregation parameter");
        }
        return new Expr.Aggregation(
                span, aggregator, parameterType == null ? null : arguments.get(0), operand, grouping);
    }

    Expr call(Expr.Span span, String function, List<Expr> arguments) {
        Signature signature = Signature.all().get(function);
        String name = Formats.quote(function);
        if (signature == null) {
            String advice = function.equals("holt_winters") ? "; it is now called double_exponential_smoothing" : "";
            throw lexer.error(span.start(), "unknown function with name " + name + advice);
        }
        int min = signature.argumentsMin();
        int max = signature.argumentsMax();
        int count = arguments.size();
        require(
                count >= min && count <= max,
                span,
                "expected " + (min == max ? min : count < min ? "at least " + min : "at most " + max)
                        + " argument(s) in call to " + name + ", got " + count);
        for (int i = 0; i < count; i++) {
            requireType(arguments.get(i), signature.parameter(i), "call to function " + name);
        }
        return new Expr.Call(span, function, arguments, signature.result());
    }

    /** Refuses selectors that match every series. The second argument of {@code info} only looks like a selector. */
    void checkSelectors(Expr node) {
        if (node instanceof Expr.Call call
                && call.function().equals("info")
                && call.arguments().size() == 2) {
            Expr labels = call.arguments().get(1);
            require(
                    labels instanceof Expr.Selector selector && selector.shift().equals(Expr.Shift.NONE),
                    labels.span(),
                    "expected label selectors only");
            checkSelectors(call.arguments().get(0));
            return;
        }
        if (node instanceof Expr.Selector selector) {
            require(
                    selector.matchers().stream().anyMatch(matcher -> !matcher.matches("")),
                    node.span(),
                    "vector selector must contain at least one non-empty matcher");
        }
        node.children().forEach(this::checkSelectors);
    }

    private void requireType(Expr node, ValueType type, String context) {
        require(
                node.type() == type,
                node.span(),
                "expected type " + type.description() + " in " + context + ", got "
                        + node.type().description());
    }

    private void require(boolean condition, Expr.Span span, String message) {
        if (!condition) {
            throw lexer.error(span.start(), message);
        }
    }
}
