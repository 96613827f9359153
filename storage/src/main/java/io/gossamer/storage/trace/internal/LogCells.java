package io.gossamer.storage.trace.internal;

import com.google.protobuf.CodedInputStream;
import io.gossamer.storage.trace.ByteSource;
import io.gossamer.wire.internal.ByteSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The summary of a segment's logs: its streams, the labels of its fields, and its lines and bytes by stream, severity and minute. This is a
 * forward-only cursor over those cells. Not thread-safe.
 */
public final class LogCells {
    /** A flag: the rows have their fields as attributes, and not in {@link FieldColumns}. */
    public static final int ATTRIBUTES = 1;

    /** A flag: the rows have a message besides their line. */
    public static final int MESSAGE = 2;

    private static final long MINUTE_NANOS = 60_000_000_000L;

    /** Of a full segment. A run of rows is copied from here. */
    private static final char[] ROW_NUMBERS = new char[4_096];

    static {
        for (int row = 0; row < ROW_NUMBERS.length; row++) {
            ROW_NUMBERS[row] = (char) row;
        }
    }

    /** Writes the summary, and a second part with the rows of each cell. */
    public static final class Builder {
        private record Key(int origin, int severity, int flags, long period) {}

        private static final class Cell {
            final BitSet rows = new BitSet();
            long firstNanos = Long.MAX_VALUE;
            long lastNanos = Long.MIN_VALUE;
            long bytes;
        }

        private final Map<Key, Cell> cells = new LinkedHashMap<>();

        /** A line exactly on the minute has a cell of its own, because LogQL's windows end with that instant and a histogram's begin with it. */
        public void add(int row, int origin, int severity, int flags, long nanos, int bytes) {
            long period = 2 * Math.floorDiv(nanos, MINUTE_NANOS) + (nanos % MINUTE_NANOS == 0 ? 0 : 1);
            Cell cell = cells.computeIfAbsent(new Key(origin, severity, flags, period), first -> new Cell());
            cell.rows.set(row);
            cell.firstNanos = Math.min(cell.firstNanos, nanos);
            cell.lastNanos = Math.max(cell.lastNanos, nanos);
            cell.bytes += bytes;
        }

        /**
         * Returns the summary, and writes the cells' rows as runs.
         *
         * @param origins a hash of each of the segment's origins
         */
        public byte[] build(
                List<Long> origins, List<String> columnLabels, Collection<String> attributeLabels, ByteSink rows) {
            ByteSink hashes = new ByteSink();
            origins.forEach(hashes::fixed64);
            ByteSink out =
                    new ByteSink().tail(hashes, 0).bytes(hashesOf(columnLabels)).bytes(hashesOf(attributeLabels));
            long previous = 0;
            for (Map.Entry<Key, Cell> entry : cells.entrySet()) {
                Key key = entry.getKey();
                Cell cell = entry.getValue();
                out.varint(key.origin())
                        .varint(key.severity())
                        .varint(key.flags())
                        .signed(cell.firstNanos - previous)
                        .varint(cell.lastNanos - cell.firstNanos)
                        .varint(cell.rows.cardinality())
                        .varint(cell.bytes)
                        .varint(rows.size());
                previous = cell.firstNanos;
                for (int end = 0, start = cell.rows.nextSetBit(0); start >= 0; start = cell.rows.nextSetBit(end)) {
                    rows.varint(start - end);
                    end = cell.rows.nextClearBit(start);
                    rows.varint(end - start);
                }
            }
            return out.toArray();
        }

        private static byte[] hashesOf(Collection<String> labels) {
            ByteBuffer hashes = ByteBuffer.allocate(Integer.BYTES * labels.size());
            labels.forEach(label -> hashes.putInt(label.hashCode()));
            return hashes.array();
        }
    }

    // Of the current cell.
    public int origin;
    public int severity;
    public int flags;
    public long firstNanos;
    public long lastNanos;
    public int lines;
    public long bytes;
    private int rowsOffset;

    private final ByteSource in;
    private final ByteBuffer origins;
    private final ByteBuffer columnLabels;
    private final ByteBuffer attributeLabels;

    public LogCells(ByteBuffer summary) throws IOException {
        in = new ByteSource(summary);
        origins = FieldColumn.section(in);
        columnLabels = FieldColumn.section(in);
        attributeLabels = FieldColumn.section(in);
    }

    public boolean next() throws IOException {
        if (!in.hasMore()) {
            return false;
        }
        origin = in.varint32();
        severity = in.varint32();
        flags = in.varint32();
        firstNanos += CodedInputStream.decodeZigZag64(in.varint());
        lastNanos = firstNanos + in.varint();
        lines = in.varint32();
        bytes = in.varint();
        rowsOffset = in.varint32();
        return true;
    }

    /** The same for an origin in every segment. */
    public long originHash(int index) {
        return (long) ByteSink.LONGS.get(in.array(), origins.position() + Long.BYTES * index);
    }

    /** False if no row of the current cell has such a field. */
    public boolean mayHave(String label) {
        return indexOf((flags & ATTRIBUTES) != 0 ? attributeLabels : columnLabels, label, 0) >= 0;
    }

    /** The next of the {@link FieldColumns} that may have the label, or -1. */
    public int nextColumn(String label, int from) {
        return indexOf(columnLabels, label, from);
    }

    private static int indexOf(ByteBuffer hashes, String label, int from) {
        for (int index = from; index < hashes.remaining() / Integer.BYTES; index++) {
            if (hashes.getInt(hashes.position() + Integer.BYTES * index) == label.hashCode()) {
                return index;
            }
        }
        return -1;
    }

    /** The rows of the current cell, in ascending order. */
    public char[] rows(ByteBuffer part) throws IOException {
        ByteSource runs = new ByteSource(part);
        runs.skip(rowsOffset);
        char[] rows = new char[lines];
        for (int at = 0, row = 0; at < rows.length; ) {
            row += runs.varint32();
            int length = runs.varint32();
            System.arraycopy(ROW_NUMBERS, row, rows, at, length);
            at += length;
            row += length;
        }
        return rows;
    }
}
