package io.gossamer.calls.protocol;

import static io.gossamer.calls.protocol.HeaderFields.FIRST_DYNAMIC;
import static io.gossamer.calls.protocol.HeaderFields.INDEXED;

/**
 * Finds the statuses in the compressed headers that one server sends (RFC 7541). Of the table that both sides build, it keeps only which
 * of the newest entries are statuses. Entries that it has not seen being added are unknown. A server repeats the field that follows its
 * status 200, so that field's index shows how many entries were added unseen.
 */
final class HeaderBlocks {
    static final int UNKNOWN = -1;

    private static final int ENTRIES_MAX = 64;

    private static final int FIRST_STATUS = 8;

    private static final int STATUS_OK = INDEXED + FIRST_STATUS;
    private static final int[] STATIC_STATUSES = {200, 204, 206, 304, 400, 404, 500};

    /** An entry is one of these plus its value, which is {@link #NO_NUMBER} if it is none of up to three digits. */
    private static final int OTHER = 0;

    private static final int HTTP = 1_000;
    private static final int GRPC = 2_000;
    private static final int NO_NUMBER = 999;
    private static final int DIGITS_MAX = 3;

    private static final String GRPC_STATUS = "grpc-status";

    private final short[] entries = new short[ENTRIES_MAX];
    private int newest;
    private int known;

    /** The index of the field that last followed the status 200, or 0. */
    private int anchor;

    private boolean mayHaveMoved;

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
        HeaderFields fields = new HeaderFields(data, start, end);
        for (int first = fields.next(); first >= 0; first = fields.next()) {
            readField(fields, first);
        }
        mayHaveMoved |= !fields.isAtEnd();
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

    private void readField(HeaderFields fields, int first) {
        int index = fields.index();
        if (first >= INDEXED) {
            note(entry(index));
            return;
        }
        int name = index != 0
                ? entry(index) / HTTP * HTTP
                : fields.text(GRPC_STATUS.length()).equals(GRPC_STATUS) ? GRPC : OTHER;
        int field = name + number(fields.text(name == OTHER ? 0 : DIGITS_MAX));
        note(field);
        if (first >= HeaderFields.ADDED) {
            // Unseen entries may lie between this one and the others.
            known = mayHaveMoved ? 0 : known;
            anchor = mayHaveMoved ? 0 : anchor;
            mayHaveMoved = false;
            add(field);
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

    private static int number(String text) {
        int number = text.isEmpty() ? NO_NUMBER : 0;
        for (int i = 0; i < text.length(); i++) {
            char digit = text.charAt(i);
            number = digit >= '0' && digit <= '9' ? Math.min(NO_NUMBER, 10 * number + digit - '0') : NO_NUMBER;
        }
        return number;
    }
}
