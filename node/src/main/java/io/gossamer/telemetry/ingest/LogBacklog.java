package io.gossamer.telemetry.ingest;

import io.gossamer.storage.trace.Origin;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Lines of this host that are written but not read yet.
 *
 * @param origin empty if they may belong to any stream
 * @param fromNanos the time of the last line that was read, or zero
 * @param description a clause, such as "/var/log/a.log has 9 MiB unread"
 */
@NullMarked
public record LogBacklog(Optional<Origin> origin, long fromNanos, String description) {
    private static final int NAMED_MAX = 4;

    public static String describe(List<LogBacklog> backlogs) {
        return backlogs.stream().limit(NAMED_MAX).map(LogBacklog::description).collect(Collectors.joining("; "));
    }
}
