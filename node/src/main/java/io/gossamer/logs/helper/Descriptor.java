package io.gossamer.logs.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import io.gossamer.core.os.libc.LibC;
import java.io.IOException;
import java.nio.file.Path;

/** An open file of this process, on 64-bit Linux. Close it exactly once. */
record Descriptor(int number) implements AutoCloseable {
    private static final int O_RDONLY = 0;
    private static final int O_NONBLOCK = 0x800;
    private static final int O_NOFOLLOW = Platform.isARM() || Platform.isPPC() ? 0x8000 : 0x20000;
    private static final int O_CLOEXEC = 0x80000;
    private static final int O_PATH = 0x200000;
    private static final int AT_FDCWD = -100;
    private static final int SEEK_END = 2;

    private static final class Calls {
        static {
            Native.register(Calls.class, NativeLibrary.getProcess());
        }

        static native int openat(int directory, byte[] path, int flags);

        static native long pread(int descriptor, byte[] bytes, long length, long offset);

        static native long lseek(int descriptor, long offset, int whence);
    }

    static Descriptor of(int result) throws IOException {
        return new Descriptor((int) checked(result));
    }

    /** Throws if a system call has just failed. */
    static long checked(long result) throws IOException {
        if (result < 0) {
            throw new IOException(LibC.lastError());
        }
        return result;
    }

    private static Descriptor open(int directory, String path, int flags) throws IOException {
        return of(Calls.openat(directory, (path + "\0").getBytes(UTF_8), flags | O_CLOEXEC));
    }

    /** Holds on to what a path leads to, without opening it. */
    static Descriptor pin(Path path) throws IOException {
        return open(AT_FDCWD, path.toString(), O_PATH);
    }

    /** Holds on to an entry of this directory. A symbolic link is not followed. */
    Descriptor pinChild(String name) throws IOException {
        return open(number, name, O_PATH | O_NOFOLLOW);
    }

    /** Opens the pinned file. It fails rather than wait for another process's lease. */
    Descriptor openForReading() throws IOException {
        return open(AT_FDCWD, path().toString(), O_RDONLY | O_NONBLOCK);
    }

    /** Leads to this very file, whatever happens to its name. */
    Path path() {
        return Path.of("/proc/self/fd/" + number);
    }

    /** Returns how many bytes it read, which is 0 at the end. */
    int read(byte[] bytes, long offset) throws IOException {
        return (int) checked(Calls.pread(number, bytes, bytes.length, offset));
    }

    long size() throws IOException {
        return checked(Calls.lseek(number, 0, SEEK_END));
    }

    @Override
    public void close() {
        LibC.close(number);
    }
}
