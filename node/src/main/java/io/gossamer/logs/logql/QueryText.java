package io.gossamer.logs.logql;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Parser;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.storage.trace.internal.LogText;
import io.gossamer.text.Escape;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a query's tokens on demand. Every method skips white space and comments first, and throws {@link QueryException}. */
final class QueryText {
    private final String text;
    private int position;
    private int tokenEnd;
    private int conditions;

    /** The parentheses that {@link #enclose} has added, by the offset before which they stand. */
    private final NavigableMap<Integer, String> parentheses = new TreeMap<>();

    QueryText(String text) {
        if (text.length() > LogLimits.LENGTH_MAX) {
            throw new QueryException(
                    QueryException.Kind.INVALID, "the query is longer than " + LogLimits.LENGTH_MAX + " characters");
        }
        this.text = text;
    }

    /** Where the next token starts. */
    int start() {
        for (boolean comment = false; position < text.length(); position++) {
            char c = text.charAt(position);
            comment = c == '#' || (comment && c != '\n' && c != '\r');
            if (!comment && !Character.isWhitespace(c)) {
                break;
            }
        }
        return position;
    }

    /** The text from an offset to the end of the last token taken. */
    String since(int start) {
        return text.substring(start, tokenEnd);
    }

    /** Notes that the text from an offset to the end of the last token taken is one operand. */
    void enclose(int start) {
        parentheses.merge(start, "(", String::concat);
        parentheses.merge(tokenEnd, ")", String::concat);
    }

    /** As {@link #since}, with parentheses around what was {@linkplain #enclose enclosed}. */
    String enclosedSince(int start) {
        StringBuilder result = new StringBuilder(since(start));
        parentheses
                .subMap(start, false, tokenEnd, true)
                .descendingMap()
                .forEach((offset, added) -> result.insert(offset - start, added));
        return result.toString();
    }

    void moveTo(int offset) {
        position = offset;
        tokenEnd = offset;
    }

    boolean atEnd() {
        return start() == text.length();
    }

    boolean at(String symbol) {
        return text.startsWith(symbol, start());
    }

    boolean atString() {
        return at("\"") || at("`");
    }

    boolean accept(String symbol) {
        boolean found = at(symbol);
        if (found) {
            moveTo(position + symbol.length());
        }
        return found;
    }

    /** Takes the first of the symbols that is next, or returns the empty string. */
    String acceptAny(String... symbols) {
        for (String symbol : symbols) {
            if (accept(symbol)) {
                return symbol;
            }
        }
        return "";
    }

    void expect(String symbol) {
        if (!accept(symbol)) {
            throw unexpected(Formats.quote(symbol));
        }
    }

    void expectEnd() {
        if (!atEnd()) {
            throw unexpected("a stage such as |= \"text\" or | json");
        }
    }

    /** The next identifier, or the empty string. */
    String peekName() {
        int end = start();
        while (end < text.length() && LogText.isWordPart(text.charAt(end))) {
            end++;
        }
        return end > position && text.charAt(position) > '9' ? text.substring(position, end) : "";
    }

    boolean acceptWord(String keyword) {
        return peekName().equalsIgnoreCase(keyword) && accept(peekName());
    }

    String name() {
        String name = peekName();
        if (name.isEmpty()) {
            throw unexpected("a label name");
        }
        accept(name);
        if (text.startsWith(".", position)) {
            throw error(position, "a label name has underscores in place of dots, as in service_name");
        }
        return name;
    }

    /** A number with any unit. */
    String quantity() {
        int start = start();
        int end = start;
        while (end < text.length()
                && (Character.isLetterOrDigit(text.charAt(end)) || ".+-".indexOf(text.charAt(end)) >= 0)) {
            end++;
        }
        moveTo(end);
        return since(start);
    }

    /** Strings are those of PromQL. */
    String string() {
        if (!atString()) {
            throw unexpected("a string in double quotes or backticks");
        }
        int start = position;
        char quote = text.charAt(start);
        int end = start + 1;
        while (end < text.length() && text.charAt(end) != quote) {
            end += quote == '"' && text.charAt(end) == '\\' ? 2 : 1;
        }
        moveTo(Math.min(text.length(), end + 1));
        try {
            return ((Expr.StringLiteral) Parser.parse(since(start), Steps.instant(0))).value();
        } catch (QueryException invalid) {
            throw error(start, invalid.getMessage().replaceFirst(".*?parse error: ", ""));
        }
    }

    /** Reads a string and compiles it. The compiler throws {@link IllegalArgumentException}. */
    <T> T string(Function<String, T> compiler) {
        int start = start();
        try {
            return compiler.apply(string());
        } catch (IllegalArgumentException | CallFailure invalid) {
            throw error(start, String.valueOf(invalid.getMessage()));
        }
    }

    void countCondition() {
        if (++conditions > LogLimits.CONDITIONS_MAX) {
            throw error(start(), "the query has more than " + LogLimits.CONDITIONS_MAX + " stages and conditions");
        }
    }

    void checkDepth(int depth) {
        if (depth > LogLimits.DEPTH_MAX) {
            throw error(start(), "the query is nested more than " + LogLimits.DEPTH_MAX + " levels deep");
        }
    }

    QueryException unexpected(String expected) {
        String token = Stream.of("|=", "|~", "|>", "!=", "!~", "=~", "==")
                .filter(this::at)
                .findFirst()
                .orElse(Escape.truncate(peekName(), 64));
        String found = atEnd()
                ? "end of input"
                : Formats.quote(token.isEmpty() ? Character.toString(text.codePointAt(position)) : token);
        return error(position, "unexpected " + found + ", expected " + expected);
    }

    QueryException error(int offset, String message) {
        return new QueryException(
                QueryException.Kind.INVALID,
                new Expr.Span(offset, offset).position(text) + ": parse error: " + message);
    }
}
