package io.gossamer.diagnosis.track;

import io.gossamer.proto.TrackedCause;
import java.util.Collections;

/**
 * What the latest analysis says of one outage.
 *
 * @param sinceNanos when the finding itself began, which may be long after the outage did
 * @param foundForNanos for how long every analysis has given it
 * @param hard whether the finding is the state of a process or a connection, and not an error or a delay that may be an effect
 * @param current whether the finding goes on, does harm by itself, and rests on evidence that reaches back to the outage's onset
 */
public record Diagnosis(TrackedCause cause, long sinceNanos, long foundForNanos, boolean hard, boolean current) {
    boolean isSameAs(TrackedCause other) {
        return blames(other) && cause.getKind().equals(other.getKind());
    }

    boolean blames(TrackedCause other) {
        return cause.getCulprit().equals(other.getCulprit());
    }

    /** Whether it blames the same component as the other, or one of the two is a victim of the other. */
    boolean isOnTrailOf(TrackedCause other) {
        return blames(other)
                || (cause.getName().equals(other.getName()) && mayShareHostWith(other))
                || isVictimOf(other)
                || isBehind(other);
    }

    private boolean mayShareHostWith(TrackedCause other) {
        return cause.getNodesCount() * other.getNodesCount() == 0
                || !Collections.disjoint(cause.getNodesList(), other.getNodesList());
    }

    boolean isVictimOf(TrackedCause other) {
        return other.getTrailList().contains(cause.getName());
    }

    boolean isBehind(TrackedCause other) {
        return cause.getTrailList().contains(other.getName());
    }
}
