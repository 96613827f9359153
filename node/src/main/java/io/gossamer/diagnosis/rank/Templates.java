package io.gossamer.diagnosis.rank;

import io.gossamer.text.Escape;
import java.util.regex.Pattern;

/** Removes the variable parts of log lines and span names, so that those from one place in the code compare equal. */
public final class Templates {
    /** OTLP severity numbers. */
    public static final int WARNING = 13;

    public static final int ERROR = 17;

    /** Messages begin with fixed words and end with data. */
    private static final int WORDS_MAX = 12;

    private static final int CHARACTERS_MAX = 600;

    /** A number, UUID or hash that is a whole path segment or word. */
    private static final Pattern ID_IN_NAME =
            Pattern.compile("(?<=[/ =:])(\\d+|(?=[a-fA-F-]*\\d)[0-9a-fA-F-]{8,})(?=$|[/ ?&])");

    /** A timestamp, level, thread, logger and trace context, as logging libraries put them before the message. */
    private static final Pattern HEADER = Pattern.compile(
            "(?i)^(?:[\\s|:-]|\\[?\\d[\\d:.,/TZ+-]{5,}\\]?|\\[?(?:trace|debug|info|warn|warning|error|fatal)\\b\\]?"
                    + "|(?:trace|span)_?id[:=] ?\\w+|\\w+(?:\\.\\w+){2,}(?:[#:]\\d+)?(?=\\s)){0,40}");

    private Templates() {}

    /** The first words of a line, without those that contain a digit or follow an equals sign. */
    public static String ofLog(String line) {
        StringBuilder template = new StringBuilder();
        int end = Math.min(line.length(), CHARACTERS_MAX);
        int words = 0;
        int i = 0;
        while (i < end && words < WORDS_MAX) {
            int start = i;
            boolean variable = start > 0 && line.charAt(start - 1) == '=';
            for (; i < end && isWordPart(line.charAt(i)); i++) {
                variable |= Character.isDigit(line.charAt(i));
            }
            if (i == start) {
                i++;
            } else if (!variable && i - start > 1) {
                template.append(line, start, i).append(' ');
                words++;
            }
        }
        return template.toString();
    }

    private static boolean isWordPart(char c) {
        return Character.isLetterOrDigit(c) || c == '-' || c == '_' || c == '.';
    }

    /** The message of a formatted log line, for people to read. */
    public static String withoutHeader(String line) {
        String start = Escape.truncate(line, CHARACTERS_MAX);
        String message = HEADER.matcher(start).replaceFirst("");
        return message.isBlank() ? start : message;
    }

    public static String ofOperation(String name) {
        return ID_IN_NAME.matcher(Escape.truncate(name, 200)).replaceAll("{id}");
    }
}
