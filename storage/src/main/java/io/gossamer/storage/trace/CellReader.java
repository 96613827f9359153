package io.gossamer.storage.trace;

import io.gossamer.storage.trace.internal.FieldColumn;
import io.gossamer.storage.trace.internal.LogCells;
import io.gossamer.storage.trace.internal.LogScan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers a scan from the cells of one segment. The scan tests one row for a whole cell. If that test reads a field, the cell is divided by
 * the field's values, and each part is tested in turn. Only if it reads more are the rows left to be visited one by one.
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
            test(stream, new RowGroup(cell, cursor, List.of(), cell.lines, -1, rowsOfCell), cell.firstNanos);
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
                test(stream, new RowGroup(cell, cursor, List.of(), run.length, run[0], () -> run), nanos);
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
        if (group.otherLabel != null) {
            divideByField(stream, group, group.otherLabel, nanos);
        } else if (group.readSingleRow || (passed && !scan.count(group))) {
            leave(group);
        }
    }

    private void leave(RowGroup group) {
        for (char row : group.rows()) {
            remaining.set(row);
        }
    }

    private void divideByField(S stream, RowGroup group, String label, long nanos) throws IOException {
        char[] rows = group.rows();
        FieldColumn column = group.columnOf(label);
        Partition parts = column == null
                ? byText(rows, label)
                : new Partition(rows, column.codes(), column.values().size());
        List<String> shared = new ArrayList<>(group.sharedLabels);
        shared.add(label);
        for (int code = 0; code < parts.sizes.length; code++) {
            if (parts.sizes[code] > 0) {
                RowGroup part = new RowGroup(
                        cell, cursor, shared, parts.sizes[code], parts.firstRows[code], parts.members(code));
                if (code == FieldColumn.IN_LINE) {
                    leave(part);
                } else {
                    test(stream, part, nanos);
                }
            }
        }
    }

    private Partition byText(char[] rows, String label) {
        Map<String, Integer> numbers = new HashMap<>();
        char[] codes = new char[rows[rows.length - 1] + 1];
        for (char row : rows) {
            codes[row] = (char) (FieldColumn.FIRST_VALUE
                    + numbers.computeIfAbsent(cursor.moveTo(row).field(label), first -> numbers.size()));
        }
        return new Partition(rows, codes, numbers.size());
    }

    /** Rows by their code. A count needs only the size and the first row of each part, so the others are found on demand. */
    private static final class Partition {
        /** Counters for each code. With one, each row of the most common value would wait for the row before. */
        private static final int LANES = 4;

        final int[] sizes;
        final char[] firstRows;
        private final char[] rows;
        private final char[] codes;

        /** By row, the next one with the same code. */
        private char[] next = {};

        Partition(char[] rows, char[] codes, int values) {
            this.rows = rows;
            this.codes = codes;
            sizes = new int[FieldColumn.FIRST_VALUE + values];
            firstRows = new char[sizes.length];
            int[] counts = count(rows, codes, sizes.length);
            int parts = 0;
            for (int at = 0; at < counts.length; at++) {
                parts += counts[at] > 0 && sizes[at / LANES] == 0 ? 1 : 0;
                sizes[at / LANES] += counts[at];
            }
            findFirstRows(parts);
        }

        private static int[] count(char[] rows, char[] codes, int codesMax) {
            int[] counts = new int[LANES * codesMax];
            for (int at = 0; at < rows.length; at++) {
                counts[LANES * codes[rows[at]] + (at & LANES - 1)]++;
            }
            return counts;
        }

        private void findFirstRows(int parts) {
            boolean[] found = new boolean[sizes.length];
            for (int at = 0, left = parts; left > 0; at++) {
                int code = codes[rows[at]];
                if (!found[code]) {
                    found[code] = true;
                    firstRows[code] = rows[at];
                    left--;
                }
            }
        }

        private void link() {
            next = new char[rows[rows.length - 1] + 1];
            char[] later = new char[sizes.length];
            for (int at = rows.length - 1; at >= 0; at--) {
                char row = rows[at];
                next[row] = later[codes[row]];
                later[codes[row]] = row;
            }
        }

        Supplier<char[]> members(int code) {
            return () -> {
                if (next.length == 0) {
                    link();
                }
                char[] members = new char[sizes[code]];
                members[0] = firstRows[code];
                for (int i = 1; i < members.length; i++) {
                    members[i] = next[members[i - 1]];
                }
                return members;
            };
        }
    }
}
