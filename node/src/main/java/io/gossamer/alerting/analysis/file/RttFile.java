package io.gossamer.alerting.analysis.file;

import io.gossamer.alerting.analysis.file.CsvTable.Row;
import io.gossamer.text.Escape;
import io.gossamer.text.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A series of round-trip times read from a table.
 *
 * @param points in order of time
 * @param notes assumptions that the user should know about
 */
public record RttFile(List<Point> points, List<String> notes) {
    private static final int BYTES_MAX = 16 << 20;
    private static final long DAY_MILLIS = 86_400_000;
    /** 1970-01-01 as a spreadsheet serial number. */
    private static final double SERIAL_EPOCH = 25_569;

    private static final Pattern TIME_NAME = Pattern.compile("(?i)time|date|datum|epoch|zeit|start|^ts?$");
    private static final List<Pattern> RTT_NAMES = Stream.of(
                    "rtt.?p50|median", "avg|mean", "rtt|laten|round|ping|delay|response", "(?<![a-z])ms\\b|value")
            .map(name -> Pattern.compile(name, Pattern.CASE_INSENSITIVE))
            .toList();

    /** One data row; the RTT is NaN if there was no reply. */
    public record Point(int row, long millis, double rttSeconds) {}

    /** What the user says about the file. An empty string means to work it out. */
    public record Options(String timeColumn, String rttColumn, String unit, String dateOrder) {
        public static final Options AUTOMATIC = new Options("", "", "", "");
    }

    /** Throws IOException with a message for the user. */
    public static RttFile read(InputStream in, Options options) throws IOException {
        List<Row> rows = CsvTable.read(text(in));
        List<Row> examples = rows.stream()
                .limit(CsvTable.SAMPLE_ROWS)
                .filter(Row::looksLikeData)
                .toList();
        if (examples.isEmpty()) {
            throw new IOException(
                    "found no rows with a time and an RTT; expected lines such as 2026-03-01 10:00:00,23.4, with months as numbers or in English");
        }
        Row example = examples.get(examples.size() / 2);
        // The day and the year of such a date would pass for an RTT and a time.
        Optional<String> month = TimeCells.foreignMonth(String.join(" ", example.cells()));
        if (month.isPresent()) {
            throw new IOException(
                    problem(example, month.get(), "is not a known month; write months as numbers or in English"));
        }
        Row header = rows.stream()
                .takeWhile(row -> row.line() < examples.get(0).line())
                .filter(row -> row.cells().stream().noneMatch(TimeCells::isTime)
                        && row.cells().stream().filter(cell -> !cell.isEmpty()).count() >= 2)
                .reduce((upper, lower) -> names(upper) && !names(lower) ? upper : lower)
                .orElse(new Row(0, List.of()));
        int time = options.timeColumn().isEmpty()
                ? timeColumn(header, example)
                : named(options.timeColumn(), header, example);
        boolean splitTime = !example.cell(time).contains(":") && TimeCells.isClockOnly(example.cell(time + 1));
        List<String> notes = new ArrayList<>();
        int rtt = options.rttColumn().isEmpty()
                ? rttColumn(header, example, time, notes)
                : named(options.rttColumn(), header, example);
        Function<Row, String> timeCell = row -> splitTime ? row.cell(time) + " " + row.cell(time + 1) : row.cell(time);
        List<Row> data = dataRows(rows, header, timeCell, rtt, notes);
        long[] times = times(data, timeCell, options.dateOrder(), notes);

        List<String> cells = data.stream().map(row -> row.cell(rtt)).toList();
        char mark = RttCells.isWhole(cells) ? ' ' : RttCells.decimalMark(cells);
        double unit = RttCells.unit(options.unit().isEmpty() ? header.cell(rtt) : options.unit());
        List<Point> points = new ArrayList<>();
        for (int i = 0; i < data.size(); i++) {
            Row row = data.get(i);
            if (names(header)
                    && !splitTime
                    && RttCells.isValue(row.cell(header.cells().size()))) {
                throw new IOException(
                        "line " + row.line()
                                + " has more columns than the header; quote numbers with a decimal comma, or separate columns with ';'");
            }
            try {
                points.add(new Point(i, times[i], RttCells.seconds(cells.get(i), mark, unit)));
            } catch (NumberFormatException wrong) {
                throw new IOException(
                        problem(row, cells.get(i), "is not an RTT; use a number, or leave it empty for no reply"),
                        wrong);
            }
        }
        // A few steps back are clock changes; many mean that the file is not in order of time.
        if (20
                        * IntStream.range(1, times.length)
                                .filter(i -> times[i] < times[i - 1])
                                .count()
                > times.length) {
            points.sort(Comparator.comparingLong(Point::millis));
        }
        return new RttFile(points, notes);
    }

    private static String text(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(BYTES_MAX + 1);
        if (bytes.length > BYTES_MAX) {
            throw new IOException("larger than 16 MiB; split the file");
        }
        if (bytes.length > 2 && bytes[0] == 'P' && bytes[1] == 'K' && bytes[2] == 3) {
            throw new IOException("this is a workbook or an archive; save the sheet as CSV");
        }
        return TextFiles.decode(bytes);
    }

    private static boolean names(Row row) {
        return row.cells().stream().anyMatch(TIME_NAME.asPredicate());
    }

    private static int named(String name, Row header, Row example) throws IOException {
        return columns(example)
                .filter(column -> header.cell(column).equalsIgnoreCase(name) || name.equals(String.valueOf(column + 1)))
                .findFirst()
                .orElseThrow(() -> new IOException("no column '%s'; give a number from 1 to %d or one of %s"
                        .formatted(name, example.cells().size(), header.cells())));
    }

    /** Prefers a written date, then a Unix time, then a number under a fitting name. */
    private static int timeColumn(Row header, Row example) {
        return columns(example)
                .filter(column -> TimeCells.isTime(example.cell(column)))
                .boxed()
                .max(Comparator.comparing((Integer column) -> !TimeCells.isNumber(example.cell(column)))
                        .thenComparing(column -> example.cell(column).matches("\\d{9}.*"))
                        .thenComparing(
                                column -> TIME_NAME.matcher(header.cell(column)).find()))
                .orElseThrow();
    }

    private static int rttColumn(Row header, Row example, int time, List<String> notes) throws IOException {
        List<Integer> numeric = columns(example)
                .filter(column -> column != time && RttCells.isValue(example.cell(column)))
                .boxed()
                .toList();
        for (Pattern name : RTT_NAMES) {
            OptionalInt found = columns(header)
                    .filter(column -> column != time
                            && name.matcher(header.cell(column)).find()
                            && (numeric.contains(column) || RttCells.isNoReply(example.cell(column))))
                    .findFirst();
            if (found.isPresent()) {
                return found.getAsInt();
            }
        }
        int column = numeric.stream()
                .max(Comparator.comparing(each -> each > time))
                .orElseThrow(() -> new IOException("found no RTT column; name it with --rtt-column"));
        if (numeric.size() > 1) {
            notes.add("reading the RTT from column " + (column + 1) + "; --rtt-column selects another");
        }
        return column;
    }

    private static IntStream columns(Row row) {
        return IntStream.range(0, row.cells().size());
    }

    /** Drops titles, repeated headers and footers. A bad row in between is left for the caller to reject. */
    private static List<Row> dataRows(
            List<Row> rows, Row header, Function<Row, String> timeCell, int rtt, List<String> notes)
            throws IOException {
        List<Row> data = rows.stream()
                .filter(row -> row.line() > header.line() && !row.cells().equals(header.cells()))
                .dropWhile(row -> !TimeCells.isTime(timeCell.apply(row))
                        && !(header.line() > 0 && RttCells.isValue(row.cell(rtt))))
                .toList();
        int end = data.size();
        while (end > 0 && !TimeCells.isTime(timeCell.apply(data.get(end - 1)))) {
            end--;
        }
        if (end == 0) {
            throw new IOException("the time column holds no times; select another with --time-column");
        }
        if (end < data.size()) {
            notes.add("ignoring the rows from line " + data.get(end).line() + " on, which have no time");
        }
        return data.subList(0, end);
    }

    /** Of day-first and month-first, takes the reading that is valid throughout and spans less time. */
    private static long[] times(List<Row> data, Function<Row, String> timeCell, String order, List<String> notes)
            throws IOException {
        List<String> cells = data.stream().map(timeCell).toList();
        if (cells.stream().allMatch(TimeCells::isNumber)) {
            double[] days = cells.stream()
                    .mapToDouble(cell -> Double.parseDouble(cell.replace(',', '.')))
                    .toArray();
            if (Arrays.stream(days).allMatch(day -> day > 36_000 && day < 60_000)
                    && Math.abs(days[days.length - 1] - days[0]) < days.length / 2.0) {
                return Arrays.stream(days)
                        .mapToLong(day -> 1000 * Math.round((day - SERIAL_EPOCH) * 86_400))
                        .toArray();
            }
        }
        long[] first = validPrefix(cells, !order.equals("mdy"));
        long[] second = order.isEmpty() ? validPrefix(cells, false) : first;
        int valid = Math.max(first.length, second.length);
        if (valid < cells.size()) {
            throw new IOException(
                    problem(
                            data.get(valid),
                            cells.get(valid),
                            "is not a time like the others; use a form such as 2026-03-01 10:00:00, with months as numbers or in English"));
        }
        if (first.length == second.length && span(first) == span(second) && first[0] != second[0]) {
            notes.add("reading '" + cells.get(0) + "' as day/month; --date-order mdy reads it as month/day");
        }
        long[] times = first.length < valid || (second.length == valid && span(second) < span(first)) ? second : first;
        if (cells.stream().allMatch(TimeCells::isClockOnly)) {
            for (int i = 1; i < times.length; i++) {
                times[i] += DAY_MILLIS * Math.round((double) (times[i - 1] - times[i]) / DAY_MILLIS);
            }
        }
        return times;
    }

    private static long[] validPrefix(List<String> cells, boolean dayFirst) {
        return cells.stream()
                .map(cell -> TimeCells.millis(cell, dayFirst))
                .takeWhile(OptionalLong::isPresent)
                .mapToLong(OptionalLong::getAsLong)
                .toArray();
    }

    private static long span(long[] times) {
        return Math.abs(times[times.length - 1] - times[0]);
    }

    private static String problem(Row row, String cell, String what) {
        return "line %d: '%s' %s".formatted(row.line(), Escape.truncate(cell, 60), what);
    }
}
