package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation.Kind;
import java.util.Optional;

/** A host takes its quick samples only once it is asked, so the next analysis will know more. */
final class NotSampled implements Doubt {
    @Override
    public String statement() {
        return "A server may itself be waiting, or may have stopped, until its sockets show otherwise.";
    }

    @Override
    public Optional<String> doubt(Fault fault, Scene scene) {

        boolean needsSockets = fault.mechanism().isWaiting()
                || (fault.is(Mechanism.BLOCKED, Mechanism.ERROR)
                        && fault.proof().is(Kind.REFUSED, Kind.UNANSWERED));
        return needsSockets
                        && fault.convinces()
                        && fault.culprit().is(Entity.Kind.INSTANCE)
                        && !scene.isSampled(fault.culprit())
                ? Optional.of(doubt(fault.culprit()))
                : Optional.empty();
    }

    static String doubt(Entity instance) {
        return "the sockets of " + instance.node() + " have not been sampled yet";
    }
}
