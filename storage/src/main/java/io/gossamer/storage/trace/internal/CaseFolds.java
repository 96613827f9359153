package io.gossamer.storage.trace.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.wire.internal.ByteSink;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/** The only two characters outside ASCII that Unicode folds to ASCII letters: the Kelvin sign to k, and the long s to s. */
final class CaseFolds {
    private static final char KELVIN = 0x212a;
    private static final char LONG_S = 0x17f;
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private CaseFolds() {}

    static String toAscii(String text) {
        return text.replace(KELVIN, 'k').replace(LONG_S, 's');
    }

    /** Whether an ASCII character has such a form. */
    static boolean hasFold(int c) {
        return "kKsS".indexOf(c) >= 0;
    }

    /** The position of the last byte of the first such character that ends in a range, or {@code to}. */
    static int find(byte[] bytes, int from, int to) {
        int at = from;
        for (; at <= to - 2 * Long.BYTES; at += 2 * Long.BYTES) {
            long one = (long) ByteSink.LONGS.get(bytes, at);
            long other = (long) ByteSink.LONGS.get(bytes, at + Long.BYTES);
            if (((one | other) & HIGH_BITS) != 0 && (lastBytes(one) | lastBytes(other)) != 0) {
                int found = findByByte(bytes, at, at + 2 * Long.BYTES);
                if (found < at + 2 * Long.BYTES) {
                    return found;
                }
            }
        }
        return findByByte(bytes, at, to);
    }

    /** Not zero if one of eight bytes can end such a character. */
    private static long lastBytes(long word) {
        long kelvin = word ^ 0xaaaaaaaaaaaaaaaaL;
        long longS = word ^ 0xbfbfbfbfbfbfbfbfL;
        return (((kelvin - ONES) & ~kelvin) | ((longS - ONES) & ~longS)) & HIGH_BITS;
    }

    private static int findByByte(byte[] bytes, int from, int to) {
        for (int at = Math.max(1, from); at < to; at++) {
            if ((bytes[at] == (byte) 0xbf && bytes[at - 1] == (byte) 0xc5)
                    || (bytes[at] == (byte) 0xaa && bytes[at - 1] == (byte) 0x84)) {
                return at;
            }
        }
        return to;
    }

    /** A word whose k and s may be written as these characters. They are not parts of words, so a word filter then has only its pieces. */
    static final class Word {
        /** The pieces grow with the square of this. A word with more such letters rules nothing out. */
        private static final int FOLDS_MAX = 16;

        private static final long EMPTY = 0;

        /** The hash of the text between each two cuts. The cuts are the word's ends and those letters. */
        private final long[][] pieces;

        Word(String word) {
            byte[] bytes = word.getBytes(UTF_8);
            int[] cuts = IntStream.rangeClosed(-1, bytes.length)
                    .filter(at -> at < 0 || at == bytes.length || hasFold(bytes[at]))
                    .toArray();
            int count = cuts.length > FOLDS_MAX + 2 ? 1 : cuts.length;
            pieces = new long[count][count];
            for (int first = 0; first < count; first++) {
                for (int last = first + 1; last < count; last++) {
                    long[] row = pieces[first];
                    int column = last;
                    LogText.hashWords(bytes, cuts[first] + 1, cuts[last], hash -> row[column] = hash);
                }
            }
        }

        /** Whether some choice of cuts leaves only pieces that pass. */
        boolean matches(LongPredicate test) {
            int reached = 1;
            for (int last = 1; last < pieces.length; last++) {
                for (int first = 0; first < last && (reached >> last) == 0; first++) {
                    long piece = pieces[first][last];
                    if ((reached >> first & 1) != 0 && (piece == EMPTY || test.test(piece))) {
                        reached |= 1 << last;
                    }
                }
            }
            return (reached >> (pieces.length - 1)) != 0;
        }
    }
}
