package io.gossamer.storage.series;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The samples of one series, as a reusable buffer. A sample is a float, or bytes that the store does not interpret. */
public final class Points {
    /** The NaN with which Prometheus marks the end of a series. */
    static final long STALE_BITS = 0x7ff0000000000002L;

    long[] times;
    double[] values;
    int size;
    long rolledUpUntil = Long.MIN_VALUE;
    private byte @Nullable [] @Nullable [] payloads;

    public Points() {
        this(16);
    }

    Points(int capacity) {
        times = new long[capacity];
        values = new double[capacity];
    }

    public int size() {
        return size;
    }

    /** In milliseconds since 1970. The array may be longer than {@link #size}. */
    public long[] times() {
        return times;
    }

    public double[] values() {
        return values;
    }

    public boolean mayHavePayloads() {
        return payloads != null;
    }

    public byte @Nullable [] payload(int index) {
        return payloads == null ? null : payloads[index];
    }

    /** The end of the last hour that was read from rollups, or {@link Long#MIN_VALUE}. */
    public long rolledUpUntil() {
        return rolledUpUntil;
    }

    void clear() {
        size = 0;
        payloads = null;
        rolledUpUntil = Long.MIN_VALUE;
    }

    void reserve(int more) {
        if (size + more > times.length) {
            int capacity = Math.max(size + more, 2 * times.length);
            times = Arrays.copyOf(times, capacity);
            values = Arrays.copyOf(values, capacity);
            payloads = payloads == null ? null : Arrays.copyOf(payloads, capacity);
        }
    }

    void add(long time, double value, byte @Nullable [] payload) {
        reserve(1);
        times[size] = time;
        values[size] = value;
        setPayload(size++, payload);
    }

    void add(Points other, int index) {
        add(other.times[index], other.values[index], other.payload(index));
    }

    void setPayload(int index, byte @Nullable [] payload) {
        if (payloads == null && payload != null) {
            payloads = new byte[times.length][];
        }
        if (payloads != null) {
            payloads[index] = payload;
        }
    }

    boolean isStale(int index) {
        return Double.doubleToRawLongBits(values[index]) == STALE_BITS;
    }

    /** The first index whose time is not before the given one. Needs sorted times. */
    int indexOf(long time) {
        int found = Arrays.binarySearch(times, 0, size, time);
        return found < 0 ? -found - 1 : found;
    }

    /** Keeps the samples from one time to another, both included. Needs sorted times. */
    void keepBetween(long from, long to) {
        int start = indexOf(from);
        int end = to == Long.MAX_VALUE ? size : Math.max(start, indexOf(to + 1));
        if (start > 0) {
            System.arraycopy(times, start, times, 0, end - start);
            System.arraycopy(values, start, values, 0, end - start);
        }
        if (payloads != null) {
            System.arraycopy(payloads, start, payloads, 0, end - start);
            Arrays.fill(payloads, end - start, size, null);
        }
        size = end - start;
    }

    /** Sorts by time. Of samples with the same time, the first stays, unless it is a stale marker. */
    void sort() {
        int ordered = 1;
        while (ordered < size && times[ordered - 1] < times[ordered]) {
            ordered++;
        }
        if (ordered >= size) {
            return;
        }
        long[] distinct = Arrays.stream(times, 0, size).sorted().distinct().toArray();
        int[] chosen = new int[distinct.length];
        Arrays.fill(chosen, -1);
        for (int i = 0; i < size; i++) {
            int place = Arrays.binarySearch(distinct, times[i]);
            if (chosen[place] < 0 || isStale(chosen[place])) {
                chosen[place] = i;
            }
        }
        Points sorted = new Points();
        for (int index : chosen) {
            sorted.add(this, index);
        }
        times = sorted.times;
        values = sorted.values;
        payloads = sorted.payloads;
        size = sorted.size;
    }
}
