package io.gossamer.cli.output;

import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Rows under headings, aligned by what a terminal shows; a column whose every cell is empty is left out. Where the rows are
 * wider than the terminal, the widest columns of words are broken into several lines.
 */
public final class Table {
    private record Column(String heading, boolean right) {}

    private static final String GAP = "  ";
    /** Narrower, a sentence is a column of single words; the second is for where the row would not fit otherwise. */
    private static final int[] WRAPPED_MIN = {24, 12};

    private final List<Column> columns = new ArrayList<>();
    private final List<List<Cell>> rows = new ArrayList<>();

    public Table left(String... headings) {
        for (String heading : headings) {
            columns.add(new Column(Escape.line(heading), false));
        }
        return this;
    }

    public Table right(String... headings) {
        for (String heading : headings) {
            columns.add(new Column(Escape.line(heading), true));
        }
        return this;
    }

    public void row(Cell... cells) {
        if (cells.length != columns.size()) {
            throw new IllegalArgumentException(cells.length + " cells under " + columns.size() + " headings");
        }
        rows.add(List.of(cells));
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    /** @param terminalColumns how wide a row may be; asked only when there are rows */
    void print(StringBuilder out, Style style, IntSupplier terminalColumns) {
        int[] widths = widths();
        if (!rows.isEmpty()) {
            narrow(widths, terminalColumns.getAsInt());
        }
        boolean headed = columns.stream().anyMatch(column -> !column.heading.isEmpty());
        if (headed) {
            List<Cell> headings = new ArrayList<>();
            columns.forEach(column -> headings.add(Cell.of(column.heading, Style.Tone.HEAD)));
            printRow(out, style, headings, widths);
        }
        rows.forEach(row -> printWrapped(out, style, row, widths));
    }

    /** Separates cells with tabs, which no cell contains. */
    void printCompact(StringBuilder out) {
        int[] widths = widths();
        List<List<Cell>> lines = new ArrayList<>(rows);
        if (columns.stream().anyMatch(column -> !column.heading.isEmpty())) {
            lines.add(0, columns.stream().map(column -> Cell.of(column.heading)).toList());
        }
        for (List<Cell> cells : lines) {
            out.append(IntStream.range(0, widths.length)
                            .filter(i -> widths[i] > 0)
                            .mapToObj(i -> cells.get(i).text())
                            .collect(Collectors.joining("\t"))
                            .stripTrailing())
                    .append('\n');
        }
    }

    /** Is there room for all columns, with sentences in lines that can be read? */
    boolean fits(int columnsMax) {
        int[] widths = widths();
        return narrow(widths, leastWidths(widths, WRAPPED_MIN[0]), excess(widths, columnsMax)) <= 0;
    }

    private static long excess(int[] widths, int columnsMax) {
        long excess = -GAP.length() - (long) columnsMax;
        for (int width : widths) {
            excess += width == 0 ? 0 : width + GAP.length();
        }
        return excess;
    }

    /** Takes what is too much from the widest column of words, until it is no wider than the next, then from both. */
    private void narrow(int[] widths, int columnsMax) {
        long excess = excess(widths, columnsMax);
        for (int i = 0; i < WRAPPED_MIN.length && excess > 0; i++) {
            excess = narrow(widths, leastWidths(widths, WRAPPED_MIN[i]), excess);
        }
    }

    /** @return what is still too much: the terminal breaks it */
    private static long narrow(int[] widths, int[] least, long excess) {
        for (long left = excess; left > 0; left--) {
            int widest = -1;
            for (int i = 0; i < widths.length; i++) {
                if (widths[i] > least[i] && (widest < 0 || widths[i] > widths[widest])) {
                    widest = i;
                }
            }
            if (widest < 0) {
                return left;
            }
            widths[widest]--;
        }
        return Math.min(0, excess);
    }

    private int[] leastWidths(int[] widths, int wrappedMin) {
        int[] least = widths.clone();
        for (int i = 0; i < widths.length; i++) {
            if (!columns.get(i).right) {
                least[i] = wrappedMin;
                for (List<Cell> row : rows) {
                    least[i] =
                            Math.max(least[i], WordWrap.longestWord(row.get(i).text()));
                }
            }
        }
        return least;
    }

    private void printWrapped(StringBuilder out, Style style, List<Cell> row, int[] widths) {
        List<List<String>> lines = new ArrayList<>();
        int most = 1;
        for (int i = 0; i < widths.length; i++) {
            String text = row.get(i).text();
            lines.add(Width.of(text) > widths[i] ? WordWrap.lines(text, widths[i]) : List.of(text));
            most = Math.max(most, lines.get(i).size());
        }
        for (int line = 0; line < most; line++) {
            List<Cell> cells = new ArrayList<>();
            for (int i = 0; i < widths.length; i++) {
                String piece = line < lines.get(i).size() ? lines.get(i).get(line) : "";
                cells.add(Cell.of(piece, row.get(i).tone()));
            }
            printRow(out, style, cells, widths);
        }
    }

    private int[] widths() {
        int[] widths = new int[columns.size()];
        for (int i = 0; i < widths.length; i++) {
            int widest = 0;
            for (List<Cell> row : rows) {
                widest = Math.max(widest, Width.of(row.get(i).text()));
            }
            widths[i] = widest == 0 && !rows.isEmpty() ? 0 : Math.max(widest, Width.of(columns.get(i).heading));
        }
        return widths;
    }

    private void printRow(StringBuilder out, Style style, List<Cell> cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        int owed = 0;
        boolean first = true;
        for (int i = 0; i < widths.length; i++) {
            if (widths[i] == 0) {
                continue;
            }
            Cell cell = cells.get(i);
            int padding = widths[i] - Width.of(cell.text());
            owed += first ? 0 : GAP.length();
            first = false;
            if (cell.text().isEmpty()) {
                owed += widths[i];
                continue;
            }
            line.append(" ".repeat(owed + (columns.get(i).right ? padding : 0)));
            line.append(style.paint(cell.tone(), cell.text()));
            owed = columns.get(i).right ? 0 : padding;
        }
        out.append(line).append('\n');
    }
}
