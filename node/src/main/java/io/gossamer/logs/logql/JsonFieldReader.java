package io.gossamer.logs.logql;

import static io.gossamer.logs.logql.JsonSyntax.INVALID;

import io.gossamer.storage.trace.internal.LineProjection;
import io.gossamer.storage.trace.internal.LineValues;

/**
 * Finds the wanted scalars of a JSON object, up to its first error. It gives no values for a line that does not start as an object.
 *
 * @param unpacks whether nested objects are skipped, and nulls are not
 */
record JsonFieldReader(KeyFilter keys, boolean unpacks) implements LineProjection {
    /** A tag: the line is an object. */
    static final int OBJECT = 0;

    /** A tag: a key, whose scalar is the next value. */
    static final int KEY = 1;

    static final int SCALAR = 2;

    /** A tag: the key of a nested object, whose values follow until {@link #LEAVE}. */
    static final int ENTER = 3;

    static final int LEAVE = 4;
    static final int MALFORMED = 5;

    /** The length of a name with a key that has escapes, is not ASCII, is empty or needs trimming. */
    private static final int UNKNOWN = -1;

    @Override
    public void project(byte[] bytes, int from, int to, LineValues values) {
        int start = JsonSyntax.documentStart(bytes, from, to);
        if (JsonSyntax.peek(bytes, start, to) == '{') {
            values.add(OBJECT);
            if (readObject(bytes, start, to, 0, 0, values) == INVALID) {
                values.add(MALFORMED);
            }
        }
    }

    /** Returns its end. */
    private int readObject(byte[] bytes, int open, int to, int depth, int prefixLength, LineValues values) {
        int at = JsonSyntax.firstMember(bytes, open, to, depth);
        while (at != INVALID && JsonSyntax.peek(bytes, at, to) == '"') {
            int quote = ByteRuns.quotedAsciiEnd(bytes, at + 1, to);
            boolean simple = JsonSyntax.peek(bytes, quote, to) == '"' && quote - at <= LogLimits.KEY_CHARS_MAX;
            int keyEnd = simple ? quote + 1 : JsonSyntax.keyEnd(bytes, at, to);
            int value = JsonSyntax.valueStart(bytes, keyEnd, to);
            if (value == INVALID) {
                return INVALID;
            }
            boolean known = simple
                    && prefixLength != UNKNOWN
                    && quote > at + 1
                    && bytes[at + 1] != ' '
                    && bytes[quote - 1] != ' ';
            byte first = JsonSyntax.peek(bytes, value, to);
            int end;
            if (first == '{' && !unpacks) {
                values.add(ENTER, at, keyEnd);
                end = readNested(bytes, value, to, depth + 1, known ? prefixLength + quote - at : UNKNOWN, values);
            } else {
                end = JsonSyntax.valueEnd(bytes, value, to, depth + 1);
                if ((!known || keys.mayWant(bytes, at + 1, quote, prefixLength)) && end != INVALID && isTaken(first)) {
                    values.add(KEY, at, keyEnd);
                    values.add(SCALAR, value, end);
                }
            }
            at = JsonSyntax.nextMember(bytes, end, to, '}');
        }
        return at != INVALID && JsonSyntax.peek(bytes, at, to) == '}' ? at + 1 : INVALID;
    }

    private boolean isTaken(byte first) {
        return first != '{' && first != '[' && (first != 'n' || unpacks);
    }

    /** An object without wanted values leaves nothing behind, so that it does not tell lines apart. */
    private int readNested(byte[] bytes, int open, int to, int depth, int prefixLength, LineValues values) {
        int entered = values.size();
        int end = readObject(bytes, open, to, depth, prefixLength, values);
        if (values.size() == entered) {
            values.truncate(entered - 1);
        } else {
            values.add(LEAVE);
        }
        return end;
    }
}
