package io.gossamer.core.os;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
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

    private static final int O_RDONLY_CLOEXEC = 0x80000;
    private static final int POSIX_FADV_DONTNEED = 4;

    private static final class LibC {
        static {
            Native.register(LibC.class, NativeLibrary.getProcess());
        }

        private LibC() {}

        static native int open(String path, int flags);

        static native int posix_fadvise(int descriptor, long offset, long length, int advice);

        static native int close(int descriptor);
    }

    private record Slice(Mapping mapping, long offset) {
        /** Uses fadvise(2), because madvise(2) evicts only a file that this user may write, which a package's archive is not. */
        boolean evict() {
            long address = mapping.start() + offset - mapping.offset();
            long start = Math.max(mapping.start(), address);
            long end = Math.min(mapping.end(), address + SLICE_BYTES);
            if (!Advice.RANDOM.give(start, end) || !Advice.DONTNEED.give(start, end)) {
                return false;
            }
            int file = LibC.open(mapping.path(), O_RDONLY_CLOEXEC);
            if (file < 0) {
                return false;
            }
            int failure = LibC.posix_fadvise(file, offset, SLICE_BYTES, POSIX_FADV_DONTNEED);
            return LibC.close(file) == 0 && failure == 0;
        }
    }

    private final Queue<Slice> slices = new ArrayDeque<>();

    private ColdArchive(List<Mapping> mappings) {
        for (Mapping mapping : mappings) {
            if (mapping.isUnsharedArchive()) {
                long end = mapping.offset() + mapping.end() - mapping.start();
                for (long offset = mapping.offset() & -SLICE_BYTES; offset < end; offset += SLICE_BYTES) {
                    slices.add(new Slice(mapping, offset));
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
        return slice != null && slice.evict();
    }
}
