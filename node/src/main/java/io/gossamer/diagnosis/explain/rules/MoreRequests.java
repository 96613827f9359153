package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Observation.Kind;
import java.util.Optional;

/** Moves the blame from an overloaded program to its load. */
final class MoreRequests implements Review {
    @Override
    public String statement() {
        return "What is merely asked far more than usual is not at fault.";
    }

    @Override
    public Optional<Fault> review(Fault fault, Scene scene) {

        return fault.path().stream()
                .filter(entity -> fault.mechanism().isWaiting())
                .flatMap(entity -> scene.all(entity, Kind.SURGE))
                .findFirst()
                .map(surge -> fault.causedBy(Fault.of(surge.entity(), Mechanism.LOAD, surge)));
    }
}
