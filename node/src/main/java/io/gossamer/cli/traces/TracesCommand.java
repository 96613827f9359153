package io.gossamer.cli.traces;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.DurationConverter;
import io.gossamer.cli.command.OptionRange;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.SearchTracesReply;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.proto.TraceSummary;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
            "Search traces on all nodes, newest first.",
            "Each filter may match a different span. With --service, only that service's spans count.",
            "Example: gossamer traces --service checkout --min-duration 500ms --since 15m"
        })
public final class TracesCommand extends QueryCommand<SearchTracesReply> {
    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(names = "--service", paramLabel = "NAME", description = "Traces that involve this service.")
    String service = "";

    @Option(names = "--operation", paramLabel = "NAME", description = "Traces with a span of this name.")
    String operation = "";

    @Option(
            names = {"--attribute", "--tag"},
            paramLabel = "KEY[=VALUE]",
            description = "Traces with this span or resource attribute. Repeatable.")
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

    @Option(names = "--limit", paramLabel = "N", description = "Traces per page, up to 1000 (default: 20).")
    int limit = 20;

    @Option(names = "--page", paramLabel = "TOKEN", description = "Continue an earlier search.")
    String pageToken = "";

    @Override
    protected SearchTracesReply fetch(MeshClient mesh) {
        OptionRange.check("--limit", limit, 1, 1_000);
        OptionRange.check("--min-duration", minDuration, "0s", "365d");
        OptionRange.check("--max-duration", maxDuration, "0s", "365d");
        SearchTracesRequest.Builder request = SearchTracesRequest.newBuilder()
                .setService(service)
                .setOperation(operation)
                .setAttributes(attributes.stream()
                        .map(term -> term.replaceFirst("^([^=]*)=([^\"]*)$", "$1=\"$2\""))
                        .collect(Collectors.joining(" and ")))
                .setErrors(errors)
                .setMinDurationSeconds(minDuration.toNanos() / 1e9)
                .setMaxDurationSeconds(maxDuration.toNanos() / 1e9)
                .setVerdict(verdict)
                .setLink(link)
                .setLimit(limit)
                .setPageToken(pageToken);
        range.apply(terminal(), request::setStart, request::setEnd);
        return query(mesh, TraceQueryGrpc.getSearchTracesMethod(), request.build(), SearchTracesReply::getCoverage);
    }

    @Override
    protected void page(SearchTracesReply reply, Page page) {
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
        print(
                page,
                table,
                "No matching traces in this time range. Use --since to look further back.",
                reply.getNextPageToken());
    }
}
