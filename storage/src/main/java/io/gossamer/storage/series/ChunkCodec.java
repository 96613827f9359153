package io.gossamer.storage.series;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Encodes sorted samples without loss, column by column. Most measurements are short decimals, so values are stored as integers with one
 * power of ten, and the few that do not fit as exceptions. If many do not fit, the bits of the floats are packed instead. Not thread-safe.
 *
 * <p>A chunk is: version, count, times, exponent, values, exceptions (index, bits) and payloads (index, bytes).
 */
final class ChunkCodec {
    /** Bounds the memory that a damaged or foreign chunk can ask for. */
    static final int SAMPLES_MAX = 8192;

    private static final int VERSION = 1;
    private static final int RAW_BITS = 0xff;
    private static final double[] POWERS = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12};

    private long[] column = new long[0];

    private long[] column(int count) {
        column = column.length < count ? new long[count + count / 2] : column;
        return column;
    }

    /** Encodes from 1 to {@link #SAMPLES_MAX} samples. */
    byte[] encode(Points points, int from, int to) {
        int count = to - from;
        long[] integers = column(count);
        Bytes out = new Bytes(32 + 2 * count).putByte(VERSION).putVarint(count);
        System.arraycopy(points.times, from, integers, 0, count);
        DeltaPacker.pack(integers, count, out);

        int exponent = exponent(points.values, from, to);
        List<Integer> exceptions = new ArrayList<>();
        List<Integer> withPayload = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            double value = points.values[from + i];
            if (exponent == RAW_BITS) {
                integers[i] = Double.doubleToRawLongBits(value);
            } else if (fits(value, exponent)) {
                integers[i] = Math.round(value * POWERS[exponent]);
            } else {
                integers[i] = i == 0 ? 0 : integers[i - 1];
                exceptions.add(i);
            }
            if (points.payload(from + i) != null) {
                withPayload.add(i);
            }
        }
        DeltaPacker.pack(integers, count, out.putByte(exponent));
        out.putVarint(exceptions.size());
        exceptions.forEach(i -> out.putVarint(i).putLong(Double.doubleToRawLongBits(points.values[from + i])));
        out.putVarint(withPayload.size());
        withPayload.forEach(i -> out.putVarint(i).putBytes(Objects.requireNonNull(points.payload(from + i))));
        return out.toArray();
    }

    private static boolean fits(double value, int exponent) {
        double scaled = value * POWERS[exponent];
        return Math.abs(scaled) < 0x1p53
                && Double.doubleToRawLongBits(Math.round(scaled) / POWERS[exponent])
                        == Double.doubleToRawLongBits(value);
    }

    private static int exponent(double[] values, int from, int to) {
        int exponent = 0;
        int misfits = 0;
        for (int i = from; i < to; i++) {
            int needed = exponent;
            while (needed < POWERS.length && !fits(values[i], needed)) {
                needed++;
            }
            if (needed < POWERS.length) {
                exponent = needed;
            } else if (++misfits > 1 + (to - from) / 4) {
                return RAW_BITS;
            }
        }
        return exponent;
    }

    /** Appends a chunk's samples, unless all lie outside the two times. Throws {@link IndexOutOfBoundsException} if it is damaged. */
    void decode(Bytes in, Points out, long from, long to) {
        Objects.checkIndex(in.getByte() - VERSION, 1);
        int count = in.getCount(SAMPLES_MAX);
        int start = out.size;
        out.reserve(Objects.checkIndex(count - 1, SAMPLES_MAX) + 1);
        DeltaPacker.unpack(in, out.times, start, count);
        if (out.times[start] > to || out.times[start + count - 1] < from) {
            return;
        }
        int exponent = in.getByte();
        long[] integers = column(count);
        double[] values = out.values;
        DeltaPacker.unpack(in, integers, 0, count);
        if (exponent == RAW_BITS) {
            for (int i = 0; i < count; i++) {
                values[start + i] = Double.longBitsToDouble(integers[i]);
            }
        } else if (exponent == 0) {
            for (int i = 0; i < count; i++) {
                values[start + i] = (double) integers[i];
            }
        } else {
            double power = POWERS[exponent];
            for (int i = 0; i < count; i++) {
                values[start + i] = integers[i] / power;
            }
        }
        for (int left = in.getCount(count); left > 0; left--) {
            values[start + in.getCount(count - 1)] = Double.longBitsToDouble(in.getLong());
        }
        for (int left = in.getCount(count); left > 0; left--) {
            out.setPayload(start + in.getCount(count - 1), in.getBytes());
        }
        out.size += count;
    }
}
