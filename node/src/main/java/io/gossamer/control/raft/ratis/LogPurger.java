package io.gossamer.control.raft.ratis;

import io.gossamer.control.raft.LogEntry;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Bounds a voter's log, and deletes the entries and snapshots that hold a dropped secret. For one thread. */
@NullMarked
final class LogPurger {
    private static final Logger LOG = LoggerFactory.getLogger(LogPurger.class);
    private static final String OPEN_SEGMENT = "log_inprogress_";
    private static final long PADDING_TIMEOUT_MILLIS = 5_000;

    private final RatisDivision division;
    private final EntryStateMachine machine;
    private final LogLimits limits;
    private CompletableFuture<?> snapshot = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> padding = CompletableFuture.completedFuture(null);
    private long paddedIndex;
    private long purgedIndex;
    private long erasedIndex;
    private boolean failing;

    LogPurger(RatisDivision division, EntryStateMachine machine, LogLimits limits) {
        this.division = division;
        this.machine = machine;
        this.limits = limits;
    }

    /** Takes the next step, so call it regularly. Nothing before {@code secretsDroppedIndex} stays on the disk. */
    void check(long secretsDroppedIndex) {
        if (machine.bytesSinceSnapshot() > limits.snapshotBytesMax()) {
            requestSnapshot(); // large entries made the log long before their number did
        }
        purge(machine.snapshotIndex() - limits.preservedEntries());
        if (secretsDroppedIndex == 0 || division.raw().getInfo().getLastAppliedIndex() < secretsDroppedIndex) {
            return;
        }
        try {
            closeSegments(secretsDroppedIndex);
            if (erasedIndex < secretsDroppedIndex) {
                erase(secretsDroppedIndex);
            }
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("Failed to remove replaced credentials from the Raft log; retrying: {}", e.toString());
            }
            failing = true;
        }
    }

    /** Ratis purges only closed segments, and cannot be told to close one. An entry that fills a segment makes every voter close it at the next. */
    @SuppressWarnings("DistinctVarargsChecker") // twice on purpose
    private void closeSegments(long index) throws IOException {
        if (division.isLeader() && padding.isDone() && (paddedIndex < index || padding.isCompletedExceptionally())) {
            byte[] entry = LogEntry.padding(limits.segmentBytesMax());
            padding = CompletableFuture.allOf(
                    division.submit(entry, PADDING_TIMEOUT_MILLIS), division.submit(entry, PADDING_TIMEOUT_MILLIS));
            paddedIndex = index;
        }
    }

    private void erase(long index) throws IOException {
        long start = log().getStartIndex();
        if (start == RaftLog.INVALID_LOG_INDEX || start >= index) {
            if (machine.snapshotIndex() < index) {
                requestSnapshot();
            } else {
                machine.deleteSnapshotsBefore(index);
                erasedIndex = index;
            }
            return;
        }
        long closedEnd = closedEnd();
        if (closedEnd >= index - 1) {
            if (machine.snapshotIndex() < closedEnd) {
                requestSnapshot();
            } else {
                purge(closedEnd);
            }
        }
    }

    /** The last index of the closed segments. */
    private long closedEnd() throws IOException {
        Path directory =
                division.raw().getRaftStorage().getStorageDir().getCurrentDir().toPath();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, OPEN_SEGMENT + "*")) {
            for (Path open : files) {
                return Long.parseLong(open.getFileName().toString().substring(OPEN_SEGMENT.length())) - 1;
            }
        }
        return RaftLog.INVALID_LOG_INDEX;
    }

    /** A failed one is requested again by the next check. */
    private void requestSnapshot() {
        if (snapshot.isDone()) {
            snapshot = division.takeSnapshot();
        }
    }

    private void purge(long index) {
        if (index > purgedIndex) {
            purgedIndex = index;
            log().purge(index).exceptionally(failure -> {
                LOG.warn("Failed to purge the Raft log: {}", failure.toString());
                return index;
            });
        }
    }

    private RaftLog log() {
        return division.raw().getRaftLog();
    }
}
