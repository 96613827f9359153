package io.gossamer.cli.history;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.ReportsGrpc;
import io.gossamer.proto.TableExportRequest;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossamer export}. */
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "export",
        description = {
            "Export history as CSV, JSON Lines or Parquet.",
            "Covers the last 24 hours by default.",
            "",
            "Example: gossamer export links --since 30d --out links.parquet"
        })
public final class ExportTableCommand extends Verb {
    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    RangeOptions range = new RangeOptions();

    @Mixin
    SelectorOptions selectors = new SelectorOptions();

    @Mixin
    OutputFile file = new OutputFile();

    @Parameters(paramLabel = "TABLE", description = "links, targets, alerts or spans.")
    String table = "";

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "csv, jsonl or parquet (default: the file's extension).")
    String format = "";

    @Option(
            names = "--step",
            paramLabel = "TIME",
            description = "Time per row (default: 1m for up to two days, else 1h).")
    String step = "";

    @Override
    protected ExitCode run() {
        Instant now = terminal().now().get();
        TableExportRequest request = TableExportRequest.newBuilder()
                .setTable(table)
                .setSince(range.since(now))
                .setUntil(range.until(now))
                .setFrom(selectors.from)
                .setTo(selectors.to)
                .setStep(step)
                .setFormat(file.format(format, "csv", "jsonl", "parquet"))
                .build();
        TransferProgress progress = new TransferProgress(terminal());
        try (MeshClient mesh = connection.connect(terminal())) {
            file.download(terminal(), mesh, ReportsGrpc.getExportTableMethod(), request, progress);
        }
        terminal().err().println("Exported " + progress + " to " + file.shownName());
        return ExitCode.OK;
    }
}
