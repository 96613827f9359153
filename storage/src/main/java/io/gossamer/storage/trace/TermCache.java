package io.gossamer.storage.trace;

import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The term filters of the newest segments. A search for a rare value reads nothing else of most segments. Thread-safe. */
final class TermCache {
    private final long bytesMax;
    private final NavigableMap<Integer, byte[]> filters = new TreeMap<>();
    private long bytes;

    TermCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    synchronized byte @Nullable [] get(int segment) {
        return filters.get(segment);
    }

    synchronized void put(int segment, byte[] filter) {
        remove(segment);
        filters.put(segment, filter);
        bytes += filter.length;
        while (bytes > bytesMax) {
            remove(filters.firstKey());
        }
    }

    synchronized void remove(int segment) {
        byte[] removed = filters.remove(segment);
        bytes -= removed == null ? 0 : removed.length;
    }
}
