package io.gossamer.calls.protocol;

import io.gossamer.text.CredentialMasker;
import java.util.Set;

/**
 * Gives a server's error message if it has one of the {@linkplain ErrorForms known forms}. The text is built from the form, so that what a
 * client or a procedure has put into the message cannot get out.
 */
final class ErrorText {
    static final int LENGTH_MAX = 200;

    private static final String OMITTED = "…";
    private static final int NAME_LENGTH_MAX = 64;
    private static final int NUMBER_LENGTH_MAX = 6;

    private static final Set<String> SYSTEM_ERRORS = Set.of(
            "No space left on device",
            "Disk quota exceeded",
            "File too large",
            "Read-only file system",
            "Input/output error",
            "Permission denied",
            "Operation not permitted",
            "No such file or directory",
            "Too many open files",
            "Too many open files in system",
            "Cannot allocate memory",
            "Resource temporarily unavailable",
            "Connection refused",
            "Connection reset by peer",
            "Connection timed out");

    private ErrorText() {}

    /** The message between two offsets, or empty. Its end may lie beyond what is captured. */
    static String of(Segment data, int from, int to) {
        return of(data.text(from, to), to >= data.captured() && !data.isWhole());
    }

    /** @param cut whether the message goes on */
    static String of(String message, boolean cut) {
        String best = "";
        for (String form : ErrorForms.ALL) {
            String text = fill(form, message, cut);
            best = text.length() > best.length() ? text : best;
        }
        return best.length() <= LENGTH_MAX ? best : best.substring(0, LENGTH_MAX - 1) + OMITTED;
    }

    /** Empty unless the message begins with the form. */
    private static String fill(String form, String message, boolean cut) {
        int open = literalEnd(form, 0);
        if (!message.regionMatches(0, form, 0, open)) {
            return "";
        }
        StringBuilder text = new StringBuilder().append(form, 0, open);
        for (int at = open; open < form.length(); ) {
            int close = form.indexOf('}', open);
            String kind = form.substring(open + 1, close);
            open = literalEnd(form, close);
            String literal = form.substring(close + 1, open);
            // Servers do not escape what they repeat, so a value reaches to the last text that could end it.
            int end = literal.isEmpty()
                    ? message.length()
                    : kind.isEmpty() ? message.lastIndexOf(literal) : message.indexOf(literal, at);
            if (cut && (kind.isEmpty() || end < at || end == message.length())) {
                // Only the whole form shows that its names are the server's.
                return form.startsWith("{") ? "" : form.substring(0, literalEnd(form, 0)) + OMITTED;
            }
            if (end < at) {
                return "";
            }
            String value = message.substring(at, end);
            text.append(isKept(kind, value) ? value : OMITTED).append(literal);
            at = end + literal.length();
        }
        return text.toString();
    }

    private static int literalEnd(String form, int from) {
        int open = form.indexOf('{', from);
        return open < 0 ? form.length() : open;
    }

    private static boolean isKept(String kind, String value) {
        return switch (kind) {
            case "name" -> isName(value) && CredentialMasker.mask(value).equals(value);
            case "words" -> Vocabulary.knows(value);
            case "number" -> value.length() <= NUMBER_LENGTH_MAX && consistsOf(value, "0123456789");
            case "status" -> value.length() <= 7 && value.indexOf('.') == 1 && consistsOf(value, "0123456789.");
            case "errno" -> SYSTEM_ERRORS.contains(value);
            default -> false;
        };
    }

    private static boolean isName(String value) {
        return value.length() <= NAME_LENGTH_MAX
                && value.chars().allMatch(c -> Character.isLetterOrDigit(c) || "_-.$/#".indexOf(c) >= 0);
    }

    private static boolean consistsOf(String value, String characters) {
        return value.chars().allMatch(c -> characters.indexOf(c) >= 0);
    }
}
