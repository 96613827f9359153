package io.gossamer.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Fits a program's words into a message. A quotation starts at the message, keeps its reason, and is cut only between words. */
@NullMarked
public final class Quotation {
    private static final String GAP = " …";

    /** A shorter text has no room for both a beginning and a reason. */
    private static final int SPLIT_LENGTH_MIN = 24;

    private static final int PATH_LENGTH_MIN = 8;

    /** Times, process ids, places in the code, bracketed levels and loggers, and the ids of requests and connections, in any order. */
    private static final Pattern HEADER = Pattern.compile("^(?:(?:"
            + String.join(
                    "|",
                    "\\d{1,10}:[MCSX] \\d\\d? \\w{3} \\d{4} [\\d:.]{8,12} [#*.-]",
                    "\\[?(?:\\d{4}[-/]\\d\\d[-/]\\d\\d|\\d\\d-\\w{3}-\\d{4})[T ] ?\\d[\\d:.,]{6,17}(?:Z| ?[+-][\\d:]{4,5}| UTC)?]?:?(?: \\d{1,10}(?= \\[))?",
                    "\\d\\d:\\d\\d:\\d\\d(?:[.,]\\d{1,9})?",
                    "1\\d{9}(?:\\.\\d{1,9})?:",
                    "(?:: )?\\([\\w-]{1,40}\\.c\\.\\d{1,5}\\)",
                    "-",
                    "Worker (?:[\\w.-]{1,64}: job [\\p{XDigit}-]{36}:?|\\p{XDigit}{32}:)",
                    "\\[[\\w:.-]{1,24}]",
                    "\\[(?:pid|client) [^]]{1,60}]",
                    "\\d{1,10}#\\d{1,10}:(?: \\*\\d{1,20})?",
                    "(?:WARNING )?[CS]-0x\\p{XDigit}{1,16}:",
                    "\\[?(?=[a-fA-F-]*+\\d)[\\p{XDigit}-]{16,64}]?:?")
            + ")\\s++){1,8}(?=\\S)");

    /** What follows the last colon of a wrapped error, as opposed to the last field of an object that it prints. */
    private static final Pattern REASON =
            Pattern.compile("(?!unknown error)(?:\\d{3} |\\p{L}[\\p{L}'-]*+ \\S|[\\p{L}_]{8})");

    private static final Pattern FIRST_CLAUSE = Pattern.compile("((?:[^\"\\s]++ ){2}[^\"]*?)[:;] ");

    private Quotation() {}

    /** A log line without what precedes its message. */
    public static String withoutHeader(String line) {
        return HEADER.matcher(line).replaceFirst("");
    }

    /** At most {@code lengthMax} characters. A wrapped error gives its reason last, so words from the middle go. */
    public static String shorten(String message, int lengthMax) {
        int reason = message.lastIndexOf(": ") + 2;
        return reason > 1
                        && message.length() - reason <= lengthMax * 2 / 3
                        && REASON.matcher(message)
                                .region(reason, message.length())
                                .lookingAt()
                ? keeping(message, reason, message.length(), lengthMax)
                : cut(message, lengthMax);
    }

    /** The same for a message whose reason is known to lie between these two positions. */
    public static String keeping(String message, int reasonStart, int reasonEnd, int lengthMax) {
        if (message.length() <= lengthMax || lengthMax < SPLIT_LENGTH_MIN || reasonEnd <= lengthMax - GAP.length()) {
            return cut(message, lengthMax);
        }
        String head = message.lastIndexOf(' ', lengthMax / 3) > 0
                ? message.substring(0, message.lastIndexOf(' ', lengthMax / 3)).replaceFirst(" …$", "") + GAP
                : "…";
        int room = lengthMax - head.length() - 1;
        int end = Math.min(message.length(), reasonEnd + lengthMax / 8);
        int filling = message.indexOf(' ', end - room + (end < message.length() ? GAP.length() : 0) - 1) + 1;
        int reason = message.lastIndexOf(' ', reasonStart) + 1;
        int start = filling > 0 ? Math.min(filling, reason) : reason;
        return start <= head.length() ? cut(message, lengthMax) : head + " " + cut(message.substring(start), room);
    }

    /** The first words that fit, and an ellipsis. A path is cut after a directory, and a word only if it takes most of the room. */
    public static String cut(String text, int lengthMax) {
        if (text.length() <= lengthMax) {
            return text;
        }
        int end = text.lastIndexOf(' ', lengthMax - GAP.length());
        int directory = text.lastIndexOf('/', lengthMax - GAP.length());
        if (directory > end + PATH_LENGTH_MIN) {
            return text.substring(0, directory + 1) + "…";
        }
        if (end < lengthMax / 4 || end <= 0) {
            return Escape.truncate(text, lengthMax);
        }
        String kept = text.substring(0, end).stripTrailing();
        return kept.endsWith("…") ? kept : kept + GAP;
    }

    /** A sentence up to its first colon or semicolon, if that follows three words and no quotation mark. Otherwise all of it. */
    public static String firstClause(String sentence) {
        Matcher clause = FIRST_CLAUSE.matcher(sentence);
        return clause.lookingAt() ? clause.group(1) : sentence;
    }
}
