package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Product;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds deploys, reloads and changed settings. */
final class Changed implements EntityRule {
    @Override
    public String statement() {
        return "Trouble that follows a change, and has no better explanation, comes from that change.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        Optional<Observation> trigger = scene.trigger(entity).or(() -> restart(entity, scene));
        if (trigger.isPresent()) {
            return Stream.of(Fault.of(entity, Mechanism.CHANGED, trigger.get()));
        }
        // Code can go wrong long after its release, but settings take effect at once.
        return scene
                .lastChange(entity)
                .filter(change ->
                        entity.role() != Product.Role.PROXY && change.pointsAt().isEmpty() && scene.isRecent(change))
                .or(() -> earlierRestart(entity, scene))
                .filter(change -> !isShort(entity.node(), scene))
                .map(change -> Fault.of(entity, Mechanism.CHANGED, change)
                        .doubted("requests went well for a while after that change"))
                .stream();
    }

    /** A host that has just run short of something is a better guess than a change that did no harm at first. */
    private static boolean isShort(String node, Scene scene) {
        return scene.all(Entity.host(node), Kind.SHORTAGE).anyMatch(scene::isNew)
                || scene.charged.stream()
                        .flatMap(place -> place.suspect().getEvidenceList().stream())
                        .anyMatch(evidence -> evidence.getSignal().equals("host"));
    }

    /** A deploy often leaves no other trace. The failures must begin with the restart, and outlast those that it causes itself. */
    static Optional<Observation> restart(Entity entity, Scene scene) {
        return scene.all(entity, Kind.STARTED)
                .filter(start -> scene.isTrigger(start)
                        && !scene.topology.isTraced(entity)
                        && scene.isSampled(entity)
                        && scene.inquiry.earliestMillis() - start.onsetMillis()
                                <= CauseThresholds.SLACK_NANOS / 1_000_000
                        && scene.inquiry.nowMillis() - start.onsetMillis() > CauseThresholds.QUIET_MILLIS)
                .findFirst();
    }

    private static Optional<Observation> earlierRestart(Entity entity, Scene scene) {
        return scene.all(entity, Kind.STARTED)
                .filter(start -> start.value() > 1
                        && Scene.runsCode(entity)
                        && !scene.topology.isTraced(entity)
                        && scene.precedes(start)
                        && scene.isRecent(start))
                .max(Comparator.comparingLong(Observation::onsetMillis));
    }
}
