package io.gossamer.storage.trace.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.wire.internal.ByteSink;
import java.util.Arrays;

/** The result of a {@link LineProjection}: parts of a line, in place, each with a tag that says what it is. Not thread-safe. */
public final class LineValues {
    /** The tag, the start and the end. */
    private static final int INTS_PER_VALUE = 3;

    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final byte[] bytes;
    private int[] ints;
    private int used;

    LineValues(byte[] bytes) {
        this(bytes, new int[4 * INTS_PER_VALUE], 0);
    }

    private LineValues(byte[] bytes, int[] ints, int used) {
        this.bytes = bytes;
        this.ints = ints;
        this.used = used;
    }

    public static LineValues of(byte[] bytes, int from, int to, LineProjection projection) {
        LineValues values = new LineValues(bytes);
        projection.project(bytes, from, to, values);
        return values;
    }

    public static LineValues of(String line, LineProjection projection) {
        byte[] bytes = line.getBytes(UTF_8);
        return of(bytes, 0, bytes.length, projection);
    }

    public void add(int tag, int from, int to) {
        if (used == ints.length) {
            ints = Arrays.copyOf(ints, 2 * used);
        }
        ints[used] = tag;
        ints[used + 1] = from;
        ints[used + 2] = to;
        used += INTS_PER_VALUE;
    }

    /** Adds a tag without text. */
    public void add(int tag) {
        add(tag, 0, 0);
    }

    public int size() {
        return used / INTS_PER_VALUE;
    }

    /** Keeps only the first values. */
    public void truncate(int size) {
        used = size * INTS_PER_VALUE;
    }

    public int tag(int index) {
        return ints[INTS_PER_VALUE * index];
    }

    public String text(int index) {
        int from = ints[INTS_PER_VALUE * index + 1];
        return new String(bytes, from, ints[INTS_PER_VALUE * index + 2] - from, UTF_8);
    }

    /** The copy takes no more values. */
    LineValues copy() {
        return new LineValues(bytes, Arrays.copyOf(ints, used), used);
    }

    int contentHash() {
        long hash = 0;
        for (int i = 0; i < used; i += INTS_PER_VALUE) {
            int at = ints[i + 1];
            int to = ints[i + 2];
            for (; to - at >= Long.BYTES; at += Long.BYTES) {
                hash = mix(hash, (long) ByteSink.LONGS.get(bytes, at));
            }
            hash = mix(hash + ints[i] + 1, shortWord(at, to));
        }
        return (int) (hash >>> Integer.SIZE);
    }

    private static long mix(long hash, long word) {
        return (Long.rotateLeft(hash, 29) ^ word) * MULTIPLIER;
    }

    /** Fewer than eight bytes as a number. */
    private long shortWord(int from, int to) {
        if (from <= bytes.length - Long.BYTES) {
            return (long) ByteSink.LONGS.get(bytes, from) & ((1L << (Byte.SIZE * (to - from))) - 1);
        }
        long word = 0;
        for (int at = to - 1; at >= from; at--) {
            word = word << Byte.SIZE | (bytes[at] & 0xff);
        }
        return word;
    }

    /** Compares it with the values of another line in the same bytes. */
    boolean hasContentOf(LineValues other) {
        if (used != other.used) {
            return false;
        }
        for (int i = 0; i < used; i += INTS_PER_VALUE) {
            if (ints[i] != other.ints[i] || !isSame(ints[i + 1], ints[i + 2], other.ints[i + 1], other.ints[i + 2])) {
                return false;
            }
        }
        return true;
    }

    private boolean isSame(int from, int to, int otherFrom, int otherTo) {
        return to - from == otherTo - otherFrom
                && (to - from < Long.BYTES
                        ? shortWord(from, to) == shortWord(otherFrom, otherTo)
                        : Arrays.equals(bytes, from, to, bytes, otherFrom, otherTo));
    }
}
