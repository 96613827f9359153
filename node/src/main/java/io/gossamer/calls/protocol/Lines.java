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
        int at = fieldEnd(data, field, end);
        while (at < end && isSpace(data.u8(at))) {
            at++;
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

    /** The offset of the field that comes so many after this one, or else the line's end. */
    static int skipFields(Segment data, int field, int end, int count) {
        int at = field;
        for (int i = 0; i < count; i++) {
            at = nextField(data, at, end);
        }
        return at;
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
        int at = field;
        for (; at < end && at < field + DIGITS_MAX && data.isDigit(at); at++) {
            number = 10 * number + data.u8(at) - '0';
        }
        return at > field && (at == end || isSpace(data.u8(at))) ? number : -1;
    }

    private static boolean isSpace(int c) {
        return c == ' ' || c == '\t';
    }
}
