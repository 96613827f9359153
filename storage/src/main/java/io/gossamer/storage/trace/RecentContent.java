package io.gossamer.storage.trace;

/** Content hashes of the latest records, in two generations, with a number for each. Not thread-safe. */
final class RecentContent {
    private static final int GENERATION_SIZE = 131_072;

    private LongIntMap current = new LongIntMap(16);
    private LongIntMap previous = new LongIntMap(16);

    int get(long hash) {
        return Math.max(current.get(hash), previous.get(hash));
    }

    void put(long hash, int value) {
        if (current.size() >= GENERATION_SIZE) {
            LongIntMap emptied = previous;
            emptied.clear();
            previous = current;
            current = emptied;
        }
        current.put(hash, value);
    }
}
