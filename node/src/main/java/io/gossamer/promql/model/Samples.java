package io.gossamer.promql.model;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The samples of one series in order of time, as a reusable buffer. A sample is a float, a histogram or a stale marker. */
public final class Samples {
    /** The NaN that marks the end of a series. */
    public static final long STALE_BITS = 0x7ff0000000000002L;

    public static final double STALE = Double.longBitsToDouble(STALE_BITS);

    /** How far back a query looks in rolled-up data: far enough to find the last samples of two hours. */
    public static final long ROLLUP_REACH_MILLIS = 2 * 3_600_000;

    private long rolledUpUntil = Long.MIN_VALUE;
    private long[] times = new long[4];
    private double[] values = new double[4];
    private @Nullable Histogram @Nullable [] histograms;
    private int size;

    public static boolean isStale(double value) {
        return Double.doubleToRawLongBits(value) == STALE_BITS;
    }

    public int size() {
        return size;
    }

    /** In milliseconds since 1970. */
    public long time(int index) {
        return times[index];
    }

    /** Zero for a histogram. */
    public double value(int index) {
        return values[index];
    }

    public @Nullable Histogram histogram(int index) {
        return histograms == null ? null : histograms[index];
    }

    /** False guarantees that all samples are floats. */
    public boolean mayHaveHistograms() {
        return histograms != null;
    }

    /** Up to this time, only a few samples per hour have been kept. {@link Long#MIN_VALUE} if all are there. */
    public long rolledUpUntil() {
        return rolledUpUntil;
    }

    public void setRolledUpUntil(long millis) {
        rolledUpUntil = millis;
    }

    public void clear() {
        rolledUpUntil = Long.MIN_VALUE;
        size = 0;
        histograms = null;
    }

    /** Replaces the content with floats, without copying them. */
    public void wrap(long[] newTimes, double[] newValues, int newSize) {
        clear();
        times = newTimes;
        values = newValues;
        size = newSize;
    }

    public void add(long time, double value) {
        if (size == times.length) {
            int capacity = Math.max(4, 2 * size);
            times = Arrays.copyOf(times, capacity);
            values = Arrays.copyOf(values, capacity);
            histograms = histograms == null ? null : Arrays.copyOf(histograms, capacity);
        }
        if (histograms != null) {
            histograms[size] = null;
        }
        times[size] = time;
        values[size++] = value;
    }

    public void add(long time, Histogram histogram) {
        add(time, 0);
        set(size - 1, histogram);
    }

    public void add(Samples other, int index) {
        Histogram histogram = other.histogram(index);
        if (histogram == null) {
            add(other.times[index], other.values[index]);
        } else {
            add(other.times[index], histogram);
        }
    }

    public void set(int index, Histogram histogram) {
        if (histograms == null) {
            histograms = new Histogram[times.length];
        }
        histograms[index] = histogram;
        values[index] = 0;
    }

    /** A copy of the samples from one time to another, both included. */
    public Samples slice(long fromMillis, long toMillis) {
        Samples slice = new Samples();
        slice.rolledUpUntil = rolledUpUntil;
        for (int i = 0; i < size && times[i] <= toMillis; i++) {
            if (times[i] >= fromMillis) {
                slice.add(this, i);
            }
        }
        return slice;
    }

    public void removeStaleMarkers() {
        int kept = 0;
        while (kept < size && !isStale(values[kept])) {
            kept++;
        }
        for (int i = kept; i < size; i++) {
            if (!isStale(values[i])) {
                times[kept] = times[i];
                values[kept] = values[i];
                if (histograms != null) {
                    histograms[kept] = histograms[i];
                }
                kept++;
            }
        }
        size = kept;
    }

    /** Marks each counter histogram that continues the sample before it as not reset, and the others as unknown. */
    public void deriveResetHints() {
        for (int i = 0; histograms != null && i < size; i++) {
            Histogram current = histograms[i];
            Histogram previous = i == 0 ? null : histograms[i - 1];
            if (current != null && !current.isGauge() && current.hint() != Histogram.Hint.RESET) {
                boolean continues = previous != null && !previous.isGauge() && !current.isResetSince(previous);
                histograms[i] = current.withHint(continues ? Histogram.Hint.NOT_RESET : Histogram.Hint.UNKNOWN);
            }
        }
    }

    /** The samples of two holders of one series. At equal times a value wins over a stale marker, and otherwise the first holder. */
    public static Samples merge(Samples first, Samples second) {
        Samples merged = new Samples();
        merged.rolledUpUntil = Math.max(first.rolledUpUntil, second.rolledUpUntil);
        int i = 0;
        int j = 0;
        while (i < first.size || j < second.size) {
            if (j == second.size || (i < first.size && first.times[i] < second.times[j])) {
                merged.add(first, i++);
            } else if (i == first.size || second.times[j] < first.times[i]) {
                merged.add(second, j++);
            } else {
                boolean stale = isStale(first.values[i]);
                merged.add(stale ? second : first, stale ? j : i);
                i++;
                j++;
            }
        }
        return merged;
    }
}
