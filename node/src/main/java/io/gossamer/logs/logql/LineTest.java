package io.gossamer.logs.logql;

import io.gossamer.storage.trace.internal.LineProjection;
import io.gossamer.storage.trace.internal.LineValues;

/** A test of a line's bytes. As a projection, it gives one value for a line that passes, and none for another. */
interface LineTest extends LineProjection {
    boolean matches(byte[] bytes, int from, int to);

    @Override
    default void project(byte[] bytes, int from, int to, LineValues values) {
        if (matches(bytes, from, to)) {
            values.add(0);
        }
    }

    default boolean matchesText(String text) {
        return LineValues.of(text, this).size() > 0;
    }

    default boolean matchesLine(LogLine line) {
        return line.project(this).size() > 0;
    }
}
