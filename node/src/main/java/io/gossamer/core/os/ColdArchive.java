package io.gossamer.core.os;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;

/**
 * Evicts the read-only part of the class archive from the page cache, once. Unmapping it is not enough, because each fault also maps the
 * cached pages around it. Pages in use are read from the disk again, so the eviction goes in slices. Not thread-safe.
 */
@NullMarked
public final class ColdArchive {
    /** The page cache's largest unit. */
    private static final long SLICE_BYTES = 2 << 20;

    private record Slice(long start, long end) {}

    private final Queue<Slice> slices = new ArrayDeque<>();

    private ColdArchive(List<Mapping> mappings) {
        for (Mapping mapping : mappings) {
            if (mapping.isUnsharedArchive()) {
                for (long start = mapping.start(); start < mapping.end(); start += SLICE_BYTES) {
                    slices.add(new Slice(start, Math.min(mapping.end(), start + SLICE_BYTES)));
                }
            }
        }
    }

    /** Has nothing to evict without an archive, if other daemons use it too, or outside 64-bit Linux. */
    public static ColdArchive find() throws IOException {
        return new ColdArchive(MappedPages.mappings());
    }

    /** Evicts one slice, and may wait for the disk. False if none was left, or if the kernel refuses. */
    public boolean evictNext() {
        Slice slice = slices.poll();
        return slice != null
                && Advice.POPULATE_READ.give(slice.start(), slice.end())
                && Advice.RANDOM.give(slice.start(), slice.end())
                && Advice.PAGEOUT.give(slice.start(), slice.end());
    }
}
