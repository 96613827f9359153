package io.gossamer.traceql;

import java.util.List;
import java.util.function.Supplier;

/**
 * Parses arithmetic between metrics queries.
 *
 * <pre>
 * formula = sum { cut }
 * sum     = product { ("+" | "-") product }
 * product = factor { ("*" | "/") factor }
 * factor  = [ "-" ] number | "(" metrics query ")" | "(" formula ")"
 * </pre>
 */
final class FormulaParser {
    /** Each costs a scan on every node. */
    private static final int QUERIES_MAX = 8;

    private static final int OPERATIONS_MAX = 32;

    private final Tokens tokens;
    private final QueryParser queries;
    private int leaves;
    private int operations;

    FormulaParser(Tokens tokens, QueryParser queries) {
        this.tokens = tokens;
        this.queries = queries;
    }

    Formula formula() {
        int start = tokens.position();
        Formula sum = filtered();
        if (sum instanceof Formula.Constant) {
            throw new TraceQlException(start, "expected a filter such as { status = error }");
        }
        return sum;
    }

    private Formula filtered() {
        Formula sum = chain(
                List.of(Operator.PLUS, Operator.MINUS),
                () -> chain(List.of(Operator.TIMES, Operator.DIVIDE), this::factor));
        List<Metric.Cut> cuts = sum instanceof Formula.Constant ? List.of() : queries.cuts();
        return cuts.isEmpty() ? sum : new Formula.Filtered(sum, cuts);
    }

    private Formula chain(List<Operator> operators, Supplier<Formula> operand) {
        Formula left = operand.get();
        while (true) {
            Operator operator = new ExpressionParser(tokens, true).operator(operators);
            if (operator == null) {
                return left;
            }
            left = combine(operator, left, operand.get());
        }
    }

    private Formula combine(Operator operator, Formula left, Formula right) {
        if (++operations > OPERATIONS_MAX) {
            throw tokens.error("at most " + OPERATIONS_MAX + " operations on series are allowed");
        }
        if (left instanceof Formula.Constant a && right instanceof Formula.Constant b) {
            if (Values.calculate(operator, a.value(), b.value()) instanceof Double value) {
                return new Formula.Constant(value);
            }
            throw tokens.error("the result is not a finite number");
        }
        if (!left.labels().isEmpty()
                && !right.labels().isEmpty()
                && !left.labels().equals(right.labels())) {
            throw tokens.error("series with the labels " + left.labels() + " cannot be matched with series with "
                    + right.labels() + "; group both sides alike, or one side by nothing");
        }
        return new Formula.Operation(operator, left, right);
    }

    private Formula factor() {
        if (tokens.take("(")) {
            Formula inner = tokens.nested(() -> tokens.either(this::leaf, this::filtered));
            tokens.expect(")");
            if (inner instanceof Formula.Leaf && leaves > QUERIES_MAX) {
                throw tokens.error("at most " + QUERIES_MAX + " metrics queries can be combined");
            }
            return inner;
        }
        int sign = tokens.take("-") ? -1 : 1;
        if (!tokens.atNumber()) {
            throw tokens.unexpected("a number, or a metrics query in parentheses");
        }
        Expression.Literal number = tokens.number();
        double value = number.value() instanceof Number plain ? sign * plain.doubleValue() : 0;
        return new Formula.Constant(number.type() == Type.DURATION ? value / 1e9 : value);
    }

    private Formula leaf() {
        Query query = queries.operand();
        leaves++;
        return new Formula.Leaf(query);
    }
}
