package io.gossamer.control.raft.voter;

import io.gossamer.time.Clock;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the Raft logs that were set aside, because they hold the credentials of their time. For one thread. */
@NullMarked
public final class RaftArchives {
    /** Long enough to look into a recovery or a damaged log. */
    static final Duration KEPT = Duration.ofDays(7);

    private static final Logger LOG = LoggerFactory.getLogger(RaftArchives.class);
    private static final Duration CHECK_PERIOD = Duration.ofHours(1);

    private final Path dataDir;
    private final Clock clock;
    private long nextCheckNanos;

    public RaftArchives(Path dataDir, Clock clock) {
        this.dataDir = dataDir;
        this.clock = clock;
        this.nextCheckNanos = clock.monotonicNanos();
    }

    /** Call it regularly. */
    public void expire() {
        if (clock.monotonicNanos() - nextCheckNanos >= 0) {
            nextCheckNanos = clock.monotonicNanos() + CHECK_PERIOD.toNanos();
            deleteBefore(clock.wallMillis() - KEPT.toMillis());
        }
    }

    public void deleteAll() {
        deleteBefore(Long.MAX_VALUE);
    }

    private void deleteBefore(long wallMillis) {
        try {
            List<Path> archives = list(dataDir.resolve("raft-archive"), "*");
            archives.addAll(list(dataDir.resolve("raft-quarantine"), "*"));
            for (Path identity : list(dataDir, "identity.old-*")) {
                archives.addAll(list(identity, "raft"));
            }
            for (Path archive : archives) {
                if (Files.getLastModifiedTime(archive).toMillis() < wallMillis) {
                    RaftHome.deleteTree(archive);
                }
            }
        } catch (IOException e) {
            LOG.warn("Failed to delete old Raft logs, which may hold credentials, in {}: {}", dataDir, e.toString());
        }
    }

    private static List<Path> list(Path directory, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
                entries.forEach(found::add);
            }
        }
        return found;
    }
}
