package io.gossamer.cli.traces;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.proto.AppMetric;
import io.gossamer.proto.AppMetricRow;
import io.gossamer.proto.AppMetricSeries;
import io.gossamer.proto.AppMetricSeries.Point;
import io.gossamer.proto.AppMetricsReply;
import io.gossamer.proto.AppMetricsRequest;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.text.Escape;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.DoubleSummaryStatistics;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code metrics}: lists application metrics, or plots one. */
@TopLevel(TopLevel.Group.TRACING)
@Command(
        name = "metrics",
        description = {
            "List application metrics, or plot one.",
            "Counters are shown per second and histograms as their mean.",
            "Covers the last hour by default.",
            "Example: gossamer metrics http.server.request.duration --service checkout"
        })
public final class MetricsCommand extends QueryCommand<AppMetricsReply> {
    private static final String LEVELS = "▁▂▃▄▅▆▇█";
    private static final int PLOT_WIDTH = 30;

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "The metric to plot.")
    String name = "";

    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(names = "--service", paramLabel = "NAME", description = "Only this service.")
    String service = "";

    @Override
    protected AppMetricsReply fetch(MeshClient mesh) {
        AppMetricsRequest.Builder request =
                AppMetricsRequest.newBuilder().setName(name).setService(service);
        range.applyToTelemetry(terminal(), request::setStart, request::setEnd);
        return query(mesh, TraceQueryGrpc.getAppMetricsMethod(), request.build(), AppMetricsReply::getCoverage);
    }

    @Override
    protected Csv csv(AppMetricsReply reply) {
        if (name.isEmpty()) {
            return Csv.of(AppMetric.getDescriptor(), reply.getMetricsList());
        }
        return Csv.of(
                AppMetricRow.getDescriptor(),
                reply.getSeriesList().stream()
                        .flatMap(series -> series.getPointsList().stream()
                                .map(point -> AppMetricRow.newBuilder()
                                        .setService(series.getService())
                                        .setNode(series.getNode())
                                        .setAttributes(attributes(series))
                                        .setPoint(point)
                                        .build()))
                        .toList());
    }

    @Override
    protected void page(AppMetricsReply reply, Page page) {
        if (name.isEmpty()) {
            Table table =
                    new Table().left("METRIC", "TYPE", "UNIT").right("SERIES").left("SERVICES");
            reply.getMetricsList()
                    .forEach(metric -> table.row(
                            Cell.of(metric.getName()),
                            Cell.of(metric.getType()),
                            Cell.of(metric.getUnit()),
                            number(metric.getSeries()),
                            Cell.of(String.join(" ", metric.getServicesList()))));
            print(
                    page,
                    table,
                    "No application metrics. Applications send them by OTLP to the daemon on their host.",
                    "");
            return;
        }
        reply.getMetricsList()
                .forEach(metric -> page.line(
                        Tone.HEAD,
                        Escape.line(
                                metric.getName() + " (" + (metric.getType() + " " + metric.getUnit()).strip() + ")")));
        long[] times = reply.getSeriesList().stream()
                .flatMap(series -> series.getPointsList().stream())
                .mapToLong(point -> point.getTime().getSeconds())
                .sorted()
                .toArray();
        Table table = new Table()
                .left("SERVICE", "HOST", "PLOT")
                .right("MIN", "MAX", "LAST", "LAST P95")
                .left("ATTRIBUTES");
        for (AppMetricSeries series : reply.getSeriesList()) {
            DoubleSummaryStatistics values =
                    series.getPointsList().stream().mapToDouble(Point::getValue).summaryStatistics();
            Point last = series.getPoints(series.getPointsCount() - 1);
            long cellSeconds = Math.max(reply.getStepSeconds(), (times[times.length - 1] - times[0]) / PLOT_WIDTH + 1);
            table.row(
                    Cell.of(series.getService()),
                    Cell.of(series.getNode()),
                    Cell.of(plot(series, values, times[0], cellSeconds)),
                    value(values.getMin()),
                    value(values.getMax()),
                    value(last.getValue()),
                    last.hasP95() ? value(last.getP95()) : Cell.of(""),
                    Cell.faint(attributes(series)));
        }
        print(page, table, nothing("No points in this time range. `gossamer metrics` lists the names."), "");
    }

    /** Each character shows the highest value of its period; a dot means no data. */
    private static String plot(
            AppMetricSeries series, DoubleSummaryStatistics values, long firstSeconds, long cellSeconds) {
        double floor = Math.min(0, values.getMin());
        StringBuilder plot = new StringBuilder();
        for (Point point : series.getPointsList()) {
            int cell = (int) ((point.getTime().getSeconds() - firstSeconds) / cellSeconds);
            plot.append("·".repeat(cell + 1 - plot.length()));
            int level =
                    (int) Math.round((point.getValue() - floor) / (values.getMax() - floor) * (LEVELS.length() - 1));
            plot.setCharAt(cell, LEVELS.charAt(Math.max(level, LEVELS.indexOf(plot.charAt(cell)))));
        }
        return plot.toString();
    }

    private static String attributes(AppMetricSeries series) {
        return series.getAttributesMap().entrySet().stream()
                .map(pair -> pair.getKey() + "=" + pair.getValue())
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static Cell value(double value) {
        return Double.isFinite(value)
                ? Cell.of(BigDecimal.valueOf(value)
                        .round(new MathContext(4))
                        .stripTrailingZeros()
                        .toPlainString())
                : Cell.unknown();
    }
}
