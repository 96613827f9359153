package io.gossamer.telemetry.query;

import io.gossamer.text.Escape;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes the variable parts of log lines and span names, so that those from one place in the code compare equal. */
public final class Templates {
    /** OTLP severity numbers. */
    public static final int WARNING = 13;

    public static final int ERROR = 17;

    /** Messages begin with fixed words and end with data. */
    private static final int WORDS_MAX = 12;

    private static final int BEGINNING_WORDS = 4;

    /** Words of a line's header, which would use up the template. */
    private static final Set<String> HEADER_WORDS = new HashSet<>(List.of(
            "trace",
            "debug",
            "info",
            "warn",
            "warning",
            "error",
            "level",
            "time",
            "timestamp",
            "ts",
            "msg",
            "message",
            "traceid",
            "trace_id",
            "spanid",
            "span_id"));

    private static final Set<String> CALENDAR_NAMES = Stream.concat(
                    Stream.of(DayOfWeek.values()).map(DayOfWeek::name),
                    Stream.of(Month.values()).map(Month::name))
            .map(name -> name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT))
            .flatMap(name -> Stream.of(name, name.substring(0, 3)))
            .collect(Collectors.toUnmodifiableSet());

    private static final int CHARACTERS_MAX = 600;

    /** A number, UUID or hash that is a whole path segment or word. */
    private static final Pattern ID_IN_NAME =
            Pattern.compile("(?<=[/ =:])(\\d+|(?=[a-fA-F-]*\\d)[0-9a-fA-F-]{8,})(?=$|[/ ?&])");

    /** A timestamp, level, thread, logger and trace context, as logging libraries put them before the message. */
    private static final Pattern HEADER = Pattern.compile(
            "(?i)^(?:[\\s|:-]|\\[?\\d[\\d:.,/TZ+-]{5,}\\]?|\\[?(?:trace|debug|info|warn|warning|error|fatal)\\b\\]?"
                    + "|(?:trace|span)_?id[:=] ?\\w+|\\w+(?:\\.[\\w\\[\\]]+){2,20}(?:[#:]\\d+)?(?=\\s)){0,40}");

    private static final Pattern LINE_NUMBER = Pattern.compile("[#:](\\d{1,5})\\b");
    private static final Pattern LITERAL = Pattern.compile("'[^']*'?|(?<![\\w$])\\d[\\w.]*");
    private static final Pattern COLUMNS = Pattern.compile("(?i)^(select ).{25,}? (from )");

    /** The keys of a structured line whose value is the message itself. */
    private static final List<String> MESSAGE_KEYS = List.of("msg=", "message=", "event=");

    /** Scripts from here on, such as Chinese and Japanese, put no spaces around a number. */
    public static final char FIRST_UNSPACED = 0x2E80;

    private static final Pattern COLOUR = Pattern.compile("\\e\\[[\\d;]{0,20}m");
    private static final String PLACE = "@";

    private Templates() {}

    /**
     * The severity and the first words of a line, without those that contain a digit or follow an equals sign. If the line names its
     * place in the source code, as in {@code Cart.java:42}, the template ends with that line number.
     */
    public static String ofLog(int severity, String text) {
        String line = withoutColours(text);
        StringBuilder template = new StringBuilder().append(severity).append(':');
        int end = Math.min(line.length(), CHARACTERS_MAX);
        int words = 0;
        int i = 0;
        String place = "";
        while (i < end && words < WORDS_MAX) {
            int start = i;
            boolean variable = start > 0 && line.charAt(start - 1) == '=' && !isMessage(line, start);
            boolean unspaced = line.charAt(start) >= FIRST_UNSPACED;
            for (; i < end && isWordPart(line.charAt(i)) && (line.charAt(i) >= FIRST_UNSPACED) == unspaced; i++) {
                variable |= Character.isDigit(line.charAt(i));
            }
            if (i == start) {
                i++;
            } else if (!variable && i - start > 1) {
                String word = line.substring(start, i);
                if (!HEADER_WORDS.contains(word.toLowerCase(Locale.ROOT)) && !isCalendarName(word)) {
                    template.append(word).append(' ');
                    words++;
                }
                if (words <= 2 && place.isEmpty() && word.indexOf('.') > 0) {
                    Matcher number = LINE_NUMBER.matcher(line).region(i, end);
                    place = number.lookingAt() ? PLACE + number.group(1) : "";
                }
            }
        }
        return template.append(place).toString();
    }

    private static boolean isMessage(String line, int valueStart) {
        return MESSAGE_KEYS.stream().anyMatch(key -> line.startsWith(key, valueStart - key.length()));
    }

    private static String withoutColours(String line) {
        return line.indexOf(0x1B) < 0
                ? line
                : COLOUR.matcher(Escape.truncate(line, 2 * CHARACTERS_MAX)).replaceAll("");
    }

    public static String withoutPlace(String template) {
        int place = template.indexOf(PLACE);
        return place < 0 ? template : template.substring(0, place);
    }

    public static String beginning(String template) {
        int end = 0;
        for (int word = 0; word < BEGINNING_WORDS && end < template.length(); word++) {
            int space = template.indexOf(' ', end);
            end = space < 0 ? template.length() : space + 1;
        }
        return template.substring(0, end);
    }

    /** Whether a word names a weekday or a month, and so varies as a number does. */
    public static boolean isCalendarName(String word) {
        return CALENDAR_NAMES.contains(word.endsWith(".") ? word.substring(0, word.length() - 1) : word);
    }

    public static boolean isWordPart(char c) {
        return Character.isLetterOrDigit(c) || c == '-' || c == '_' || c == '.';
    }

    /** The message of a formatted log line, for people to read. */
    public static String withoutHeader(String line) {
        String start = Escape.truncate(withoutColours(line), CHARACTERS_MAX);
        String message = HEADER.matcher(start).replaceFirst("");
        return message.isBlank() ? start : message;
    }

    public static String ofOperation(String name) {
        return ID_IN_NAME.matcher(Escape.truncate(name, 200)).replaceAll("{id}");
    }

    /** The beginning of a statement or path, without its literals and with a long list of columns shortened. */
    public static String ofStatement(String statement) {
        String plain =
                LITERAL.matcher(ofOperation(statement.replaceAll("\\s+", " "))).replaceAll("?");
        return Escape.truncate(COLUMNS.matcher(plain.strip()).replaceFirst("$1… $2"), 100);
    }
}
