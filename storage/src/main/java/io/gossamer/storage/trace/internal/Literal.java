package io.gossamer.storage.trace.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.wire.internal.ByteSink;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/**
 * A text to find in UTF-8. A search tests two of its bytes at eight positions at a time, and compares the rest only where both fit. After
 * a false candidate it tests the byte that differed, so it soon settles on a pair that is rare in the searched text. Thread-safe.
 */
public final class Literal {
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    /** Setting this bit in every byte makes both cases of an ASCII letter equal. */
    private static final int CASE = 0x20;

    /** It is not part of any UTF-8, so a text with a lone surrogate occurs nowhere. */
    private static final int INVALID = 0xff;

    private final byte[] text;
    private final int ignoredBits;

    // The two bytes to test. Any two give the right result, so threads need not agree on them.
    private int one;
    private int other;

    private Literal(byte[] text, int ignoredBits) {
        this.text = text;
        this.ignoredBits = ignoredBits;
        other = Math.max(0, text.length - 1);
        for (int i = 0; i < text.length; i++) {
            text[i] = (byte) (text[i] | ignoredBits);
        }
    }

    /** Matches exactly this text. */
    public static Literal of(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            int point = text.codePointAt(at);
            if (Character.getType(point) == Character.SURROGATE) {
                bytes.write(INVALID);
            } else {
                bytes.writeBytes(Character.toString(point).getBytes(UTF_8));
            }
        }
        return new Literal(bytes.toByteArray(), 0);
    }

    /** Matches the first bytes of a text. If it ignores the case of ASCII letters, it also confuses some other bytes. */
    static Literal ofPrefix(String text, int bytesMax, boolean ignoreCase) {
        byte[] bytes = text.getBytes(UTF_8);
        return new Literal(Arrays.copyOf(bytes, Math.min(bytesMax, bytes.length)), ignoreCase ? CASE : 0);
    }

    /** In bytes. */
    public int length() {
        return text.length;
    }

    /** Whether a range starts with the text. */
    public boolean isAt(byte[] bytes, int from, int to) {
        return to - from >= text.length && mismatch(bytes, from) < 0;
    }

    /** The start of the first occurrence that lies wholly in a range, or -1. */
    public int find(byte[] bytes, int from, int to) {
        int lastStart = to - text.length;
        if (text.length == 0) {
            return from <= to ? from : -1;
        }
        for (int at = from; ; at++) {
            at = nextCandidate(bytes, at, lastStart, one, other);
            if (at > lastStart) {
                return -1;
            }
            int differing = mismatch(bytes, at);
            if (differing < 0) {
                return at;
            }
            one = other;
            other = differing;
        }
    }

    /** The first start that two bytes of the text do not rule out. It may be beyond the last one. */
    private int nextCandidate(byte[] bytes, int from, int lastStart, int one, int other) {
        long ignored = ignoredBits * ONES;
        long ones = (text[one] & 0xff) * ONES;
        long others = (text[other] & 0xff) * ONES;
        int end = Math.min(lastStart + 1, bytes.length - text.length - (Long.BYTES - 2));
        int at = from;
        for (; at < end; at += Long.BYTES) {
            long differences = (((long) ByteSink.LONGS.get(bytes, at + one) | ignored) ^ ones)
                    | (((long) ByteSink.LONGS.get(bytes, at + other) | ignored) ^ others);
            long zeroBytes = (differences - ONES) & ~differences & HIGH_BITS;
            if (zeroBytes != 0) {
                return at + (Long.numberOfTrailingZeros(zeroBytes) >>> 3);
            }
        }
        return at;
    }

    private int mismatch(byte[] bytes, int start) {
        for (int i = 0; i < text.length; i++) {
            if ((bytes[start + i] | ignoredBits) != text[i]) {
                return i;
            }
        }
        return -1;
    }
}
