package io.gossamer.calls.observer;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;

/** The functions of the C library that only the observer needs. */
final class ObserverCalls {
    static {
        Native.register(ObserverCalls.class, NativeLibrary.getProcess());
    }

    private ObserverCalls() {}

    static native long mmap(long address, long length, int protection, int flags, int fd, long offset);

    static native int prctl(int option, long second, long third, long fourth, long fifth);
}
