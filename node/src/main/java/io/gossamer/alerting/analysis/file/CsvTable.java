package io.gossamer.alerting.analysis.file;

import java.io.IOException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Splits text into rows, with whichever separator yields the most rows that hold a time and a number. */
final class CsvTable {
    static final int SAMPLE_ROWS = 200;
    private static final int ROWS_MAX = 250_000;
    private static final Pattern SPACES = Pattern.compile("[\\u00a0\\u202f\\u2009\\u200b\\ufeff]");

    private CsvTable() {}

    /** A row that is neither blank nor a comment. */
    record Row(long line, List<String> cells) {
        String cell(int column) {
            return column < cells.size() ? cells.get(column) : "";
        }

        boolean looksLikeData() {
            return IntStream.range(0, cells.size())
                    .anyMatch(time -> TimeCells.isTime(cell(time))
                            && IntStream.range(0, cells.size())
                                    .anyMatch(rtt -> rtt != time && RttCells.isValue(cell(rtt))));
        }
    }

    static List<Row> read(String text) throws IOException {
        char best = ',';
        long most = 0;
        // Commas and spaces also occur inside cells, so they must do clearly better.
        for (char separator : new char[] {';', '\t', '|', ',', ' '}) {
            long usable = split(text, separator, SAMPLE_ROWS).stream()
                    .filter(Row::looksLikeData)
                    .count();
            if (usable > 2 * most) {
                most = usable;
                best = separator;
            }
        }
        List<Row> rows = split(text, best, ROWS_MAX + 1);
        if (rows.size() > ROWS_MAX) {
            throw new IOException("more than 250,000 rows; split the file");
        }
        return rows;
    }

    private static List<Row> split(String text, char separator, int limit) throws IOException {
        CSVFormat format = CSVFormat.DEFAULT
                .builder()
                .setDelimiter(separator)
                .setIgnoreSurroundingSpaces(separator > ' ')
                .setTrailingData(true)
                .setLenientEof(true)
                .get();
        List<Row> rows = new ArrayList<>();
        try (CSVParser parser = CSVParser.parse(text, format)) {
            for (CSVRecord record : parser) {
                List<String> cells = record.stream()
                        .map(CsvTable::clean)
                        .filter(cell -> separator != ' ' || !cell.isEmpty())
                        .toList();
                if (cells.stream().anyMatch(cell -> !cell.isEmpty())
                        && !(cells.get(0).startsWith("#") && cells.get(0).length() > 1)) {
                    rows.add(new Row(parser.getCurrentLineNumber(), cells));
                }
                if (rows.size() == limit) {
                    break;
                }
            }
        }
        return rows;
    }

    /** Removes typographic spaces, and the marks with which spreadsheets force a cell to be text. */
    private static String clean(String cell) {
        String text = SPACES.matcher(Normalizer.normalize(cell, Normalizer.Form.NFKC))
                .replaceAll(" ")
                .replace('−', '-')
                .strip();
        if (text.length() > 2 && text.startsWith("=\"") && text.endsWith("\"")) {
            return text.substring(2, text.length() - 1);
        }
        return text.startsWith("'") ? text.substring(1) : text;
    }
}
