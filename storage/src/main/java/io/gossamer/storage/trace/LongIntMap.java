package io.gossamer.storage.trace;

import java.util.Arrays;

/** An open-addressing map from long to non-negative int, which keeps the write path free of boxing. Not thread-safe. */
final class LongIntMap {
    static final int ABSENT = -1;

    private long[] keys;
    /** Each value plus one; zero marks a free slot. */
    private int[] values;

    private int size;

    LongIntMap(int expected) {
        keys = new long[Integer.highestOneBit(expected) * 2];
        values = new int[keys.length];
    }

    int size() {
        return size;
    }

    int get(long key) {
        return values[slot(key)] - 1;
    }

    /** Returns the value of a known key. A new key gets the map's size as its value, and returns {@link #ABSENT}. */
    int getOrNumber(long key) {
        int slot = slot(key);
        int known = values[slot] - 1;
        if (known == ABSENT) {
            set(slot, key, size);
        }
        return known;
    }

    /** Counts a key, starting at one. */
    void increment(long key) {
        int slot = slot(key);
        set(slot, key, Math.max(1, values[slot]));
    }

    void put(long key, int value) {
        set(slot(key), key, value);
    }

    private void set(int slot, long key, int value) {
        if (values[slot] == 0) {
            size++;
        }
        keys[slot] = key;
        values[slot] = value + 1;
        if (size * 3L > keys.length * 2L) {
            grow();
        }
    }

    void clear() {
        Arrays.fill(values, 0);
        size = 0;
    }

    long[] keys() {
        long[] present = new long[size];
        int count = 0;
        for (int i = 0; i < keys.length; i++) {
            if (values[i] != 0) {
                present[count++] = keys[i];
            }
        }
        return present;
    }

    private int slot(long key) {
        int mask = keys.length - 1;
        int slot = (int) (key * 0x9E3779B97F4A7C15L >>> Long.numberOfLeadingZeros(mask));
        while (values[slot] != 0 && keys[slot] != key) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    private void grow() {
        long[] oldKeys = keys;
        int[] oldValues = values;
        keys = new long[oldKeys.length * 2];
        values = new int[keys.length];
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldValues[i] != 0) {
                int slot = slot(oldKeys[i]);
                keys[slot] = oldKeys[i];
                values[slot] = oldValues[i];
            }
        }
    }
}
