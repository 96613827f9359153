package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.diagnosis.locate.Proof;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Topology;
import io.gossamer.topology.WorkloadName;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Looks beside the calls that are known. A health check or a short connection is seldom sampled, and a standby, a cluster manager or a
 * queue's consumer calls the server that needs it.
 */
final class EndedAlongside implements Review {
    @Override
    public String statement() {
        return "Trouble without a reason of its own comes from the nearby program that ended just before it.";
    }

    @Override
    public Optional<Fault> review(Fault fault, Scene scene) {
        boolean reasonless = fault.mechanism().isWaiting()
                || fault.is(Mechanism.FAILING, Mechanism.WARNING)
                || (fault.is(Mechanism.ERROR) && scene.isOfUnnamedCall(fault.proof()));
        if (!reasonless
                || fault.path().stream()
                        .anyMatch(entity -> scene.trigger(entity).isPresent())) {
            return Optional.empty();
        }
        Topology topology = scene.topology;
        Set<Entity> reach =
                scene.site.isOfCalls() ? topology.sureReach(List.of(fault.culprit())) : topology.reach(fault.culprit());
        return topology.observations()
                .filter(seen -> seen.is(Kind.STOPPED, Kind.FROZEN, Kind.CRASHED)
                        && scene.isTrigger(seen)
                        && !Outage.runsElsewhere(seen.entity(), scene))
                .flatMap(seen -> scene.outage(seen.entity()).stream())
                .filter(ended -> ended.proof().onsetMillis() <= scene.complaint.onsetMillis()
                        && !fault.path().contains(ended.culprit())
                        && !mayBeJob(ended, scene)
                        && isNear(ended.culprit(), fault, reach, topology))
                // A port whose program is unknown ends together with that program.
                .min(Comparator.comparing(
                                (Fault ended) -> ended.culprit().name().startsWith("port "))
                        .thenComparing(ended -> -ended.proof().onsetMillis()))
                .or(() -> closed(fault, scene))
                .map(ended -> fault.causedBy(ended.with(Support.of(
                        fault.convinces() && !fault.is(Mechanism.ERROR)
                                ? fault.support().proof()
                                : Proof.TIMING))));
    }

    /** A client without a port or a log may simply have finished. */
    private static boolean mayBeJob(Fault ended, Scene scene) {
        Entity program = ended.culprit();
        return ended.is(Mechanism.STOPPED)
                && scene.topology.listenedOn(program).isEmpty()
                && !scene.topology.isContainer(program)
                && !scene.has(program, Kind.LOGS)
                && scene.topology.about(program).stream().noneMatch(Observation::isMessage);
    }

    /** Instances of one name count as one program, so the end of one of them shows only as a port that closes. A deploy may move a port too. */
    private static Optional<Fault> closed(Fault fault, Scene scene) {
        return scene.all(fault.culprit(), Kind.CLOSED)
                .filter(seen -> fault.is(Mechanism.FAILING)
                        && scene.isTrigger(seen)
                        && scene.all(fault.culprit(), Kind.STARTED).noneMatch(scene::isNew))
                .findFirst()
                .map(seen -> Fault.of(fault.culprit(), Mechanism.CLOSED, seen));
    }

    /** A server that waits for nobody may wait for one of its clients. Otherwise, any server on the hosts that the requests reach will do. */
    private static boolean isNear(Entity ended, Fault fault, Set<Entity> reach, Topology topology) {
        if (fault.mechanism().isWaiting()) {
            return topology.calledBy(ended).contains(fault.culprit())
                    && fault.culprit().is(Entity.Kind.INSTANCE);
        }
        return !Collections.disjoint(topology.calledBy(ended), reach)
                || (!topology.listenedOn(ended).isEmpty()
                        && !WorkloadName.areApart(fault.culprit().name(), ended.name())
                        && reach.stream().anyMatch(entity -> entity.node().equals(ended.node())));
    }
}
