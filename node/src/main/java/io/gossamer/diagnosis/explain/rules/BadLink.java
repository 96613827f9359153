package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import java.util.Optional;
import java.util.stream.Stream;

/** Sets the probes of a link against the calls that cross it. */
final class BadLink implements Review {
    @Override
    public String statement() {
        return "Calls that stall on a link with loss or delay are held up by that link.";
    }

    @Override
    public Optional<Fault> review(Fault fault, Scene scene) {

        if (!fault.mechanism().isWaiting() && !fault.is(Mechanism.BLOCKED, Mechanism.UNREACHABLE, Mechanism.ERROR)) {
            return Optional.empty();
        }
        return fault.steps().stream()
                .filter(step -> step.to().equals(fault.culprit())
                        && step.evidence()
                                .filter(seen -> seen.is(Kind.WAITS, Kind.TIMEOUT, Kind.UNANSWERED))
                                .isPresent())
                .flatMap(step -> Stream.concat(
                        degradation(step.from().node(), step.to(), scene),
                        fault.is(Mechanism.NO_ANSWER) ? resends(step.from().node(), step.to(), scene) : Stream.empty()))
                .findFirst()
                .map(proof -> fault.causedBy(Fault.of(fault.culprit(), Mechanism.BAD_LINK, proof)));
    }

    /** A server whose queue is full drops packets itself. */
    private static Stream<Observation> resends(String caller, Entity callee, Scene scene) {
        return scene.topology.pointingAt(callee, Kind.RESENDS).stream()
                .filter(seen -> seen.entity().node().equals(caller)
                        && scene.isNew(seen)
                        && scene.topology
                                .hostOf(callee)
                                .filter(host -> !host.equals(caller))
                                .isPresent()
                        && !scene.has(callee, Kind.QUEUE_FULL))
                .map(seen -> seen.quoting("packets keep being lost").pointingAt(Entity.host(caller)));
    }

    private static Stream<Observation> degradation(String caller, Entity callee, Scene scene) {
        return scene.topology.hostOf(callee).filter(host -> !host.equals(caller) && !caller.isEmpty()).stream()
                .flatMap(host -> Stream.of(Entity.link(caller, host), Entity.host(host), Entity.host(caller)))
                .flatMap(part -> scene.all(part, Kind.DEGRADED))
                .filter(scene::isNew)
                .map(proof -> proof.pointingAt(Entity.host(caller)));
    }
}
