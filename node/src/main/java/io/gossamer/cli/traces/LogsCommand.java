package io.gossamer.cli.traces;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.OptionRange;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.TraceQueryGrpc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code logs}: searches the application logs of the whole mesh. */
@TopLevel(TopLevel.Group.TRACING)
@Command(
        name = "logs",
        description = {
            "Search application logs on all nodes.",
            "Covers the last hour by default.",
            "Example: gossamer logs timeout --service checkout --severity warn"
        })
public final class LogsCommand extends QueryCommand<SearchLogsReply> {
    @Parameters(index = "0", arity = "0..1", paramLabel = "TEXT", description = "Part of the message, in any case.")
    String text = "";

    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(names = "--service", paramLabel = "NAME", description = "Only this service.")
    String service = "";

    @Option(
            names = "--severity",
            paramLabel = "LEVEL",
            description = "At least trace, debug, info, warn, error or fatal.")
    String severity = "";

    @Option(
            names = "--attribute",
            paramLabel = "KEY[=VALUE]",
            description = "Only records with this attribute. Also != < <= > >= =~ !~, as in 'status>499'. Repeatable.")
    List<String> attributes = new ArrayList<>();

    @Option(names = "--trace", paramLabel = "ID", description = "Only this trace, however old.")
    String trace = "";

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            description = "The newest N records, up to 1000 (default: 100).")
    int limit = 100;

    @Option(names = "--page", paramLabel = "TOKEN", description = "Continue an earlier search.")
    String pageToken = "";

    @Override
    protected SearchLogsReply fetch(MeshClient mesh) {
        OptionRange.check("--limit", limit, 1, 1_000);
        SearchLogsRequest.Builder request = SearchLogsRequest.newBuilder()
                .setText(text)
                .setService(service)
                .setSeverity(severity)
                .setAttributes(attributeFilter(attributes))
                .setTraceId(trace)
                .setLimit(limit)
                .setPageToken(pageToken);
        range.applyToTelemetry(terminal(), request::setStart, request::setEnd);
        SearchLogsReply reply =
                query(mesh, TraceQueryGrpc.getSearchLogsMethod(), request.build(), SearchLogsReply::getCoverage);
        if (!request.getAttributes().isBlank() && !reply.hasAttributes()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "this daemon's release cannot filter logs by attribute; upgrade it or ask another node");
        }
        return reply;
    }

    @Override
    protected void page(SearchLogsReply reply, Page page) {
        List<AppLog> oldestFirst = new ArrayList<>(reply.getLogsList());
        Collections.reverse(oldestFirst);
        print(
                page,
                table(oldestFirst, page, trace.isEmpty()),
                nothing("No matching logs in this time range. Check the names, or use --since to look further back."),
                reply.getNextPageToken());
    }

    static Table table(List<AppLog> logs, Page page, boolean withTrace) {
        Table table = new Table().left("TIME", "LEVEL", "SERVICE", "HOST", "TRACE", "MESSAGE");
        for (AppLog log : logs) {
            Tone tone =
                    switch (log.getSeverity()) {
                        case "ERROR", "FATAL" -> Tone.BAD;
                        case "WARN" -> Tone.WARN;
                        default -> Tone.NONE;
                    };
            table.row(
                    Cell.of(Units.time(Units.instant(log.getTime()), page.now())),
                    Cell.of(log.getSeverity(), tone),
                    Cell.of(log.getService()),
                    Cell.of(log.getNode()),
                    Cell.faint(withTrace ? log.getTraceId() : ""),
                    Cell.of(log.getBody()));
        }
        return table;
    }
}
