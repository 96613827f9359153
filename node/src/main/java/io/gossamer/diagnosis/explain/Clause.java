package io.gossamer.diagnosis.explain;

import io.gossamer.diagnosis.explain.rules.Fault;
import io.gossamer.diagnosis.explain.rules.Scene;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Product;
import java.util.List;
import java.util.stream.Stream;

/** Something that a page says besides the fault itself, with the one fact that it is made from. */
record Clause(Observation fact, String text) {
    /** Whether the fact is about a component of this fault, and of this outage's time. Nothing else is said. */
    boolean fits(Fault fault, Scene scene) {
        return fact.equals(fault.proof())
                || fault.trail().contains(fact)
                || (isAbout(fault, scene) && isOfOutage(scene) && !isUnrelatedChange(fact, fault, scene));
    }

    /**
     * A host has many files, and one that changed a while ago says nothing about its shortage. The reload of a store or a proxy brings no
     * new code, and acts at once.
     */
    static boolean isUnrelatedChange(Observation fact, Fault fault, Scene scene) {
        boolean ofHost =
                fact.entity().is(Entity.Kind.HOST) && fault.culprit().is(Entity.Kind.HOST) && fault.is(Mechanism.LIMIT);
        boolean actsAtOnce = fact.value() > 1 && fact.entity().role() != Product.Role.APPLICATION;
        return fact.is(Kind.CHANGED) && (actsAtOnce ? !scene.isNew(fact) : ofHost && !scene.isShortlyBefore(fact));
    }

    private boolean isAbout(Fault fault, Scene scene) {
        Entity culprit = fault.culprit();
        List<Entity> authors = scene.topology.resolve(fact.entity());
        return fact.entity().equals(Entity.host(culprit.node()))
                || Stream.concat(Stream.of(culprit), fault.path().stream()).anyMatch(authors::contains)
                || scene.lastChange(culprit).filter(fact::equals).isPresent()
                || fact.pointsAt().stream()
                        .anyMatch(other -> scene.topology.resolve(other).contains(culprit));
    }

    /** A change may be of any age, which its clause then states. A message must not have ended before the trouble began. */
    private boolean isOfOutage(Scene scene) {
        if (fact.is(Kind.CHANGED)) {
            return scene.precedes(fact);
        }
        return fact.isMessage()
                ? fact.lastMillis() >= scene.inquiry.sinceMillis()
                        && fact.lastMillis() >= scene.inquiry.onsetMillis() - CauseThresholds.AFTERMATH_MILLIS
                : !fact.is(Kind.KILLED, Kind.STARTED) || scene.isNew(fact);
    }
}
