package io.gossamer.traceql;

import io.gossamer.storage.trace.SpanView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An expression on one span or, with aggregates, on a set of spans. {@code toString} gives text that parses to the same expression,
 * except for {@link Tag} and {@link Named}, which only {@link SearchTerms} makes. */
sealed interface Expression
        permits Attribute,
                Intrinsic,
                Tag,
                Expression.Named,
                Expression.Literal,
                Expression.Not,
                Expression.Same,
                Expression.Binary,
                Expression.Logical,
                Expression.Aggregate {
    Type type();

    default List<Expression> operands() {
        return List.of();
    }

    /** This expression and all that it contains. */
    default Stream<Expression> parts() {
        return Stream.concat(Stream.of(this), operands().stream().flatMap(Expression::parts));
    }

    default boolean isField() {
        return this instanceof Attribute || this instanceof Intrinsic;
    }

    record Literal(@Nullable Object value, Type type) implements Expression {
        static final Literal TRUE = new Literal(true, Type.BOOLEAN);

        @Override
        public String toString() {
            return type == Type.DURATION ? value + "ns" : Values.literal(value);
        }
    }

    /** True if a span's service, operation or remote service has this name, in any case. */
    record Named(Function<SpanView, String> field, String name) implements Expression {
        @Override
        public Type type() {
            return Type.BOOLEAN;
        }
    }

    record Not(Expression operand) implements Expression {
        @Override
        public Type type() {
            return Type.BOOLEAN;
        }

        @Override
        public List<Expression> operands() {
            return List.of(operand);
        }

        @Override
        public String toString() {
            return "!" + nested(operand);
        }
    }

    /** True if one of the span's events, or one of its links, meets the whole condition. */
    record Same(SubRecord record, Expression condition) implements Expression {
        @Override
        public Type type() {
            return Type.BOOLEAN;
        }

        @Override
        public List<Expression> operands() {
            return List.of(condition);
        }

        @Override
        public String toString() {
            return "same(" + condition + ")";
        }
    }

    record Binary(Operator operator, Expression left, Expression right, Type type) implements Expression {
        @Override
        public List<Expression> operands() {
            return List.of(left, right);
        }

        @Override
        public String toString() {
            return nested(left) + " " + operator + " " + nested(right);
        }
    }

    /** True if all operands are, or else if any is. */
    record Logical(boolean all, List<Expression> operands) implements Expression {
        /** Flattens and simplifies. */
        static Expression of(boolean all, List<Expression> operands) {
            List<Expression> flat = new ArrayList<>();
            for (Expression operand : operands) {
                flat.addAll(operand instanceof Logical inner && inner.all == all ? inner.operands : List.of(operand));
            }
            boolean hadTrue = flat.removeIf(Literal.TRUE::equals);
            List<Expression> distinct = flat.stream().distinct().toList();
            if (distinct.isEmpty() || (hadTrue && !all)) {
                return Literal.TRUE;
            }
            return distinct.size() == 1 ? distinct.get(0) : new Logical(all, distinct);
        }

        @Override
        public Type type() {
            return Type.BOOLEAN;
        }

        @Override
        public String toString() {
            return operands.stream().map(Expression::nested).collect(Collectors.joining(all ? " && " : " || "));
        }
    }

    /** The argument is absent for {@code count}. */
    record Aggregate(String function, List<Expression> operands) implements Expression {
        @Override
        public Type type() {
            return !operands.isEmpty() && operands.get(0).type() == Type.DURATION ? Type.DURATION : Type.NUMBER;
        }

        @Override
        public String toString() {
            return function + "(" + (operands.isEmpty() ? "" : operands.get(0)) + ")";
        }
    }

    private static String nested(Expression operand) {
        return operand instanceof Binary || operand instanceof Logical || operand instanceof Not
                ? "(" + operand + ")"
                : operand.toString();
    }
}
