package io.gossamer.storage.trace;

import io.gossamer.storage.trace.internal.DistinctLines;
import io.gossamer.storage.trace.internal.FieldColumn;
import io.gossamer.storage.trace.internal.LineProjection;
import io.gossamer.storage.trace.internal.LineValues;
import io.gossamer.storage.trace.internal.LogCells;
import io.gossamer.storage.trace.internal.LogScan;
import io.gossamer.storage.trace.internal.Needle;
import io.gossamer.storage.trace.internal.RowPartition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers a scan from the cells of one segment. The scan tests one row for a whole cell. If that test reads a field, looks for a needle or
 * projects the line, the cell is divided by the result, and each part is tested in turn. Only if it reads more are the rows left to be
 * visited one by one.
 */
final class CellReader<S> {
    /** The rows that remain to be visited. */
    final BitSet remaining = new BitSet();

    private final LogScan<S> scan;
    private final Segment.Source source;
    private final LogCells cell;
    private final LogCursor cursor;
    private final Supplier<char[]> rowsOfCell = this::loadRowsOfCell;
    private @Nullable ByteBuffer cellRows;

    /** By row. All divisions share it, because a part lists its members before it is divided again. */
    private char[] codes = {};

    CellReader(LogScan<S> scan, Segment.Source source, LogCells cell, LogCursor cursor) {
        this.scan = scan;
        this.source = source;
        this.cell = cell;
        this.cursor = cursor;
    }

    /** Reads the current cell. */
    void read(S stream) throws IOException {
        if (cell.firstNanos >= scan.fromNanos
                && cell.lastNanos < scan.toNanos
                && scan.period(cell.firstNanos) == scan.period(cell.lastNanos)) {
            test(stream, new RowGroup(cell, cursor, null, cell.lines, -1, rowsOfCell), cell.firstNanos);
        } else {
            divideByTime(stream);
        }
    }

    private char[] loadRowsOfCell() {
        try {
            if (cellRows == null) {
                cellRows = source.load(Part.CELL_ROWS);
            }
            return cell.rows(cellRows);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lines are nearly in order of time, so each run of one period is a group. */
    private void divideByTime(S stream) throws IOException {
        cursor.loadRows();
        char[] rows = loadRowsOfCell();
        for (int start = 0, end = 1; start < rows.length; start = end++) {
            long nanos = timeOf(rows[start]);
            if (isInRange(nanos)) {
                long period = scan.period(nanos);
                while (end < rows.length && isInRange(timeOf(rows[end])) && scan.period(timeOf(rows[end])) == period) {
                    end++;
                }
                char[] run = Arrays.copyOfRange(rows, start, end);
                test(stream, new RowGroup(cell, cursor, null, run.length, run[0], () -> run), nanos);
            }
        }
    }

    private long timeOf(int row) {
        return cursor.moveTo(row).timeNanos();
    }

    private boolean isInRange(long nanos) {
        return nanos >= scan.fromNanos && nanos < scan.toNanos;
    }

    private void test(S stream, RowGroup group, long nanos) throws IOException {
        boolean passed = scan.test(stream, group, nanos);
        if (group.difference != null) {
            divide(stream, group, group.difference, nanos);
        } else if (group.readSingleRow || (passed && !scan.count(group))) {
            leave(group);
        }
    }

    private void leave(RowGroup group) {
        for (char row : group.rows()) {
            remaining.set(row);
        }
    }

    private void divide(S stream, RowGroup group, Object aspect, long nanos) throws IOException {
        if (aspect instanceof Needle needle) {
            divideByNeedle(stream, group, needle, nanos);
            return;
        }
        char[] rows = group.rows();
        DistinctLines lines = null;
        RowPartition parts;
        if (aspect instanceof LineProjection projection) {
            lines = cursor.columns().encode(rows, projection, codes());
            parts = new RowPartition(rows, codes, FieldColumn.FIRST_VALUE + lines.size());
        } else {
            parts = byField(group, (String) aspect);
        }
        for (int code = 0; code < parts.codesEnd(); code++) {
            if (parts.size(code) > 0) {
                LineValues values = lines == null || code == FieldColumn.IN_LINE
                        ? null
                        : lines.values(code - FieldColumn.FIRST_VALUE);
                RowGroup part = part(parts, code, new RowGroup.Agreement(aspect, values, group.agreement));
                if (code == FieldColumn.IN_LINE) {
                    leave(part);
                } else {
                    test(stream, part, nanos);
                }
            }
        }
    }

    private RowGroup part(RowPartition parts, int code, RowGroup.Agreement agreement) {
        return new RowGroup(cell, cursor, agreement, parts.size(code), parts.firstRow(code), () -> parts.members(code));
    }

    private char[] codes() {
        if (codes.length == 0) {
            codes = new char[SegmentBuilder.ROWS_MAX];
        }
        return codes;
    }

    /** Most rows lack a needle, and a count never asks which. */
    private void divideByNeedle(S stream, RowGroup group, Needle needle, long nanos) throws IOException {
        BitSet found = cursor.rowsWith(needle);
        char[] rows = group.rows();
        char[] with = select(rows, found, true);
        RowGroup.Agreement agreement = new RowGroup.Agreement(needle, null, group.agreement);
        if (with.length > 0) {
            test(stream, new RowGroup(cell, cursor, agreement, with.length, with[0], () -> with), nanos);
        }
        if (with.length < rows.length) {
            int first = 0;
            while (found.get(rows[first])) {
                first++;
            }
            Supplier<char[]> without = () -> select(rows, found, false);
            test(stream, new RowGroup(cell, cursor, agreement, rows.length - with.length, rows[first], without), nanos);
        }
    }

    private static char[] select(char[] rows, BitSet set, boolean members) {
        char[] selected = new char[rows.length];
        int size = 0;
        for (char row : rows) {
            if (set.get(row) == members) {
                selected[size++] = row;
            }
        }
        return Arrays.copyOf(selected, size);
    }

    private RowPartition byField(RowGroup group, String label) throws IOException {
        FieldColumn column = group.columnOf(label);
        if (column != null) {
            return new RowPartition(
                    group.rows(),
                    column.codes(),
                    FieldColumn.FIRST_VALUE + column.values().size());
        }
        Map<String, Integer> numbers = new HashMap<>();
        char[] byRow = codes();
        for (char row : group.rows()) {
            byRow[row] = (char) (FieldColumn.FIRST_VALUE
                    + numbers.computeIfAbsent(cursor.moveTo(row).field(label), first -> numbers.size()));
        }
        return new RowPartition(group.rows(), byRow, FieldColumn.FIRST_VALUE + numbers.size());
    }
}
