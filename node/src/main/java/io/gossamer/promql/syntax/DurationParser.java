package io.gossamer.promql.syntax;

import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Parses durations, and computes the arithmetic that ranges and offsets may contain. */
public final class DurationParser {
    private static final Pattern LITERAL = Pattern.compile(
            "(?:(\\d++)y)?(?:(\\d++)w)?(?:(\\d++)d)?(?:(\\d++)h)?(?:(\\d++)m(?!s))?(?:(\\d++)s)?(?:(\\d++)ms)?");
    private static final long[] UNIT_MILLIS = {
        365 * 86_400_000L, 7 * 86_400_000L, 86_400_000, 3_600_000, 60_000, 1000, 1
    };

    /** About 292 years, as in Prometheus. */
    private static final long MILLIS_MAX = Long.MAX_VALUE / 1_000_000;

    private final Lexer lexer;
    private final Steps query;

    DurationParser(Lexer lexer, Steps query) {
        this.lexer = lexer;
        this.query = query;
    }

    /** The milliseconds of a text such as {@code 1h30m}. */
    public static OptionalLong parseLiteral(String text) {
        java.util.regex.Matcher parts = LITERAL.matcher(text);
        if (text.isEmpty() || !parts.matches()) {
            return OptionalLong.empty();
        }
        double millis = 0;
        for (int i = 0; i < UNIT_MILLIS.length; i++) {
            millis += parts.group(i + 1) == null ? 0 : Double.parseDouble(parts.group(i + 1)) * UNIT_MILLIS[i];
        }
        return millis > MILLIS_MAX ? OptionalLong.empty() : OptionalLong.of((long) millis);
    }

    /** A range or a subquery's interval, in milliseconds. */
    long positive() {
        int start = lexer.peek().start();
        long millis = toMillis(start, binary(Operator.ADD.precedence(), 0));
        if (millis <= 0) {
            throw lexer.error(start, "duration must be greater than 0");
        }
        return millis;
    }

    /** An offset in milliseconds. Operators outside parentheses belong to the surrounding query. */
    long offset() {
        int start = lexer.peek().start();
        double sign = 1;
        while (lexer.peek().is("-") || lexer.peek().is("+")) {
            sign *= lexer.take().is("-") ? -1 : 1;
        }
        return toMillis(start, sign * primary(0));
    }

    private long toMillis(int start, double seconds) {
        if (!(Math.abs(seconds) * 1000 <= MILLIS_MAX)) {
            throw lexer.error(start, "duration is out of range");
        }
        // Rounding to microseconds first keeps 1.001 s from becoming 1000 ms.
        return Math.round(seconds * 1e6) / 1000;
    }

    private double binary(int precedenceMin, int depth) {
        if (depth > Parser.DEPTH_MAX) {
            throw lexer.error(lexer.peek().start(), Parser.TOO_DEEP);
        }
        double left = lexer.peek().is("-") || lexer.peek().is("+")
                ? (lexer.take().is("-") ? -1 : 1) * binary(Operator.POWER.precedence(), depth + 1)
                : primary(depth);
        while (true) {
            Operator operator = Operator.of(lexer.peek());
            if (operator == null || operator == Operator.ATAN2 || operator.precedence() < precedenceMin) {
                return left;
            }
            int position = lexer.take().start();
            double right = binary(operator.precedence() + (operator == Operator.POWER ? 0 : 1), depth + 1);
            if (right == 0 && (operator == Operator.DIVIDE || operator == Operator.MODULO)) {
                throw lexer.error(position, (operator == Operator.DIVIDE ? "division" : "modulo") + " by zero");
            }
            left = operator.apply(left, right);
        }
    }

    private double primary(int depth) {
        Token token = lexer.take();
        if (token.kind() == Token.Kind.NUMBER) {
            return token.number();
        }
        double value;
        if (token.is("(")) {
            value = binary(Operator.ADD.precedence(), depth + 1);
        } else if (token.is("step") || token.is("range")) {
            lexer.expect("(", "duration");
            value = (token.is("step") ? query.interval() : query.end() - query.start()) / 1000.0;
        } else if (token.is("min") || token.is("min_of") || token.is("max") || token.is("max_of")) {
            lexer.expect("(", "duration");
            double first = binary(Operator.ADD.precedence(), depth + 1);
            lexer.expect(",", "duration");
            double second = binary(Operator.ADD.precedence(), depth + 1);
            value = token.is("min") || token.is("min_of") ? Math.min(first, second) : Math.max(first, second);
        } else {
            throw lexer.unexpected(token, "duration", "a duration such as 5m");
        }
        lexer.expect(")", "duration");
        return value;
    }
}
