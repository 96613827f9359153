package io.gossamer.diagnosis.explain;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.explain.rules.Criterion;
import io.gossamer.diagnosis.explain.rules.Fault;
import io.gossamer.diagnosis.explain.rules.Scene;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.text.Escape;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Records how a cause was chosen, and the last changes on its path. It is bounded, because it is replicated with the incident. */
final class Reasoning {
    private static final int STEPS_MAX = 10;
    private static final int LISTED_MAX = 4;
    private static final int TEXT_LENGTH_MAX = 200;

    private Reasoning() {}

    /** @param faults the best first */
    static CauseSuspect.Builder addTo(CauseSuspect.Builder suspect, List<Fault> faults, Scene scene) {
        if (suspect.hasReasoning()) {
            return suspect;
        }
        Fault winner = faults.get(0);
        FaultText text = new FaultText(winner, faults, scene);
        CauseSuspect.Reasoning.Builder reasoning = suspect.getReasoningBuilder();
        winner.steps().stream()
                .limit(STEPS_MAX)
                .forEach(step -> reasoning
                        .addStepsBuilder()
                        .setRule(step.rule().name())
                        .setStatement(step.rule().statement())
                        .setFrom(text.name(step.from()))
                        .setTo(text.name(step.to()))
                        .setEvidence(Escape.truncate(
                                step.evidence().map(text::sentence).orElse(""), TEXT_LENGTH_MAX)));
        reasoning
                .addAllAssumptions(winner.support().assumptions())
                .addAllDoubts(winner.support().doubts());
        List<Entity> culprits = text.culprits().stream()
                .flatMap(each -> scene.topology.resolve(each).stream())
                .toList();
        faults.stream()
                .skip(1)
                .filter(rival -> !culprits.contains(rival.culprit()) && !rival.is(Mechanism.FAILING))
                .filter(rival -> !rival.proof().is(Observation.Kind.STARTED)
                        || rival.proof().value() > 1)
                .findFirst()
                .ifPresent(rival -> reasoning
                        .setRunnerUp(
                                Escape.truncate(new FaultText(rival, faults, scene).description(), TEXT_LENGTH_MAX))
                        .setLostBecause(Escape.truncate(Criterion.whyLost(rival, winner), TEXT_LENGTH_MAX)));
        Stream.concat(winner.path().stream(), scene.topology.reach(scene.complaint.entity()).stream())
                .flatMap(entity -> unseen(entity, text, scene).stream())
                .distinct()
                .limit(LISTED_MAX)
                .forEach(reasoning::addUnseen);
        if (suspect.getChangesCount() == 0) {
            addChanges(suspect, culprits, winner, scene);
        }
        return suspect;
    }

    private static Optional<String> unseen(Entity entity, FaultText text, Scene scene) {
        if (entity.is(Entity.Kind.ENDPOINT)
                && !entity.isUnixSocket()
                && scene.topology.hostOf(entity).isEmpty()) {
            return Optional.of(text.name(entity) + " has no daemon on its host");
        }
        if (!entity.is(Entity.Kind.INSTANCE)) {
            return Optional.empty();
        }
        if (!scene.isSampled(entity)) {
            return Optional.of("there are too few socket samples of " + entity.node());
        }
        return scene.has(entity, Observation.Kind.LOGS)
                        || scene.topology.about(entity).stream().anyMatch(Observation::isMessage)
                        || scene.topology.isTraced(entity)
                ? Optional.empty()
                : Optional.of("no log line of " + entity.label() + " has been read");
    }

    /** The culprit's last change of the day, and the recent ones of its victims. Once the cause is certain, those must be closer. */
    private static void addChanges(CauseSuspect.Builder suspect, List<Entity> culprits, Fault fault, Scene scene) {
        Stream.concat(
                        culprits.stream().flatMap(each -> scene.lastChange(each).stream()),
                        fault.path().stream()
                                .flatMap(each -> scene.lastChange(each).stream())
                                .filter(fault.convinces() ? scene::isShortlyBefore : scene::isRecent))
                .filter(change -> !Clause.isUnrelatedChange(change, fault, scene))
                .distinct()
                .limit(LISTED_MAX)
                .sorted(Comparator.comparingLong(change -> -change.onsetMillis()))
                .forEach(change -> suspect.addChangesBuilder()
                        .setSummary(change.quotation())
                        .setHost(change.entity().node())
                        .setAt(Timestamps.fromMillis(change.onsetMillis())));
    }
}
