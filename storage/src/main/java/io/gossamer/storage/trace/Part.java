package io.gossamer.storage.trace;

import java.nio.ByteBuffer;

/** The values that make up a segment; each is the last byte of a key. The first {@link #COLUMNS} hold the records. */
final class Part {
    static final int SHAPES = 0;
    static final int IDS = 1;
    static final int ROWS = 2;
    static final int TIMES = 3;
    static final int ORIGINS = 4;
    static final int ATTRIBUTES = 5;
    static final int DETAILS = 6;
    static final int COLUMNS = 7;

    static final int INFO = 16;
    static final int TERMS = 17;
    static final int USAGE = 20;
    /** See {@link CommonAttributes}. Small segments and those of earlier releases lack it. */
    static final int COMMON = 21;
    /** A {@link TermFilter} of the words in log records. Segments without logs and those before release 0.5 lack it. */
    static final int WORDS = 22;
    /** See {@link SeekPoints}. Small segments and those before release 0.5 lack it. */
    static final int SEEK = 23;
    /** The first bucket of the {@link TraceIndex}, stored with the last segment of a group. */
    static final int TRACE_INDEX = 64;

    private Part() {}

    static byte[] key(int segment, int part) {
        return ByteBuffer.allocate(5).putInt(segment).put((byte) part).array();
    }

    static int segmentOf(byte[] key) {
        return ByteBuffer.wrap(key).getInt();
    }
}
