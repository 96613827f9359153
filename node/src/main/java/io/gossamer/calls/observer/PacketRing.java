package io.gossamer.calls.observer;

import com.sun.jna.Pointer;
import io.gossamer.core.os.libc.LibC;
import io.gossamer.core.os.libc.NativeBlock;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Memory that the kernel fills with blocks of packets, so that reading them takes no system call ({@code TPACKET_V3}). */
final class PacketRing {
    /** The kernel passes on a block that is not full after this time. */
    static final int DELAY_MILLIS = 100;

    private static final int BLOCK_BYTES = 1 << 17;
    private static final int BLOCKS = 24;
    private static final int FRAME_BYTES = 1 << 11;

    private static final int PACKET_RX_RING = 5;
    private static final int PACKET_STATISTICS = 6;
    private static final int PACKET_VERSION = 10;
    private static final int TPACKET_V3 = 2;
    private static final int READ_AND_WRITE = 3;
    private static final int MAP_SHARED = 1;

    /** Offsets in {@code struct tpacket_block_desc}. */
    private static final int STATUS = 8;

    private static final int PACKETS = 12;
    private static final int FIRST_PACKET = 16;
    private static final int USED_BYTES = 20;

    /** Offsets in {@code struct tpacket3_hdr}, which begins with the distance to the next one. */
    private static final int SECONDS = 4;

    private static final int NANOS = 8;
    private static final int CAPTURED = 12;
    private static final int LENGTH = 16;
    private static final int NETWORK_HEADER = 26;

    private static final VarHandle INTS = MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.nativeOrder());

    interface Reader {
        /** The bytes are valid only during the call. The time is that of the wall clock. */
        void read(byte[] bytes, int offset, int captured, int length, long unixMicros);
    }

    private final PacketSocket socket;
    private final ByteBuffer ring;
    private final NativeBlock statistics = NativeBlock.of(16);
    private final byte[] copy = new byte[BLOCK_BYTES];
    private int block;

    PacketRing(PacketSocket socket) throws IOException {
        this.socket = socket;
        int bytes = BLOCKS * BLOCK_BYTES;
        socket.setOption(PACKET_VERSION, TPACKET_V3);
        socket.setOption(PACKET_RX_RING, BLOCK_BYTES, BLOCKS, FRAME_BYTES, bytes / FRAME_BYTES, DELAY_MILLIS, 0, 0);
        long address = ObserverCalls.mmap(0, bytes, READ_AND_WRITE, MAP_SHARED, socket.fd, 0);
        PacketSocket.check(address, "map the packet ring");
        ring = new Pointer(address).getByteBuffer(0, bytes).order(ByteOrder.nativeOrder());
    }

    /** Passes on the packets of the next block. Returns false if the kernel has not finished that yet. */
    boolean readBlock(Reader reader) {
        int start = block * BLOCK_BYTES;
        if (((int) INTS.getAcquire(ring, start + STATUS) & 1) == 0) {
            return false;
        }
        // Each read of native memory is costly without the optimising compiler, so the block is copied at once.
        ring.get(start, copy, 0, ring.getInt(start + USED_BYTES));
        INTS.setRelease(ring, start + STATUS, 0);
        block = (block + 1) % BLOCKS;
        int at = intAt(FIRST_PACKET);
        for (int left = intAt(PACKETS); left > 0; left--) {
            long micros = Integer.toUnsignedLong(intAt(at + SECONDS)) * 1_000_000 + intAt(at + NANOS) / 1_000;
            reader.read(copy, at + shortAt(at + NETWORK_HEADER), intAt(at + CAPTURED), intAt(at + LENGTH), micros);
            at += intAt(at);
        }
        return true;
    }

    /** The processors for which there are native libraries are little-endian. */
    private int shortAt(int at) {
        return (copy[at] & 0xff) | (copy[at + 1] & 0xff) << 8;
    }

    private int intAt(int at) {
        return shortAt(at) | shortAt(at + 2) << 16;
    }

    /** The packets for which the ring has had no room since the last call. */
    long takeDropped() throws IOException {
        statistics.bytes().putInt(12, 12);
        PacketSocket.check(
                LibC.getsockopt(
                        socket.fd,
                        PacketSocket.SOL_PACKET,
                        PACKET_STATISTICS,
                        statistics.address(),
                        statistics.address() + 12),
                "read the packet socket's statistics");
        return Integer.toUnsignedLong(statistics.bytes().getInt(4));
    }
}
