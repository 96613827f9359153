package io.gossamer.storage.trace;

import java.util.List;

/**
 * Content hashes of about the last 250,000 records, each with the segment it went to. A bucket is a small first-in, first-out list of
 * the size of a cache line. Not thread-safe.
 */
final class RecentContent {
    private static final int WAYS = 8;
    private static final int BUCKETS = 1 << 15;
    private static final int LOW_BITS = 0xffff;

    /** The low bits of a hash choose its bucket, so an entry holds the low bits of the segment there instead. Empty until the first record. */
    private long[] entries = {};

    private int segmentHighBits;

    @SuppressWarnings("UnusedVariable") // keeps the compiler from dropping the loads
    private long prefetched;

    /** Loads the rows' buckets into the processor's cache. In a loop of their own, the misses overlap. */
    void prefetch(List<Row> rows) {
        long sum = 0;
        for (int i = 0; i < rows.size() && entries.length > 0; i++) {
            int start = bucketStart(rows.get(i).contentHash);
            sum += entries[start] + entries[start + WAYS - 1];
        }
        prefetched = sum;
    }

    /** Returns the newest segment with this content, or {@link LongIntMap#ABSENT}. */
    int get(long hash) {
        int start = bucketStart(hash);
        for (int i = start; i < Math.min(start + WAYS, entries.length); i++) {
            if (((entries[i] ^ hash) & ~LOW_BITS) == 0) {
                return segmentHighBits | (int) entries[i] & LOW_BITS;
            }
        }
        return LongIntMap.ABSENT;
    }

    void put(long hash, int segment) {
        if (entries.length == 0 || (segment & ~LOW_BITS) != segmentHighBits) {
            segmentHighBits = segment & ~LOW_BITS;
            entries = new long[BUCKETS * WAYS];
        }
        int start = bucketStart(hash);
        System.arraycopy(entries, start, entries, start + 1, WAYS - 1);
        entries[start] = hash & ~LOW_BITS | segment & LOW_BITS;
    }

    private static int bucketStart(long hash) {
        return ((int) hash & BUCKETS - 1) * WAYS;
    }
}
