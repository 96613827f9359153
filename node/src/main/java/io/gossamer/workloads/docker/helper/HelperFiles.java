package io.gossamer.workloads.docker.helper;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The directory through which the helper passes everything on, and its limits. */
public record HelperFiles(Path directory) {
    public static final String DEFAULT_DIRECTORY = "/var/lib/gossamer-docker";
    public static final String DEFAULT_SOCKET = "/run/docker.sock";

    /** Names another socket. */
    public static final String SOCKET_VARIABLE = "GOSSAMER_DOCKER_SOCKET";

    /** Of the state file. New fields do not change it. */
    public static final int VERSION = 1;

    /** The state file's time is renewed this often, which shows that the helper runs. */
    public static final long HEARTBEAT_MILLIS = 10_000;

    /** Each running container takes a thread. Beyond this, removed and then stopped containers are left out. */
    public static final int CONTAINERS_MAX = 1_000;

    /** A removed container's name stays for this long, or until the daemon has stored its log. */
    static final long REMOVED_MILLIS = 3_600_000;

    /** A container that outlives a stop signal by this long has ignored it. */
    public static final long STOP_MILLIS_MAX = 600_000;

    /** A log segment is finished at this size. */
    static final long SEGMENT_BYTES = 2 << 20;

    /** It is also finished this long after its first line, so that it can be deleted, unless an earlier one is still unread. */
    static final long SEGMENT_MILLIS = 30_000;

    /** Of all finished log segments. If the daemon falls further behind, the oldest are deleted unread. */
    static final long BACKLOG_BYTES_MAX = 256 << 20;

    public Path state() {
        return directory.resolve("containers.json");
    }

    /** Holds {@code CONTAINER_ID/SEGMENT.log}, in the log format of the Container Runtime Interface. */
    public Path logs() {
        return directory.resolve("logs");
    }

    /** See {@link Receipts}. */
    Path receipts() {
        return directory.resolve("receipts");
    }

    /** The log segments to which nothing more is written. */
    public List<Path> finishedSegments() {
        List<Path> finished = new ArrayList<>();
        for (String id : Objects.requireNonNullElse(logs().toFile().list(), new String[0])) {
            LogSpool.finished(logs().resolve(id)).forEach(segment -> finished.add(segment.toPath()));
        }
        return finished;
    }
}
