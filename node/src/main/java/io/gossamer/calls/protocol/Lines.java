package io.gossamer.calls.protocol;

/** Reads the lines of protocols whose fields have spaces between them. */
final class Lines {
    private static final int DIGITS_MAX = 9;

    private Lines() {}

    /** The offset of the line's CRLF, or -1 if that is not captured. */
    static int end(Segment data, int at) {
        int end = data.find('\r', at);
        return data.u8(end + 1) == '\n' ? end : -1;
    }

    /** The offset of the field after the one that begins here, or else the line's end. */
    static int nextField(Segment data, int field, int end) {
        return skipFields(data, field, end, 1);
    }

    /** The offset of the field before this offset, which may be the line's end. */
    static int previousField(Segment data, int start, int offset) {
        int at = offset;
        while (at > start && isSpace(data.u8(at - 1))) {
            at--;
        }
        while (at > start && !isSpace(data.u8(at - 1))) {
            at--;
        }
        return at;
    }

    static int fieldEnd(Segment data, int field, int end) {
        int at = field;
        while (at < end && !isSpace(data.u8(at))) {
            at++;
        }
        return at;
    }

    /** The offset of the field that comes one or more after this one, or else the line's end. */
    static int skipFields(Segment data, int field, int end, int count) {
        int left = count;
        boolean afterSpace = false;
        for (int at = field; at < end; at++) {
            boolean space = isSpace(data.u8(at));
            if (afterSpace && !space && --left == 0) {
                return at;
            }
            afterSpace = space;
        }
        return end;
    }

    static int countFields(Segment data, int field, int end) {
        int count = 0;
        for (int at = field; at < end; at = nextField(data, at, end)) {
            count++;
        }
        return count;
    }

    /** The number that the field consists of, or -1. */
    static int number(Segment data, int field, int end) {
        int number = 0;
        for (int at = field; at < end; at++) {
            int c = data.u8(at);
            if (c < '0' || c > '9' || at == field + DIGITS_MAX) {
                return at > field && isSpace(c) ? number : -1;
            }
            number = 10 * number + c - '0';
        }
        return field < end ? number : -1;
    }

    private static boolean isSpace(int c) {
        return c == ' ' || c == '\t';
    }
}
