package io.gossamer.cli.history;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.ArchiveGrpc;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.BackupRequest;
import io.gossamer.storage.archive.BackupFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gossamer backup}. */
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "backup",
        description = {
            "Save a running node's history to a file.",
            "Includes measurements, events and incidents, but no keys, Raft state or traces.",
            "",
            "Example: gossamer backup --out n1.backup"
        })
public final class BackupCommand extends Verb {
    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    OutputFile file = new OutputFile();

    @Override
    protected ExitCode run() {
        TransferProgress progress = new TransferProgress(terminal());
        try (MeshClient mesh = connection.connect(terminal())) {
            file.write(
                    terminal(),
                    out -> BackupFile.write(out, cursor -> {
                        BackupPage page = mesh.call(
                                ArchiveGrpc.getBackupMethod(),
                                BackupRequest.newBuilder().setCursor(cursor).build());
                        progress.add(page.getRowsCount());
                        return page;
                    }));
        }
        terminal().err().println("Saved " + progress + " to " + file.shownName());
        return ExitCode.OK;
    }
}
