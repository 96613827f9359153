package io.gossamer.core.os.libc;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;

/**
 * The C library's own functions. Pointers and {@code size_t} are {@code long}, as they are wherever {@link Native#POINTER_SIZE}
 * is 8; after -1 {@link Native#getLastError} is {@code errno}. Loading the class fails with a LinkageError where JNA has no
 * library for this host.
 */
public final class LibC {
    public static final int EINTR = 4;
    public static final int EAGAIN = 11;
    public static final int ENOBUFS = 105;

    /** Levels of socket options and of what the kernel says beside a datagram. */
    public static final int SOL_SOCKET = 1;

    public static final int IPPROTO_IP = 0;
    public static final int IPPROTO_IPV6 = 41;

    static {
        Native.register(LibC.class, NativeLibrary.getProcess());
    }

    private LibC() {}

    public static native int socket(int domain, int type, int protocol);

    public static native int bind(int fd, long address, int addressBytes);

    public static native int connect(int fd, long address, int addressBytes);

    public static native int getsockname(int fd, long address, long addressBytes);

    public static native int setsockopt(int fd, int level, int name, long value, int valueBytes);

    public static native int getsockopt(int fd, int level, int name, long value, long valueBytes);

    public static native int close(int fd);

    public static native int recvmmsg(int fd, long messages, int count, int flags, long timeout);

    public static native long recvmsg(int fd, long message, int flags);

    public static native long sendto(int fd, long bytes, long length, int flags, long address, int addressBytes);

    public static native int sendmmsg(int fd, long messages, int count, int flags);

    public static native int poll(long fds, long count, int timeoutMillis);

    public static native int eventfd(int initial, int flags);

    public static native long read(int fd, long bytes, long length);

    public static native long write(int fd, long bytes, long length);

    public static native String strerror(int error);

    public static native String gai_strerror(int error);

    /** What went wrong in the call before, in the system's words. */
    public static String lastError() {
        return strerror(Native.getLastError());
    }
}
