package io.gossamer.calls.protocol;

/**
 * The data of one packet. Only its beginning is captured, and the bytes are valid only during the call that passes it. Reading beyond
 * what is captured gives -1, so that a cut packet matches nothing.
 */
public final class Segment {
    private byte[] bytes = {};
    private int offset;
    private int captured;
    private int length;
    private boolean first;

    /** @param startsBurst see {@link #isFirst} */
    public Segment set(byte[] packet, int start, int capturedBytes, int wholeBytes, boolean startsBurst) {
        bytes = packet;
        offset = start;
        captured = capturedBytes;
        length = wholeBytes;
        first = startsBurst;
        return this;
    }

    /** How many bytes can be read. */
    public int captured() {
        return captured;
    }

    /** How many bytes were sent. */
    public int length() {
        return length;
    }

    /** Whether the other side spoke last, so that a message probably begins here. False after a gap. */
    public boolean isFirst() {
        return first;
    }

    public int u8(int index) {
        return index >= 0 && index < captured ? bytes[offset + index] & 0xff : -1;
    }

    /** Big-endian. */
    public int u16(int index) {
        return index >= 0 && index < captured - 1 ? u8(index) << 8 | u8(index + 1) : -1;
    }

    /** Big-endian. */
    public long u32(int index) {
        return index >= 0 && index < captured - 3 ? (long) u16(index) << 16 | u16(index + 2) : -1;
    }

    public boolean has(int index, String ascii) {
        for (int i = 0; i < ascii.length(); i++) {
            if (u8(index + i) != ascii.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
