package io.gossamer.calls.protocol;

/** Follows one reply of HTTP/1 from its status line to its end, which its length or its last chunk gives. */
final class HttpBody {
    private static final String LENGTH_FIELD = "CONTENT-LENGTH: ";
    private static final String CHUNKED_FIELD = "TRANSFER-ENCODING: CHUNKED";
    private static final String BLANK_LINE = "\r\n\r\n";
    private static final int LENGTH_DIGITS_MAX = 15;

    private enum State {
        /** The reply is complete, or only the end of the connection ends it. */
        DONE,
        HEADERS,
        BYTES,
        CHUNKS
    }

    private State state = State.DONE;
    private boolean inLine;
    private boolean chunked;
    private boolean endless;
    private long missing;
    private int lastBytes;
    private boolean hadLongHeaders;

    /** Where the last reply had its length. Most have it in the same place, which spares the search. */
    private int lengthOffset;

    boolean isAwaited() {
        return state != State.DONE;
    }

    boolean hasHadLongHeaders() {
        return hadLongHeaders;
    }

    void forget() {
        state = State.DONE;
    }

    void begin(Segment data, int statusLine, Turn turn) {
        if (Words.matches(data, lengthOffset, LENGTH_FIELD)) {
            long headers = data.length() - number(data, lengthOffset + LENGTH_FIELD.length());
            if (headers > lengthOffset && data.has((int) headers - BLANK_LINE.length(), BLANK_LINE)) {
                return;
            }
        }
        state = State.HEADERS;
        inLine = true;
        chunked = false;
        endless = false;
        missing = 0;
        lastBytes = 0;
        read(data, statusLine, turn);
    }

    void read(Segment data, int start, Turn turn) {
        int body = state == State.HEADERS ? readHeaders(data, start) : start;
        boolean unseen = state == State.HEADERS && !data.isWhole();
        hadLongHeaders |= unseen;
        if (state == State.BYTES) {
            missing -= data.length() - body;
            state = missing > 0 ? state : State.DONE;
        } else if (state == State.CHUNKS && body < data.length()) {
            unseen = !data.isWhole() && data.ending() == Segment.Ending.UNKNOWN;
            state = endsChunks(data, body) ? State.DONE : state;
        }
        if (unseen) {
            state = State.DONE;
            turn.doubtOutcome();
        }
        turn.setUnfinished(isAwaited());
    }

    /** Returns the offset of the body. */
    private int readHeaders(Segment data, int start) {
        int line = inLine ? data.find('\n', start) + 1 : start;
        for (; line < data.captured(); line = data.find('\n', line) + 1) {
            int first = data.u8(line);
            if (first <= '\r') {
                state = endless ? State.DONE : chunked ? State.CHUNKS : State.BYTES;
                return line + (first == '\r' ? 2 : 1);
            } else if (Words.matches(data, line, LENGTH_FIELD)) {
                lengthOffset = line;
                missing = number(data, line + LENGTH_FIELD.length());
            } else {
                chunked |= Words.matches(data, line, CHUNKED_FIELD);
                endless |= Words.matches(data, line, Http.EVENT_STREAM);
            }
        }
        inLine = line > data.captured();
        return data.length();
    }

    /** A blank line follows the last chunk and its trailers. It may be split over segments. */
    private boolean endsChunks(Segment data, int body) {
        if (!data.isWhole()) {
            lastBytes = 0x0d0a;
            return data.ending() == Segment.Ending.FINAL;
        }
        for (int at = Math.max(body, data.length() - BLANK_LINE.length()); at < data.length(); at++) {
            lastBytes = lastBytes << Byte.SIZE | data.u8(at);
        }
        return lastBytes == 0x0d0a_0d0a;
    }

    /** It is 0 if the line is cut. */
    private static long number(Segment data, int start) {
        long number = 0;
        int at = start;
        for (; data.isDigit(at) && at < start + LENGTH_DIGITS_MAX; at++) {
            number = 10 * number + data.u8(at) - '0';
        }
        return at < data.captured() ? number : 0;
    }
}
