package io.gossamer.control;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Finds the quotations in a sentence. A quoted log line may have quotation marks of its own, and any text may have been cut short. */
@NullMarked
final class QuotedTexts {
    /** An alert about a crash ends so, and has the lines before that one as its evidence, without quotation marks. */
    static final String LAST_LINE = "last line: \"";

    private static final Pattern END_OF_LAST_LINE = Pattern.compile("\"(?:$|[;.] |\\.$)");

    /** A mark after which the sentence can go on. */
    private static final Pattern CLOSING = Pattern.compile("\"(?:$|(?<![= ]\")\\s|[,;.:)]++(?:\\s|$))");

    private QuotedTexts() {}

    static List<String> in(String sentence) {
        List<String> found = new ArrayList<>();
        replace(sentence, quotation -> {
            found.add(quotation);
            return quotation;
        });
        return found;
    }

    static String replace(String sentence, UnaryOperator<String> replacer) {
        StringBuilder result = new StringBuilder();
        int end = 0;
        for (int mark = sentence.indexOf('"'); mark >= 0; mark = sentence.indexOf('"', end + 1)) {
            result.append(sentence, end, mark + 1);
            end = endOfQuotation(sentence, mark + 1);
            result.append(replacer.apply(sentence.substring(mark + 1, end)));
        }
        return result.append(sentence, end, sentence.length()).toString();
    }

    /** The first closing mark outside a pair of inner marks, or else the last closing mark, or else the end. */
    private static int endOfQuotation(String sentence, int start) {
        if (sentence.startsWith(LAST_LINE, start - LAST_LINE.length())) {
            Matcher end = END_OF_LAST_LINE.matcher(sentence);
            return end.find(start) ? end.start() : sentence.length();
        }
        boolean ofLabel = sentence.startsWith("=", start - 2) || sentence.startsWith("~", start - 2);
        Matcher closing = CLOSING.matcher(sentence).useTransparentBounds(true);
        int fallback = sentence.length();
        boolean inPair = false;
        for (int mark = sentence.indexOf('"', start); mark >= 0; mark = sentence.indexOf('"', mark + 1)) {
            if (ofLabel || closing.region(mark, sentence.length()).lookingAt()) {
                if (!inPair || sentence.charAt(mark - 1) == '…') {
                    return mark;
                }
                fallback = mark;
            }
            inPair = !inPair;
        }
        return sentence.endsWith("…") ? sentence.length() : fallback;
    }
}
