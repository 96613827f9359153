package io.gossamer.storage.trace;

/** Sorts the keys that ingest writes in order. It is faster for them than {@code Arrays.sort}, and much cheaper to compile. */
final class RadixSort {

    private RadixSort() {}

    /** Returns the keys in unsigned order. The argument is overwritten. */
    static long[] sorted(long[] keys) {
        long usedBits = 0;
        for (long key : keys) {
            usedBits |= key;
        }
        long[] from = keys;
        long[] to = new long[keys.length];
        for (int shift = 0; shift < Long.SIZE && usedBits >>> shift != 0; shift += Byte.SIZE) {
            distribute(from, to, shift, starts(from, shift));
            long[] free = from;
            from = to;
            to = free;
        }
        return from;
    }

    /** Where the keys with each value of one byte belong. */
    private static int[] starts(long[] keys, int shift) {
        int[] starts = new int[257];
        for (long key : keys) {
            starts[((int) (key >>> shift) & 0xff) + 1]++;
        }
        for (int value = 1; value < starts.length; value++) {
            starts[value] += starts[value - 1];
        }
        return starts;
    }

    private static void distribute(long[] from, long[] to, int shift, int[] starts) {
        for (long key : from) {
            to[starts[(int) (key >>> shift) & 0xff]++] = key;
        }
    }
}
