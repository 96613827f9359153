package io.gossamer.calls.observer;

import com.sun.jna.Native;
import io.gossamer.core.os.libc.LibC;
import io.gossamer.core.os.libc.NativeBlock;
import java.io.IOException;
import java.lang.ref.Reference;

/** A socket that gets filtered packets from all interfaces of this network namespace, without their link headers (packet(7)). */
final class PacketSocket implements AutoCloseable {
    static final int SOL_PACKET = 263;

    private static final int AF_PACKET = 17;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_NONBLOCK = 0x800;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int SO_ATTACH_FILTER = 26;
    private static final int EPERM = 1;
    private static final int ADDRESS_BYTES = 20;
    private static final int ALL_PROTOCOLS = 3;

    /** An EtherType for local experiments. A socket that waits for it costs the applications nothing. */
    private static final int UNUSED_PROTOCOL = 0x88b5;

    final int fd;

    private final NativeBlock scratch = NativeBlock.of(32);
    private boolean watching;

    /** It gets nothing until {@link #watch} is called. */
    PacketSocket(SocketFilter filter) throws IOException {
        fd = LibC.socket(AF_PACKET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
        if (fd < 0) {
            throw new IOException(
                    Native.getLastError() == EPERM
                            ? "reading packets needs the capability CAP_NET_RAW"
                            : "cannot open a packet socket: " + LibC.lastError());
        }
        attach(filter);
    }

    /** It takes the place of the earlier one at once. */
    void attach(SocketFilter filter) throws IOException {
        NativeBlock program = NativeBlock.of(filter.size() * SocketFilter.INSTRUCTION_BYTES);
        filter.writeTo(program.bytes());
        scratch.bytes().putLong(0, 0).putShort(0, (short) filter.size()).putLong(8, program.address());
        try {
            check(LibC.setsockopt(fd, LibC.SOL_SOCKET, SO_ATTACH_FILTER, scratch.address(), 16), "attach the filter");
        } finally {
            Reference.reachabilityFence(program);
        }
    }

    void setOption(int name, int... values) throws IOException {
        for (int i = 0; i < values.length; i++) {
            scratch.bytes().putInt(Integer.BYTES * i, values[i]);
        }
        check(
                LibC.setsockopt(fd, SOL_PACKET, name, scratch.address(), Integer.BYTES * values.length),
                "set up the packet socket");
    }

    /** Even a filter that drops every packet slows the applications, so looking away takes the socket off the interfaces. */
    void watch(boolean on) throws IOException {
        if (on != watching) {
            int protocol = on ? ALL_PROTOCOLS : UNUSED_PROTOCOL;
            scratch.bytes()
                    .put(0, new byte[ADDRESS_BYTES])
                    .putShort(0, (short) AF_PACKET)
                    .put(2, (byte) (protocol >> 8))
                    .put(3, (byte) protocol);
            check(LibC.bind(fd, scratch.address(), ADDRESS_BYTES), "bind the packet socket");
            watching = on;
        }
    }

    static void check(long result, String action) throws IOException {
        if (result == -1) {
            throw new IOException("cannot " + action + ": " + LibC.lastError());
        }
    }

    @Override
    public void close() {
        LibC.close(fd);
    }
}
