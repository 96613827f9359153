package io.gossamer.storage.trace;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds a store within its age and disk limits. Kept traces may use a quarter of the budget and metrics a fifth; recent spans and logs
 * get whatever those leave. Thread-safe.
 */
final class TraceRetention {
    private static final long SEAL_MILLIS = 10 * 60_000;
    private static final long FLUSH_MILLIS = 60 * 60_000;

    private final File directory;
    private final TraceDatabase database;
    private final SegmentLog recent;
    private final SegmentLog kept;
    private final MetricStore metrics;
    private final Set<TraceId> pinned;
    private long flushedMillis;
    private volatile long checkedAtBytes;
    private volatile LongSupplier summaryBytes = () -> 0;
    private volatile @Nullable String shortage;

    TraceRetention(
            Path directory,
            TraceDatabase database,
            SegmentLog recent,
            SegmentLog kept,
            MetricStore metrics,
            Set<TraceId> pinned,
            long nowMillis) {
        this.directory = directory.toFile();
        this.database = database;
        this.recent = recent;
        this.kept = kept;
        this.metrics = metrics;
        this.pinned = pinned;
        this.flushedMillis = nowMillis;
    }

    /** Summaries are outside the database, but within its budget. */
    void alsoCount(LongSupplier bytes) {
        summaryBytes = bytes;
    }

    /** Runs on the writer's thread, so that no rate of writing can outrun deletion. */
    void beforeWrite(StoreLimits limits, long nowMillis) throws IOException {
        if (database.writtenBytes() - checkedAtBytes > database.walBytes / 4) {
            enforce(limits, nowMillis);
        }
        String reason = shortage;
        if (reason != null) {
            throw new IOException(reason);
        }
    }

    @Nullable
    String shortage() {
        return shortage;
    }

    synchronized void enforce(StoreLimits limits, long nowMillis) throws IOException {
        checkedAtBytes = database.writtenBytes();
        expire(recent, limits.retention(), nowMillis);
        expire(kept, limits.keptRetention(), nowMillis);
        long highWater = limits.diskBytes() - 5 * database.walBytes;
        if (nowMillis - flushedMillis >= FLUSH_MILLIS || diskBytes() > highWater) {
            // Frees the write-ahead log. It also bounds the time that one file covers, and so how long expired records
            // stay on a quiet node's disk.
            flushedMillis = nowMillis;
            database.flush();
        }
        // Leaves room for two write-ahead logs, the tables being flushed, and compaction.
        long tableBudget = limits.diskBytes() - 8 * database.walBytes - summaryBytes.getAsLong();
        metrics.trim(nowMillis - limits.retention().toMillis(), tableBudget / 5);
        shrink(kept, tableBudget / 4, nowMillis);
        shrink(recent, tableBudget - kept.diskBytes() - metrics.diskBytes(), nowMillis);

        long free = directory.getUsableSpace();
        if (free < limits.freeBytesMin()) {
            shortage = "only " + (free >> 20) + " MiB of disk space are free, and " + (limits.freeBytesMin() >> 20)
                    + " MiB are reserved";
        } else if (diskBytes() > limits.diskBytes() - 2 * database.walBytes) {
            shortage = "the disk budget of " + (limits.diskBytes() >> 20) + " MiB is used up";
        } else {
            shortage = null;
        }
    }

    long diskBytes() {
        File[] files = directory.listFiles();
        return files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum() + summaryBytes.getAsLong();
    }

    private void expire(SegmentLog log, Duration retention, long nowMillis) throws IOException {
        log.sealIfOpenedBefore(nowMillis - Math.min(SEAL_MILLIS, retention.toMillis() / 4));
        dropBefore(log, log.firstReceivedAfter(nowMillis - retention.toMillis()), nowMillis);
    }

    private void shrink(SegmentLog log, long bytesMax, long nowMillis) throws IOException {
        long previous = Long.MAX_VALUE;
        for (long bytes = log.diskBytes(); bytes > bytesMax && bytes < previous; bytes = log.diskBytes()) {
            previous = bytes;
            dropBefore(log, log.firstAfterOldestFile(), nowMillis);
        }
    }

    /** Records of pinned traces are first appended to the kept tier again. */
    private void dropBefore(SegmentLog log, int id, long nowMillis) throws IOException {
        if (id > log.firstId() && !pinned.isEmpty()) {
            for (SegmentRef ref : log.segmentsOf(Set.copyOf(pinned))) {
                if (ref.info().id < id) {
                    ref.read(segment ->
                            kept.append(pinnedRows(segment), nowMillis, log == kept ? id : 0, duplicate -> {}));
                }
            }
        }
        log.dropBefore(id);
    }

    private List<Row> pinnedRows(Segment segment) throws IOException {
        List<Row> rows = new ArrayList<>();
        while (segment.next()) {
            if (pinned.contains(segment.traceId())) {
                rows.add(new Row(segment.record(), trace -> segment.startNanos()));
            }
        }
        return rows;
    }
}
