package io.gossamer.metrics.rules;

import io.gossamer.promql.syntax.Aggregator;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Operator;
import io.gossamer.promql.syntax.ValueType;
import java.util.List;
import java.util.Set;

/** What a result says if part of the data is missing. Unless that is {@link #NONE}, each of its series would be there with all data too. */
enum Certainty {
    EXACT,
    /** The true value is no lower. */
    AT_LEAST,
    AT_MOST,
    NONE;

    /** Functions that are never negative, and do not fall when samples are added. */
    private static final Set<String> COUNTING = Set.of("rate", "increase", "count_over_time", "changes", "resets");

    private static final Set<String> RISING = Set.of(
            "ceil",
            "floor",
            "round",
            "clamp_min",
            "clamp_max",
            "clamp",
            "label_replace",
            "label_join",
            "sort",
            "sort_desc");

    /**
     * The certainty of an expression.
     *
     * @param selected that of the current value of a series
     * @param counts whether those values are never negative
     */
    static Certainty of(Expr node, Certainty selected, boolean counts) {
        if (!node.contains(Expr.Selector.class::isInstance)) {
            return EXACT;
        }
        if (node instanceof Expr.Selector selector) {
            return selector.range() == 0 && selector.shift().apply(1) == 1 ? selected : NONE;
        }
        List<Certainty> parts = node.children().stream()
                .map(child -> of(child, selected, counts))
                .toList();
        if (node instanceof Expr.Call call) {
            return ofCall(call, parts);
        }
        if (node instanceof Expr.Aggregation aggregation) {
            Certainty operand = parts.get(parts.size() - 1);
            return switch (aggregation.aggregator()) {
                case COUNT, GROUP -> operand == NONE ? NONE : AT_LEAST;
                case SUM -> isCount(aggregation.operand(), counts) ? operand.and(AT_LEAST) : NONE;
                case MAX -> operand.and(AT_LEAST);
                case MIN -> operand.and(AT_MOST);
                default -> NONE;
            };
        }
        if (node instanceof Expr.Binary binary
                && binary.matching().fillLeft() == null
                && binary.matching().fillRight() == null) {
            return ofBinary(binary, parts.get(0), parts.get(1));
        }
        return node instanceof Expr.Negation ? parts.get(0).reversed() : NONE;
    }

    private static Certainty ofCall(Expr.Call call, List<Certainty> arguments) {
        String name = call.function();
        if (call.arguments().get(0) instanceof Expr.Selector selector && selector.range() > 0) {
            return COUNTING.contains(name) || name.equals("max_over_time")
                    ? AT_LEAST
                    : name.equals("min_over_time") ? AT_MOST : NONE;
        }
        if (call.type() != ValueType.VECTOR
                || name.matches("absent|info|histogram_.*")
                || arguments.stream().skip(1).anyMatch(each -> each != EXACT)) {
            return NONE;
        }
        return arguments.get(0) == EXACT || RISING.contains(name) ? arguments.get(0) : NONE;
    }

    private static Certainty ofBinary(Expr.Binary binary, Certainty left, Certainty right) {
        if (left == NONE || right == NONE) {
            return NONE;
        }
        boolean exact = left == EXACT && right == EXACT;
        Certainty difference = left.and(right.reversed());
        Certainty kept = binary.left().type() == ValueType.SCALAR ? right : left;
        return switch (binary.operator()) {
            case UNLESS -> NONE;
            // A missing left side would replace the value of the right.
            case OR -> NONE;
            case AND -> left;
            case GREATER, GREATER_OR_EQUAL -> exact || (difference == AT_LEAST && !binary.bool()) ? kept : NONE;
            case LESS, LESS_OR_EQUAL -> exact || (difference == AT_MOST && !binary.bool()) ? kept : NONE;
            case ADD -> left.and(right);
            case SUBTRACT -> difference;
            case MULTIPLY -> exact || isPositive(binary.left()) || isPositive(binary.right()) ? left.and(right) : NONE;
            case DIVIDE -> exact || isPositive(binary.right()) ? left : NONE;
            default -> exact ? EXACT : NONE;
        };
    }

    /** Whether each series of the result would be there with all data too, whatever its value. */
    static boolean provesPresence(Expr node, Certainty selected, boolean counts) {
        return node instanceof Expr.Binary binary && binary.operator() == Operator.OR
                ? provesPresence(binary.left(), selected, counts)
                        && binary.right().contains(Expr.Selector.class::isInstance)
                        && provesPresence(binary.right(), selected, counts)
                : of(node, selected, counts) != NONE;
    }

    private static boolean isPositive(Expr node) {
        return node instanceof Expr.NumberLiteral number && number.value() > 0;
    }

    private static boolean isCount(Expr node, boolean counts) {
        if (node instanceof Expr.Aggregation aggregation) {
            return aggregation.aggregator() == Aggregator.COUNT || isCount(aggregation.operand(), counts);
        }
        if (node instanceof Expr.Binary binary) {
            return binary.bool() || (binary.operator().isComparison() && isCount(binary.left(), counts));
        }
        return node instanceof Expr.Call call
                ? COUNTING.contains(call.function())
                : counts && node instanceof Expr.Selector;
    }

    private Certainty and(Certainty other) {
        return this == EXACT ? other : other == EXACT || other == this ? this : NONE;
    }

    private Certainty reversed() {
        return this == AT_LEAST ? AT_MOST : this == AT_MOST ? AT_LEAST : this;
    }
}
