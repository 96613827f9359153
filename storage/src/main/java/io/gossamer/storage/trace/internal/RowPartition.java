package io.gossamer.storage.trace.internal;

import java.util.Arrays;

/** Rows by their code. A count needs only the size and the first row of each part, so the others are found on demand. Not thread-safe. */
public final class RowPartition {
    /** Counters for each code. With one, each row of the most common value would wait for the row before. */
    private static final int LANES = 4;

    private final char[] rows;
    private final char[] codes;
    private final int[] sizes;
    private final char[] firstRows;

    /** The rows in the order of their codes, and where each code's rows end. */
    private char[] sorted = {};

    private int[] ends = {};

    /** @param codes by row; they may change once {@link #members} has been called */
    public RowPartition(char[] rows, char[] codes, int codesEnd) {
        this.rows = rows;
        this.codes = codes;
        sizes = new int[codesEnd];
        firstRows = new char[codesEnd];
        int[] counts = count(rows, codes, codesEnd);
        int parts = 0;
        for (int at = 0; at < counts.length; at++) {
            parts += counts[at] > 0 && sizes[at / LANES] == 0 ? 1 : 0;
            sizes[at / LANES] += counts[at];
        }
        findFirstRows(parts);
    }

    private static int[] count(char[] rows, char[] codes, int codesEnd) {
        int[] counts = new int[LANES * codesEnd];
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

    public int codesEnd() {
        return sizes.length;
    }

    public int size(int code) {
        return sizes[code];
    }

    public int firstRow(int code) {
        return firstRows[code];
    }

    /** In their original order. */
    public char[] members(int code) {
        if (sorted.length == 0) {
            sort();
        }
        return Arrays.copyOfRange(sorted, ends[code] - sizes[code], ends[code]);
    }

    private void sort() {
        sorted = new char[rows.length];
        ends = new int[sizes.length];
        for (int code = 1; code < sizes.length; code++) {
            ends[code] = ends[code - 1] + sizes[code - 1];
        }
        for (char row : rows) {
            sorted[ends[codes[row]]++] = row;
        }
    }
}
