package io.gossamer.promql.syntax;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A node of a parsed query whose types have been checked. Parentheses leave no node. */
public sealed interface Expr {
    /** Where the node stands in the query. No two nodes have the same span. */
    Span span();

    default ValueType type() {
        return ValueType.VECTOR;
    }

    default List<Expr> children() {
        return List.of();
    }

    /** Whether this node or one below it passes the test. */
    default boolean contains(Predicate<Expr> test) {
        if (test.test(this)) {
            return true;
        }
        for (Expr child : children()) {
            if (child.contains(test)) {
                return true;
            }
        }
        return false;
    }

    /** Offsets into the query's text; the end is excluded. */
    record Span(int start, int end) {
        /** The line and column of the start, such as "1:6". */
        public String position(String query) {
            String before = query.substring(0, start);
            return (before.chars().filter(c -> c == '\n').count() + 1) + ":" + (start - before.lastIndexOf('\n'));
        }
    }

    /** The modifiers {@code @} and {@code offset}, in milliseconds. */
    record Shift(@Nullable Long at, long offset) {
        static final Shift NONE = new Shift(null, 0);

        /** The time that is read for an evaluation time. */
        public long apply(long time) {
            return (at == null ? time : at) - offset;
        }
    }

    /** A {@code by}, {@code without}, {@code on} or {@code ignoring} clause. */
    record Grouping(boolean excludes, Set<String> names) {
        /** The labels that form the group. */
        public Labels key(Labels labels) {
            if (excludes) {
                return labels.filter(name -> !names.contains(name) && !name.equals(Labels.NAME));
            }
            return names.isEmpty() ? Labels.EMPTY : labels.filter(names::contains);
        }
    }

    /** Which side of a binary operator may have several series per match. */
    enum Many {
        NEITHER,
        LEFT,
        RIGHT
    }

    /** How the series of two vectors are paired. A fill value stands in for a missing side. */
    record Matching(
            Grouping grouping,
            Many many,
            Set<String> include,
            @Nullable Double fillLeft,
            @Nullable Double fillRight) {}

    /** How a range treats its boundaries. */
    enum Edges {
        PLAIN,
        ANCHORED,
        SMOOTHED
    }

    record NumberLiteral(Span span, double value) implements Expr {
        @Override
        public ValueType type() {
            return ValueType.SCALAR;
        }
    }

    record StringLiteral(Span span, String value) implements Expr {
        @Override
        public ValueType type() {
            return ValueType.STRING;
        }
    }

    /** An instant vector selector, or a range vector selector if {@code range} is positive. */
    record Selector(Span span, List<Matcher> matchers, long range, Shift shift, Edges edges) implements Expr {
        @Override
        public ValueType type() {
            return range > 0 ? ValueType.MATRIX : ValueType.VECTOR;
        }
    }

    record Subquery(Span span, Expr inner, long range, long interval, Shift shift) implements Expr {
        @Override
        public ValueType type() {
            return ValueType.MATRIX;
        }

        @Override
        public List<Expr> children() {
            return List.of(inner);
        }

        /** The multiples of the interval that the ranges of the outer steps cover. */
        public Steps steps(Steps outer) {
            long first = (Math.floorDiv(shift.apply(outer.start()) - range, interval) + 1) * interval;
            return new Steps(first, shift.apply(outer.last()), interval);
        }
    }

    record Negation(Span span, Expr operand, ValueType type) implements Expr {
        @Override
        public List<Expr> children() {
            return List.of(operand);
        }
    }

    record Binary(Span span, Operator operator, Expr left, Expr right, boolean bool, Matching matching, ValueType type)
            implements Expr {
        @Override
        public List<Expr> children() {
            return List.of(left, right);
        }
    }

    record Call(Span span, String function, List<Expr> arguments, ValueType type) implements Expr {
        @Override
        public List<Expr> children() {
            return arguments;
        }

        public String string(int index) {
            return ((StringLiteral) arguments.get(index)).value();
        }

        /** The first argument that is a vector of either kind. */
        public Optional<Expr> input() {
            return arguments.stream()
                    .filter(argument -> argument.type() == ValueType.VECTOR || argument.type() == ValueType.MATRIX)
                    .findFirst();
        }
    }

    record Aggregation(
            Span span, Aggregator aggregator, @Nullable Expr parameter, Expr operand, Grouping grouping)
            implements Expr {
        @Override
        public List<Expr> children() {
            return parameter == null ? List.of(operand) : List.of(parameter, operand);
        }
    }
}
