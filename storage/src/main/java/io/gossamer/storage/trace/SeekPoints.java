package io.gossamer.storage.trace;

import io.gossamer.wire.internal.ByteSink;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * {@link Part#SEEK}: where each block of {@value #BLOCK_ROWS} rows starts in the details and in the dictionary, so that a row is read
 * without walking those before it. It stores three varints for the end of each block. Immutable.
 */
final class SeekPoints {

    static final int BLOCK_ROWS = 64;

    private static final int FIELDS = 3;

    /** By block, and then for the end of the last: the offset in the details, the number of entries, and their bytes. */
    private final int[] points;

    private final int blocks;

    private SeekPoints(int[] points, int blocks) {
        this.points = points;
        this.blocks = blocks;
    }

    static void writeBlockEnd(ByteSink part, int detailsBytes, int entries, int dictionaryBytes) {
        part.varint(detailsBytes).varint(entries).varint(dictionaryBytes);
    }

    /** A segment whose part is empty is one block. */
    static SeekPoints read(ByteBuffer part, ByteBuffer dictionary) throws IOException {
        if (!part.hasRemaining()) {
            int entries = 0;
            for (ByteSource in = new ByteSource(dictionary); in.hasMore(); entries++) {
                in.skip(in.varint32());
            }
            return new SeekPoints(new int[] {0, 0, 0, 0, entries, 0}, 1);
        }
        int[] points = new int[FIELDS + part.remaining()];
        int count = 0;
        for (ByteSource in = new ByteSource(part); in.hasMore(); count++) {
            points[FIELDS + count] = in.varint32();
        }
        return new SeekPoints(points, count / FIELDS);
    }

    int entries() {
        return firstEntry(blocks);
    }

    int blockOfRow(int row) {
        return Math.min(blocks - 1, row / BLOCK_ROWS);
    }

    /** The block whose rows added a dictionary entry. */
    int blockOfEntry(int entry) {
        int block = 0;
        while (firstEntry(block + 1) <= entry) {
            block++;
        }
        return block;
    }

    int detailsOffset(int block) {
        return points[FIELDS * block];
    }

    int firstEntry(int block) {
        return points[FIELDS * block + 1];
    }

    int dictionaryOffset(int block) {
        return points[FIELDS * block + 2];
    }
}
