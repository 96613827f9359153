package io.gossamer.alerting.route;

import io.gossamer.alerting.match.Matchers;
import io.gossamer.notify.Digest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A node of the routing tree, with inherited settings filled in.
 *
 * @param id stored in outbox records; unchanged when other routes are added or removed
 * @param continues whether later siblings are tried after this route matched
 * @param activeTimes empty means always
 */
public record Route(
        String id,
        Matchers matchers,
        String receiver,
        boolean continues,
        Grouping grouping,
        List<TimeInterval> muteTimes,
        List<TimeInterval> activeTimes,
        List<Escalation> escalations,
        List<Route> children) {

    /** Also notifies {@code receiver} if the alert is still unacknowledged this long after it was routed. */
    public record Escalation(Duration after, String receiver) {}

    /** A route that sends every alert to one receiver. */
    public static Route catchAll(String receiver, Grouping grouping) {
        return new Route(
                Digest.of(receiver),
                Matchers.ANY,
                receiver,
                true,
                grouping,
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    /** The deepest matching routes, in order; this one if no child matches. */
    List<Route> match(Map<String, String> labels) {
        if (!matchers.matches(labels)) {
            return List.of();
        }
        List<Route> found = new ArrayList<>();
        for (Route child : children) {
            if (found.addAll(child.match(labels)) && !child.continues) {
                break;
            }
        }
        return found.isEmpty() ? List.of(this) : found;
    }

    public boolean isMuted(long unixMillis) {
        return muteTimes.stream().anyMatch(times -> times.contains(unixMillis))
                || (!activeTimes.isEmpty() && activeTimes.stream().noneMatch(times -> times.contains(unixMillis)));
    }
}
