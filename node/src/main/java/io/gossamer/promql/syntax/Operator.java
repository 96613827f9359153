package io.gossamer.promql.syntax;

import org.jspecify.annotations.Nullable;

/** The binary operators. A higher precedence binds more tightly. */
public enum Operator {
    OR("or", 1),
    AND("and", 2),
    UNLESS("unless", 2),
    EQUAL("==", 3),
    NOT_EQUAL("!=", 3),
    LESS("<", 3),
    LESS_OR_EQUAL("<=", 3),
    GREATER(">", 3),
    GREATER_OR_EQUAL(">=", 3),
    TRIM_UPPER("</", 3),
    TRIM_LOWER(">/", 3),
    ADD("+", 4),
    SUBTRACT("-", 4),
    MULTIPLY("*", 5),
    DIVIDE("/", 5),
    MODULO("%", 5),
    ATAN2("atan2", 5),
    POWER("^", 6);

    private final String symbol;
    private final int precedence;

    Operator(String symbol, int precedence) {
        this.symbol = symbol;
        this.precedence = precedence;
    }

    static @Nullable Operator of(Token token) {
        if (token.kind() == Token.Kind.SYMBOL || token.kind() == Token.Kind.WORD) {
            for (Operator operator : values()) {
                if (operator.symbol.equalsIgnoreCase(token.text())) {
                    return operator;
                }
            }
        }
        return null;
    }

    public String symbol() {
        return symbol;
    }

    int precedence() {
        return precedence;
    }

    public boolean isSet() {
        return precedence <= 2;
    }

    public boolean isTrim() {
        return this == TRIM_UPPER || this == TRIM_LOWER;
    }

    public boolean isComparison() {
        return precedence == 3 && !isTrim();
    }

    public boolean isArithmetic() {
        return precedence >= 4;
    }

    /** Applies an arithmetic operator, or a comparison as 0 or 1. */
    public double apply(double left, double right) {
        return switch (this) {
            case ADD -> left + right;
            case SUBTRACT -> left - right;
            case MULTIPLY -> left * right;
            case DIVIDE -> left / right;
            case MODULO -> left % right;
            // Java gives NaN for these two cases, where IEEE 754 and Prometheus give 1.
            case POWER -> left == 1 || (left == -1 && Double.isInfinite(right)) ? 1 : Math.pow(left, right);
            case ATAN2 -> Math.atan2(left, right);
            case EQUAL -> left == right ? 1 : 0;
            case NOT_EQUAL -> left != right ? 1 : 0;
            case LESS -> left < right ? 1 : 0;
            case LESS_OR_EQUAL -> left <= right ? 1 : 0;
            case GREATER -> left > right ? 1 : 0;
            case GREATER_OR_EQUAL -> left >= right ? 1 : 0;
            case OR, AND, UNLESS, TRIM_UPPER, TRIM_LOWER ->
                throw new IllegalStateException(symbol + " takes no floats");
        };
    }
}
