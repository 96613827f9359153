package io.gossamer.diagnosis.locate;

import io.gossamer.diagnosis.checks.Finding;
import io.gossamer.diagnosis.checks.Situation;
import io.gossamer.proto.MeshSnapshot.Component;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/**
 * Where the trail of an outage leads.
 *
 * @param runnerUp the best reason that is off that trail
 * @param reached the components that no healthy call separates from the victim
 */
public record Located(Situation situation, Optional<Reason> reason, Optional<Reason> runnerUp, Set<Component> reached) {
    /** Whether a replica of the culprit has its proof or its change too. One with few requests may show it only faintly. */
    public boolean failsAlike(Component replica, Reason reason) {
        return situation.findings().stream()
                .anyMatch(other -> isAlike(reason.proof(), other, replica)
                        || (reason.is(Mechanism.CHANGED) || reason.is(Mechanism.ERROR))
                                && reason.trigger()
                                        .filter(change -> isAlike(change, other, replica))
                                        .isPresent());
    }

    private static boolean isAlike(Finding one, Finding other, Component replica) {
        if (!other.subject().equals(replica)) {
            return one.getClass() == other.getClass()
                    && one.callee().isPresent()
                    && other.callee().equals(Optional.of(replica))
                    && Signs.ofCallee(one).equals(Signs.ofCallee(other));
        }
        return switch (one) {
            case Finding.Logged first ->
                other instanceof Finding.Logged second
                        && first.pattern().getText().equals(second.pattern().getText());
            case Finding.Changed first ->
                other instanceof Finding.Changed second
                        && first.change().getSummary().equals(second.change().getSummary())
                        && second.sinceMillis() >= first.sinceMillis() - Locate.BEFORE_MILLIS;
            default -> Signs.ofSubject(one).isPresent() && Signs.ofSubject(one).equals(Signs.ofSubject(other));
        };
    }

    /** Who holds what the other clients of a server need: a lock, or its connections. The server's own word comes first. */
    public Optional<Finding> holderAt(Component server) {
        return situation.findings().stream()
                .filter(finding ->
                        finding instanceof Finding.Locked && finding.subject().equals(server))
                .max(Comparator.comparingDouble(Finding::weight)
                        .thenComparing(lock ->
                                lock.sinceMillis() >= situation.inquiry().earliestMillis() - Locate.BEFORE_MILLIS)
                        .thenComparingLong(lock -> -lock.sinceMillis()))
                .or(() -> situation.crowdAt(server));
    }
}
