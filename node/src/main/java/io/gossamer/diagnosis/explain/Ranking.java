package io.gossamer.diagnosis.explain;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.explain.rules.CauseRules;
import io.gossamer.diagnosis.explain.rules.Fault;
import io.gossamer.diagnosis.explain.rules.Mechanism;
import io.gossamer.diagnosis.explain.rules.Proof;
import io.gossamer.diagnosis.explain.rules.Rule;
import io.gossamer.diagnosis.explain.rules.Scene;
import io.gossamer.diagnosis.explain.rules.TracedRequests;
import io.gossamer.diagnosis.explain.rules.Walk;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Gives each symptom the best fault that the rules find, and joins the symptoms that have the same one. */
public final class Ranking {

    private final Topology topology;
    private final Inquiry inquiry;
    private final List<Rule> rules;

    private final List<Cause> causes;

    private Ranking(Topology topology, Inquiry inquiry, Explanation charged, List<Rule> rules) {
        this.topology = topology;
        this.inquiry = inquiry;

        this.rules = rules;
        causes = new ArrayList<>(charged.causes());
    }

    /** Adds the explanation of complaints that began together to what is known. */
    public static Explanation rank(Topology topology, Inquiry inquiry, List<Complaint> complaints, Explanation known) {
        return rank(topology, inquiry, complaints, known, CauseRules.ALL);
    }

    /** The same with only some of the rules. */
    public static Explanation rank(
            Topology topology, Inquiry inquiry, List<Complaint> complaints, Explanation known, List<Rule> rules) {
        Ranking ranking = new Ranking(topology, inquiry, known, rules);
        List<Complaint> placed = complaints.stream()
                .filter(ranking::isPlaced)
                .sorted(Comparator.comparing((Complaint each) -> each.kind().equals("latency") && each.loss() == 0)
                        .thenComparing(each -> !each.entity().is(Entity.Kind.SERVICE))
                        // Requests that time out are slow too, but their failure says more.
                        .thenComparing(each -> !each.kind().equals("errors") || each.loss() < 0.5)
                        .thenComparing(each -> -each.loss()))
                .toList();
        ranking.mergeFallbacks();
        placed.forEach(complaint -> ranking.explain(complaint, placed));
        ranking.mergeWaits();
        ranking.causes.sort(Comparator.comparingDouble(cause -> -cause.suspect().getScore()));
        return new Explanation(List.copyOf(ranking.causes), known.facts());
    }

    private boolean isPlaced(Complaint complaint) {
        return topology.reach(complaint.entity()).stream()
                .anyMatch(entity -> entity.is(Entity.Kind.INSTANCE)
                        || topology.hostOf(entity).stream()
                                .flatMap(host -> topology.about(Entity.host(host)).stream())
                                .anyMatch(seen -> seen.is(Observation.Kind.LOST)));
    }

    /** Callers that lose a store fall back on something slower, which is then an effect. */
    private void mergeFallbacks() {
        for (Cause slow : List.copyOf(causes)) {
            causes.stream()
                    .filter(lost -> isSlow(slow)
                            && lost.isConfident()
                            && lost.locus().nature() == Locus.Nature.UNREACHED
                            && lost.suspect().getKind().equals(Cause.DEPENDENCY)
                            && lost.suspect()
                                    .getCallersList()
                                    .contains(slow.service().name())
                            && Math.abs(Timestamps.toNanos(lost.suspect().getOnset())
                                            - Timestamps.toNanos(slow.suspect().getOnset()))
                                    <= CauseThresholds.SLACK_NANOS)
                    .findFirst()
                    .ifPresent(lost -> absorb(lost, slow));
        }
    }

    /** Calls show that a server keeps its callers waiting, and their spans show the same once they end. */
    private void mergeWaits() {
        for (Cause wait : List.copyOf(causes)) {
            if (wait.isConfident()
                    && Mechanism.of(wait.suspect()).filter(Mechanism::isWaiting).isPresent()) {
                causes.stream()
                        .filter(traced -> traced.isConfident()
                                && traced.ongoing()
                                && traced.locus().nature() == Locus.Nature.SLOW
                                && topology.resolve(
                                                Entity.host(""), traced.locus().entity())
                                        .contains(wait.locus().entity())
                                && Math.abs(Timestamps.toNanos(traced.suspect().getOnset())
                                                - Timestamps.toNanos(
                                                        wait.suspect().getOnset()))
                                        <= CauseThresholds.TRIGGER_NANOS)
                        .findFirst()
                        .ifPresent(traced -> absorb(traced, wait));
            }
        }
    }

    private static boolean isSlow(Cause cause) {
        return cause.locus().nature() == Locus.Nature.SLOW || cause.locus().nature() == Locus.Nature.REPEATING;
    }

    private void explain(Complaint complaint, List<Complaint> all) {
        Set<Entity> reach = topology.reach(complaint.entity());
        boolean ownSpans = complaint.entity().isService() && topology.isTraced(complaint.entity());
        List<Cause> charged = causes.stream()
                .filter(cause -> cause.suspect().getMechanism().isEmpty()
                        && (ownSpans
                                ? cause.share(complaint.id()) >= CauseThresholds.SHARE_MIN
                                : cause.isConfident()
                                        && cause.alarming()
                                        && !Collections.disjoint(
                                                reach, topology.resolve(Entity.service(cause.service())))))
                .toList();
        Scene scene = new Scene(topology, OwnOnset.of(complaint, all, topology, inquiry), complaint, charged);
        List<Fault> faults = Walk.faults(scene, rules);
        Optional<Cause> replacement = Replacements.excuse(scene, faults);
        replacement.ifPresent(cause -> cover(cause, complaint));
        if (faults.isEmpty() || replacement.isPresent()) {
            return;
        }
        Fault fault = faults.get(0);
        Optional<Cause> place = charged.stream()
                .filter(each -> each.observation().equals(fault.proof()))
                .findFirst();
        if (place.isPresent()) {
            causes.remove(place.get());
            cover(
                    place.get()
                            .with(Reasoning.addTo(withLockHolder(place.get(), scene), faults, scene)
                                    .setConfidence(fault.convinces() ? Cause.HIGH : Cause.MEDIUM)
                                    .build()),
                    complaint);
            return;
        }
        Cause found = describe(faults, scene);
        Cause cause = causes.stream()
                .filter(other -> standsFor(other, found, fault))
                .findFirst()
                .orElse(found);
        for (Cause effect : charged) {
            if (cause.isConfident() && !effect.equals(cause) && TracedRequests.explains(fault, effect, topology)) {
                cause = absorb(cause, effect);
            }
        }
        cover(cause, complaint);
        if (cause.isConfident()) {
            // A hint about the same program, such as its new log lines, would only repeat the cause.
            causes.removeIf(hint -> hint.shares().isEmpty()
                    && topology.resolve(Entity.instance(
                                    fault.culprit().node(), hint.suspect().getSubject()))
                            .contains(fault.culprit()));
        }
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

    /** Whether the cause of another symptom is this one too. The sites of one server may fail in different ways without a known reason. */
    private static boolean standsFor(Cause known, Cause found, Fault fault) {
        boolean alike = !fault.is(Mechanism.FAILING)
                || known.suspect().getDescription().equals(found.suspect().getDescription());
        return known.suspect().getIdentity().equals(found.suspect().getIdentity())
                && (known.isConfident() || (!found.isConfident() && alike));
    }

    private void cover(Cause cause, Complaint complaint) {
        Map<String, Double> shares = new HashMap<>(cause.shares());
        shares.merge(complaint.id(), 1.0, (known, whole) -> known >= CauseThresholds.SHARE_MIN ? known : whole);
        causes.remove(cause);
        causes.add(cause.withShares(shares));
    }

    /** Replaces both by the cause, with the harm that its effect does. */
    private Cause absorb(Cause cause, Cause effect) {
        Map<String, Double> shares = new HashMap<>(cause.shares());
        effect.shares().forEach((id, share) -> shares.merge(id, share, (one, other) -> Math.min(1, one + other)));
        CauseSuspect.Builder suspect = cause.suspect().toBuilder();
        CauseSuspect other = effect.suspect();
        if (suspect.getExampleTracesCount() == 0) {
            suspect.addAllExampleTraces(other.getExampleTracesList())
                    .addAllImpact(other.getImpactList())
                    .addAllChanges(other.getChangesList());
        }
        other.getAffectedServicesList().stream()
                .filter(name -> !cause.suspect().getAffectedServicesList().contains(name))
                .forEach(suspect::addAffectedServices);
        suspect.addEvidenceBuilder()
                .setSignal("calls")
                .setText(Phrases.sentence("As a result, " + other.getDescription()));
        suspect.setScore(Math.max(suspect.getScore(), other.getScore()));
        if (effect.loss() > cause.loss()) {
            suspect.setLoss(other.getLoss()).setLossSubject(other.getLossSubject());
        }
        Cause merged = new Cause(
                summarised(suspect),
                cause.service(),
                shares,
                cause.ongoing(),
                cause.alarming() || effect.alarming(),
                Math.max(cause.loss(), effect.loss()),
                cause.ports(),
                cause.silent(),
                cause.locus());
        causes.removeAll(List.of(cause, effect));
        causes.add(merged);
        return merged;
    }

    private static CauseSuspect summarised(CauseSuspect.Builder suspect) {
        boolean namedInLoss =
                suspect.getAffectedServicesCount() == 1 && !suspect.getLoss().isEmpty();
        return Phrases.summarise(suspect.clearAffectedSubjects()
                        .addAllAffectedSubjects(namedInLoss ? List.of() : suspect.getAffectedServicesList()))
                .build();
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
                summarised(Reasoning.addTo(suspect, faults, scene)),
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
