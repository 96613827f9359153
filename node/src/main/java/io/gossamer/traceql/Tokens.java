package io.gossamer.traceql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Utf8;
import io.gossamer.text.Durations;
import io.gossamer.text.Escape;
import io.gossamer.traceql.Expression.Literal;
import java.util.HexFormat;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a query's text piece by piece. White space and comments before a piece are skipped. */
final class Tokens {
    private static final Pattern WORD = Pattern.compile("[A-Za-z_]\\w*+(?::\\w++)?");
    private static final Pattern NUMBER = Pattern.compile("(?:\\d++(?:\\.\\d*+)?|\\.\\d++)(?:[eE][-+]?\\d++)?");
    private static final Pattern DURATION = Pattern.compile("(?:[\\d.]++\\p{L}++)++");

    private static final Pattern CODES =
            Pattern.compile("\\\\u\\p{XDigit}{4}|\\\\U\\p{XDigit}{8}|(?:\\\\x\\p{XDigit}{2})++");

    private final String text;
    private final int depthMax;
    private int index;
    private int depth;

    Tokens(String text, int depthMax) {
        this.text = text;
        this.depthMax = depthMax;
    }

    /** Where the next piece starts. */
    int position() {
        while (index < text.length()) {
            if (Character.isWhitespace(text.charAt(index)) || Character.isSpaceChar(text.charAt(index))) {
                index++;
            } else if (text.startsWith("//", index)) {
                int end = text.indexOf('\n', index);
                index = end < 0 ? text.length() : end;
            } else if (text.startsWith("/*", index)) {
                int end = text.indexOf("*/", index + 2);
                if (end < 0) {
                    throw new TraceQlException(index, "the comment is not closed");
                }
                index = end + 2;
            } else {
                break;
            }
        }
        return index;
    }

    boolean atEnd() {
        return position() == text.length();
    }

    boolean at(String symbol) {
        return text.startsWith(symbol, position());
    }

    /** Whether the next piece is this symbol, after any opening parentheses. */
    boolean opensWith(String symbol) {
        int start = position();
        while (take("(")) {
            // Only looking.
        }
        boolean found = at(symbol);
        index = start;
        return found;
    }

    boolean take(String symbol) {
        boolean found = at(symbol);
        index += found ? symbol.length() : 0;
        return found;
    }

    void expect(String symbol) {
        if (!take(symbol)) {
            throw unexpected("'" + symbol + "'");
        }
    }

    /** The next word, without moving past it; empty if there is none. */
    String word() {
        Matcher word = WORD.matcher(text).region(position(), text.length());
        return word.lookingAt() ? word.group() : "";
    }

    boolean takeWord(String word) {
        return word().equals(word) && take(word);
    }

    boolean atNumber() {
        return NUMBER.matcher(text).region(position(), text.length()).lookingAt();
    }

    /** A number or a duration. */
    Literal number() {
        int start = position();
        Matcher number = NUMBER.matcher(text).region(start, text.length());
        if (!number.lookingAt()) {
            throw unexpected("a number");
        }
        Matcher duration = DURATION.matcher(text).region(start, text.length());
        try {
            if (duration.lookingAt() && duration.end() > number.end()) {
                index = duration.end();
                return new Literal(nanos(duration.group()), Type.DURATION);
            }
            index = number.end();
            if (number.group().chars().allMatch(Character::isDigit)) {
                return new Literal(Long.parseLong(number.group()), Type.NUMBER);
            }
            double value = Double.parseDouble(number.group());
            if (Double.isInfinite(value)) {
                throw new NumberFormatException();
            }
            return new Literal(value, Type.NUMBER);
        } catch (NumberFormatException tooLarge) {
            throw new TraceQlException(start, "the number is too large");
        } catch (IllegalArgumentException malformed) {
            throw new TraceQlException(start, String.valueOf(malformed.getMessage()));
        }
    }

    private static long nanos(String duration) {
        return Durations.parse(duration).toNanos();
    }

    /** Text in backticks, or in double quotes with escapes. An unknown escape keeps its backslash, as regular expressions need. */
    String string() {
        int start = position();
        char quote = text.charAt(index++);
        StringBuilder value = new StringBuilder();
        while (index < text.length()) {
            char next = text.charAt(index++);
            if (next == quote) {
                return value.toString();
            }
            if (next == '\\' && quote == '"' && takeCodes(value)) {
                continue;
            }
            int escape =
                    next == '\\' && quote == '"' && index < text.length() ? "\"\\nrt".indexOf(text.charAt(index)) : -1;
            index += escape < 0 ? 0 : 1;
            value.append(escape < 0 ? next : "\"\\\n\r\t".charAt(escape));
        }
        throw new TraceQlException(start, "the string is not closed");
    }

    /** After a backslash: reads a code point in hex, or a run of UTF-8 bytes in hex, as Go writes them. */
    private boolean takeCodes(StringBuilder value) {
        Matcher codes = CODES.matcher(text).region(index - 1, text.length());
        if (!codes.lookingAt()) {
            return false;
        }
        if (text.charAt(index) == 'x') {
            byte[] bytes = HexFormat.of().parseHex(codes.group().replace("\\x", ""));
            if (!Utf8.isWellFormed(bytes)) {
                return false;
            }
            value.append(new String(bytes, UTF_8));
        } else {
            int codePoint = HexFormat.fromHexDigits(text, index + 1, codes.end());
            if (!Character.isValidCodePoint(codePoint)) {
                throw new TraceQlException(index - 1, "there is no such Unicode character");
            }
            value.appendCodePoint(codePoint);
        }
        index = codes.end();
        return true;
    }

    /** The key that directly follows a scope. Any part of it may be quoted. */
    String attributeKey() {
        int start = index;
        StringBuilder key = new StringBuilder();
        while (index < text.length()) {
            if (text.charAt(index) == '"') {
                key.append(string());
            } else if (Attribute.isNameCharacter(text.charAt(index))) {
                key.append(text.charAt(index++));
            } else {
                break;
            }
        }
        if (key.isEmpty()) {
            throw new TraceQlException(start, "expected an attribute name after the dot");
        }
        return key.toString();
    }

    /** Tries {@code first}, and from the same place {@code second} if that fails. Of two errors, the later one is thrown. */
    <T> T either(Supplier<T> first, Supplier<T> second) {
        int start = index;
        int startDepth = depth;
        try {
            return first.get();
        } catch (TraceQlException one) {
            index = start;
            depth = startDepth;
            try {
                return second.get();
            } catch (TraceQlException other) {
                throw other.index() > one.index() ? other : one;
            }
        }
    }

    /** The text from {@code start} to the next piece. */
    String since(int start) {
        return text.substring(start, position());
    }

    /** Parses something one level deeper. */
    <T> T nested(Supplier<T> parser) {
        checkDepth(++depth);
        T parsed = parser.get();
        depth--;
        return parsed;
    }

    void checkDepth(int levels) {
        if (levels > depthMax) {
            throw error("the query nests more than " + depthMax + " levels deep");
        }
    }

    TraceQlException error(String cause) {
        return new TraceQlException(position(), cause);
    }

    TraceQlException unexpected(String expected) {
        String found = atEnd() ? "" : text.substring(index).split("\\s", 2)[0];
        return error("expected " + expected + ", but "
                + (found.isEmpty() ? "the query ends" : "found '" + Escape.truncate(found, 24) + "'"));
    }
}
