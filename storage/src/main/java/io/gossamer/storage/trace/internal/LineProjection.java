package io.gossamer.storage.trace.internal;

/**
 * What one stage of a query takes from the bytes of a line. The stage treats all lines with equal values alike, so the store runs it once
 * for them. It must have no state.
 */
public interface LineProjection {
    /** Adds parts of a line, which is a range of UTF-8. */
    void project(byte[] bytes, int from, int to, LineValues values);
}
