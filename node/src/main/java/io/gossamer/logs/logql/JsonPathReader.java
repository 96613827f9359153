package io.gossamer.logs.logql;

import static io.gossamer.logs.logql.JsonSyntax.INVALID;

import io.gossamer.storage.trace.internal.LineProjection;
import io.gossamer.storage.trace.internal.LineValues;
import io.gossamer.storage.trace.internal.Literal;
import java.util.List;

/**
 * Finds the values at some paths of a JSON object or array, and reads the line only that far. The first value is a tag for the kind of
 * document, and the others have the number of their path. It gives no values for a line that starts otherwise.
 */
record JsonPathReader(List<Path> paths) implements LineProjection {
    static final int OBJECT = -1;
    static final int ARRAY = -2;

    /** A tag: the paths from here on were not read. */
    static final int MALFORMED = -3;

    /** A position: the document is valid so far, but has no such value. */
    private static final int ABSENT = -2;

    /** A path that is not wanted is still followed, because it may lead to an error. */
    record Path(List<Step> steps, boolean wanted) {}

    /** A key as a string, or an index as an integer. */
    record Step(Object name, Literal written) {
        Step(Object name) {
            this(name, Literal.of(name.toString()));
        }

        boolean isKey(byte[] bytes, int start, int end) {
            int last = end - 1;
            return name instanceof String
                    && (ByteRuns.quotedEnd(bytes, start + 1, last) == last
                            ? last - start - 1 == written.length() && written.isAt(bytes, start + 1, last)
                            : name.equals(JsonSyntax.decode(bytes, start, end)));
        }

        boolean isIndex(int index) {
            return name instanceof Integer wanted && wanted == index;
        }
    }

    @Override
    public void project(byte[] bytes, int from, int to, LineValues values) {
        int start = JsonSyntax.documentStart(bytes, from, to);
        byte first = JsonSyntax.peek(bytes, start, to);
        if (first != '{' && first != '[') {
            return;
        }
        values.add(first == '{' ? OBJECT : ARRAY);
        for (int number = 0; number < paths.size(); number++) {
            Path path = paths.get(number);
            int at = start;
            for (int depth = 0; depth < path.steps().size() && at >= 0; depth++) {
                at = enter(bytes, at, to, depth, path.steps().get(depth));
            }
            int end = at == ABSENT
                    ? ABSENT
                    : JsonSyntax.valueEnd(bytes, at, to, path.steps().size());
            if (end == INVALID) {
                values.add(MALFORMED);
                return;
            }
            if (end != ABSENT && path.wanted() && bytes[at] != 'n') {
                values.add(number, at, end);
            }
        }
    }

    /** The start of a member's value. */
    private static int enter(byte[] bytes, int start, int to, int depth, Step step) {
        byte first = JsonSyntax.peek(bytes, start, to);
        if (first != '{' && first != '[') {
            return first != '"' && JsonSyntax.valueEnd(bytes, start, to, depth) == INVALID ? INVALID : ABSENT;
        }
        char close = first == '{' ? '}' : ']';
        int at = JsonSyntax.firstMember(bytes, start, to, depth);
        for (int index = 0; at != INVALID && JsonSyntax.peek(bytes, at, to) != close; index++) {
            int keyEnd = first == '{' ? JsonSyntax.keyEnd(bytes, at, to) : INVALID;
            int value = first == '{' ? JsonSyntax.valueStart(bytes, keyEnd, to) : at;
            if (value == INVALID || (first == '{' ? step.isKey(bytes, at, keyEnd) : step.isIndex(index))) {
                return value;
            }
            at = JsonSyntax.nextMember(bytes, JsonSyntax.valueEnd(bytes, value, to, depth + 1), to, close);
        }
        return at == INVALID ? INVALID : ABSENT;
    }
}
