package io.gossamer.storage.trace.internal;

/**
 * Holds the text of the block that a long scan is reading. One array for all blocks stays in the processor's cache and need not be cleared.
 * Not thread-safe.
 */
public final class ScanBuffer {
    /** Rules and pages of new lines read a few blocks again and again, and gain more from the database's cache. */
    private static final int CACHED_BLOCKS_MAX = 8;

    private byte[] bytes = {};
    private int blocks;

    /** Counts a block, and returns whether it should be read into this buffer, past the database's cache. */
    public boolean takesNext() {
        return ++blocks > CACHED_BLOCKS_MAX;
    }

    /** Its content is lost if it has to grow. */
    public byte[] atLeast(int length) {
        if (bytes.length < length) {
            bytes = new byte[length + length / 4];
        }
        return bytes;
    }
}
