package io.gossamer.cli.traces;

import com.google.protobuf.Message;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.DurationConverter;
import io.gossamer.cli.command.OptionRange;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.SearchTracesReply;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.TraceQlGrpc;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlRequest;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.proto.TraceSummary;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code traces}: searches the traces of the whole mesh. */
@TopLevel(TopLevel.Group.TRACING)
@Command(
        name = "traces",
        subcommands = {
            ImportCommand.class,
            ExportCommand.class,
            PinCommand.Pin.class,
            PinCommand.Unpin.class,
            PinsCommand.class,
            IngestStatusCommand.class
        },
        description = {
            "Search traces on all nodes, or compute metrics from spans.",
            "Give a TraceQL query or filter options. Each option may match a different span. With --service, only that service's spans count.",
            "Covers the last hour by default.",
            "Example: gossamer traces '{ span.http.response.status_code >= 500 }'",
            "Example: gossamer traces '{ kind = server } | quantile_over_time(duration, 0.99) by(name)'",
            "Example: gossamer traces --service checkout --min-duration 500ms --since 15m"
        })
public final class TracesCommand extends QueryCommand<Message> {
    static final String NO_TRACES =
            "No matching traces in this time range. Check the names, or use --since to look further back.";

    @Parameters(index = "0", arity = "0..1", paramLabel = "QUERY", description = "A TraceQL query, in single quotes.")
    String traceQl = "";

    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(names = "--service", paramLabel = "NAME", description = "Traces that involve this service.")
    String service = "";

    @Option(names = "--operation", paramLabel = "NAME", description = "Traces with a span of this name.")
    String operation = "";

    @Option(
            names = {"--attribute", "--tag"},
            paramLabel = "KEY[=VALUE]",
            description = "Traces with this attribute. Also != < <= > >= =~ !~, as in 'status>499'. Repeatable.")
    List<String> attributes = new ArrayList<>();

    @Option(names = "--errors", description = "Traces with a failed span.")
    boolean errors;

    @Option(
            names = "--min-duration",
            paramLabel = "TIME",
            converter = DurationConverter.WithUnit.class,
            description = "Traces with a span at least this long.")
    Duration minDuration = Duration.ZERO;

    @Option(
            names = "--max-duration",
            paramLabel = "TIME",
            converter = DurationConverter.WithUnit.class,
            description = "Traces with a span at most this long.")
    Duration maxDuration = Duration.ZERO;

    @Option(
            names = "--verdict",
            paramLabel = "VERDICT",
            description =
                    "Where cross-host calls spent their time: network, fault (network, other than normal distance), application or unknown.")
    String verdict = "";

    @Option(names = "--link", paramLabel = "NODE,NODE", description = "Traces with a call between these two nodes.")
    String link = "";

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            description = "Traces per page, up to 1000 (default: 20).")
    int limit = 20;

    @Option(names = "--page", paramLabel = "TOKEN", description = "Continue an earlier search.")
    String pageToken = "";

    @Option(
            names = "--spans",
            paramLabel = "N",
            description = "With a query: matching spans to show per trace (default: 3).")
    Integer spans;

    @Option(
            names = "--step",
            paramLabel = "TIME",
            converter = DurationConverter.WithUnit.class,
            description = "With a metrics query: the time between points.")
    Duration step = Duration.ZERO;

    @Option(names = "--instant", description = "With a metrics query: one value for the whole range.")
    boolean instant;

    @Override
    protected Message fetch(MeshClient mesh) {
        OptionRange.check("--limit", limit, 1, 1_000);
        return traceQl.isEmpty() ? search(mesh) : runQuery(mesh);
    }

    private TraceQlReply runQuery(MeshClient mesh) {
        if (traceQl.matches("[\\w-]+")) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "'" + Escape.truncate(traceQl, 64)
                            + "' is neither a subcommand nor a query such as '{ status = error }'; to show one trace, run `gossamer trace ID`");
        }
        if (!(service + operation + verdict + link).isEmpty()
                || !attributes.isEmpty()
                || errors
                || !minDuration.isZero()
                || !maxDuration.isZero()) {
            throw new CommandException(
                    ExitCode.USAGE, "give a query or filter options, not both; write the filters in the query");
        }
        OptionRange.check("--step", step, "0s", "365d");
        int spansPerSet = spans == null ? 3 : spans;
        OptionRange.check("--spans", spansPerSet, 1, 1_000);
        TraceQlRequest.Builder request = TraceQlRequest.newBuilder()
                .setQ(traceQl)
                .setLimit(limit)
                .setSpansPerSet(spansPerSet)
                .setPageToken(pageToken)
                .setStepSeconds(step.toNanos() / 1e9)
                .setInstant(instant);
        range.applyToTelemetry(terminal(), request::setStart, request::setEnd);
        return query(mesh, TraceQlGrpc.getRunTraceQlMethod(), request.build(), TraceQlReply::getCoverage);
    }

    private SearchTracesReply search(MeshClient mesh) {
        if (spans != null || !step.isZero() || instant) {
            throw new CommandException(ExitCode.USAGE, "--spans, --step and --instant need a TraceQL query");
        }
        OptionRange.check("--min-duration", minDuration, "0s", "365d");
        OptionRange.check("--max-duration", maxDuration, "0s", "365d");
        SearchTracesRequest.Builder request = SearchTracesRequest.newBuilder()
                .setService(service)
                .setOperation(operation)
                .setAttributes(attributeFilter(attributes))
                .setErrors(errors)
                .setMinDurationSeconds(minDuration.toNanos() / 1e9)
                .setMaxDurationSeconds(maxDuration.toNanos() / 1e9)
                .setVerdict(verdict)
                .setLink(link)
                .setLimit(limit)
                .setPageToken(pageToken);
        range.applyToTelemetry(terminal(), request::setStart, request::setEnd);
        return query(mesh, TraceQueryGrpc.getSearchTracesMethod(), request.build(), SearchTracesReply::getCoverage);
    }

    @Override
    protected Csv csv(Message reply) {
        return reply instanceof TraceQlReply result ? TraceQlOutput.csv(result) : super.csv(reply);
    }

    @Override
    protected void page(Message reply, Page page) {
        if (reply instanceof TraceQlReply result) {
            TraceQlOutput.page(result, page);
        } else {
            list((SearchTracesReply) reply, page);
        }
    }

    private static void list(SearchTracesReply reply, Page page) {
        Table table = new Table()
                .left("TRACE", "START", "SERVICE", "OPERATION")
                .right("DURATION", "SPANS", "ERRORS")
                .left("NETWORK");
        for (TraceSummary trace : reply.getTracesList()) {
            table.row(
                    Cell.of(trace.getTraceId()),
                    Cell.of(Units.time(Units.instant(trace.getStart()), page.now())),
                    Cell.of(trace.getService()),
                    Cell.of(Escape.truncate(trace.getOperation(), 60)),
                    delay(trace.getDurationSeconds()),
                    number(trace.getSpans()),
                    Cell.of(trace.getErrors() == 0 ? "" : Integer.toString(trace.getErrors()), Tone.BAD),
                    Cell.of(trace.hasNetworkCall() ? Waterfall.fault(trace.getNetworkCall()) : "", Tone.WARN));
        }
        print(page, table, nothing(NO_TRACES, reply.getCoverage()), reply.getNextPageToken());
    }
}
