package io.gossamer.logs.follow;

import io.gossamer.host.Pods;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The log files of pods. Finding them lists two directories for each pod, so that waits for a pod to change. For one thread. */
final class PodLogPaths {
    private static final long KEPT_NANOS = Duration.ofMinutes(1).toNanos();

    private List<Path> paths = List.of();
    private long changes = -1;
    private long listedNanos;

    /** Any other source is searched each time. */
    List<Path> expand(FileSource source, Pods pods, long nowNanos, Supplier<List<Path>> search) {
        if (!pods.areWatched() || !pods.logs().map(FileSource::ofPods).equals(Optional.of(source))) {
            return search.get();
        }
        if (changes != pods.changes() || paths.isEmpty() || nowNanos - listedNanos > KEPT_NANOS) {
            changes = pods.changes();
            listedNanos = nowNanos;
            paths = search.get();
        }
        return paths;
    }
}
