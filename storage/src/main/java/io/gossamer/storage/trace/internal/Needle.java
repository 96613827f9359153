package io.gossamer.storage.trace.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Locale;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** Text that a record must contain, prepared for word filters and for searching stored bytes. It may also find text that does not match. Immutable. */
public final class Needle {
    /** Bounds the work at each position. */
    private static final int BYTES_MAX = 64;

    /** Where there are two things to look for, neither is sought much further than the other is found. */
    private static final int WINDOW_BYTES = 2_048;

    private static final Pattern WORD = Pattern.compile("\\w++");

    private final Literal literal;
    private final boolean hasFolds;
    private final long[] words;
    private final List<CaseFolds.Word> foldedWords;
    private final boolean inLine;
    private final boolean fitsScalar;
    private final boolean spansFields;

    /**
     * Prepares a text.
     *
     * @param startsWord whether no part of a word can come directly before the text
     * @param endsWord whether none can follow it
     */
    public Needle(String text, boolean ignoreCase, boolean startsWord, boolean endsWord) {
        this(text, ignoreCase, startsWord, endsWord, false);
    }

    private Needle(String text, boolean ignoreCase, boolean startsWord, boolean endsWord, boolean inLine) {
        this.inLine = inLine;
        String stable = longestStablePart(text, ignoreCase);
        literal = Literal.ofPrefix(stable, BYTES_MAX, ignoreCase);
        boolean folds = inLine && ignoreCase;
        hasFolds = folds && stable.chars().anyMatch(CaseFolds::hasFold);
        String whole = wholeWords(text, startsWord, endsWord);
        words = hashes(folds ? "" : whole);
        foldedWords = folds
                ? WORD.matcher(whole)
                        .results()
                        .map(word -> new CaseFolds.Word(word.group()))
                        .toList()
                : List.of();
        fitsScalar = stable.chars().allMatch(c -> "0123456789.-eE".indexOf(c) >= 0)
                || "true false nan -infinity".contains(stable.toLowerCase(Locale.ROOT));
        spansFields = stable.chars().anyMatch(c -> "= \"\\".indexOf(c) >= 0);
    }

    /**
     * As the constructor, for a text that counts only in a record's line. Where origins {@link FollowedLines#lackLines}, fields count too.
     * It ignores case as a regular expression does, with the {@link CaseFolds}.
     */
    public static Needle inLine(String text, boolean ignoreCase, boolean startsWord, boolean endsWord) {
        return new Needle(ignoreCase ? CaseFolds.toAscii(text) : text, ignoreCase, startsWord, endsWord, true);
    }

    /** The longest part whose bytes are the same in every match, apart from the case of ASCII letters. */
    private static String longestStablePart(String text, boolean ignoreCase) {
        String longest = "";
        for (int start = 0, end = 0; end <= text.length(); end++) {
            if (end == text.length() || !isStable(text.charAt(end), ignoreCase)) {
                longest = end - start > longest.length() ? text.substring(start, end) : longest;
                start = end + 1;
            }
        }
        return longest;
    }

    private static boolean isStable(char c, boolean ignoreCase) {
        return c < 128 || (ignoreCase ? Character.getType(c) == Character.OTHER_LETTER : !Character.isSurrogate(c));
    }

    private static String wholeWords(String text, boolean startsWord, boolean endsWord) {
        int from = 0;
        int to = text.length();
        while (!startsWord && from < to && LogText.isWordPart(text.charAt(from))) {
            from++;
        }
        while (!endsWord && from < to && LogText.isWordPart(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    private static long[] hashes(String words) {
        byte[] inner = words.getBytes(UTF_8);
        LongStream.Builder hashes = LongStream.builder();
        LogText.hashWords(inner, 0, inner.length, hashes);
        return hashes.build().toArray();
    }

    /** Zero if it rules out no bytes. */
    public int length() {
        return literal.length();
    }

    public boolean isInLine() {
        return inLine;
    }

    public boolean hasWords() {
        return words.length > 0 || !foldedWords.isEmpty();
    }

    public boolean allWordsMatch(LongPredicate test) {
        for (long word : words) {
            if (!test.test(word)) {
                return false;
            }
        }
        for (CaseFolds.Word word : foldedWords) {
            if (!word.matches(test)) {
                return false;
            }
        }
        return true;
    }

    /** Whether it could be part of a printed number or boolean. */
    public boolean fitsScalar() {
        return fitsScalar;
    }

    /** Whether it has a character with which {@link LogText#line} joins fields. */
    public boolean spansFields() {
        return spansFields;
    }

    /** A position in the first possible occurrence, or {@code to}. */
    public int find(byte[] bytes, int from, int to) {
        if (hasFolds) {
            return findWithFolds(bytes, from, to);
        }
        int found = literal.find(bytes, from, to);
        return found < 0 ? to : found;
    }

    /** The other forms of k and s are so rare that each counts as an occurrence. */
    private int findWithFolds(byte[] bytes, int from, int to) {
        for (int start = from; start < to; start += WINDOW_BYTES) {
            int end = Math.min(to, start + WINDOW_BYTES);
            int plain = literal.find(bytes, start, Math.min(to, end + literal.length() - 1));
            int found = CaseFolds.find(bytes, start, plain < 0 ? end : plain);
            if (found < end) {
                return found;
            }
        }
        return to;
    }
}
