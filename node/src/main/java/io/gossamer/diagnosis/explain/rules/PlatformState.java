package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads what Docker or Kubernetes states of a workload that runs. A failed check may be the effect of a callee's fault, so by itself it counts only as an error. */
final class PlatformState implements EntityRule, Review {
    @Override
    public String statement() {
        return "What its platform states about a workload says more than its connections do.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {
        return stated(entity, scene)
                .filter(fault -> !fault.proof().is(Kind.THROTTLED)
                        || scene.complaint.kind().equals("latency"));
    }

    @Override
    public Optional<Fault> review(Fault fault, Scene scene) {
        if (scene.has(fault.culprit(), Kind.LOOPBACK)
                && fault.is(
                        Mechanism.BLOCKED,
                        Mechanism.RESTARTED,
                        Mechanism.CHANGED,
                        Mechanism.UNREADY,
                        Mechanism.CLOSED)) {
            return scene.all(fault.culprit(), Kind.LOOPBACK)
                    .findFirst()
                    .map(seen -> fault.causedBy(Fault.of(fault.culprit(), Mechanism.CLOSED, seen)
                            .assuming(fault.support().assumptions())));
        }
        if (!fault.mechanism().isWaiting()
                && !fault.is(Mechanism.STOPPED, Mechanism.CLOSED, Mechanism.BLOCKED, Mechanism.RESTARTED)) {
            return Optional.empty();
        }
        boolean slow = fault.mechanism().isWaiting() || fault.is(Mechanism.BLOCKED);
        return Stream.concat(misrouted(fault, scene), stated(fault.culprit(), scene))
                .filter(stated -> slow || !stated.proof().is(Kind.THROTTLED))
                .findFirst()
                .map(stated -> fault.causedBy(stated.with(Support.of(Collections.max(List.of(
                                stated.support().proof(), fault.support().proof()))))
                        .assuming(fault.support().assumptions())))
                .or(() -> deployed(fault, scene))
                .or(() -> refusesDuringDeploy(fault, scene));
    }

    /** A deploy restarts a workload, and may move it to another node. That says no more than the deploy itself. */
    private static Optional<Fault> deployed(Fault fault, Scene scene) {
        return scene.topology
                .observations()
                .filter(seen -> fault.is(Mechanism.RESTARTED, Mechanism.STOPPED)
                        && seen.is(Kind.REPLACED)
                        && seen.entity().name().equals(fault.culprit().name())
                        && scene.isNew(seen))
                .map(Observation::entity)
                .flatMap(successor ->
                        scene.trigger(successor).map(change -> Fault.of(successor, Mechanism.CHANGED, change)).stream())
                .findFirst()
                .map(changed -> fault.causedBy(changed.assuming(fault.support().assumptions())));
    }

    /** A pod that is being replaced refuses connections for a moment, which is no blocked path. */
    private static Optional<Fault> refusesDuringDeploy(Fault fault, Scene scene) {
        return scene.trigger(fault.culprit())
                .filter(change -> fault.is(Mechanism.BLOCKED)
                        && fault.proof().is(Kind.REFUSED)
                        && scene.topology.isContainer(fault.culprit()))
                .map(change -> fault.causedBy(Fault.of(fault.culprit(), Mechanism.CHANGED, change)));
    }

    /** The most telling first. */
    private static Stream<Fault> stated(Entity entity, Scene scene) {
        return Stream.of(Kind.INTERRUPTED, Kind.THROTTLED, Kind.UNREADY)
                .flatMap(kind -> scene.all(entity, kind))
                .filter(scene::isNew)
                .map(seen -> Fault.of(entity, seen.is(Kind.UNREADY) ? Mechanism.UNREADY : Mechanism.LIMIT, seen));
    }

    /** Many a Service has a port that leads nowhere and that nobody calls. */
    private static Stream<Fault> misrouted(Fault fault, Scene scene) {
        return scene.all(fault.culprit(), Kind.MISROUTED)
                .filter(seen -> seen.pointsAt()
                        .map(Entity::port)
                        .equals(fault.proof().pointsAt().map(Entity::port)))
                .map(seen -> Fault.of(fault.culprit(), Mechanism.HALTED, seen));
    }
}
