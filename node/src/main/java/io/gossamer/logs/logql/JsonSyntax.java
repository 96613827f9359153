package io.gossamer.logs.logql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.text.Surrogates;
import java.util.HexFormat;

/**
 * Checks and skips the parts of JSON in a range of UTF-8. A method takes the start of a part and the end of the range. It returns the
 * position that it names, or {@link #INVALID}.
 */
final class JsonSyntax {
    static final int INVALID = -1;

    /** What {@link #peek} gives at the end. No part starts with it. */
    private static final byte END = 0;

    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    private JsonSyntax() {}

    static byte peek(byte[] bytes, int at, int to) {
        return at < to ? bytes[at] : END;
    }

    static int skipSpace(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && bytes[at] <= ' ' && isSpace(bytes[at])) {
            at++;
        }
        return at;
    }

    private static boolean isSpace(byte c) {
        return c == ' ' || c == '\n' || c == '\r' || c == '\t';
    }

    /** Before a document, Unicode's other white space is allowed too. None of that has more than three bytes. */
    static int documentStart(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to) {
            char c = bytes[at] >= 0 ? (char) bytes[at] : new String(bytes, at, Math.min(3, to - at), UTF_8).charAt(0);
            if (!Character.isWhitespace(c)) {
                break;
            }
            at += c < 128 ? 1 : 3;
        }
        return at;
    }

    /** After the closing quote. */
    static int stringEnd(byte[] bytes, int quote, int to) {
        int at = ByteRuns.quotedEnd(bytes, quote + 1, to);
        while (peek(bytes, at, to) == '\\') {
            int next = escapeEnd(bytes, at, to);
            if (next == INVALID) {
                return INVALID;
            }
            at = ByteRuns.quotedEnd(bytes, next, to);
        }
        return peek(bytes, at, to) == '"' ? at + 1 : INVALID;
    }

    private static int escapeEnd(byte[] bytes, int backslash, int to) {
        byte kind = peek(bytes, backslash + 1, to);
        if (kind != 'u') {
            return ESCAPES.indexOf(kind) >= 0 ? backslash + 2 : INVALID;
        }
        for (int at = backslash + 2; at < backslash + 6; at++) {
            if (!HexFormat.isHexDigit(peek(bytes, at, to))) {
                return INVALID;
            }
        }
        return backslash + 6;
    }

    /** After the closing quote. */
    static int keyEnd(byte[] bytes, int start, int to) {
        int end = peek(bytes, start, to) == '"' ? stringEnd(bytes, start, to) : INVALID;
        return end - start > LogLimits.KEY_CHARS_MAX
                        && decode(bytes, start, end).length() > LogLimits.KEY_CHARS_MAX
                ? INVALID
                : end;
    }

    /** The start of the value that follows a key. */
    static int valueStart(byte[] bytes, int keyEnd, int to) {
        if (keyEnd == INVALID) {
            return INVALID;
        }
        int colon = skipSpace(bytes, keyEnd, to);
        return peek(bytes, colon, to) == ':' ? skipSpace(bytes, colon + 1, to) : INVALID;
    }

    /** The start of the next member after a value, or else the position of the bracket that closes them. */
    static int nextMember(byte[] bytes, int valueEnd, int to, char close) {
        if (valueEnd == INVALID) {
            return INVALID;
        }
        int at = skipSpace(bytes, valueEnd, to);
        if (peek(bytes, at, to) != ',') {
            return peek(bytes, at, to) == close ? at : INVALID;
        }
        at = skipSpace(bytes, at + 1, to);
        return peek(bytes, at, to) == close ? INVALID : at;
    }

    /** @param depth how many objects and arrays enclose the value */
    static int valueEnd(byte[] bytes, int start, int to, int depth) {
        if (start == INVALID) {
            return INVALID;
        }
        byte first = peek(bytes, start, to);
        return first == '"' ? stringEnd(bytes, start, to) : unquotedEnd(bytes, start, to, depth);
    }

    private static int unquotedEnd(byte[] bytes, int start, int to, int depth) {
        return switch (peek(bytes, start, to)) {
            case '{' -> structureEnd(bytes, start, to, depth, '}');
            case '[' -> structureEnd(bytes, start, to, depth, ']');
            case 't' -> wordEnd(bytes, start, to, "true");
            case 'f' -> wordEnd(bytes, start, to, "false");
            case 'n' -> wordEnd(bytes, start, to, "null");
            default -> numberEnd(bytes, start, to);
        };
    }

    /** The start of the first member, or else the position of the closing bracket. */
    static int firstMember(byte[] bytes, int open, int to, int depth) {
        return depth < LogLimits.DEPTH_MAX ? skipSpace(bytes, open + 1, to) : INVALID;
    }

    private static int structureEnd(byte[] bytes, int open, int to, int depth, char close) {
        int at = firstMember(bytes, open, to, depth);
        while (at != INVALID && peek(bytes, at, to) != close) {
            int value = close == '}' ? valueStart(bytes, keyEnd(bytes, at, to), to) : at;
            at = nextMember(bytes, valueEnd(bytes, value, to, depth + 1), to, close);
        }
        return at == INVALID ? INVALID : at + 1;
    }

    private static int wordEnd(byte[] bytes, int start, int to, String word) {
        for (int i = 1; i < word.length(); i++) {
            if (peek(bytes, start + i, to) != word.charAt(i)) {
                return INVALID;
            }
        }
        int end = start + word.length();
        byte next = peek(bytes, end, to);
        return next < 0 || next == '_' || Character.isLetterOrDigit(next) ? INVALID : end;
    }

    private static int numberEnd(byte[] bytes, int start, int to) {
        int digits = peek(bytes, start, to) == '-' ? start + 1 : start;
        int at = digitsEnd(bytes, digits, to);
        if (at == INVALID || (bytes[digits] == '0' && at > digits + 1)) {
            return INVALID;
        }
        if (peek(bytes, at, to) == '.') {
            at = digitsEnd(bytes, at + 1, to);
        }
        if (at != INVALID && (peek(bytes, at, to) == 'e' || peek(bytes, at, to) == 'E')) {
            byte sign = peek(bytes, at + 1, to);
            at = digitsEnd(bytes, sign == '+' || sign == '-' ? at + 2 : at + 1, to);
        }
        return at;
    }

    private static int digitsEnd(byte[] bytes, int start, int to) {
        int at = start;
        while (at < to && bytes[at] >= '0' && bytes[at] <= '9') {
            at++;
        }
        return at > start ? at : INVALID;
    }

    static String decode(byte[] bytes, int start, int end) {
        return decode(new String(bytes, start, end - start, UTF_8));
    }

    /** The content of a valid string. Any other value stays as it was written. */
    static String decode(String value) {
        if (!value.startsWith("\"")) {
            return value;
        }
        int end = value.length() - 1;
        if (value.indexOf('\\') < 0) {
            return value.substring(1, end);
        }
        StringBuilder text = new StringBuilder(end);
        for (int at = 1; at < end; at++) {
            if (value.charAt(at) != '\\') {
                text.append(value.charAt(at));
            } else if (value.charAt(++at) == 'u') {
                text.append((char) HexFormat.fromHexDigits(value, at + 1, at + 5));
                at += 4;
            } else {
                text.append(ESCAPED.charAt(ESCAPES.indexOf(value.charAt(at))));
            }
        }
        return Surrogates.repair(text.toString());
    }
}
