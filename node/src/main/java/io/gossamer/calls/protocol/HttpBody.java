package io.gossamer.calls.protocol;

/** Follows one side's messages of HTTP/1, each from its first line to its end, which its length or its last chunk gives. */
final class HttpBody {
    private static final String LENGTH_FIELD = "CONTENT-LENGTH: ";
    private static final String CHUNKED_FIELD = "TRANSFER-ENCODING: CHUNKED";
    private static final String BLANK_LINE = "\r\n\r\n";
    private static final String LAST_CHUNK = "0" + BLANK_LINE;
    private static final int LENGTH_DIGITS_MAX = 15;

    // These parts of the length's field tell it from all others.
    private static final long CONT = Segment.u32Of("cont");
    private static final long LENG = Segment.u32Of("leng");
    private static final long TH = Segment.u32Of("th: ");
    private static final long LOWER_CASE = 0x2020_2020;

    enum State {
        /** The next byte begins a message. */
        DONE,
        HEADERS,
        BYTES,
        CHUNKS,
        /** Only the end of the connection ends it, or it is a stream of events. */
        ENDLESS,
        /** Its end was not captured. */
        LOST
    }

    private final boolean ofRequests;
    private State state = State.DONE;
    private boolean bodiless;
    private boolean inLine;
    private boolean chunked;
    private boolean endless;

    /** It is -1 until a length has been read. */
    private long missing;

    private int lastBytes;
    private boolean hadLongHeaders;

    /** Where the last message had its length. Most have it in the same place, which spares the search. */
    private int lengthOffset;

    HttpBody(boolean ofRequests) {
        this.ofRequests = ofRequests;
    }

    State state() {
        return state;
    }

    boolean isAwaited() {
        return state == State.HEADERS || state == State.BYTES || state == State.CHUNKS;
    }

    boolean hasHadLongHeaders() {
        return hadLongHeaders;
    }

    void forget() {
        state = State.DONE;
    }

    void lose() {
        state = State.LOST;
    }

    /**
     * Returns the offset at which the next message begins, or else the segment's length.
     *
     * @param withoutBody whether it has none, whatever its headers say
     * @param followed whether another reply is due after it
     */
    int begin(Segment data, int firstLine, boolean withoutBody, boolean followed) {
        int length = firstLine + lengthOffset;
        if (withoutBody || hasLength(data, length)) {
            // Only in a pipeline could that be the length of a later reply.
            int body = data.afterBlankLine(
                    withoutBody || followed || ofRequests ? firstLine : length + LENGTH_FIELD.length());
            if (body > (withoutBody ? 0 : length)) {
                missing = withoutBody ? 0 : number(data, length + LENGTH_FIELD.length());
                return skipBytes(data, body);
            }
        }
        state = State.HEADERS;
        bodiless = withoutBody;
        inLine = true;
        chunked = false;
        endless = false;
        missing = -1;
        lastBytes = 0;
        return read(data, firstLine, followed);
    }

    /** Like {@link #begin}, for a message that {@linkplain #isAwaited goes on}. */
    int read(Segment data, int start, boolean followed) {
        int body = state == State.HEADERS ? readHeaders(data, start) : start;
        if (state == State.HEADERS && !data.isWhole()) {
            state = State.LOST;
            hadLongHeaders = true;
        } else if (state == State.BYTES) {
            return skipBytes(data, body);
        } else if (state == State.CHUNKS && body < data.length()) {
            return readChunks(data, body, followed);
        }
        return data.length();
    }

    private static boolean hasLength(Segment data, int line) {
        return (data.u32(line + 8) | LOWER_CASE) == LENG
                && (data.u32(line + 12) | LOWER_CASE) == TH
                && (data.u32(line) | LOWER_CASE) == CONT;
    }

    private int skipBytes(Segment data, int body) {
        long end = body + missing;
        missing = end - data.length();
        state = missing > 0 ? State.BYTES : State.DONE;
        return (int) Math.min(end, data.length());
    }

    /** Returns the offset of the body. */
    private int readHeaders(Segment data, int start) {
        int line = inLine ? data.find('\n', start) + 1 : start;
        for (; line < data.captured(); line = data.find('\n', line) + 1) {
            int first = data.u8(line);
            if (first <= '\r') {
                state = bodyState();
                missing = bodiless ? 0 : Math.max(0, missing);
                return line + (first == '\r' ? 2 : 1);
            } else if ((first | ' ') == 't') {
                chunked |= Words.matches(data, line, CHUNKED_FIELD);
            } else if ((first | ' ') == 'c' && hasLength(data, line)) {
                lengthOffset = line - start;
                missing = number(data, line + LENGTH_FIELD.length());
            } else if ((first | ' ') == 'c' && !ofRequests) {
                endless |= Words.matches(data, line, Http.EVENT_STREAM);
            }
        }
        inLine = line > data.captured();
        return data.length();
    }

    private State bodyState() {
        if (bodiless) {
            return State.BYTES;
        } else if (ofRequests) {
            return chunked ? State.LOST : State.BYTES;
        }
        return endless ? State.ENDLESS : chunked ? State.CHUNKS : missing < 0 ? State.ENDLESS : State.BYTES;
    }

    private int readChunks(Segment data, int body, boolean followed) {
        for (int at = followed ? data.afterBlankLine(body) : -1; at > 0; at = data.afterBlankLine(at)) {
            if (data.has(at - LAST_CHUNK.length(), LAST_CHUNK) && Http.hasVersion(data, at)) {
                state = State.DONE;
                return at;
            }
        }
        if (!data.isWhole() && (followed || data.ending() == Segment.Ending.UNKNOWN)) {
            state = State.LOST;
        } else if (endsChunks(data, body)) {
            state = State.DONE;
        }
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

    /** It is -1 if the line is cut. */
    private static long number(Segment data, int start) {
        long number = 0;
        int at = start;
        for (; data.isDigit(at) && at < start + LENGTH_DIGITS_MAX; at++) {
            number = 10 * number + data.u8(at) - '0';
        }
        return at < data.captured() ? number : -1;
    }
}
