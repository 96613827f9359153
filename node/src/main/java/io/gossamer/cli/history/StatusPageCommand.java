package io.gossamer.cli.history;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.ReportsGrpc;
import io.gossamer.proto.StatusPageRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gossamer status-page}. It is silent on success, for cron. */
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "status-page",
        description = {
            "Write the public status page as one HTML file.",
            "It shows the targets in status_page.sites.",
            "",
            "Example: gossamer status-page --out status.html"
        })
public final class StatusPageCommand extends Verb {
    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    OutputFile file = new OutputFile();

    @Override
    protected ExitCode run() {
        try (MeshClient mesh = connection.connect(terminal())) {
            file.download(
                    terminal(),
                    mesh,
                    ReportsGrpc.getStatusPageMethod(),
                    StatusPageRequest.getDefaultInstance(),
                    new TransferProgress(terminal()));
        }
        return ExitCode.OK;
    }
}
