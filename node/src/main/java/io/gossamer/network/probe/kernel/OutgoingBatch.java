package io.gossamer.network.probe.kernel;

import io.gossamer.core.os.libc.NativeBlock;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Equally long datagrams to one address that one call sends, as fast as the host can: a call for each costs more than the sending of
 * one. Made once and used again. For sendmmsg(2), on 64-bit Linux, in the host's byte order:
 *
 * <pre>
 * byte  mmsghdr
 *   0   name, where it goes to      8      16   iovec, one here  8      32   control: none  8      48   flags           4
 *   8   its length                  4      24   how many: 1      8      40   its length: 0  8      56   bytes sent      4
 * </pre>
 */
public final class OutgoingBatch {
    private static final int HEADER_BYTES = 64;
    private static final int IOVEC_BYTES = 16;
    private static final int NAME_BYTES = 32;

    private final NativeBlock block;
    private final int count;
    private final int payloadBytes;

    public OutgoingBatch(int count, int payloadBytes) {
        this.count = count;
        this.payloadBytes = payloadBytes;
        this.block = NativeBlock.of(payloadAt(count));
        ByteBuffer bytes = block.bytes();
        for (int i = 0; i < count; i++) {
            int header = i * HEADER_BYTES;
            int iovec = count * HEADER_BYTES + i * IOVEC_BYTES;
            bytes.putLong(header, block.address() + nameAt());
            bytes.putLong(header + 16, block.address() + iovec);
            bytes.putLong(header + 24, 1);
            bytes.putLong(iovec, block.address() + payloadAt(i));
            bytes.putLong(iovec + 8, payloadBytes);
        }
    }

    /** Big-endian; what is written goes out with each sending. */
    public ByteBuffer payload(int index) {
        return block.bytes().slice(payloadAt(index), payloadBytes).order(ByteOrder.BIG_ENDIAN);
    }

    NativeBlock block() {
        return block;
    }

    int payloadBytes() {
        return payloadBytes;
    }

    /** Payloads lie one behind the other. */
    long payloadAddress(int index) {
        return block.address() + payloadAt(index);
    }

    /** Address of the first header of those from {@code index} on. */
    long headerAddress(int index) {
        return block.address() + (long) index * HEADER_BYTES;
    }

    /** Where the address is written that all go to. */
    int nameAt() {
        return count * (HEADER_BYTES + IOVEC_BYTES);
    }

    int nameBytes() {
        return block.bytes().getInt(8);
    }

    void setNameBytes(int nameBytes) {
        for (int i = 0; i < count; i++) {
            block.bytes().putInt(i * HEADER_BYTES + 8, nameBytes);
        }
    }

    private int payloadAt(int index) {
        return nameAt() + NAME_BYTES + index * payloadBytes;
    }
}
