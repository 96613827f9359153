package io.gossamer.workloads.docker;

import io.gossamer.inventory.Phrases;
import io.gossamer.proto.LogFilePosition;
import io.gossamer.proto.LogPositions;
import io.gossamer.workloads.docker.helper.HelperFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices log segments that the helper deleted before the daemon had read them. The helper cannot know that, because nothing is sent to it.
 * A segment that the daemon has opened is safe until the daemon stops. Thread-safe.
 */
@NullMarked
final class LostLogs {
    private static final Logger LOG = LoggerFactory.getLogger(LostLogs.class);
    private static final long SHOWN_MILLIS = Duration.ofDays(1).toMillis();
    private static final int NAMED_MAX = 5;

    private static final class Spool {
        /** The segments before this one have been accounted for. */
        long next;

        final NavigableSet<Long> safe = new TreeSet<>();
    }

    private record Loss(long segments, long atMillis) {}

    private final HelperFiles files;
    private final Supplier<LogPositions> positions;
    private final Map<String, Spool> byId = new HashMap<>();
    private final Map<String, Loss> byName = new TreeMap<>();

    /** Until the first check, the positions may be those of the last run. */
    private boolean checked;

    private volatile Optional<String> problem = Optional.empty();

    /** @param positions gives what the log follower has saved; it must not have started yet */
    LostLogs(HelperFiles files, Supplier<LogPositions> positions) {
        this.files = files;
        this.positions = positions;
        LogPositions saved = positions.get();
        // The position of a closed file has no path.
        boolean complete =
                saved.getClosedFilesList().stream().allMatch(closed -> closed.getHeadLength() == 0) && follows(saved);
        files.segments().forEach((id, present) -> {
            Spool spool = byId.computeIfAbsent(id, first -> new Spool());
            spool.next = of(id, saved).mapToLong(LostLogs::segment).min().orElse(complete ? 0 : present.get(0));
            spool.safe.addAll(present);
            of(id, saved)
                    .filter(position -> position.getOffset() >= HelperFiles.SEGMENT_BYTES)
                    .forEach(position -> spool.safe.add(segment(position)));
            // Between two segments that were open, the others had been read to their ends.
            List<Long> open = of(id, saved).map(LostLogs::segment).sorted().toList();
            for (long each = spool.next; !open.isEmpty() && each < open.get(open.size() - 1); each++) {
                if (!open.contains(each)) {
                    spool.safe.add(each);
                }
            }
        });
    }

    private boolean follows(LogPositions saved) {
        return saved.getPatternsList().stream().anyMatch(pattern -> pattern.startsWith(files.logs() + "/"));
    }

    private Stream<LogFilePosition> of(String id, LogPositions saved) {
        String prefix = files.logs().resolve(id) + "/";
        return saved.getFilesList().stream()
                .filter(position -> position.getPath().startsWith(prefix)
                        && position.getPath().matches(".*/\\d{1,18}\\.log"));
    }

    private static long segment(LogFilePosition position) {
        return Long.parseLong(
                String.valueOf(Path.of(position.getPath()).getFileName()).replace(".log", ""));
    }

    /** @param names gives a container's name for its id */
    synchronized void check(UnaryOperator<String> names, long nowMillis) {
        Map<String, List<Long>> spools = files.segments();
        byId.keySet().retainAll(spools.keySet());
        LogPositions open = positions.get();
        spools.forEach((id, present) -> {
            Spool spool = byId.computeIfAbsent(id, first -> new Spool());
            long oldest = present.get(0);
            if (checked && !spool.safe.containsAll(present)) {
                of(id, open).forEach(position -> spool.safe.add(segment(position)));
            }
            long lost = oldest
                    - spool.next
                    - spool.safe.subSet(Math.min(spool.next, oldest), oldest).size();
            spool.next = oldest;
            spool.safe.headSet(oldest).clear();
            if (lost > 0 && follows(open)) {
                String name = names.apply(id);
                LOG.warn("The Docker helper deleted up to {} of the log of {} before it was read", size(lost), name);
                byName.merge(
                        name,
                        new Loss(lost, nowMillis),
                        (earlier, later) -> new Loss(earlier.segments() + lost, nowMillis));
            }
        });
        checked = true;
        byName.values().removeIf(loss -> nowMillis - loss.atMillis() > SHOWN_MILLIS);
        problem = byName.isEmpty() ? Optional.empty() : Optional.of(describe(nowMillis));
    }

    private String describe(long nowMillis) {
        return "Container logs were lost, because the daemon fell too far behind the Docker helper: "
                + byName.entrySet().stream()
                        .limit(NAMED_MAX)
                        .map(each -> "up to " + size(each.getValue().segments()) + " of " + each.getKey() + ", noticed "
                                + Phrases.at(each.getValue().atMillis(), nowMillis))
                        .collect(Collectors.joining("; "))
                + (byName.size() > NAMED_MAX ? "; and those of " + (byName.size() - NAMED_MAX) + " more" : "")
                + ". `docker logs` may still have the lines.";
    }

    private static String size(long segments) {
        return (segments * HelperFiles.SEGMENT_BYTES >> 20) + " MiB";
    }

    Optional<String> problem() {
        return problem;
    }
}
