package io.gossamer.storage.trace;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The term filters of the newest segments. A search for a rare value reads nothing else of most segments. Thread-safe. */
final class TermCache {
    private final long bytesMax;
    private final Map<Integer, byte[]> filters = new HashMap<>();
    private final NavigableSet<Integer> segments = new TreeSet<>();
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
        segments.add(segment);
        bytes += filter.length;
        while (bytes > bytesMax) {
            remove(segments.first());
        }
    }

    synchronized void remove(int segment) {
        segments.remove(segment);
        byte[] removed = filters.remove(segment);
        bytes -= removed == null ? 0 : removed.length;
    }
}
