package io.gossamer.storage.trace;

import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Set;

/**
 * Maps trace ids to segments at four bytes per trace and segment. Segments form groups of 64. A complete group's index is written
 * once, in 64 sorted buckets, so a lookup reads one small value per group; the incomplete group's is in memory. Not thread-safe.
 */
final class TraceIndex {
    static final int GROUP_SIZE = 64;
    static final int BUCKETS = 64;
    private static final int SEGMENT_MASK = GROUP_SIZE - 1;

    /** Each entry has 26 bits of the id's hash and the segment's position in its group. */
    private final int[][] buckets = new int[BUCKETS][16];

    private final int[] sizes = new int[BUCKETS];
    private final BitSet sorted = new BitSet();

    static int groupStart(int segment) {
        return segment & ~SEGMENT_MASK;
    }

    static int groupEnd(int segment) {
        return segment | SEGMENT_MASK;
    }

    static int bucketOf(long hash) {
        return (int) (hash >>> 58);
    }

    void add(int segment, long hash) {
        int bucket = bucketOf(hash);
        if (sizes[bucket] == buckets[bucket].length) {
            buckets[bucket] = Arrays.copyOf(buckets[bucket], sizes[bucket] * 2);
        }
        buckets[bucket][sizes[bucket]++] = (int) hash & ~SEGMENT_MASK | segment & SEGMENT_MASK;
        sorted.clear(bucket);
    }

    IntBuffer bucket(int bucket) {
        if (!sorted.get(bucket)) {
            int[] entries = buckets[bucket];
            long[] keys = new long[sizes[bucket]];
            for (int i = 0; i < keys.length; i++) {
                keys[i] = (long) entries[i] - Integer.MIN_VALUE;
            }
            keys = RadixSort.sorted(keys);
            for (int i = 0; i < keys.length; i++) {
                entries[i] = (int) (keys[i] + Integer.MIN_VALUE);
            }
            sorted.set(bucket);
        }
        return IntBuffer.wrap(buckets[bucket], 0, sizes[bucket]);
    }

    byte[] encode(int bucket) {
        ByteBuffer bytes = ByteBuffer.allocate(sizes[bucket] * Integer.BYTES);
        bytes.asIntBuffer().put(bucket(bucket));
        return bytes.array();
    }

    /** Adds the segments of a group that may hold the trace to {@code segments}. */
    static void search(IntBuffer bucket, int groupStart, long hash, Set<Integer> segments) {
        int wanted = (int) hash & ~SEGMENT_MASK;
        int low = 0;
        int high = bucket.limit();
        while (low < high) {
            int middle = low + high >>> 1;
            if (bucket.get(middle) < wanted) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        for (int i = low; i < bucket.limit() && (bucket.get(i) & ~SEGMENT_MASK) == wanted; i++) {
            segments.add(groupStart | bucket.get(i) & SEGMENT_MASK);
        }
    }
}
