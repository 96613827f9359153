package io.gossamer.calls.protocol;

import io.gossamer.text.CredentialMasker;
import io.gossamer.text.VisitorText;
import java.util.Locale;
import java.util.Set;

/**
 * Removes the values from a server's error message. Servers do not escape the quotation marks in what they repeat, so a value is taken to
 * reach to the last mark that could end it.
 */
final class ErrorText {
    static final int LENGTH_MAX = 200;

    private static final String OMITTED = "…";
    private static final int NAME_LENGTH_MAX = 64;
    private static final int WORD_LENGTH_MAX = 32;

    /** A quoted name is kept after one of these words. */
    private static final Set<String> NAME_KINDS = Set.of(
            "table",
            "relation",
            "column",
            "field",
            "constraint",
            "key",
            "index",
            "view",
            "sequence",
            "schema",
            "database",
            "user",
            "role",
            "function",
            "trigger",
            "type",
            "host",
            "file",
            "references");

    private ErrorText() {}

    /** The message between two offsets. Its end may lie beyond what is captured. */
    static String of(Segment data, int from, int to) {
        return mask(data.text(from, to), to >= data.captured() && !data.isWhole());
    }

    /** @param cut whether the message goes on */
    static String mask(String message, boolean cut) {
        // Other languages have other quotation marks, and further lines hold details.
        int plain = 0;
        while (plain < message.length() && message.charAt(plain) >= ' ' && message.charAt(plain) <= '~') {
            plain++;
        }
        String text = withoutValues(message.substring(0, plain), cut || plain < message.length());
        text = VisitorText.removeSentencesFrom(CredentialMasker.mask(text)).strip();
        return text.length() <= LENGTH_MAX ? text : text.substring(0, LENGTH_MAX - 1) + OMITTED;
    }

    private static String withoutValues(String text, boolean cut) {
        StringBuilder kept = new StringBuilder();
        int nameEnd = -2;
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at);
            int end = at + 1;
            if (isQuote(c)) {
                int close = text.indexOf(c, end);
                // The second part of 'user'@'host' or `shop`.`orders`
                boolean qualifies = nameEnd == at - 1 && (text.charAt(nameEnd) == '@' || text.charAt(nameEnd) == '.');
                if (isName(text, at, close) && (qualifies || followsKind(text, at))) {
                    end = close + 1;
                    nameEnd = end;
                    kept.append(text, at, end);
                } else {
                    end = cut ? text.length() : valueEnd(text, at);
                    kept.append(c).append(OMITTED).append(c);
                }
            } else if (c == '<' || c == '=' || c == '{') {
                end = cut || c != '<' || text.lastIndexOf('>') < at ? text.length() : text.lastIndexOf('>') + 1;
                kept.append(c).append(OMITTED).append(c == '<' ? ">" : "");
            } else if (isInWord(text, at) && nameEnd != at) {
                while (end < text.length() && isInWord(text, end)) {
                    end++;
                }
                String word = text.substring(at, end);
                kept.append(isPlain(word) && !(cut && end == text.length()) ? word : OMITTED);
            } else {
                kept.append(c);
            }
            at = end;
        }
        return kept.toString();
    }

    private static boolean isQuote(char c) {
        return c == '"' || c == '\'' || c == '`';
    }

    private static boolean isInWord(String text, int at) {
        char c = text.charAt(at);
        if (c == '\'') {
            return at > 0
                    && Character.isLetter(text.charAt(at - 1))
                    && (text.startsWith("t ", at + 1)
                            || text.startsWith("s ", at + 1)
                            || text.startsWith("re ", at + 1));
        }
        return " \"`<={()[],;:".indexOf(c) < 0;
    }

    /** A word, a small number or a status such as 5.1.1. */
    private static boolean isPlain(String word) {
        int digits = 0;
        int letters = 0;
        int innerCapitals = 0;
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            if (Character.isDigit(c)) {
                digits++;
            } else if (Character.isLetter(c)) {
                letters++;
                innerCapitals += i > 0 && Character.isUpperCase(c) && Character.isLowerCase(word.charAt(i - 1)) ? 1 : 0;
            } else if ("-_.'/!?>".indexOf(c) < 0) {
                return false;
            }
        }
        boolean status = word.length() <= 7 && word.indexOf('.') == 1 && word.lastIndexOf('.') == 3;
        return digits == 0
                ? word.length() <= WORD_LENGTH_MAX && innerCapitals <= 1
                : letters == 0 && (digits <= 3 || status);
    }

    private static boolean isName(String text, int open, int close) {
        if (close <= open + 1 || close - open > NAME_LENGTH_MAX) {
            return false;
        }
        for (int i = open + 1; i < close; i++) {
            if (!Character.isLetterOrDigit(text.charAt(i)) && "_-.$%/#".indexOf(text.charAt(i)) < 0) {
                return false;
            }
        }
        return close + 1 == text.length() || !Character.isLetterOrDigit(text.charAt(close + 1));
    }

    private static boolean followsKind(String text, int open) {
        return open >= 2
                && text.charAt(open - 1) == ' '
                && NAME_KINDS.contains(text.substring(text.lastIndexOf(' ', open - 2) + 1, open - 1)
                        .toLowerCase(Locale.ROOT));
    }

    /** After the last such mark, or the last one before a final name, as in "Duplicate entry 'x' for key 'y'". */
    private static int valueEnd(String text, int open) {
        char mark = text.charAt(open);
        int last = text.lastIndexOf(mark);
        int nameOpen = text.lastIndexOf(mark, last - 1);
        int before = text.lastIndexOf(mark, nameOpen - 1);
        if (before > open
                && (text.startsWith(" for key ", before + 1) || text.startsWith(" for column ", before + 1))
                && isName(text, nameOpen, last)
                && followsKind(text, nameOpen)) {
            return before + 1;
        }
        return last > open ? last + 1 : text.length();
    }
}
