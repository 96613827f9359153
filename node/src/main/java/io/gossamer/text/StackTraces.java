package io.gossamer.text;

import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Finds the exception in a log record of several lines. It says why something failed, where the first line says only what. */
@NullMarked
public final class StackTraces {
    private static final String PYTHON_START = "Traceback (most recent call last):";

    /** Before an exception: Java's word for a cause, a request's id, or the margin of Python's exception groups. */
    private static final Pattern PREFIX = Pattern.compile("^(?:Caused by: |\\[[\\w-]{1,40}] | ++\\| )");

    private static final Pattern EXCEPTION = Pattern.compile(
            "[\\w.$:\\\\]{0,120}(?:(?:Exception|Error|(?:::|[a-z]\\.)[A-Z]\\w+)(?:: | \\(| \\[\\w++]: )|\\w(?:Exception|Error)$)");

    /** After Python's frames, a class may have any name. */
    private static final Pattern PYTHON_EXCEPTION = Pattern.compile("[\\w.<>]{1,200}+(?:: |$)");

    private StackTraces() {}

    /** The index of the last exception after the first line. In Java that is the root cause, and in Python the one that was not caught. */
    public static OptionalInt lastException(List<String> lines) {
        boolean python = lines.stream().anyMatch(line -> line.endsWith(PYTHON_START));
        for (int i = lines.size() - 1; i > 0; i--) {
            String line = withoutPrefix(lines.get(i));
            if (EXCEPTION.matcher(line).lookingAt()
                    || (python
                            && lines.get(i - 1).startsWith("  ")
                            && PYTHON_EXCEPTION.matcher(line).lookingAt())) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    public static String withoutPrefix(String exception) {
        Matcher prefix = PREFIX.matcher(exception);
        return prefix.lookingAt() ? exception.substring(prefix.end()) : exception;
    }

    /** A record's first line and its exception, or all of it if it has none. */
    public static String summary(String record) {
        String exception = exceptionOf(record);
        return exception.isEmpty() ? record : record.lines().findFirst().orElse("") + ": " + exception;
    }

    /** The last exception below a record's first line, or an empty string. */
    public static String exceptionOf(String record) {
        if (record.indexOf('\n') < 0) {
            return "";
        }
        List<String> lines = record.lines().filter(line -> !line.isBlank()).toList();
        OptionalInt last = lastException(lines);
        return last.isEmpty() ? "" : withoutPrefix(lines.get(last.getAsInt()));
    }
}
