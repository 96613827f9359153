package io.gossamer.storage.trace.internal;

/** Numbers the lines of a block by what a projection takes from them. It allocates only for values that are new. Not thread-safe. */
public final class DistinctLines {
    private final byte[] bytes;
    private final LineProjection projection;
    private final LineValues current;
    private final LineValues[] distinct;
    private final int[] hashes;

    /** A hash table with open addressing. It holds a number plus one, or zero. */
    private final char[] slots;

    private int size;

    public DistinctLines(byte[] bytes, LineProjection projection, int linesMax) {
        this.bytes = bytes;
        this.projection = projection;
        current = new LineValues(bytes);
        distinct = new LineValues[linesMax];
        hashes = new int[linesMax];
        slots = new char[2 * Integer.highestOneBit(2 * linesMax - 1)];
    }

    /** From zero, and the same for two lines exactly if their values are equal. */
    public int numberOf(int from, int to) {
        current.truncate(0);
        projection.project(bytes, from, to, current);
        int hash = current.contentHash();
        int slot = hash >>> Integer.numberOfLeadingZeros(slots.length - 1);
        for (; slots[slot] != 0; slot = (slot + 1) & (slots.length - 1)) {
            int number = slots[slot] - 1;
            if (hashes[number] == hash && current.hasContentOf(distinct[number])) {
                return number;
            }
        }
        distinct[size] = current.copy();
        hashes[size] = hash;
        slots[slot] = (char) (size + 1);
        return size++;
    }

    public int size() {
        return size;
    }

    public LineValues values(int number) {
        return distinct[number];
    }
}
