package io.gossamer.diagnosis.locate;

import io.gossamer.diagnosis.checks.Finding;
import io.gossamer.proto.MeshSnapshot.Component;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One explanation of an outage.
 *
 * @param trail from the victim to the culprit, or to what a guilty caller calls
 * @param calls the findings about the abnormal calls on the trail
 * @param trigger the culprit's change just before
 */
public record Reason(
        Component culprit,
        Mechanism mechanism,
        Finding proof,
        List<Component> trail,
        List<Finding> calls,
        Optional<Finding.Changed> trigger,
        Doubt doubt) {
    static final Comparator<Reason> STRENGTH = Comparator.comparing(Reason::convinces)
            .thenComparing(reason -> reason.mechanism.proof)
            .thenComparing(reason -> reason.trigger.isPresent())
            .thenComparing(reason -> reason.trigger
                    .filter(change -> change.subject().equals(reason.culprit))
                    .isPresent())
            .thenComparingInt(reason -> reason.trail.size())
            .thenComparing(Reason::mechanism, Comparator.reverseOrder())
            .thenComparing(reason -> !(reason.proof instanceof Finding.Logged)
                    || reason.proof.callee().isEmpty())
            .thenComparingDouble(reason -> reason.proof.weight());

    static Reason of(Component culprit, Mechanism mechanism, Finding proof) {
        return new Reason(culprit, mechanism, proof, List.of(culprit), List.of(), Optional.empty(), Doubt.NONE);
    }

    /** Whether it is enough to call it the likely cause. */
    public boolean convinces() {
        return doubt == Doubt.NONE && isAtLeast(Proof.TIMING);
    }

    public boolean is(Mechanism... mechanisms) {
        return List.of(mechanisms).contains(mechanism);
    }

    boolean isAtLeast(Proof other) {
        return mechanism.proof.isAtLeast(other);
    }

    /** When its own evidence began, in Unix milliseconds; 0 if that is unknown. Figures have no onset, but their pair's other findings do. */
    public long sinceMillis() {
        return proof.sinceMillis() > 0 || proof.callee().isEmpty()
                ? proof.sinceMillis()
                : calls.stream()
                        .filter(call -> call.callee().equals(proof.callee()))
                        .mapToLong(Finding::sinceMillis)
                        .max()
                        .orElse(0);
    }

    Reason behind(Component caller) {
        List<Component> longer =
                Stream.concat(Stream.of(caller), trail.stream()).distinct().toList();
        return new Reason(culprit, mechanism, proof, longer, calls, trigger, doubt);
    }

    Reason reachedBy(List<Finding> call) {
        List<Finding> all = Stream.concat(call.stream(), calls.stream()).toList();
        return new Reason(culprit, mechanism, proof, trail, all, trigger, doubt);
    }

    Reason blaming(Component other, Mechanism otherMechanism, Finding otherProof) {
        return new Reason(
                other, otherMechanism, otherProof, trail, calls, trigger.filter(any -> other.equals(culprit)), doubt);
    }

    Reason after(Optional<Finding.Changed> change) {
        return new Reason(culprit, mechanism, proof, trail, calls, change, doubt);
    }

    public Reason with(Doubt other) {
        return new Reason(culprit, mechanism, proof, trail, calls, trigger, other);
    }
}
