package io.gossamer.cli.history;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.ArchiveGrpc;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.BackupRow;
import io.gossamer.proto.PromQlGrpc;
import io.gossamer.proto.TraceBackupPage;
import io.gossamer.proto.TraceIngestGrpc;
import io.gossamer.storage.archive.BackupFile;
import io.gossamer.storage.series.SeriesStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossamer restore}. */
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "restore",
        description = {
            "Merge a backup into a running node's history.",
            "Deletes nothing, and is safe to repeat after an interruption.",
            "",
            "Example: gossamer restore n1.backup"
        })
public final class RestoreCommand extends Verb {
    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Parameters(paramLabel = "FILE", description = "A file written by `gossamer backup`.")
    String file = "";

    @Option(names = "--check", description = "Only verify the file; needs no daemon.")
    boolean check;

    @Override
    protected ExitCode run() throws IOException {
        long rows;
        try {
            rows = BackupFile.read(Path.of(file), page -> {});
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED,
                    "cannot read " + file + " as a backup: " + OutputFile.reason(e) + "; nothing was restored",
                    e);
        }
        if (check) {
            terminal().out().printf(Locale.ROOT, "The backup is intact and has %,d rows%n", rows);
            return ExitCode.OK;
        }
        TransferProgress progress = new TransferProgress(terminal());
        try (MeshClient mesh = connection.connect(terminal())) {
            BackupFile.read(Path.of(file), page -> progress.add(restore(mesh, page)));
        }
        terminal().out().println("Restored " + progress);
        if (progress.rows() < rows) {
            throw new CommandException(
                    ExitCode.FAILED,
                    (rows - progress.rows()) + " rows were skipped because this version cannot read them");
        }
        return ExitCode.OK;
    }

    private static long restore(MeshClient mesh, BackupPage page) throws IOException {
        if (page.getTable().equals(SeriesStore.BACKUP_TABLE)) {
            return mesh.call(PromQlGrpc.getRestoreSeriesMethod(), page).getRows();
        }
        if (!page.getTable().equals(BackupCommand.TRACES_TABLE)) {
            return mesh.call(ArchiveGrpc.getRestoreMethod(), page).getRows();
        }
        for (BackupRow row : page.getRowsList()) {
            mesh.call(TraceIngestGrpc.getRestoreTracesMethod(), TraceBackupPage.parseFrom(row.getValue()));
        }
        return page.getRowsCount();
    }
}
