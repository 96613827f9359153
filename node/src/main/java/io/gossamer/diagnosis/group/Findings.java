package io.gossamer.diagnosis.group;

import io.gossamer.diagnosis.explain.Cause;
import io.gossamer.diagnosis.explain.Explanation;
import io.gossamer.topology.ServiceId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of one background analysis.
 *
 * @param examined ids of the service alerts that were firing when it began, and of all signs
 * @param confirmed the identities of the confident causes that the previous analysis found too
 * @param foundNanos by the identity and mechanism of each confident cause, since when every analysis has found it
 * @param atNanos when it ended, by the monotonic clock
 */
public record Findings(
        Set<String> examined,
        Explanation explanation,
        Set<String> confirmed,
        Map<List<String>, Long> foundNanos,
        long atNanos) {
    public static final Findings NONE = new Findings(Set.of(), Explanation.NONE, Set.of(), Map.of(), 0);

    /** The effects of a repair are over by then. */
    private static final long LASTING_NANOS = Duration.ofMinutes(1).toNanos();

    /** The findings that follow these. */
    public Findings next(Set<String> alerts, Explanation found, long nowNanos) {
        Set<String> both = new HashSet<>(identities(found));
        both.retainAll(identities(explanation));
        Map<List<String>, Long> since = new HashMap<>();
        found.causes().stream()
                .filter(Cause::isConfident)
                .forEach(cause -> since.put(key(cause), foundNanos.getOrDefault(key(cause), nowNanos)));
        return new Findings(alerts, found, both, since, nowNanos);
    }

    private static List<String> key(Cause cause) {
        return List.of(cause.suspect().getIdentity(), cause.suspect().getMechanism());
    }

    boolean hasLasted(Cause cause) {
        return atNanos - foundNanos.getOrDefault(key(cause), atNanos) >= LASTING_NANOS;
    }

    List<Cause> confident() {
        return explanation.causes().stream().filter(Cause::isConfident).toList();
    }

    boolean isConfirmed(Cause cause) {
        return confirmed.contains(cause.suspect().getIdentity());
    }

    /** Whether the analysis has seen both services, and no calls between them. */
    boolean areApart(ServiceId one, ServiceId other) {
        return explanation.components().containsKey(one)
                && explanation.components().containsKey(other)
                && !areConnected(one, other);
    }

    /** What the analysis has not seen is not connected. */
    boolean areConnected(ServiceId one, ServiceId other) {
        Integer first = explanation.components().get(one);
        boolean otherEnvironment = !one.environment().isEmpty()
                && !other.environment().isEmpty()
                && !one.environment().equals(other.environment());
        return !otherEnvironment
                && ((one.name().equals(other.name())
                                && (one.equals(other)
                                        || one.namespace().isEmpty()
                                        || other.namespace().isEmpty()))
                        || (first != null
                                && first.equals(explanation.components().get(other))));
    }

    private static List<String> identities(Explanation explanation) {
        return explanation.causes().stream()
                .filter(Cause::isConfident)
                .map(cause -> cause.suspect().getIdentity())
                .toList();
    }
}
