package io.gossamer.logs.logql;

import io.gossamer.wire.internal.ByteSink;

/**
 * Finds where a run of ordinary bytes ends, eight bytes at a time. Each method returns the position of the first byte that it stops at, or
 * {@code to}.
 */
final class ByteRuns {
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private ByteRuns() {}

    /** Stops at a space or a control character. */
    static int wordEnd(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at += Long.BYTES) {
            long stops = below(read(bytes, at), ' ' + 1);
            if (stops != 0) {
                return first(stops, at, to);
            }
        }
        return to;
    }

    /** Stops at a space, a control character, an equals sign, a quote, or a byte that is not ASCII. */
    static int bareEnd(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at += Long.BYTES) {
            long word = read(bytes, at);
            long stops = below(word, ' ' + 1) | equal(word, '=') | equal(word, '"') | (word & HIGH_BITS);
            if (stops != 0) {
                return first(stops, at, to);
            }
        }
        return to;
    }

    /** Stops at a quote, a backslash or a control character. */
    static int quotedEnd(byte[] bytes, int from, int to) {
        return quotedEnd(bytes, from, to, 0);
    }

    /** As {@link #quotedEnd}, and also stops at a byte that is not ASCII. */
    static int quotedAsciiEnd(byte[] bytes, int from, int to) {
        return quotedEnd(bytes, from, to, HIGH_BITS);
    }

    private static int quotedEnd(byte[] bytes, int from, int to, long stoppingBits) {
        for (int at = from; at < to; at += Long.BYTES) {
            long word = read(bytes, at);
            long stops = below(word, ' ') | equal(word, '"') | equal(word, '\\') | (word & stoppingBits);
            if (stops != 0) {
                return first(stops, at, to);
            }
        }
        return to;
    }

    private static long read(byte[] bytes, int at) {
        return at <= bytes.length - Long.BYTES ? (long) ByteSink.LONGS.get(bytes, at) : readLast(bytes, at);
    }

    private static long readLast(byte[] bytes, int from) {
        long word = 0;
        for (int at = bytes.length - 1; at >= from; at--) {
            word = word << Byte.SIZE | (bytes[at] & 0xff);
        }
        return word;
    }

    /** Marks the first byte that is less than an ASCII character. A borrow may also mark later ones. */
    private static long below(long word, int bound) {
        return (word - bound * ONES) & ~word & HIGH_BITS;
    }

    private static long equal(long word, char c) {
        return below(word ^ (c * ONES), 1);
    }

    private static int first(long marks, int at, int to) {
        return Math.min(to, at + (Long.numberOfTrailingZeros(marks) >>> 3));
    }
}
