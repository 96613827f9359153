package io.gossamer.storage.series;

import java.util.Arrays;

/**
 * Packs a sequence of integers. The differences between neighbours are reduced by a typical difference and divided by their greatest
 * common divisor. What remains is bit-packed in groups of 16, leaving out the zeros where that is shorter. A constant or evenly rising
 * sequence takes a few bytes in all. Arithmetic wraps around, so any 64-bit values come back unchanged.
 */
final class DeltaPacker {
    private static final int GROUP = 16;
    private static final int SPARSE = 0x80;

    /** Wider values would not fit one unaligned read, and are stored whole. */
    private static final int WIDTH_MAX = 56;

    private DeltaPacker() {}

    /** Overwrites the values. */
    static void pack(long[] values, int count, Bytes out) {
        out.putSigned(values[0]);
        int deltas = count - 1;
        if (deltas == 0) {
            return;
        }
        for (int i = 0; i < deltas; i++) {
            values[i] = values[i + 1] - values[i];
        }
        long[] sample = new long[Math.min(deltas, 15)];
        Arrays.setAll(sample, i -> values[(int) ((long) i * deltas / sample.length)]);
        Arrays.sort(sample);
        long typical = sample[sample.length / 2];
        long divisor = 0;
        for (int i = 0; i < deltas; i++) {
            values[i] -= typical;
            divisor = divisor == 1 || values[i] == Long.MIN_VALUE ? 1 : gcd(divisor, Math.abs(values[i]));
        }
        out.putSigned(typical).putVarint(divisor);
        for (int start = 0; divisor != 0 && start < deltas; start += GROUP) {
            packGroup(values, start, Math.min(deltas, start + GROUP), divisor, out);
        }
    }

    private static long gcd(long a, long b) {
        return a == 0 ? b : gcd(b % a, a);
    }

    private static void packGroup(long[] values, int start, int end, long divisor, Bytes out) {
        long bits = 0;
        int mask = 0;
        for (int i = start; i < end; i++) {
            values[i] = Bytes.zigzag(divisor == 1 ? values[i] : values[i] / divisor);
            bits |= values[i];
            mask |= values[i] == 0 ? 0 : 1 << (i - start);
        }
        int needed = Long.SIZE - Long.numberOfLeadingZeros(bits);
        int width = needed > WIDTH_MAX ? Long.SIZE : needed;
        boolean sparse = (end - start - Integer.bitCount(mask)) * width > GROUP;
        out.putByte(sparse ? width | SPARSE : width);
        if (sparse) {
            out.putByte(mask).putByte(mask >> 8);
        }
        long pending = 0;
        int pendingBits = 0;
        for (int i = start; i < end; i++) {
            if (!sparse || values[i] != 0) {
                pending |= values[i] << pendingBits;
                for (pendingBits += width; pendingBits >= 8; pendingBits -= 8) {
                    out.putByte((int) pending);
                    pending >>>= 8;
                }
            }
        }
        if (pendingBits > 0) {
            out.putByte((int) pending);
        }
    }

    static void unpack(Bytes in, long[] values, int offset, int count) {
        long value = in.getSigned();
        values[offset] = value;
        if (count == 1) {
            return;
        }
        long typical = in.getSigned();
        long divisor = in.getVarint();
        int limit = offset + count;
        for (int start = offset + 1; start < limit; ) {
            int end = divisor == 0 ? limit : Math.min(limit, start + GROUP);
            int header = divisor == 0 ? 0 : in.getByte();
            int width = header & ~SPARSE;
            if (width == 0) {
                for (; start < end; start++) {
                    value += typical;
                    values[start] = value;
                }
                continue;
            }
            int present = header == width ? -1 : in.getByte() | in.getByte() << 8;
            long mask = -1L >>> (Long.SIZE - width);
            int bit = 0;
            for (; start < end; start++, present >>= 1) {
                value += typical;
                if ((present & 1) != 0) {
                    value += divisor * Bytes.unzigzag(in.peekLong(in.position + (bit >>> 3)) >>> (bit & 7) & mask);
                    bit += width;
                }
                values[start] = value;
            }
            in.position += (bit + 7) >>> 3;
        }
    }
}
