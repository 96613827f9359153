package io.gossamer.logs.format;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Any other line. It may begin with a time, and have a level near its start. */
final class TextFormat implements LogFormat {
    /** Further on, the name of a level is part of the message. */
    private static final int LEVEL_WITHIN = 100;
    /** The first line of a Java trace, and the last of a Python one. */
    private static final Pattern EXCEPTION = Pattern.compile(
            "(?:[\\w.$]{0,200}(?:\\wError|Exception)|[a-z][\\w.]{0,200}\\.(?:errors|exceptions|models)\\.[\\w.]++|KeyboardInterrupt|StopIteration)(?::|\\s*+$)");

    /** PHP's frames, and what Monolog and Laravel put around them. */
    private static final Pattern PHP_TRACE = Pattern.compile(
            "#\\d++ (?:\\{main}|\\[internal function]|\\S+\\(\\d++\\): )|\\[(?:stacktrace|previous exception)]|Stack trace:$|\"}[\\s\\[\\]]*+$");

    private static final Pattern GO_TRACE = Pattern.compile(
            "goroutine \\d++ .*]:$|created by \\S|\\[signal SIG|runtime stack:$|\\.\\.\\..* elided\\.\\.\\.$|[\\w.]\\S{0,300}\\([\\w ,.?{}]*+\\)$");

    /** As in {@code [E]}, or Tornado's {@code [E 260102 03:04:05 web:1]}. */
    private static final String INITIALS = "TDIWECF";

    private static final List<String> LEVELS = List.of("trace", "debug", "info", "warn", "error", "critical", "fatal");

    @Override
    public String name() {
        return "text";
    }

    @Override
    public ParsedLine parse(String text) {
        ParsedLine line = new ParsedLine(this, text);
        WrittenTime time = TimeParser.at(text, text.startsWith("[") ? 1 : 0);
        line.messageStart = time == null ? 0 : time.end() + (text.startsWith("]", time.end()) ? 1 : 0);
        Cursor in = new Cursor(text, findLevel(line, line.messageStart));
        if (time == null && in.at > 0 && in.at <= "[CRITICAL".length()) {
            while (in.hasMore() && " :[]".indexOf(in.peek()) >= 0) {
                in.at++;
            }
            time = TimeParser.at(text, in.at);
        }
        line.time = time;
        TraceIds.find(line, 0);
        return line;
    }

    /**
     * A level is a whole word in capitals, alone in brackets or between tabs, after {@code level=}, or first and before a colon. In brackets, its
     * initial is enough. Returns where it ends, or 0.
     */
    static int findLevel(ParsedLine line, int from) {
        String text = line.text;
        // .NET's name for an error is too common a word to count anywhere else.
        int first = text.startsWith(" ", from) ? from + 1 : from;
        if (text.startsWith("fail: ", first) && line.setLevel("error")) {
            return first + "fail".length();
        }
        int limit = Math.min(from + LEVEL_WITHIN, text.length());
        boolean inUrl = false;
        for (int start = from; start < limit; start++) {
            char before = start == 0 ? ' ' : text.charAt(start - 1);
            inUrl = before == '/' || before == '?' || (inUrl && " \t|]".indexOf(before) < 0);
            int end = start;
            while (end < text.length() && Character.isLetterOrDigit(text.charAt(end))) {
                end++;
            }
            if (!inUrl
                    && end - start >= 3
                    && end - start <= 11
                    && (standsAsLevel(text, start, end) || (start <= from + 1 && text.startsWith(": ", end)))
                    && line.setLevel(text.substring(start, end))) {
                return end;
            }
            if (end - start == 1 && before == '[' && isInitial(text, start)) {
                line.setLevel(LEVELS.get(INITIALS.indexOf(text.charAt(start))));
                return end;
            }
            start = end;
        }
        return 0;
    }

    private static boolean isInitial(String text, int at) {
        return INITIALS.indexOf(text.charAt(at)) >= 0
                && (at == 1
                        ? text.startsWith("] ", 2)
                                || (text.startsWith(" ", 2) && text.length() > 3 && Character.isDigit(text.charAt(3)))
                        : text.charAt(at - 2) == ' ' && text.startsWith("] ", at + 1));
    }

    private static boolean standsAsLevel(String text, int start, int end) {
        char before = start == 0 ? ' ' : text.charAt(start - 1);
        char after = end == text.length() ? ' ' : text.charAt(end);
        if (before == '=' || before == '"') {
            return Stream.of("level=", "level=\"", "level\":\"", "severity=")
                    .anyMatch(key -> text.startsWith(key, start - key.length()));
        }
        if (before == '\t' && after == '\t') {
            return true;
        }
        if (Character.isUpperCase(text.charAt(start + 1))) {
            return before != '_' && "_=.".indexOf(after) < 0 && (before == '-') == (after == '-');
        }
        if (before == '<') {
            return after == '>' && Character.isUpperCase(text.charAt(start)) && text.startsWith(" ", end + 1);
        }
        return before == '['
                && !text.startsWith("log", start)
                && text.substring(end, Math.min(text.length(), end + 8))
                        .stripLeading()
                        .startsWith("]");
    }

    /** Laravel's console puts two spaces before the date and time of each line. */
    static boolean isIndentedEntry(String line) {
        return line.startsWith("  ") && line.startsWith("-", 6) && TimeParser.at(line, 2) != null;
    }

    static boolean isPartOfTrace(String line) {
        if (line.isEmpty() || line.charAt(0) == ' ' || line.charAt(0) == '\t') {
            return true;
        }
        if ("#[S\"".indexOf(line.charAt(0)) >= 0
                && PHP_TRACE.matcher(line.stripTrailing()).lookingAt()) {
            return true;
        }
        return Character.isLetter(line.charAt(0))
                && (line.startsWith("Caused by: ")
                        || line.startsWith("Traceback (most recent")
                        || line.startsWith("During handling of the above exception")
                        || line.startsWith("The above exception was the direct cause")
                        || EXCEPTION.matcher(line).lookingAt());
    }

    /** Go's frames look like ordinary text, so they count only after a line that announces them. */
    static boolean isPartOfPanic(String first, String next) {
        return (first.contains("panic") || first.startsWith("fatal error: ") || first.startsWith("goroutine "))
                && GO_TRACE.matcher(next.stripTrailing()).lookingAt();
    }
}
