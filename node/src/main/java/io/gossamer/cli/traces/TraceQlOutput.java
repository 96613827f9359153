package io.gossamer.cli.traces;

import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.TraceQlComparison;
import io.gossamer.proto.TraceQlMatch;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlSeries;
import io.gossamer.proto.TraceQlValue;
import io.gossamer.proto.TraceSummary;
import io.gossamer.text.Escape;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Prints the result of a TraceQL query as a table or as CSV. */
@NullMarked
final class TraceQlOutput {
    private static final String BARS = "▁▂▃▄▅▆▇█";
    private static final int CHART_COLUMNS = 30;
    private static final int COMPARED_FIELDS = 15;
    private static final int COMPARED_VALUES = 3;

    private TraceQlOutput() {}

    static void page(TraceQlReply reply, Page page) {
        switch (reply.getType()) {
            case "metrics" -> series(reply, page);
            case "compare" -> comparison(reply.getComparison(), page);
            default -> traces(reply, page);
        }
    }

    /** Each trace is followed by its matching spans. */
    private static void traces(TraceQlReply reply, Page page) {
        Table table = new Table()
                .left("TRACE / SPAN", "START", "SERVICE", "OPERATION")
                .right("DURATION")
                .left("DETAILS");
        for (TraceQlMatch match : reply.getTracesList()) {
            TraceSummary trace = match.getSummary();
            int matched = match.getSpanSetsList().stream()
                    .mapToInt(TraceQlMatch.SpanSet::getMatched)
                    .sum();
            table.row(
                    Cell.of(trace.getTraceId()),
                    Cell.of(Units.time(Units.instant(trace.getStart()), page.now())),
                    Cell.of(trace.getService()),
                    Cell.of(Escape.truncate(trace.getOperation(), 60)),
                    QueryCommand.delay(trace.getDurationSeconds()),
                    Cell.of(matched + " of " + trace.getSpans() + " spans match"
                            + (trace.hasNetworkCall() ? "; " + Waterfall.fault(trace.getNetworkCall()) : "")));
            for (TraceQlMatch.SpanSet set : match.getSpanSetsList()) {
                for (TraceQlMatch.Span span : set.getSpansList()) {
                    table.row(
                            Cell.faint("  " + span.getSpanId()),
                            Cell.of(""),
                            Cell.of(span.getService()),
                            Cell.of(Escape.truncate(span.getName(), 60), span.getError() ? Tone.BAD : Tone.NONE),
                            QueryCommand.delay(span.getDurationNanos() / 1e9),
                            Cell.faint((pairs(set.getFieldsList()) + " " + pairs(span.getFieldsList())).strip()));
                }
            }
        }
        QueryCommand.print(
                page,
                table,
                QueryCommand.nothing(TracesCommand.NO_TRACES, reply.getCoverage()),
                reply.getNextPageToken());
    }

    private static String pairs(List<TraceQlValue> fields) {
        return fields.stream()
                .map(field -> field.getField() + "=" + Escape.truncate(field.getText(), 80))
                .collect(Collectors.joining(" "));
    }

    private static void series(TraceQlReply reply, Page page) {
        List<Instant> times = reply.getSeriesList().stream()
                .flatMap(series -> series.getPointsList().stream())
                .map(point -> Units.instant(point.getTime()))
                .distinct()
                .sorted()
                .toList();
        if (times.isEmpty()) {
            page.line(QueryCommand.nothing(
                    "No matching spans in this time range. Use --since to look further back.", reply.getCoverage()));
            return;
        }
        boolean single = times.size() == 1;
        Table table = new Table()
                .left(reply.getSeries(0).getLabelsList().stream()
                        .map(TraceQlValue::getField)
                        .toArray(String[]::new))
                .right("SPANS");
        table = single
                ? table.right("VALUE").left("EXAMPLE")
                : table.right("MEDIAN", "PEAK").left("OVER TIME", "EXAMPLE");
        for (TraceQlSeries series : reply.getSeriesList()) {
            List<Cell> cells = new ArrayList<>();
            series.getLabelsList().forEach(label -> cells.add(Cell.of(Escape.truncate(label.getText(), 60))));
            cells.add(QueryCommand.number(series.getSpans()));
            double[] values = series.getPointsList().stream()
                    .mapToDouble(TraceQlSeries.Point::getValue)
                    .sorted()
                    .toArray();
            cells.add(value(values[values.length / 2], reply.getUnit()));
            if (!single) {
                double peak = values[values.length - 1];
                cells.add(value(peak, reply.getUnit()));
                cells.add(Cell.of(chart(series, times, reply.getStepSeconds(), peak)));
            }
            cells.add(Cell.faint(
                    series.getExemplarsCount() == 0
                            ? ""
                            : series.getExemplars(0).getTraceId()));
            table.row(cells.toArray(Cell[]::new));
        }
        page.table(table);
        if (!single) {
            page.line(
                    Tone.FAINT,
                    "Steps of " + Units.age(reply.getStepSeconds()) + " from " + Units.time(times.get(0), page.now())
                            + ". Add --instant for one value over the whole range.");
        }
    }

    /** Each column shows the highest point in its period, and is blank if there is none. */
    private static String chart(TraceQlSeries series, List<Instant> times, double stepSeconds, double peak) {
        long first = times.get(0).toEpochMilli();
        double millis = times.get(times.size() - 1).toEpochMilli() - first + stepSeconds * 1e3;
        char[] columns = new char[(int) Math.min(CHART_COLUMNS, Math.round(millis / 1e3 / stepSeconds))];
        Arrays.fill(columns, ' ');
        for (TraceQlSeries.Point point : series.getPointsList()) {
            int column =
                    (int) ((Units.instant(point.getTime()).toEpochMilli() - first + 0.5) / millis * columns.length);
            int height = point.getValue() <= 0 ? 0 : (int) Math.ceil(point.getValue() / peak * (BARS.length() - 1));
            columns[column] = (char) Math.max(columns[column], BARS.charAt(height));
        }
        return new String(columns);
    }

    private static Cell value(double value, String unit) {
        if (unit.equals("seconds")) {
            return QueryCommand.delay(value);
        }
        String text = Math.abs(value) < 1_000
                ? BigDecimal.valueOf(value)
                        .round(new MathContext(3))
                        .stripTrailingZeros()
                        .toPlainString()
                : String.valueOf(Math.round(value));
        return Cell.of(unit.equals("spans/s") ? text + "/s" : text);
    }

    private static void comparison(TraceQlComparison comparison, Page page) {
        page.line(comparison.getSelection() + " spans in the selection, " + comparison.getBaseline()
                + " in the baseline.");
        if (comparison.getSelection() == 0 || comparison.getBaseline() == 0) {
            return;
        }
        Table table = new Table().left("FIELD", "VALUE").right("SELECTION", "BASELINE");
        for (TraceQlComparison.Field field : comparison.getFieldsList().stream()
                .filter(field -> field.getScore() >= 0.01)
                .limit(COMPARED_FIELDS)
                .toList()) {
            String least = field.getLowerBounds() ? "≥ " : "";
            field.getValuesList().stream()
                    .sorted(Comparator.comparingDouble(
                            value -> -Math.abs((double) value.getSelection() / comparison.getSelection()
                                    - (double) value.getBaseline() / comparison.getBaseline())))
                    .limit(COMPARED_VALUES)
                    .forEach(value -> table.row(
                            Cell.of(field.getField()),
                            Cell.of(Escape.truncate(value.getValue().getText(), 60)),
                            Cell.of(least + Units.percent((double) value.getSelection() / comparison.getSelection())),
                            Cell.of(least + Units.percent((double) value.getBaseline() / comparison.getBaseline()))));
        }
        QueryCommand.print(page.blank(), table, "No value differs by a percentage point or more.", "");
    }

    /** A line for each span, point or compared value. */
    static Csv csv(TraceQlReply reply) {
        List<List<String>> rows = new ArrayList<>();
        if (reply.getType().equals("metrics")) {
            List<String> columns = new ArrayList<>(List.of("time", "value"));
            reply.getSeriesList().stream()
                    .limit(1)
                    .forEach(series -> series.getLabelsList().forEach(label -> columns.add(label.getField())));
            for (TraceQlSeries series : reply.getSeriesList()) {
                for (TraceQlSeries.Point point : series.getPointsList()) {
                    List<String> row = new ArrayList<>(
                            List.of(Units.instant(point.getTime()).toString(), Double.toString(point.getValue())));
                    series.getLabelsList().forEach(label -> row.add(label.getText()));
                    rows.add(row);
                }
            }
            return Csv.of(columns, rows);
        }
        if (reply.getType().equals("compare")) {
            reply.getComparison()
                    .getFieldsList()
                    .forEach(field -> field.getValuesList()
                            .forEach(value -> rows.add(List.of(
                                    field.getField(),
                                    value.getValue().getText(),
                                    Long.toString(value.getSelection()),
                                    Long.toString(value.getBaseline())))));
            return Csv.of(List.of("field", "value", "selection", "baseline"), rows);
        }
        for (TraceQlMatch match : reply.getTracesList()) {
            for (TraceQlMatch.SpanSet set : match.getSpanSetsList()) {
                for (TraceQlMatch.Span span : set.getSpansList()) {
                    rows.add(List.of(
                            match.getSummary().getTraceId(),
                            span.getSpanId(),
                            span.hasStart() ? Units.instant(span.getStart()).toString() : "",
                            span.getService(),
                            span.getName(),
                            span.getNode(),
                            Long.toString(span.getDurationNanos()),
                            Boolean.toString(span.getError()),
                            span.getFieldsList().stream()
                                    .map(field -> field.getField() + "=" + field.getText())
                                    .collect(Collectors.joining("; "))));
                }
            }
        }
        return Csv.of(
                List.of("traceId", "spanId", "start", "service", "name", "node", "durationNanos", "error", "fields"),
                rows);
    }
}
