package io.gossamer.diagnosis.explain;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.explain.rules.CauseRules;
import io.gossamer.diagnosis.explain.rules.Fault;
import io.gossamer.diagnosis.explain.rules.Rule;
import io.gossamer.diagnosis.explain.rules.Scene;
import io.gossamer.diagnosis.explain.rules.Walk;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.diagnosis.locate.Proof;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Gives each symptom the best fault that the rules find, and joins the symptoms that have the same one. */
public final class Ranking {

    private final Topology topology;
    private final List<Rule> rules;
    private final Causes causes;

    private Ranking(Topology topology, Explanation charged, List<Rule> rules) {
        this.topology = topology;
        this.rules = rules;
        causes = new Causes(topology, charged);
    }

    /** Adds the explanation of complaints that began together to what is known. */
    public static Explanation rank(Topology topology, Inquiry inquiry, List<Complaint> complaints, Explanation known) {
        return rank(topology, inquiry, complaints, known, CauseRules.ALL);
    }

    /** The same with only some of the rules. */
    public static Explanation rank(
            Topology topology, Inquiry inquiry, List<Complaint> complaints, Explanation known, List<Rule> rules) {
        Ranking ranking = new Ranking(topology, known, rules);
        return ranking.causes.explain(complaints, inquiry, ranking::explain);
    }

    private void explain(Complaint complaint, Inquiry own) {
        List<Cause> charged = causes.chargedFor(complaint);
        Scene scene = new Scene(topology, own, complaint, charged);
        List<Fault> faults = Walk.faults(scene, rules);
        Optional<Cause> replacement = Replacements.excuse(
                topology,
                own,
                complaint,
                charged,
                replaced -> faults.stream().anyMatch(fault -> isOtherReason(fault, replaced)));
        replacement.ifPresent(cause -> causes.cover(cause, complaint));
        if (faults.isEmpty() || replacement.isPresent()) {
            return;
        }
        Fault fault = faults.get(0);
        Optional<Cause> place = charged.stream()
                .filter(each -> each.observation().equals(fault.proof()))
                .findFirst();
        if (place.isPresent()) {
            causes.replace(
                    place.get(),
                    place.get()
                            .with(Reasoning.addTo(withLockHolder(place.get(), scene), faults, scene)
                                    .setConfidence(fault.convinces() ? Cause.HIGH : Cause.MEDIUM)
                                    .build()),
                    complaint);
            return;
        }
        causes.add(describe(faults, scene), complaint, charged);
    }

    private static boolean isOtherReason(Fault fault, List<String> replaced) {
        return replaced.contains(fault.culprit().name())
                ? fault.is(Mechanism.CRASHED, Mechanism.FROZEN)
                        || fault.proof().is(Observation.Kind.INTERRUPTED)
                        || (fault.is(Mechanism.ERROR) && fault.convinces())
                : fault.mechanism().proof == Proof.STATE;
    }

    /** Spans show which query waits, but not for whom. */
    private CauseSuspect.Builder withLockHolder(Cause place, Scene scene) {
        CauseSuspect.Builder suspect = place.suspect().toBuilder();
        topology.resolve(Entity.host(""), place.locus().entity()).stream()
                .flatMap(server -> Holders.ofLock(server, scene).stream())
                .filter(holder -> !suspect.hasReasoning())
                .findFirst()
                .ifPresent(holder ->
                        Phrases.summarise(suspect.setDescription(suspect.getDescription() + "; " + holder.text())
                                .addEvidence(CauseSuspect.Evidence.newBuilder()
                                        .setSignal(Cause.HOLDER_SIGNAL)
                                        .setText(Phrases.sentence(holder.text())))));
        return suspect;
    }

    @SuppressWarnings("EnumOrdinal") // Proofs are declared in order of strength.
    private Cause describe(List<Fault> faults, Scene scene) {
        Fault fault = faults.get(0);
        Complaint complaint = scene.complaint;
        Inquiry inquiry = scene.inquiry;
        boolean confident = fault.convinces();
        boolean stoppedLater = fault.is(Mechanism.STOPPED)
                && fault.proof().value() <= 1
                && fault.proof().onsetMillis() - complaint.onsetMillis() > CauseThresholds.AFTERMATH_MILLIS;
        FaultText text = new FaultText(fault, faults, scene);
        CauseSuspect.Builder suspect = CauseSuspect.newBuilder()
                .setIdentity(text.identity())
                .setKind(text.kind())
                .setMechanism(fault.mechanism().label())
                .setSubject(text.subject())
                .setDescription(text.description())
                .setService(complaint.service().name())
                .setEnvironment(complaint.service().environment())
                .addAffectedServices(complaint.service().name())
                .setSymptom(complaint.kind())
                .setLoss(complaint.lossText())
                .setLossSubject(complaint.entity().label())
                .setOnset(Timestamps.fromMillis(Math.max(
                        inquiry.onsetMillis(),
                        stoppedLater
                                ? fault.proof().onsetMillis()
                                : fault.proof().entity().is(Entity.Kind.TARGET)
                                        ? complaint.onsetMillis() // a probe's error has no time of its own
                                        : Math.min(
                                                complaint.onsetMillis(),
                                                fault.proof().onsetMillis()))))
                .setConfidence(confident ? Cause.HIGH : Cause.MEDIUM)
                .setScore((confident ? CauseThresholds.CONFIDENT_SCORE : 1)
                        + (fault.support().proof().ordinal() - Proof.SYMPTOM.ordinal()) / 10.0)
                .addAllNodes(text.nodes())
                .addAllEvidence(text.evidence());
        if (complaint.entity().equals(fault.culprit())
                && complaint.service().name().equals(fault.culprit().name())) {
            suspect.clearAffectedServices().clearLoss().clearLossSubject();
        }
        List<Entity> victims = new ArrayList<>(fault.path().stream()
                .takeWhile(entity -> !entity.equals(fault.culprit()))
                .toList());
        Collections.reverse(victims);
        String from = text.subject();
        for (Entity victim : victims) {
            from = suspect.addChainBuilder().setFrom(from).setTo(victim.label()).getTo();
        }
        long beganMillis = fault.proof().onsetMillis();
        boolean aftermath = beganMillis - inquiry.onsetMillis() > CauseThresholds.AFTERMATH_MILLIS
                && inquiry.nowMillis() - beganMillis
                        < (fault.mechanism().proof == Proof.STATE
                                ? CauseThresholds.QUIET_MILLIS
                                : CauseThresholds.AFTERMATH_MILLIS);
        return new Cause(
                Causes.summarised(Reasoning.addTo(suspect, faults, scene)),
                complaint.service(),
                Map.of(),
                !aftermath && fault.mechanism() != Mechanism.CHANGED && fault.mechanism() != Mechanism.RESTARTED,
                true,
                // The crash loop that follows is critical, and would page again.
                fault.is(Mechanism.CRASHED, Mechanism.LIMIT)
                                && scene.all(fault.culprit(), Observation.Kind.KILLED)
                                        .anyMatch(scene::isNew)
                        ? 1
                        : complaint.loss(),
                topology.listenedOn(fault.culprit()).stream()
                        .map(Entity::port)
                        .filter(port -> port > 0)
                        .collect(Collectors.toSet()),
                false,
                new Locus(
                        fault.culprit(),
                        Locus.Nature.EXPLAINED,
                        fault.path(),
                        fault.proof().entity().is(Entity.Kind.TARGET) ? 0 : beganMillis));
    }
}
