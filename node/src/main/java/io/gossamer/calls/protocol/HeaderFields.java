package io.gossamer.calls.protocol;

/** Reads the numbers and texts of one block of compressed headers (RFC 7541), as far as it is captured. */
final class HeaderFields {
    static final int FIRST_DYNAMIC = 62;
    static final int INDEXED = 0x80;
    static final int ADDED = 0x40;

    /** The characters of Huffman's code by the length of their codes, from five bits on. Those of one length are numbered in order. */
    private static final String[] BY_LENGTH = {
        "012aceiost", " %-./3456789=A_bdfghlmnpru", ":BCDEFGHIJKLMNOPQRSTUVWYjkqvwxyz", "&*,;XZ", "", "!\"()?"
    };

    private static final int SHORTEST_CODE = 5;

    private final Segment data;
    private final int end;
    private int at;

    HeaderFields(Segment data, int start, int end) {
        this.data = data;
        this.end = end;
        at = start;
    }

    /** The first byte of the next field, or -1 if none can be read. */
    int next() {
        while (at >= 0 && at < end && data.u8(at) >> 5 == 1) {
            integer(5); // the table's size
        }
        return at < end ? data.u8(at) : -1;
    }

    boolean isAtEnd() {
        return at == end;
    }

    /** Reads the index with which a field begins. It is 0 if the field's name follows. */
    int index() {
        int first = data.u8(at);
        return integer(first >= INDEXED ? 7 : first >= ADDED ? 6 : 4);
    }

    /** Reads an integer that begins in the low bits of a byte. One that is cut or too large ends the reading. */
    private int integer(int bits) {
        int mask = (1 << bits) - 1;
        int part = data.u8(at++);
        int number = part & mask;
        boolean more = number == mask;
        for (int shift = 0; more && part >= 0 && shift < 21; shift += 7) {
            part = data.u8(at++);
            number += (part & 0x7f) << shift;
            more = part >= 0x80;
        }
        if (more || part < 0) {
            at = Integer.MIN_VALUE;
            return 0;
        }
        return number;
    }

    /** Reads a name or a value. It is empty if it is cut, or has more bytes than are wanted. */
    String text(int bytesMax) {
        boolean huffman = data.u8(at) >= 0x80;
        int length = integer(7);
        int start = at;
        at += length;
        if (length == 0 || length > bytesMax || at > Math.min(end, data.captured())) {
            return "";
        }
        return huffman ? decode(start) : data.text(start, at);
    }

    /** A rare character becomes U+FFFD, and ends the text. Ones fill the last byte. */
    private String decode(int start) {
        StringBuilder text = new StringBuilder();
        int code = 0;
        int first = 0;
        int length = 0;
        for (int bit = 8 * start; bit < 8 * at; bit++) {
            code = code << 1 | (data.u8(bit / 8) >> (7 - bit % 8) & 1);
            first <<= 1;
            if (++length == SHORTEST_CODE + BY_LENGTH.length) {
                return text.append('\uFFFD').toString();
            }
            String characters = length < SHORTEST_CODE ? "" : BY_LENGTH[length - SHORTEST_CODE];
            if (code - first < characters.length()) {
                text.append(characters.charAt(code - first));
                code = 0;
                first = 0;
                length = 0;
            } else {
                first += characters.length();
            }
        }
        return text.toString();
    }
}
