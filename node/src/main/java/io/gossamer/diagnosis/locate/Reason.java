package io.gossamer.diagnosis.locate;

import io.gossamer.diagnosis.checks.Finding;
import io.gossamer.proto.MeshSnapshot.Component;
import java.util.List;
import java.util.stream.Stream;

/**
 * One explanation of an outage.
 *
 * @param trail from the victim to the culprit
 * @param triggered whether the culprit changed just before
 */
public record Reason(Component culprit, Kind kind, Finding proof, List<Component> trail, boolean triggered) {
    /** From the weakest to the strongest. */
    public enum Kind {
        /** It fails requests, and gives no reason. */
        FAILING,
        WARNING,
        /** Its queue, its workers or its processors are full, which may be an effect. */
        STRAINED,
        CHANGED,
        ERROR,
        SLOW,
        LIMIT,
        LOAD,
        HOG,
        BAD_LINK,
        CERTIFICATE,
        UNRESOLVED,
        UNREACHABLE,
        DOWN;

        boolean isAtLeast(Kind other) {
            return compareTo(other) >= 0;
        }
    }

    static Reason of(Component culprit, Kind kind, Finding proof) {
        return new Reason(culprit, kind, proof, List.of(culprit), false);
    }

    /** Whether it is enough to call it the likely cause. */
    public boolean convinces() {
        return kind.isAtLeast(Kind.CHANGED);
    }

    Reason behind(Component caller) {
        return new Reason(
                culprit,
                kind,
                proof,
                Stream.concat(Stream.of(caller), trail.stream()).distinct().toList(),
                triggered);
    }

    Reason blaming(Component other, Kind otherKind, Finding otherProof) {
        return new Reason(other, otherKind, otherProof, trail, false);
    }

    Reason withTrigger(boolean changed) {
        return new Reason(culprit, kind, proof, trail, changed);
    }
}
