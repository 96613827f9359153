package io.gossamer.traceql;

import java.util.List;

/** The comparisons and arithmetic operators. */
enum Operator {
    MATCH("=~"),
    NOT_MATCH("!~"),
    NOT_EQUAL("!="),
    AT_LEAST(">="),
    AT_MOST("<="),
    EQUAL("="),
    GREATER(">"),
    LESS("<"),
    PLUS("+"),
    MINUS("-"),
    TIMES("*"),
    DIVIDE("/"),
    /** Drops the fraction if both operands are integers, as {@code /} does in Tempo. */
    WHOLE_DIVIDE("\\"),
    REMAINDER("%"),
    POWER("^");

    /** Longer symbols first. */
    static final List<Operator> COMPARISONS =
            List.of(MATCH, NOT_MATCH, NOT_EQUAL, AT_LEAST, AT_MOST, EQUAL, GREATER, LESS);

    final String symbol;

    Operator(String symbol) {
        this.symbol = symbol;
    }

    boolean isComparison() {
        return COMPARISONS.contains(this);
    }

    boolean isRegex() {
        return this == MATCH || this == NOT_MATCH;
    }

    boolean isEquality() {
        return this == EQUAL || this == NOT_EQUAL;
    }

    /** Whether the comparison holds, given the sign of left minus right. */
    boolean holds(int order) {
        return switch (this) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case AT_LEAST -> order >= 0;
            case LESS -> order < 0;
            case AT_MOST -> order <= 0;
            default -> throw new IllegalStateException(symbol + " does not order values");
        };
    }

    @Override
    public String toString() {
        return symbol;
    }
}
