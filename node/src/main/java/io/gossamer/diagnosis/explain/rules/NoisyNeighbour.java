package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Observation.Kind;
import java.util.Optional;

/** Looks beside the path of the requests, on the host of a slow program. */
final class NoisyNeighbour implements Review {
    @Override
    public String statement() {
        return "A program that takes most of the CPU slows the others on its host.";
    }

    @Override
    public Optional<Fault> review(Fault fault, Scene scene) {

        return scene.topology.instancesOn(fault.culprit().node()).stream()
                .filter(neighbour -> fault.mechanism().isWaiting())
                .flatMap(neighbour -> scene.all(neighbour, Kind.HOGS))
                .filter(hog -> scene.isNew(hog)
                        && !scene.topology.reach(fault.path().get(0)).contains(hog.entity()))
                .findFirst()
                .map(hog -> fault.causedBy(Fault.of(hog.entity(), Mechanism.HOG, hog)));
    }
}
