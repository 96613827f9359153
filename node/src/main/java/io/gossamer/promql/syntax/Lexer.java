package io.gossamer.promql.syntax;

import io.gossamer.promql.model.Formats;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** Splits a query into tokens on demand, with one token of lookahead. */
final class Lexer {
    private static final List<String> PAIRS = List.of("==", "!=", "<=", ">=", "=~", "!~", "</", ">/");
    private static final Pattern NUMBER = Pattern.compile(
            "0[xX](?:_?+\\p{XDigit})++|(?:\\d(?:_?+\\d)*+(?:\\.(?:\\d(?:_?+\\d)*+)?+)?+|\\.\\d(?:_?+\\d)*+)(?:[eE][-+]?+\\d(?:_?+\\d)*+)?+");

    private final String query;
    private int position;
    private boolean inBrackets;
    private int previousEnd;
    private Token next;

    Lexer(String query) {
        this.query = query;
        next = scan();
    }

    Token peek() {
        return next;
    }

    Token take() {
        Token taken = next;
        previousEnd = taken.end();
        next = scan();
        return taken;
    }

    boolean accept(String symbolOrKeyword) {
        boolean found = next.is(symbolOrKeyword);
        if (found) {
            take();
        }
        return found;
    }

    /** Whether the next token is this word and a parenthesis follows it. Otherwise the word may be a metric's name. */
    boolean isCallOf(String word) {
        if (!next.is(word)) {
            return false;
        }
        skipSpaceAndComments();
        return charAt(position) == '(';
    }

    void expect(String symbol, String context) {
        if (!accept(symbol)) {
            throw unexpected(next, context, Formats.quote(symbol));
        }
    }

    /** From {@code start} to the end of the last token taken. */
    Expr.Span spanFrom(int start) {
        return new Expr.Span(start, previousEnd);
    }

    QueryException unexpected(Token token, String context, String expected) {
        return error(token.start(), "unexpected " + token.describe() + " in " + context + ", expected " + expected);
    }

    QueryException error(int offset, String message) {
        return new QueryException(
                QueryException.Kind.INVALID,
                new Expr.Span(offset, offset).position(query) + ": parse error: " + message);
    }

    private Token scan() {
        skipSpaceAndComments();
        int start = position;
        if (start == query.length()) {
            return token(Token.Kind.END, start, 0);
        }
        char first = query.charAt(start);
        if (isDigit(first) || (first == '.' && isDigit(charAt(start + 1)))) {
            return number(start);
        }
        if (first == '"' || first == '\'' || first == '`') {
            String content = string(first);
            return new Token(Token.Kind.STRING, content, 0, start, position);
        }
        if (isWordPart(first)) {
            while (isWordPart(charAt(position))) {
                position++;
            }
            return token(Token.Kind.WORD, start, 0);
        }
        if (PAIRS.stream().anyMatch(pair -> query.startsWith(pair, start))) {
            position += 2;
        } else if ("(){}[],:+-*/%^<>=@".indexOf(first) >= 0) {
            position++;
            inBrackets = first == '[' || (inBrackets && first != ']');
        } else {
            throw error(start, "unexpected character " + Formats.quote(Character.toString(query.codePointAt(start))));
        }
        return token(Token.Kind.SYMBOL, start, 0);
    }

    private Token token(Token.Kind kind, int start, double number) {
        return new Token(kind, query.substring(start, position), number, start, position);
    }

    private void skipSpaceAndComments() {
        boolean comment = false;
        for (; position < query.length(); position++) {
            char c = query.charAt(position);
            comment = c == '#' || (comment && c != '\n' && c != '\r');
            if (!comment && " \t\r\n".indexOf(c) < 0) {
                return;
            }
        }
    }

    private Token number(int start) {
        java.util.regex.Matcher number = NUMBER.matcher(query).region(start, query.length());
        if (number.lookingAt() && !isAlphanumeric(charAt(number.end()))) {
            position = number.end();
            double value = valueOf(number.group().replace("_", ""));
            if (Double.isInfinite(value)) {
                throw error(start, "number out of range");
            }
            return token(Token.Kind.NUMBER, start, value);
        }
        while (isAlphanumeric(charAt(position)) || charAt(position) == '.') {
            position++;
        }
        String text = query.substring(start, position);
        long millis = DurationParser.parseLiteral(text)
                .orElseThrow(() -> error(start, "bad number or duration syntax: " + Formats.quote(text)));
        return token(Token.Kind.NUMBER, start, millis / 1000.0);
    }

    private static double valueOf(String digits) {
        if (digits.regionMatches(true, 0, "0x", 0, 2)) {
            return new BigInteger(digits.substring(2), 16).doubleValue();
        }
        boolean octal = digits.startsWith("0") && digits.chars().allMatch(c -> c >= '0' && c <= '7');
        return octal ? new BigInteger(digits, 8).doubleValue() : Double.parseDouble(digits);
    }

    private String string(char quote) {
        int start = position++;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        while (charAt(position) != quote) {
            if (position >= query.length() || (quote != '`' && charAt(position) == '\n')) {
                throw error(start, "unterminated quoted string");
            }
            int c = query.codePointAt(position);
            position += Character.charCount(c);
            if (c == '\\' && quote != '`') {
                escape(quote, bytes);
            } else {
                bytes.writeBytes(Character.toString(c).getBytes(StandardCharsets.UTF_8));
            }
        }
        position++;
        return decode(bytes.toByteArray());
    }

    /** Go's escape sequences, of which the hexadecimal and octal ones give single bytes. */
    private void escape(char quote, ByteArrayOutputStream bytes) {
        int start = position - 1;
        char c = charAt(position++);
        int named = "abfnrtv\\".indexOf(c);
        if (named >= 0 || c == quote) {
            bytes.write(named >= 0 ? "\007\b\f\n\r\t\013\\".charAt(named) : quote);
        } else if (c == 'x') {
            bytes.write(digits(start, 2, 16, 0xff));
        } else if (c >= '0' && c <= '7') {
            position--;
            bytes.write(digits(start, 3, 8, 0xff));
        } else if (c == 'u' || c == 'U') {
            int codePoint = digits(start, c == 'u' ? 4 : 8, 16, Character.MAX_CODE_POINT);
            bytes.writeBytes(Character.toString(codePoint).getBytes(StandardCharsets.UTF_8));
        } else {
            throw error(
                    start, "unknown escape sequence; write \\\\ for a backslash, or quote the string with backticks");
        }
    }

    private int digits(int start, int count, int radix, int max) {
        long value = 0;
        for (int i = 0; i < count; i++) {
            char c = charAt(position++);
            int digit = c < 0x80 ? Character.digit(c, radix) : -1;
            if (digit < 0) {
                throw error(start, "incomplete escape sequence");
            }
            value = value * radix + digit;
        }
        if (value > max || (value >= Character.MIN_SURROGATE && value <= Character.MAX_SURROGATE)) {
            throw error(start, "escape sequence is an invalid Unicode code point");
        }
        return (int) value;
    }

    private static String decode(byte[] bytes) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (Formats.RAW_BYTE | (in.get() & 0xff)));
        }
        return out.flip().toString();
    }

    private char charAt(int index) {
        return index < query.length() ? query.charAt(index) : '\0';
    }

    /** A colon is part of a metric name, except in a subquery's brackets. */
    private boolean isWordPart(char c) {
        return isAlphanumeric(c) || (c == ':' && !inBrackets);
    }

    private static boolean isAlphanumeric(char c) {
        return isDigit(c) || c == '_' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z';
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
