package io.gossamer.cli.history;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.ReportRequest;
import io.gossamer.proto.ReportsGrpc;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gossamer report}. */
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "report",
        description = {
            "Write an availability report as HTML or PDF.",
            "Covers the last 30 days by default. --to TARGET makes it a report about that site.",
            "",
            "Example: gossamer report --since 30d --out network.pdf"
        })
public final class ReportCommand extends Verb {
    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    RangeOptions range = new RangeOptions();

    @Mixin
    SelectorOptions selectors = new SelectorOptions();

    @Mixin
    OutputFile file = new OutputFile();

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "html, pdf or json (default: the file's extension).")
    String format = "";

    @Option(names = "--title", paramLabel = "TEXT", description = "The report's heading.")
    String title = "";

    @Override
    protected ExitCode run() {
        Instant now = terminal().now().get();
        ReportRequest request = ReportRequest.newBuilder()
                .setSince(range.since(now))
                .setUntil(range.until(now))
                .setFrom(selectors.from)
                .setTo(selectors.to)
                .setTitle(title)
                .setFormat(file.format(format, "html", "pdf", "json"))
                .build();
        try (MeshClient mesh = connection.connect(terminal())) {
            file.download(terminal(), mesh, ReportsGrpc.getReportMethod(), request, new TransferProgress(terminal()));
        }
        terminal().err().println("Wrote the report to " + file.shownName());
        return ExitCode.OK;
    }
}
