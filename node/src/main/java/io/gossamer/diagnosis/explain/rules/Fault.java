package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.diagnosis.locate.Proof;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One explanation of a symptom, before it is put into words.
 *
 * @param proof the observation that decides it
 * @param path from the symptom to the culprit, or to what a guilty caller calls
 * @param steps the rules that led here, from the symptom on
 */
public record Fault(
        Entity culprit, Mechanism mechanism, Observation proof, Support support, List<Entity> path, List<Step> steps)
        implements Finding {
    /** One use of a rule. Its two entities are the same unless it follows a call or moves the blame. */
    public record Step(Rule rule, Entity from, Entity to, Optional<Observation> evidence) {}

    static Fault of(Entity culprit, Mechanism mechanism, Observation proof) {
        return new Fault(culprit, mechanism, proof, Support.of(mechanism.proof), List.of(culprit), List.of());
    }

    public boolean is(Mechanism... mechanisms) {
        return List.of(mechanisms).contains(mechanism);
    }

    public boolean convinces() {
        return support.convinces();
    }

    /** One waiting connection may be a long poll or a heartbeat. */
    boolean isOneWait() {
        return is(Mechanism.NO_ANSWER) && proof.quotation().isEmpty() && proof.value() < 2;
    }

    /** The observations that lead along the path, the deepest first. */
    public List<Observation> trail() {
        List<Observation> trail = new ArrayList<>();
        steps.forEach(step -> step.evidence().ifPresent(seen -> trail.add(0, seen)));
        return trail;
    }

    Fault with(Support changed) {
        return new Fault(culprit, mechanism, proof, changed, path, steps);
    }

    Fault assuming(List<String> more) {
        return with(new Support(support.proof(), join(more, support.assumptions()), support.doubts()));
    }

    Fault doubted(String reason) {
        return with(new Support(support.proof(), support.assumptions(), join(support.doubts(), List.of(reason))));
    }

    Fault refuted() {
        return with(new Support(
                Proof.SYMPTOM, List.of(culprit.label() + " has to do with this symptom"), support.doubts()));
    }

    Fault blaming(Entity other) {
        return new Fault(other, mechanism, proof, support, path, steps);
    }

    /** The same fault as the walk sees it one step earlier. */
    Fault behind(Step step) {
        return new Fault(
                culprit, mechanism, proof, support, join(List.of(step.from()), path), join(List.of(step), steps));
    }

    Fault followedBy(Step step) {
        return new Fault(culprit, mechanism, proof, support, path, join(steps, List.of(step)));
    }

    /** The other fault, which reaches the symptom along this one's path. */
    Fault causedBy(Fault other) {
        return new Fault(other.culprit, other.mechanism, other.proof, other.support, path, steps);
    }

    private static <T> List<T> join(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
