package io.gossamer.workloads.docker;

import io.gossamer.inventory.Phrases;
import io.gossamer.workloads.model.Fields;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the log segments that the helper had to delete before the daemon had stored them. Thread-safe. */
final class LostLogs {
    private static final Logger LOG = LoggerFactory.getLogger(LostLogs.class);
    private static final long SHOWN_MILLIS = Duration.ofDays(1).toMillis();
    private static final int NAMED_MAX = 5;

    private volatile List<Fields> losers = List.of();

    /** Takes two consecutive state files. */
    void update(Fields before, Fields now) {
        List<String[]> paths = Stream.concat(
                        now.names("containers").stream().map(id -> new String[] {"containers", id}),
                        Stream.<String[]>of(new String[] {"forgotten"}))
                .filter(path -> now.at(path).has("lostBytes"))
                .toList();
        for (String[] path : paths) {
            if (now.at(path).number("lostBytes") > before.at(path).number("lostBytes")) {
                LOG.warn("The Docker helper has deleted {} before it was read", size(now.at(path)));
            }
        }
        losers = paths.stream().map(now::at).toList();
    }

    Optional<String> problem(long nowMillis) {
        List<String> recent = losers.stream()
                .filter(each -> nowMillis - each.number("lostMillis") <= SHOWN_MILLIS)
                .map(each -> size(each) + ", last " + Phrases.at(each.number("lostMillis"), nowMillis))
                .toList();
        return recent.isEmpty()
                ? Optional.empty()
                : Optional.of("Container logs were lost, because the daemon fell too far behind the Docker helper: "
                        + recent.stream().limit(NAMED_MAX).collect(Collectors.joining("; "))
                        + (recent.size() > NAMED_MAX ? "; and those of " + (recent.size() - NAMED_MAX) + " more" : "")
                        + ". `docker logs` may still have the lines.");
    }

    /** The daemon finishes a segment that it has opened, so less may be missing. */
    private static String size(Fields container) {
        return "up to " + Math.max(1, container.number("lostBytes") >> 20) + " MiB of the log of "
                + container.text("name");
    }
}
