package io.gossamer.logs.format;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Recognises the lines of a stack trace that look like ordinary text, by the lines before them. */
@NullMarked
final class TraceLines {
    /** An exception may be printed without frames, so its message cannot simply last until the first of them. */
    private static final int MESSAGE_LINES_MAX = 10;

    private static final Pattern PYTHON_EXCEPTION = Pattern.compile("[\\w.<>]++(?::|\\s*+$)");
    private static final Pattern JAVA_EXCEPTION = Pattern.compile(
            "(?:Caused by: |Exception in thread \"[^\"]*+\" )?[a-z]\\w*+\\.[\\w.$]{0,200}(?:Error|Exception):");

    private TraceLines() {}

    static boolean continues(List<ParsedLine> entry, ParsedLine next) {
        if (!next.hasNoHeader() || next.log.getSeverityNumberValue() != 0) {
            return false;
        }
        String previous = entry.get(entry.size() - 1).text;
        if (entry.stream().anyMatch(line -> line.text.contains("Traceback (most recent"))) {
            // Loguru marks the frame that caught the exception, and leaves a line empty after the last frame.
            String frame = previous.isBlank() ? entry.get(entry.size() - 2).text : previous;
            return next.text.startsWith("> File \"")
                    || (isIndented(frame) && PYTHON_EXCEPTION.matcher(next.text).lookingAt());
        }
        if (next.text.strip().equals("}") && isIndented(previous)) {
            // Node.js prints an error's properties after its frames.
            return entry.stream().anyMatch(line -> line.text.startsWith("    at "));
        }
        return isInJavaMessage(entry)
                || (entry.get(0).log.getSeverityNumberValue() >= Levels.ERROR
                        && previous.stripTrailing().endsWith(":"));
    }

    private static boolean isIndented(String line) {
        return line.startsWith(" ") || line.startsWith("\t");
    }

    private static boolean isInJavaMessage(List<ParsedLine> entry) {
        for (int index = entry.size() - 1; index >= Math.max(0, entry.size() - MESSAGE_LINES_MAX); index--) {
            String line = entry.get(index).text.stripLeading();
            if (line.startsWith("at ") || line.startsWith("... ")) {
                return false;
            }
            if (JAVA_EXCEPTION.matcher(line).lookingAt()) {
                return true;
            }
        }
        return false;
    }
}
