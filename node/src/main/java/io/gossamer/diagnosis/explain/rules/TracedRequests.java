package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.explain.Cause;
import io.gossamer.diagnosis.explain.Causes;
import io.gossamer.diagnosis.explain.Locus;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.diagnosis.locate.Proof;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Brings in the places to which spans charge the bad requests. Such a place gives way only if the spans know no reason, and a fault lies behind it. */
public final class TracedRequests implements Doubt {
    @Override
    public String statement() {
        return "The trouble lies where traces show the bad requests to begin, or where counts show the work to stop.";
    }

    @Override
    public Optional<String> doubt(Fault fault, Scene scene) {

        Topology topology = scene.topology;
        boolean confirmed = scene.charged.stream()
                .anyMatch(place -> explains(fault, place, topology)
                        || (place.locus().nature() == Locus.Nature.FAILING
                                && topology.resolve(place.locus().entity()).contains(fault.culprit())));
        // A call that never returns has no span.
        boolean unseen =
                scene.charged.isEmpty() && fault.is(Mechanism.NO_ANSWER) && !topology.isTraced(fault.culprit());
        return !fault.convinces()
                        || confirmed
                        || unseen
                        || fault.mechanism().isHard()
                        || fault.path().stream().noneMatch(topology::isTraced)
                ? Optional.empty()
                : Optional.of("the traces do not lead there");
    }

    /** The charged places that the best other fault does not explain, as faults of their own. */
    static Stream<Fault> standing(Optional<Fault> best, Scene scene) {
        return scene.charged.stream()
                .filter(place -> place.isConfident()
                        && best.filter(fault -> explains(fault, place, scene.topology))
                                .isEmpty())
                .limit(1)
                .map(place -> {
                    Observation charge = place.observation();
                    return Fault.of(charge.entity(), Mechanism.FAILING, charge)
                            .with(support(place, scene))
                            .behind(new Fault.Step(
                                    new TracedRequests(),
                                    scene.complaint.entity(),
                                    charge.entity(),
                                    Optional.of(charge)));
                });
    }

    /** A service that waits, as for its pool, may be held up by calls that have no span yet. Its sockets will tell within seconds. */
    private static Support support(Cause place, Scene scene) {
        return new Support(
                Proof.REQUESTS,
                List.of(),
                scene.topology.resolve(place.locus().entity()).stream()
                        .filter(instance -> place.locus().nature() == Locus.Nature.SLOW
                                && Scene.runsCode(instance)
                                && !scene.isSampled(instance)
                                && scene.topology.hasListeners(instance.node()))
                        .limit(1)
                        .map(NotSampled::doubt)
                        .toList());
    }

    /** Whether a fault gives the reason that a charged place lacks. */
    private static boolean explains(Fault fault, Cause charged, Topology topology) {
        Locus locus = new Locus(fault.culprit(), Locus.Nature.EXPLAINED, fault.path());
        return fault.convinces() && Causes.explains(locus, fault.mechanism(), charged, topology);
    }
}
