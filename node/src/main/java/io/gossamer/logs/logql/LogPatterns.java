package io.gossamer.logs.logql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.storage.trace.internal.LogRow;
import io.gossamer.telemetry.query.LoggedExceptions;
import io.gossamer.telemetry.query.Templates;
import io.gossamer.text.Escape;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;

/**
 * Turns a log line into the pattern that people see. Lines are grouped by that very text, so a pattern shows only what all its lines
 * share. {@link Templates#ofLog} drops more, because root-cause analysis compares places in the code and shows no count for a text.
 */
public final class LogPatterns {
    /** Messages begin with fixed words and end with data. Keys do not count. */
    private static final int WORDS_MAX = 12;

    private static final int LENGTH_MAX = 300;

    /** The keys of a structured line whose value is a message, in lower case and behind their last dot. */
    private static final Set<String> MESSAGE_KEYS = Set.of("msg", "message", "event", "err", "error", "log", "body");

    private static final String VALUE_ENDS = " \t,;&)]}\"，、。；）";

    private final String line;
    private final StringBuilder pattern = new StringBuilder();
    private int position;
    private int words;

    private LogPatterns(String line) {
        this.line = line;
    }

    /** The pattern of a record's message, followed by that of its exception. One message may have many reasons. */
    public static String of(LogRow row) {
        String message = row.message();
        String exception = ofException(row, message);
        String first = of(message);
        return exception.isEmpty() ? first : first + (first.endsWith(":") ? " " : ": ") + exception;
    }

    /** Empty if the record has none. */
    public static String ofException(LogRow row) {
        return ofException(row, row.message());
    }

    private static String ofException(LogRow row, String message) {
        String exception = LoggedExceptions.of(row, message);
        return exception.isEmpty() ? "" : new LogPatterns(Escape.truncate(exception, 2 * LENGTH_MAX)).read();
    }

    /** The message's first line, with an asterisk for each word that has a digit or names a day or month, and for the values of logfmt and JSON. */
    public static String of(String body) {
        return new LogPatterns(Templates.withoutHeader(body)
                        .stripLeading()
                        .lines()
                        .findFirst()
                        .orElse(""))
                .read();
    }

    /** A short name for a pattern, which fits in a URL. Each level, such as INFO, has four severity numbers. */
    public static String idOf(int severity, String pattern) {
        return UUID.nameUUIDFromBytes(((severity + 3) / 4 + ":" + pattern).getBytes(UTF_8))
                .toString()
                .substring(0, 18);
    }

    private String read() {
        while (position < line.length()) {
            if (!Character.isLetterOrDigit(line.charAt(position))) {
                appendPunctuation(line.charAt(position++));
            } else if (words == WORDS_MAX) {
                pattern.append('…');
                break;
            } else {
                readWord();
            }
        }
        return Escape.truncate(pattern.toString().stripTrailing(), LENGTH_MAX);
    }

    private void appendPunctuation(char c) {
        if (!Character.isWhitespace(c)) {
            pattern.append(c);
        } else if (!pattern.isEmpty() && pattern.charAt(pattern.length() - 1) != ' ') {
            pattern.append(' ');
        }
    }

    private void readWord() {
        int start = position;
        boolean unspaced = isUnspaced(line.charAt(start));
        boolean hasDigit = false;
        while (position < line.length()
                && Templates.isWordPart(line.charAt(position))
                && isUnspaced(line.charAt(position)) == unspaced) {
            hasDigit |= Character.isDigit(line.charAt(position++));
        }
        String word = line.substring(start, position);
        String separator = line.startsWith("=", position) ? "=" : isJsonKey(start) ? "\":" : "";
        if (hasDigit || Templates.isCalendarName(word)) {
            appendVariable();
        } else {
            pattern.append(word);
            // In these scripts, a mark or a digit may split one word.
            words += separator.isEmpty() && !unspaced ? 1 : 0;
        }
        pattern.append(separator);
        position += separator.length();
        if (!separator.isEmpty()
                && !MESSAGE_KEYS.contains(
                        word.substring(word.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT))) {
            maskValue(separator.length() > 1);
        }
    }

    /** A quoted name before a colon is also common in plain messages, so a key must follow a brace or a comma. */
    private boolean isJsonKey(int start) {
        if (!line.startsWith("\":", position)) {
            return false;
        }
        int before = line.lastIndexOf('"', start) - 1;
        while (before >= 0 && line.charAt(before) == ' ') {
            before--;
        }
        return before >= 0 && "{,".indexOf(line.charAt(before)) >= 0;
    }

    /** Variables with only punctuation between them become one, so that the length of a list does not matter. */
    private void appendVariable() {
        int end = pattern.length();
        while (end > 0 && " ,:/-".indexOf(pattern.charAt(end - 1)) >= 0) {
            end--;
        }
        if (end > 0 && pattern.charAt(end - 1) == '*') {
            pattern.setLength(end);
        } else {
            pattern.append('*');
        }
    }

    /** Objects and arrays are left to the main loop, which finds their keys. */
    private void maskValue(boolean isJson) {
        while (isJson && line.startsWith(" ", position)) {
            pattern.append(line.charAt(position++));
        }
        int start = position;
        if (line.startsWith("\"", position)) {
            do {
                position += line.charAt(position) == '\\' ? 2 : 1;
            } while (position < line.length() && line.charAt(position) != '"');
            position++;
        } else if (position < line.length() && "{[".indexOf(line.charAt(position)) < 0) {
            while (position < line.length() && VALUE_ENDS.indexOf(line.charAt(position)) < 0) {
                position++;
            }
        }
        if (position > start) {
            pattern.append('*');
        }
    }

    /** Thai, Lao, Tibetan, Myanmar, Khmer, Chinese and Japanese put no spaces around a number. */
    private static boolean isUnspaced(char c) {
        return ((c >= 0x0E00 && c <= 0x109F) || (c >= 0x1780 && c <= 0x17FF) || c >= Templates.FIRST_UNSPACED)
                && !Character.isDigit(c);
    }
}
