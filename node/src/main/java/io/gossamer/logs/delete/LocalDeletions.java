package io.gossamer.logs.delete;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.control.LogDeletionTable;
import io.gossamer.core.identity.AtomicFile;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.os.Niceness;
import io.gossamer.history.HistoryModule;
import io.gossamer.mirror.Copy;
import io.gossamer.mirror.CopyHolder;
import io.gossamer.proto.LogDeletionFile;
import io.gossamer.proto.LogDeletionRecord;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.LogSelection;
import io.gossamer.telemetry.TelemetryModule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the mesh's deletions on this node. They are also kept in a file, so that their lines stay hidden after a restart without a
 * leader. Its thread starts with the first deletion. Thread-safe.
 */
final class LocalDeletions implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalDeletions.class);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final NodeContext context;
    private final TelemetryModule telemetry;
    private final CopyHolder copies;
    private final HistoryModule history;
    private final AtomicFile file;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Niceness.threads("gossamer-log-delete"));
    private volatile List<LogDeletionRecord> known = List.of();
    private volatile List<LogDeletionRecord> completed = List.of();
    private volatile List<String> problems = List.of();
    private List<LogDeletionRecord> replicated = List.of();

    LocalDeletions(NodeContext context, TelemetryModule telemetry, CopyHolder copies, HistoryModule history) {
        this.context = context;
        this.telemetry = telemetry;
        this.copies = copies;
        this.history = history;
        file = new AtomicFile(context.dataDirectory().resolve("log-deletions"));
        try {
            hide(LogDeletionFile.parseFrom(file.read().orElse(new byte[0])).getDeletionsList());
        } catch (DataDirectoryException | InvalidProtocolBufferException e) {
            LOG.warn("Failed to read the deletions of logs; waiting for the replicated ones: {}", e.getMessage());
        }
    }

    /** Goes over everything once more, because a crash may have interrupted it, and again after a backup has brought quotations back. */
    void start() {
        history.restored().subscribe(store -> repeat());
        repeat();
    }

    private void repeat() {
        if (!known.isEmpty()) {
            context.scheduler().after(thread, Duration.ZERO, "Deleting logs", () -> {
                completed = List.of();
                erase();
            });
        }
    }

    /** Hides the lines before it returns, and does not block. A state that is still being replayed lacks deletions that this node knows. */
    synchronized void update(List<LogDeletionRecord> current) {
        if (current.equals(replicated)) {
            return;
        }
        replicated = current;
        long oldestMillis = context.clock().wallMillis()
                - LogDeletionTable.KEPT.minusDays(1).toMillis();
        hide(Stream.concat(known.stream().filter(each -> each.getCreatedUnixMillis() > oldestMillis), current.stream())
                .distinct()
                .toList());
        eraseAfter(Duration.ZERO);
    }

    private void hide(List<LogDeletionRecord> deletions) {
        String self = context.config().node().name();
        telemetry.hideLogs(node -> deletions.stream()
                .<LogSelection>map(each -> new DeletedLines(each, node.isEmpty() ? self : node))
                .toList());
        deletions.stream()
                .filter(each -> !known.contains(each))
                .forEach(each -> telemetry.deletedLogs().publish(new DeletedLines(each, self)));
        known = deletions;
    }

    private void eraseAfter(Duration delay) {
        context.scheduler().after(thread, delay, "Deleting logs", this::erase);
    }

    private void erase() {
        List<LogDeletionRecord> deletions = known;
        if (deletions.equals(completed)) {
            return;
        }
        try {
            file.write(LogDeletionFile.newBuilder()
                    .addAllDeletions(deletions)
                    .build()
                    .toByteArray());
            for (Copy copy : copies.all()) {
                copy.eraseDeleted();
            }
            try {
                history.eraseQuotations(deletions);
            } finally {
                // A history that cannot be written must not keep the lines themselves on the disk.
                eraseLines();
            }
            if (thread.isShutdown()) {
                return;
            }
            completed = deletions;
            problems = List.of();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (StorageException | DataDirectoryException | RuntimeException e) {
            problems = List.of("Deleted log lines are hidden, but still on this node's disk: " + e.getMessage()
                    + "; retrying every " + RETRY.toSeconds() + " s");
            eraseAfter(RETRY);
        }
    }

    private void eraseLines() throws StorageException {
        Optional<TraceStore> store = telemetry.store();
        for (boolean more = store.isPresent(); more && !thread.isShutdown(); ) {
            more = store.orElseThrow().eraseHiddenLogs();
        }
    }

    List<String> completedIds() {
        return completed.stream().map(LogDeletionRecord::getId).toList();
    }

    List<String> problems() {
        return problems;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
