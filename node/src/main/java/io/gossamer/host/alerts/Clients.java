package io.gossamer.host.alerts;

import io.gossamer.control.ControlLimits;
import io.gossamer.inventory.HostRule;
import io.gossamer.proto.HostCondition;
import io.gossamer.text.Escape;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clients of a failed server, or of the servers on a failed file system. A page about it is due before their own requests show the
 * trouble, so it names them from their connections. Thread-safe.
 */
final class Clients {
    /** The longest that a page waits for the other hosts' connections. */
    private static final long WAIT_MILLIS_MAX = 1_500;

    private static final Logger LOG = LoggerFactory.getLogger(Clients.class);
    private static final int NAMED_MAX = 4;
    private static final String PREFIX = "; used by ";

    private final CompletableFuture<List<String>> names;

    Clients(ClientLookup lookup, String node, HostCondition condition) {
        boolean ofServers = condition.containsLabels("ports")
                || (condition.containsLabels("mount")
                        && !HostRule.programsOf(condition).isEmpty());
        names = ofServers
                ? lookup.clientsOf(node, condition)
                        .exceptionally(failure -> {
                            LOG.warn(
                                    "Failed to find the clients of {}: {}", condition.getSubject(), failure.toString());
                            return List.of();
                        })
                        .completeOnTimeout(List.of(), WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS)
                : CompletableFuture.completedFuture(List.of());
    }

    boolean areKnown() {
        return names.isDone();
    }

    /** A host that took its alerts over after a restart reports summaries that name the clients already. */
    String addTo(String summary) {
        List<String> all = names.getNow(List.of());
        if (all.isEmpty() || summary.contains(PREFIX)) {
            return summary;
        }
        String ending = all.stream()
                        .limit(NAMED_MAX)
                        .map(name -> Escape.truncate(name, 40))
                        .collect(Collectors.joining(", ", PREFIX, ""))
                + (all.size() > NAMED_MAX ? " and " + (all.size() - NAMED_MAX) + " more" : "");
        return ControlLimits.joined(summary, ControlLimits.ending(ending));
    }
}
