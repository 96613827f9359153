package io.gossamer.calls.protocol;

import java.nio.charset.StandardCharsets;
import java.util.zip.Inflater;

/**
 * The data of one packet. Often only its beginning is captured, and the bytes are valid only during the call that passes it. Reading beyond
 * what is captured gives -1, so that a cut packet matches nothing.
 */
public final class Segment {
    /** What the kernel has found at the end of a packet that it cut. */
    public enum Ending {
        UNKNOWN,
        /** A blank line, which ends the chunks of HTTP, or the record that ends a request of FastCGI. */
        FINAL,
        OTHER
    }

    private byte[] bytes = {};
    private int offset;
    private int captured;
    private int length;
    private boolean first;
    private Ending ending = Ending.UNKNOWN;

    /** @param startsBurst see {@link #isFirst} */
    public Segment set(byte[] packet, int start, int capturedBytes, int wholeBytes, boolean startsBurst) {
        bytes = packet;
        offset = start;
        captured = capturedBytes;
        length = wholeBytes;
        first = startsBurst;
        ending = Ending.UNKNOWN;
        return this;
    }

    public Segment withEnding(Ending found) {
        ending = found;
        return this;
    }

    Ending ending() {
        return ending;
    }

    Segment setToPartOf(Segment whole, int start, int capturedBytes, int wholeBytes, boolean startsBurst) {
        return set(whole.bytes, whole.offset + start, capturedBytes, wholeBytes, startsBurst);
    }

    /** Puts bytes before it, in the place of the packet's headers. Returns whether there was room. */
    boolean prepend(byte[] earlier, int count) {
        if (count > offset) {
            return false;
        }
        offset -= count;
        captured += count;
        length += count;
        System.arraycopy(earlier, 0, bytes, offset, count);
        return true;
    }

    void feed(Inflater inflater, int start, int count) {
        inflater.setInput(bytes, offset + start, count);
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
        return index >= 0 && index < captured ? at(index) : -1;
    }

    /** The helper has only the simple compiler, which inlines only very short methods. */
    private int at(int index) {
        return bytes[offset + index] & 0xff;
    }

    /** Big-endian. */
    public int u16(int index) {
        return index >= 0 && index < captured - 1 ? at(index) << 8 | at(index + 1) : -1;
    }

    /** Big-endian. */
    public long u32(int index) {
        if (index < 0 || index >= captured - 3) {
            return -1;
        }
        int at = offset + index;
        return (bytes[at] & 0xffL) << 24
                | (bytes[at + 1] & 0xff) << 16
                | (bytes[at + 2] & 0xff) << 8
                | (bytes[at + 3] & 0xff);
    }

    /** What {@link #u32} gives for these four characters. Comparing that costs much less than {@link #has}. */
    static long u32Of(String ascii) {
        return (long) ascii.charAt(0) << 24 | ascii.charAt(1) << 16 | ascii.charAt(2) << 8 | ascii.charAt(3);
    }

    /** Little-endian, of up to three bytes. */
    int littleEndian(int index, int size) {
        if (index < 0 || index > captured - size) {
            return -1;
        }
        int number = 0;
        for (int i = size - 1; i >= 0; i--) {
            number = number << 8 | u8(index + i);
        }
        return number;
    }

    /** A number of exactly three digits, such as a status, or -1. */
    int threeDigits(int index) {
        int hundreds = u8(index) - '0';
        int tens = u8(index + 1) - '0';
        int ones = u8(index + 2) - '0';
        boolean digits = (hundreds | tens | ones | (9 - hundreds) | (9 - tens) | (9 - ones)) >= 0;
        return digits && !isDigit(index + 3) ? 100 * hundreds + 10 * tens + ones : -1;
    }

    boolean isDigit(int index) {
        int c = u8(index);
        return c >= '0' && c <= '9';
    }

    /** A part of it, for a word that nothing separates from what follows. */
    Segment slice(int from, int to) {
        int size = Math.max(0, Math.min(to, captured) - from);
        return new Segment().set(bytes, offset + from, size, size, false);
    }

    public boolean isWhole() {
        return captured == length;
    }

    /** The index of the next such byte, or else the end of what is captured. */
    int find(char wanted, int from) {
        byte[] all = bytes;
        int end = offset + captured;
        for (int at = offset + Math.min(Math.max(0, from), captured); at < end; at++) {
            if (all[at] == wanted) {
                return at - offset;
            }
        }
        return captured;
    }

    /** The index after the next CRLF CRLF, or -1. It looks at only one byte in four of other text. */
    int afterBlankLine(int from) {
        byte[] all = bytes;
        int end = offset + captured;
        for (int at = offset + Math.max(0, from) + 3; at < end; ) {
            byte last = all[at];
            if (last > '\r') {
                at += 4;
            } else if (last != '\n') {
                at++;
            } else if (all[at - 2] == '\n' && all[at - 1] == '\r' && all[at - 3] == '\r') {
                return at + 1 - offset;
            } else {
                at += 2;
            }
        }
        return -1;
    }

    /** The index of the text if it lies between the two others, or -1. */
    int find(String ascii, int from, int to) {
        for (int at = from; at <= Math.min(to, captured) - ascii.length(); at++) {
            if (has(at, ascii)) {
                return at;
            }
        }
        return -1;
    }

    boolean contains(String ascii, int from, int to) {
        return find(ascii, from, to) >= 0;
    }

    /** As much of the range as is captured. Each byte outside ASCII becomes U+FFFD. */
    public String text(int from, int to) {
        int size = Math.min(to, captured) - from;
        return from < 0 || size <= 0 ? "" : new String(bytes, offset + from, size, StandardCharsets.US_ASCII);
    }

    boolean hasInAnyCase(int index, String upperCase) {
        int size = upperCase.length();
        if (index < 0 || index > captured - size) {
            return false;
        }
        byte[] all = bytes;
        int start = offset + index;
        for (int i = 0; i < size; i++) {
            int c = all[start + i];
            if ((c >= 'a' && c <= 'z' ? c - ('a' - 'A') : c) != upperCase.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    public boolean has(int index, String ascii) {
        int size = ascii.length();
        if (index < 0 || index > captured - size) {
            return false;
        }
        byte[] all = bytes;
        int start = offset + index;
        for (int i = 0; i < size; i++) {
            if (all[start + i] != ascii.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
