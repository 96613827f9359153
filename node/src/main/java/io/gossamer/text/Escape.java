package io.gossamer.text;

import java.util.Locale;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/** Makes foreign text inert in one output format. Store text as it came and escape it once, where it is written. */
public final class Escape {
    private static final Pattern FORMULA = Pattern.compile("[\\t\\r]|\\s*[-=+@＝＋－＠]");
    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d+(\\.\\d*)?([eE][-+]?\\d+)?|Infinity)|-");

    private Escape() {}

    /** For a terminal, log or header: control characters and line breaks become visible escapes. Idempotent. */
    public static String line(String text) {
        return replaceUnsafe(text, Escape::visible);
    }

    /** Like {@link #line}, but keeps line feeds and tabs. */
    public static String lines(String text) {
        return replaceUnsafe(
                text.replace("\r\n", "\n"), c -> c == '\n' || c == '\t' ? Character.toString(c) : visible(c));
    }

    /** For serialized JSON: escapes the controls that JSON allows but a terminal acts on. The parsed value is unchanged. */
    public static String jsonDocument(String json) {
        return replaceUnsafe(json, c -> c < ' ' ? Character.toString(c) : unicode(c));
    }

    /** One RFC 4180 field. Text that a spreadsheet would evaluate gets a leading apostrophe; numbers do not. */
    public static String csv(String text) {
        String field =
                replaceUnsafe(text, c -> c == '\n' || c == '\r' || c == '\t' ? Character.toString(c) : visible(c));
        if (FORMULA.matcher(field).lookingAt() && !NUMBER.matcher(field).matches()) {
            field = "'" + field;
        }
        boolean plain = field.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r' || c == '\t');
        return plain ? field : '"' + field.replace("\"", "\"\"") + '"';
    }

    /** For HTML or XML content and quoted attribute values. */
    public static String html(String text) {
        return slack(text).replace("\"", "&quot;").replace("'", "&#39;");
    }

    /** For Slack's mrkdwn, where angle brackets make links and mentions. */
    public static String slack(String text) {
        return lines(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    /** For inline Markdown, including table cells. */
    public static String markdown(String text) {
        return line(text).replaceAll("[\\\\`*_\\[\\]<>|~#&]", "\\\\$0");
    }

    /** One word of a POSIX shell command. */
    public static String shell(String text) {
        return text.matches("[A-Za-z0-9_@%+=:,./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** At most {@code lengthMax} UTF-16 units, ending in an ellipsis if cut, and never half a surrogate pair. */
    public static String truncate(String text, int lengthMax) {
        if (text.length() <= lengthMax) {
            return text;
        }
        if (lengthMax < 1) {
            return "";
        }
        int end = lengthMax - 1;
        return text.substring(0, end > 0 && Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end) + "…";
    }

    private static String replaceUnsafe(String text, IntFunction<String> replacement) {
        if (text.codePoints().noneMatch(Escape::isUnsafe)) {
            return text;
        }
        StringBuilder out = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (isUnsafe(c)) {
                out.append(replacement.apply(c));
            } else {
                out.appendCodePoint(c);
            }
        });
        return out.toString();
    }

    /** Controls, Unicode line separators, bidirectional overrides and unpaired surrogates. */
    private static boolean isUnsafe(int c) {
        return Character.isISOControl(c)
                || (c >= 0x2028 && c <= 0x202e)
                || (c >= 0x2066 && c <= 0x2069)
                || (c >= 0xd800 && c <= 0xdfff);
    }

    private static String visible(int c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> c <= 0xff ? String.format(Locale.ROOT, "\\x%02x", c) : unicode(c);
        };
    }

    private static String unicode(int c) {
        return String.format(Locale.ROOT, "\\u%04x", c);
    }
}
