package io.gossamer.calls.protocol;

/**
 * Finds the statuses in the compressed headers that one server sends (RFC 7541). Of the table that both sides build, it keeps only which
 * of the newest entries are statuses. Entries that it has not seen being added are unknown. A server repeats the field that follows its
 * status 200, so that field's index shows how many entries were added unseen.
 */
final class HeaderBlocks {
    static final int UNKNOWN = -1;

    private static final int ENTRIES_MAX = 64;
    private static final int FIRST_DYNAMIC = 62;
    private static final int FIRST_STATUS = 8;
    private static final int INDEXED = 0x80;
    private static final int STATUS_OK = INDEXED + FIRST_STATUS;
    private static final int[] STATIC_STATUSES = {200, 204, 206, 304, 400, 404, 500};

    /** An entry is one of these plus its value, which is {@link #NO_NUMBER} if it is none of up to three digits. */
    private static final int OTHER = 0;

    private static final int HTTP = 1_000;
    private static final int GRPC = 2_000;
    private static final int NO_NUMBER = 999;

    private static final String GRPC_STATUS = "grpc-status";

    /** The two halves of that name in Huffman's code. */
    private static final long HUFFMAN_START = 0x9aca_c8b2L;

    private static final long HUFFMAN_END = 0x1234_da8fL;

    private final short[] entries = new short[ENTRIES_MAX];
    private int newest;
    private int known;

    /** The index of the field that last followed the status 200, or 0. */
    private int anchor;

    private boolean mayHaveMoved;
    private int at;
    private int httpStatus;
    private int grpcStatus;

    /** Of the last block, or {@link #UNKNOWN}. */
    int httpStatus() {
        return httpStatus;
    }

    int grpcStatus() {
        return grpcStatus;
    }

    /** Entries may have been added unseen, which renumbers all the others. */
    void doubt() {
        mayHaveMoved = true;
    }

    void read(Segment data, int start, int end) {
        httpStatus = UNKNOWN;
        grpcStatus = UNKNOWN;
        int second = data.u8(start) == STATUS_OK && start + 1 < end ? data.u8(start + 1) : -1;
        if (second >= INDEXED + FIRST_DYNAMIC && second < 0xff) {
            align(second - INDEXED);
        } else if (second >= 0) {
            known = mayHaveMoved ? 0 : known;
            mayHaveMoved = false;
            anchor = second >> 6 == 1 ? FIRST_DYNAMIC - 1 : 0; // it is about to be added
        }
        at = start;
        while (at >= 0 && at < Math.min(end, data.captured())) {
            readField(data);
        }
        mayHaveMoved |= at != end;
    }

    private void align(int index) {
        if (mayHaveMoved && (anchor == 0 || index < anchor)) {
            known = 0;
        }
        while (mayHaveMoved && anchor > 0 && anchor < index) {
            add(OTHER);
        }
        mayHaveMoved = false;
        anchor = index;
    }

    private void add(int field) {
        newest = (newest + 1) % ENTRIES_MAX;
        entries[newest] = (short) field;
        known = Math.min(ENTRIES_MAX, known + 1);
        anchor = anchor == 0 || anchor > FIRST_DYNAMIC + ENTRIES_MAX ? 0 : anchor + 1;
    }

    private void readField(Segment data) {
        int first = data.u8(at);
        if (first >= INDEXED) {
            note(entry(integer(data, 7)));
        } else if (first >> 5 == 1) {
            integer(data, 5); // the table's size
        } else {
            boolean added = first >= 0x40;
            int index = integer(data, added ? 6 : 4);
            int name = index == 0 ? name(data) : entry(index) / HTTP * HTTP;
            int field = name + number(data);
            note(field);
            if (added) {
                // Unseen entries may lie between this one and the others.
                known = mayHaveMoved ? 0 : known;
                anchor = mayHaveMoved ? 0 : anchor;
                mayHaveMoved = false;
                add(field);
            }
        }
    }

    private void note(int field) {
        int value = field % HTTP;
        if (value != NO_NUMBER && field >= GRPC) {
            grpcStatus = value;
        } else if (value != NO_NUMBER && field >= HTTP) {
            httpStatus = value;
        }
    }

    private int entry(int index) {
        int age = index - FIRST_DYNAMIC;
        if (age >= 0) {
            return age < known && !mayHaveMoved ? entries[Math.floorMod(newest - age, ENTRIES_MAX)] : OTHER;
        }
        int status = index - FIRST_STATUS;
        return status >= 0 && status < STATIC_STATUSES.length ? HTTP + STATIC_STATUSES[status] : OTHER;
    }

    /** Reads an integer that begins in the low bits of a byte. One that is cut or too large ends the reading. */
    private int integer(Segment data, int bits) {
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

    private int name(Segment data) {
        boolean huffman = data.u8(at) >= 0x80;
        int length = integer(data, 7);
        int start = at;
        at += length;
        boolean grpc = huffman
                ? length == 8 && data.u32(start) == HUFFMAN_START && data.u32(start + 4) == HUFFMAN_END
                : length == GRPC_STATUS.length() && data.has(start, GRPC_STATUS);
        return grpc ? GRPC : OTHER;
    }

    private int number(Segment data) {
        boolean huffman = data.u8(at) >= 0x80;
        int length = integer(data, 7);
        int start = at;
        at += length;
        if (length == 0 || length > 3 || data.u8(at - 1) < 0) {
            return NO_NUMBER;
        }
        return huffman ? huffmanNumber(data, start, length) : plainNumber(data, start, length);
    }

    private static int plainNumber(Segment data, int start, int length) {
        int number = 0;
        for (int i = start; i < start + length; i++) {
            if (!data.isDigit(i)) {
                return NO_NUMBER;
            }
            number = 10 * number + data.u8(i) - '0';
        }
        return number;
    }

    /** The digits up to 2 are their own codes of five bits. The others have six, from 25 on. Ones fill the last byte. */
    private static int huffmanNumber(Segment data, int start, int length) {
        int bits = 0;
        for (int i = start; i < start + length; i++) {
            bits = bits << 8 | data.u8(i);
        }
        int number = 0;
        for (int left = 8 * length; left >= 8 || (~bits & ((1 << left) - 1)) != 0; ) {
            int five = left >= 5 ? bits >> (left - 5) & 0x1f : Integer.MAX_VALUE;
            int six = left >= 6 ? bits >> (left - 6) & 0x3f : 0;
            if (five > 2 && (six < 25 || six > 31)) {
                return NO_NUMBER;
            }
            number = 10 * number + (five <= 2 ? five : six - 22);
            left -= five <= 2 ? 5 : 6;
        }
        return Math.min(number, NO_NUMBER);
    }
}
