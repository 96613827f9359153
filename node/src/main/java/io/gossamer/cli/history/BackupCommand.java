package io.gossamer.cli.history;

import com.google.protobuf.ByteString;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.ArchiveGrpc;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.BackupRequest;
import io.gossamer.proto.HandOverTracesRequest;
import io.gossamer.proto.PromQlGrpc;
import io.gossamer.proto.TraceBackupPage;
import io.gossamer.proto.TraceIngestGrpc;
import io.gossamer.storage.archive.BackupFile;
import io.gossamer.storage.series.SeriesStore;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gossamer backup}. */
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "backup",
        description = {
            "Save a running node's history to a file.",
            "Includes measurements, events and incidents, but no keys or Raft state.",
            "",
            "Example: gossamer backup --out n1.backup"
        })
public final class BackupCommand extends Verb {
    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    OutputFile file = new OutputFile();

    @Option(names = "--traces", description = "Also save spans, logs and pins.")
    boolean traces;

    @Option(names = "--metrics", description = "Also save the series that PromQL reads.")
    boolean metrics;

    private long telemetryRecords;

    /** Spans and logs follow the history, as pages of this table with one row each. Their cursors begin with its name. */
    static final String TRACES_TABLE = "traces";

    private static final ByteString TRACES_CURSOR = ByteString.copyFromUtf8(TRACES_TABLE);

    /** Series come last, so that a release that does not know them restores the rest before it stops. */
    private static final ByteString SERIES_CURSOR = ByteString.copyFromUtf8(SeriesStore.BACKUP_TABLE);

    private BackupPage page(MeshClient mesh, ByteString cursor) {
        if (!cursor.startsWith(SERIES_CURSOR)) {
            BackupPage page = historyOrTraces(mesh, cursor);
            return metrics && page.getNextCursor().isEmpty()
                    ? page.toBuilder().setNextCursor(SERIES_CURSOR).build()
                    : page;
        }
        BackupPage page = mesh.call(
                PromQlGrpc.getBackupSeriesMethod(),
                BackupRequest.newBuilder()
                        .setCursor(cursor.substring(SERIES_CURSOR.size()))
                        .build(),
                Duration.ofMinutes(1));
        return page.getNextCursor().isEmpty()
                ? page
                : page.toBuilder()
                        .setNextCursor(SERIES_CURSOR.concat(page.getNextCursor()))
                        .build();
    }

    private BackupPage historyOrTraces(MeshClient mesh, ByteString cursor) {
        if (!cursor.startsWith(TRACES_CURSOR)) {
            BackupPage page = mesh.call(
                    ArchiveGrpc.getBackupMethod(),
                    BackupRequest.newBuilder().setCursor(cursor).build());
            return traces && page.getNextCursor().isEmpty()
                    ? page.toBuilder().setNextCursor(TRACES_CURSOR).build()
                    : page;
        }
        TraceBackupPage read = mesh.call(
                TraceIngestGrpc.getBackupTracesMethod(),
                HandOverTracesRequest.newBuilder()
                        .setCursor(cursor.substring(TRACES_CURSOR.size()))
                        .build());
        BackupPage.Builder page = BackupPage.newBuilder().setTable(TRACES_TABLE);
        if (read.getRecords() > 0) {
            page.addRowsBuilder().setValue(read.toByteString());
            telemetryRecords += read.getRecords();
        }
        return page.setNextCursor(
                        read.getNextCursor().isEmpty() ? ByteString.EMPTY : TRACES_CURSOR.concat(read.getNextCursor()))
                .build();
    }

    @Override
    protected ExitCode run() {
        TransferProgress progress = new TransferProgress(terminal());
        try (MeshClient mesh = connection.connect(terminal())) {
            file.write(
                    terminal(),
                    out -> BackupFile.write(out, cursor -> {
                        BackupPage page = page(mesh, cursor);
                        progress.add(page.getRowsCount());
                        return page;
                    }));
        }
        terminal()
                .err()
                .println("Saved " + progress + (traces ? ", with " + telemetryRecords + " spans and logs," : "")
                        + " to " + file.shownName());
        return ExitCode.OK;
    }
}
