package io.gossamer.storage.series;

import org.jspecify.annotations.Nullable;

/**
 * The samples of one series that are not in a chunk yet, in order of arrival. Each takes a tag byte, and more only if its interval or
 * its value has changed. Guarded by the store's lock, but a {@link View} may be read without it.
 */
final class Head {
    private static final int SAME_VALUE = 0;
    private static final int WHOLE_DIFFERENCE = 1;
    private static final int HUNDREDTHS_DIFFERENCE = 2;
    private static final int FLOAT = 3;
    private static final int PAYLOAD = 4;

    /** The tag's upper five bits hold the change of the interval, or this if a varint follows. */
    private static final int LONG_CHANGE = 31;

    private final Bytes bytes = new Bytes(32);
    private long time;
    private long interval;
    private double value;

    /** What a head held at one moment. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record View(byte[] array, int length) {
        void readInto(Points out) {
            Bytes in = new Bytes(array);
            long time = 0;
            long interval = 0;
            double value = 0;
            while (in.position < length) {
                boolean first = in.position == 0;
                int tag = in.getByte();
                interval += tag >> 3 == LONG_CHANGE ? in.getSigned() : Bytes.unzigzag(tag >> 3);
                time += interval;
                interval = first ? 0 : interval;
                switch (tag & 7) {
                    case WHOLE_DIFFERENCE -> value += (double) in.getSigned();
                    case HUNDREDTHS_DIFFERENCE -> value = plusHundredths(value, in.getSigned());
                    case FLOAT -> value = Double.longBitsToDouble(in.getLong());
                    default -> {}
                }
                boolean payload = (tag & 7) == PAYLOAD;
                out.add(time, payload ? 0 : value, payload ? in.getBytes() : null);
            }
        }
    }

    private static double plusHundredths(double value, long hundredths) {
        return (Math.round(value * 100) + hundredths) / 100.0;
    }

    private static boolean same(double a, double b) {
        return Double.doubleToRawLongBits(a) == Double.doubleToRawLongBits(b);
    }

    void add(long newTime, double newValue, byte @Nullable [] payload) {
        long change = Bytes.zigzag(newTime - time - interval);
        interval = bytes.position == 0 ? 0 : newTime - time;
        time = newTime;
        long whole = (long) (newValue - value);
        long hundredths = Math.round((newValue - value) * 100);
        int kind;
        if (payload != null) {
            kind = PAYLOAD;
        } else if (same(value, newValue)) {
            kind = SAME_VALUE;
        } else if (!Double.isFinite(newValue - value)) {
            kind = FLOAT;
        } else if (same(value + (double) whole, newValue)) {
            kind = WHOLE_DIFFERENCE;
        } else {
            kind = same(plusHundredths(value, hundredths), newValue) ? HUNDREDTHS_DIFFERENCE : FLOAT;
        }
        boolean small = change >= 0 && change < LONG_CHANGE;
        bytes.putByte((small ? (int) change : LONG_CHANGE) << 3 | kind);
        if (!small) {
            bytes.putVarint(change);
        }
        if (payload != null) {
            bytes.putBytes(payload);
            return;
        }
        if (kind == FLOAT) {
            bytes.putLong(Double.doubleToRawLongBits(newValue));
        } else if (kind != SAME_VALUE) {
            bytes.putSigned(kind == WHOLE_DIFFERENCE ? whole : hundredths);
        }
        value = newValue;
    }

    int capacity() {
        return bytes.array.length;
    }

    View view() {
        return new View(bytes.array, bytes.position);
    }
}
