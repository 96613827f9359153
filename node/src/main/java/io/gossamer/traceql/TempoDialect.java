package io.gossamer.traceql;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Rewrites a query so that it means here what it means in Tempo: the division of two integers drops the fraction, and conditions on
 * events or links that are joined by {@code &&} must hold for the same one. The result is text, because that is what nodes exchange.
 */
public final class TempoDialect {

    private TempoDialect() {}

    /** Throws {@link TraceQlException}, with a position in the given text. */
    public static String translate(String text) {
        QueryParser parser = new QueryParser(Query.tokens(text));
        var unused = parser.query(text);
        StringBuilder translated = new StringBuilder();
        int copied = 0;
        for (Map.Entry<Integer, QueryParser.Located> entry : parser.located().entrySet()) {
            Expression written = entry.getValue().expression();
            Expression meant = translate(written);
            if (!meant.equals(written)) {
                translated.append(text, copied, entry.getKey()).append(meant).append(' ');
                copied = entry.getValue().end();
            }
        }
        return translated.append(text, copied, text.length()).toString();
    }

    private static Expression translate(Expression expression) {
        List<Expression> operands =
                expression.operands().stream().map(TempoDialect::translate).toList();
        if (expression instanceof Expression.Binary binary) {
            boolean whole =
                    binary.operator() == Operator.DIVIDE && operands.stream().allMatch(TempoDialect::mayBeInteger);
            return new Expression.Binary(
                    whole ? Operator.WHOLE_DIVIDE : binary.operator(), operands.get(0), operands.get(1), binary.type());
        }
        if (expression instanceof Expression.Logical logical) {
            return logical.all() ? conjunction(operands) : new Expression.Logical(false, operands);
        }
        if (expression instanceof Expression.Aggregate aggregate) {
            return new Expression.Aggregate(aggregate.function(), operands);
        }
        return expression instanceof Expression.Not ? new Expression.Not(operands.get(0)) : expression;
    }

    private static boolean mayBeInteger(Expression operand) {
        return operand.type() != Type.DURATION
                && !(operand instanceof Expression.Literal literal && literal.value() instanceof Double);
    }

    private static Expression conjunction(List<Expression> operands) {
        List<Expression> rest = new ArrayList<>();
        operands.forEach(operand -> rest.addAll(
                operand instanceof Expression.Logical inner && inner.all() ? inner.operands() : List.of(operand)));
        boolean changed = false;
        for (SubRecord record : SubRecord.values()) {
            List<Expression> own = rest.stream()
                    .filter(operand -> SubRecord.ofAllFields(operand) == record)
                    .toList();
            if (own.size() > 1) {
                rest.removeAll(own);
                rest.add(new Expression.Same(record, new Expression.Logical(true, own)));
                changed = true;
            }
        }
        return changed ? Expression.Logical.of(true, rest) : new Expression.Logical(true, operands);
    }
}
