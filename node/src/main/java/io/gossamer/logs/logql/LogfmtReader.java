package io.gossamer.logs.logql;

import io.gossamer.storage.trace.internal.LineProjection;
import io.gossamer.storage.trace.internal.LineValues;

/**
 * Finds the wanted pairs of a line in logfmt.
 *
 * @param strict whether a malformed pair ends the line, and is not skipped
 * @param endsEarly whether the rest of the line can be skipped once each name has a value, because the first value counts
 */
record LogfmtReader(KeyFilter keys, boolean strict, boolean endsEarly) implements LineProjection {
    /** A tag: a key, whose value comes next, with its quotes. */
    static final int KEY = 0;

    static final int VALUE = 1;

    /** A tag: the text before a malformed pair. */
    static final int MALFORMED = 2;

    @Override
    public void project(byte[] bytes, int from, int to, LineValues values) {
        long missing = endsEarly ? keys.allBits() : -1;
        for (int at = from; at < to && missing != 0; at++) {
            int start = at;
            int asciiEnd = ByteRuns.bareEnd(bytes, start, to);
            int keyEnd = bareEnd(bytes, asciiEnd, to);
            boolean hasValue = keyEnd > start && keyEnd < to && bytes[keyEnd] == '=';
            at = hasValue ? valueEnd(bytes, keyEnd + 1, to) : keyEnd;
            if (at > to || (at < to && (bytes[at] & 0xff) > ' ')) {
                if (strict) {
                    values.add(MALFORMED, from, start);
                    return;
                }
                at = ByteRuns.wordEnd(bytes, at, to);
            } else if (hasValue && (asciiEnd < keyEnd || keys.mayWant(bytes, start, keyEnd, 0))) {
                values.add(KEY, start, keyEnd);
                values.add(VALUE, keyEnd + 1, at);
                if (asciiEnd == keyEnd && !isEmpty(bytes, keyEnd + 1, at)) {
                    missing &= ~keys.bitOf(bytes, start, keyEnd);
                }
            }
        }
    }

    private static boolean isEmpty(byte[] bytes, int from, int to) {
        return to == from || (to == from + 2 && bytes[from] == '"');
    }

    /** Goes on from where {@link ByteRuns#bareEnd} has stopped, if that was only for a byte that is not ASCII. */
    private static int bareEnd(byte[] bytes, int stop, int to) {
        int at = stop;
        while (at < to && bytes[at] < 0) {
            at = ByteRuns.bareEnd(bytes, at + 1, to);
        }
        return at;
    }

    /** Programs often leave a URL with a query unquoted. */
    private int valueEnd(byte[] bytes, int from, int to) {
        if (from < to && bytes[from] == '"') {
            return quotedEnd(bytes, from, to);
        }
        return strict ? bareEnd(bytes, ByteRuns.bareEnd(bytes, from, to), to) : ByteRuns.wordEnd(bytes, from, to);
    }

    /** Beyond the line's end if the quote is not closed. */
    private static int quotedEnd(byte[] bytes, int quote, int to) {
        int at = ByteRuns.quotedEnd(bytes, quote + 1, to);
        while (at < to && bytes[at] != '"') {
            at = ByteRuns.quotedEnd(bytes, at + (bytes[at] == '\\' ? 2 : 1), to);
        }
        return at + 1;
    }
}
