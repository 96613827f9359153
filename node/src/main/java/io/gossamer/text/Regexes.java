package io.gossamer.text;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;

/** Compiles the RE2 expressions of queries, within a size limit. A dot also matches a line break. */
public final class Regexes {
    /** RE2/J expands counted repeats without a limit of its own. */
    private static final int EXPANDED_MAX = 4_096;

    /** Of all alternatives together, so that a dashboard's variable can list many hosts. Compiling recurses over their number. */
    private static final int LENGTH_MAX = 32_768;

    private static final int ALTERNATIVES_MAX = 1_000;
    private static final int NESTING_MAX = 32;
    private static final java.util.regex.Pattern TOKEN = java.util.regex.Pattern.compile(
            "\\(\\?[a-zA-Z-]*+\\)|\\\\Q.*?(?:\\\\E|\\z)|\\\\[pPx]\\{[^}]*+}|\\\\.|\\[\\^?+]?+(?:\\[:\\^?\\w+:]|\\\\.|[^]])*+]|\\{(?:\\d++,)?(\\d{1,9}),?}|.",
            java.util.regex.Pattern.DOTALL);

    private Regexes() {}

    /** Throws {@link IllegalArgumentException} with a message for the user. */
    public static Pattern compile(String text) {
        checkSize(text);
        try {
            return Pattern.compile(text, Pattern.DOTALL);
        } catch (PatternSyntaxException wrong) {
            throw new IllegalArgumentException("invalid regular expression: " + wrong.getDescription(), wrong);
        }
    }

    private static void checkSize(String text) {
        Deque<Long> groupStarts = new ArrayDeque<>();
        long size = 0;
        long lastStart = 0;
        int alternatives = 0;
        long listed = 0;
        long plain = 0;
        for (Matcher token = TOKEN.matcher(text); token.find(); ) {
            String repeats = token.group(1);
            // Alternatives that are plain text count only towards the length.
            if (token.group().equals("|") && ++alternatives <= ALTERNATIVES_MAX && plain <= 256) {
                listed += plain + 1;
            }
            plain = repeats != null || "|()*+?".contains(token.group()) ? 0 : plain + 1;
            if (repeats != null) {
                size += (size - lastStart) * Math.max(0, Long.parseLong(repeats) - 1);
            } else if (token.group().startsWith("(?") || token.group().equals("\\Q\\E")) {
                // Flags and empty quotes are no operand: a repeat after them applies to what came before.
                continue;
            } else if (token.group().equals("(")) {
                groupStarts.push(size);
            } else if (token.group().equals(")") && !groupStarts.isEmpty()) {
                lastStart = groupStarts.pop();
            } else {
                lastStart = size;
                size += token.group().startsWith("\\Q") ? token.group().length() : 1;
            }
            if (size - listed > EXPANDED_MAX || size > LENGTH_MAX || groupStarts.size() > NESTING_MAX) {
                throw new IllegalArgumentException(
                        "the regular expression is too large: it may expand to " + EXPANDED_MAX + " characters, list "
                                + ALTERNATIVES_MAX + " values and nest " + NESTING_MAX + " groups");
            }
        }
    }
}
