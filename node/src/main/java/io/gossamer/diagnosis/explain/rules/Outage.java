package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.diagnosis.locate.Proof;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.WorkloadName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds lost hosts and ended processes. One that ended long ago convinces only if a caller still runs into it. */
final class Outage implements EntityRule {
    @Override
    public String statement() {
        return "What does not run cannot serve.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        if (runsElsewhere(entity, scene)) {
            return Stream.empty();
        }
        Optional<Fault> own = scene.outage(entity).filter(fault -> scene.isNew(fault.proof()));
        return own.isPresent()
                ? Stream.concat(own.stream(), prerequisites(entity, own.get(), scene))
                : Stream.concat(
                        earlier(entity, scene).stream(),
                        scene.pointers(
                                        entity,
                                        Kind.WAITS,
                                        Kind.TIMEOUT,
                                        Kind.KEEPS_OPEN,
                                        Kind.UNANSWERED,
                                        Kind.REFUSED,
                                        Kind.TURNED_AWAY,
                                        Kind.LOOKS_UP,
                                        Kind.ERROR,
                                        Kind.LIMIT,
                                        Kind.FAILING)
                                .flatMap(pointer -> scene.outage(pointer.callee()).map(pointer::to).stream()));
    }

    /** A cache or a queue can hide the loss of a server for a while. */
    private static Optional<Fault> earlier(Entity entity, Scene scene) {
        return scene.outage(entity)
                .filter(fault -> scene.isRecent(fault.proof())
                        && isLatestEvent(fault.proof(), scene)
                        && scene.topology.servers().stream()
                                .noneMatch(other -> other.name().equals(entity.name())
                                        && scene.outage(other).isEmpty()))
                .map(fault -> fault.doubted("requests went well for a while after it ended"));
    }

    private static boolean isLatestEvent(Observation end, Scene scene) {
        return scene.topology.reach(scene.complaint.entity()).stream()
                .flatMap(entity -> scene.topology.about(entity).stream())
                .noneMatch(seen -> seen.is(Kind.CHANGED, Kind.STARTED) && seen.onsetMillis() > end.onsetMillis());
    }

    /** Many a program exits when its database is gone, or is killed by a probe that needs that database. */
    private static Stream<Lead> prerequisites(Entity entity, Fault own, Scene scene) {
        return scene.site.calledBy(entity).stream()
                .filter(callee -> own.is(Mechanism.CRASHED))
                .map(callee -> new Lead(
                        callee,
                        Optional.of(own.proof()),
                        List.of(),
                        deeper -> deeper.convinces()
                                && deeper.mechanism().proof == Proof.STATE
                                && scene.precedes(deeper.proof()),
                        Optional.empty()));
    }

    /** A rollout or a scale-down takes a workload off one node. That matters only to a caller that still runs into it there. */
    static boolean runsElsewhere(Entity entity, Scene scene) {
        return WorkloadName.hasNamespace(entity.name())
                && scene.outage(entity)
                        .filter(fault -> fault.is(Mechanism.STOPPED))
                        .isPresent()
                && scene.topology.servers().stream()
                        .anyMatch(other -> other.name().equals(entity.name()) && !scene.has(other, Kind.STOPPED));
    }
}
