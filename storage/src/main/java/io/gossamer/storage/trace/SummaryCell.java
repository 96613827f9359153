package io.gossamer.storage.trace;

import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The spans of one group that start in one minute. This is a cursor: its values are valid only during the call that receives it. */
public final class SummaryCell {
    /** A bin is a double's exponent and the top four bits of its mantissa: 16 bins per doubling. */
    private static final int BIN_SHIFT = 48;

    private long minute;
    private long errors;
    private long maxNanos;
    private TraceId slowest = new TraceId(0, 0);
    private @Nullable TraceId failed;
    private int size;
    private int[] bins = new int[64];
    private int[] counts = new int[64];

    SummaryCell() {}

    /** The histogram bin of a duration. Changing this requires a new summary format. */
    public static int binOf(long nanos) {
        return (int) (Double.doubleToRawLongBits((double) Math.max(1_000, nanos)) >>> BIN_SHIFT);
    }

    /** The duration in the middle of a bin, in nanoseconds. */
    public static double middleOf(int bin) {
        return Double.longBitsToDouble((2L * bin + 1) << (BIN_SHIFT - 1));
    }

    /** Reads what {@link SummaryBuilder} wrote. */
    void read(ByteSource in) throws IOException {
        minute = in.varint();
        errors = in.varint();
        maxNanos = in.varint();
        slowest = new TraceId(in.fixed64(), in.fixed64());
        failed = errors == 0 ? null : new TraceId(in.fixed64(), in.fixed64());
        size = in.varint32();
        if (size > bins.length) {
            bins = Arrays.copyOf(bins, size);
            counts = Arrays.copyOf(counts, size);
        }
        int bin = 0;
        for (int i = 0; i < size; i++) {
            bin += in.varint32();
            bins[i] = bin;
            counts[i] = in.varint32();
        }
    }

    /** Since the epoch. */
    public long minute() {
        return minute;
    }

    public long errors() {
        return errors;
    }

    public long maxNanos() {
        return maxNanos;
    }

    public TraceId slowest() {
        return slowest;
    }

    /** The greatest trace id among the failed spans. */
    public @Nullable TraceId failed() {
        return failed;
    }

    /** The number of bins that have spans; at least one. They are in ascending order. */
    public int size() {
        return size;
    }

    public int bin(int index) {
        return bins[index];
    }

    public int count(int index) {
        return counts[index];
    }
}
