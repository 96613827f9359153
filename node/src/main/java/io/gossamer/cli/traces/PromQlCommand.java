package io.gossamer.cli.traces;

import com.google.protobuf.util.Timestamps;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.DurationConverter;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.Terminal;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import io.gossamer.proto.PromQlGrpc;
import io.gossamer.proto.PromQlReply;
import io.gossamer.proto.PromQlRequest;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossamer query}. */
@TopLevel(TopLevel.Group.TRACING)
@Command(
        name = "query",
        description = {
            "Run a PromQL query over the metrics of all nodes.",
            "It is evaluated at --until. With --since, show how the result changed over time.",
            "Example: gossamer query 'sum by (job) (rate(http_requests_total[5m]))'"
        })
@NullMarked
public final class PromQlCommand extends ReadVerb<PromQlReply> {
    @Parameters(paramLabel = "QUERY", description = "A PromQL expression.")
    String query = "";

    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(
            names = "--step",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Time between the points of a range (default: a 60th of it).")
    Duration step = Duration.ZERO;

    @Option(names = "--points", description = "List every point of a range, not only its extremes.")
    boolean points;

    @Override
    protected PromQlReply fetch(MeshClient mesh) {
        PromQlRequest.Builder request =
                PromQlRequest.newBuilder().setQuery(query).setStepSeconds(step.toNanos() / 1e9);
        range.apply(terminal(), request::setStart, request::setEnd);
        PromQlReply reply =
                mesh.call(PromQlGrpc.getRunPromQlMethod(), request.build(), atLeast(Duration.ofSeconds(35)));
        warn(reply, terminal());
        return reply;
    }

    static void warn(PromQlReply reply, Terminal terminal) {
        Stream.of(
                        reply.getUnreachedList().stream()
                                .map(node -> "warning: the series of node "
                                        + node.getNode().getName() + " are missing: " + node.getReason()),
                        reply.getWarningsList().stream(),
                        reply.getInfosList().stream())
                .flatMap(lines -> lines)
                .forEach(line -> terminal.err().println("gossamer: " + Escape.line(line)));
    }

    @Override
    protected Csv csv(PromQlReply reply) {
        return toCsv(reply);
    }

    static Csv toCsv(PromQlReply reply) {
        return Csv.of(
                List.of("series", "time", "value"),
                reply.getSeriesList().stream()
                        .flatMap(series -> series.getPointsList().stream()
                                .map(point ->
                                        List.of(name(series), Timestamps.toString(point.getTime()), value(point))))
                        .toList());
    }

    @Override
    protected void page(PromQlReply reply, Page page) {
        printSeries(reply, page, points);
    }

    static void printSeries(PromQlReply reply, Page page, boolean points) {
        if (reply.getType().equals("string")) {
            page.line(Escape.line(reply.getText()));
        } else if (reply.getType().equals("scalar")) {
            page.line(value(reply.getSeries(0).getPoints(0)));
        } else if (reply.getSeriesCount() == 0) {
            page.line("No series match.");
        } else if (reply.getType().equals("vector")) {
            Table table = new Table().left("SERIES").right("VALUE");
            reply.getSeriesList()
                    .forEach(series -> table.row(Cell.of(name(series)), Cell.of(value(series.getPoints(0)))));
            page.table(table);
        } else if (points) {
            for (PromQlReply.Series series : reply.getSeriesList()) {
                Table table = new Table().left("").right("");
                series.getPointsList()
                        .forEach(point -> table.row(
                                Cell.of("  " + Units.time(Units.instant(point.getTime()), page.now())),
                                Cell.of(value(point))));
                page.line(name(series)).table(table);
            }
        } else {
            Table table = new Table().left("SERIES").right("POINTS", "MIN", "MAX", "LAST");
            reply.getSeriesList()
                    .forEach(series -> table.row(
                            Cell.of(name(series)),
                            Cell.of(Integer.toString(series.getPointsCount())),
                            extreme(series, Math::min),
                            extreme(series, Math::max),
                            Cell.of(value(series.getPoints(series.getPointsCount() - 1)))));
            page.table(table);
        }
    }

    private static Cell extreme(PromQlReply.Series series, DoubleBinaryOperator choose) {
        OptionalDouble extreme = series.getPointsList().stream()
                .filter(point -> point.hasValue() && !Double.isNaN(point.getValue()))
                .mapToDouble(PromQlReply.Point::getValue)
                .reduce(choose);
        return Cell.of(extreme.isPresent() ? Formats.general(extreme.getAsDouble()) : "-");
    }

    private static String name(PromQlReply.Series series) {
        Labels labels = Labels.of(series.getLabelsMap());
        Labels others = labels.with(Labels.NAME, "");
        return labels.metricName() + (others.size() == 0 && labels.size() > 0 ? "" : others);
    }

    private static String value(PromQlReply.Point point) {
        return point.hasValue() ? Formats.general(point.getValue()) : point.getHistogram();
    }
}
