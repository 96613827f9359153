package io.gossamer.core.os;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import org.jspecify.annotations.NullMarked;

/** What madvise(2) can be told about this process's memory. */
@NullMarked
enum Advice {
    /** A fault reads only its own page from the file. */
    RANDOM(1),
    /** Drops the pages from this process; the next access reads the file. */
    DONTNEED(4),
    /** Since Linux 6.1: moves small pages into large ones, whatever the system's policy for new memory is. */
    COLLAPSE(25);

    private final int code;

    Advice(int code) {
        this.code = code;
    }

    /** Loading fails with a LinkageError where JNA has no library for this host. */
    private static final class LibC {
        static {
            Native.register(LibC.class, NativeLibrary.getProcess());
        }

        private LibC() {}

        static native int madvise(long address, long length, int advice);
    }

    static boolean isAvailable() {
        try {
            return Native.POINTER_SIZE == 8 && DONTNEED.give(0, 0);
        } catch (LinkageError noJna) {
            return false;
        }
    }

    /** False if the kernel refuses. */
    @SuppressWarnings("UnsafeFinalization") // The field is a constant, not a native resource.
    boolean give(long start, long end) {
        return LibC.madvise(start, end - start, code) == 0;
    }
}
