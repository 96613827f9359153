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
import io.gossamer.logs.format.LogAttributes;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.text.Escape;
import java.nio.file.Path;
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
            "`gossamer logs test FILE` shows how a log file would be read, and needs no daemon.",
            "Example: gossamer logs timeout --service checkout --severity warn"
        })
public final class LogsCommand extends QueryCommand<SearchLogsReply> {
    @Parameters(index = "0", arity = "0..1", paramLabel = "TEXT", description = "Part of the message, in any case.")
    String text = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "After the word test: a log file, or - for standard input.")
    String file = "";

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

    @Mixin
    LogFileOptions fileOptions = new LogFileOptions();

    @Override
    public Integer call() throws Exception {
        if (file.isEmpty() && !fileOptions.isAnySet()) {
            return super.call();
        }
        if (file.isEmpty()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "--format, --timezone, --encoding and --first-line belong to `gossamer logs test FILE`; use -o for the output's format");
        }
        if (!text.equals("test")) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "unexpected argument '" + Escape.line(file) + "'; put a text of several words in quotes");
        }
        OptionRange.check("--limit", limit, 1, 1_000);
        SearchLogsReply reply =
                fileOptions.read(Path.of(file), limit, terminal().now().get());
        print(reply, true);
        return (fileOptions.isMismatch(reply) ? ExitCode.NO : ExitCode.OK).code();
    }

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
        if (!file.isEmpty()) {
            fileOptions.print(reply, page);
            return;
        }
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
                    Cell.of(log.getAttributesOrDefault(LogAttributes.SYSLOG_HOST, log.getNode())),
                    Cell.faint(withTrace ? log.getTraceId() : ""),
                    Cell.of(log.getBody()));
        }
        return table;
    }
}
