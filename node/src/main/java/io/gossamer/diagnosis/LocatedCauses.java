package io.gossamer.diagnosis;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Causes;
import io.gossamer.diagnosis.cause.Complaint;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.cause.Locus;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.cause.Replacements;
import io.gossamer.diagnosis.checks.Situation;
import io.gossamer.diagnosis.locate.Doubt;
import io.gossamer.diagnosis.locate.Locate;
import io.gossamer.diagnosis.locate.Located;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.diagnosis.locate.Proof;
import io.gossamer.diagnosis.locate.Reason;
import io.gossamer.diagnosis.render.Suspect;
import io.gossamer.diagnosis.snapshot.Neighbours;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Gives each symptom the cause that {@link Locate} finds, unless its spans know better. */
public final class LocatedCauses {
    private final Topology topology;
    private final Causes causes;
    private final Map<String, Located> trails = new HashMap<>();

    private LocatedCauses(Topology topology, Explanation known) {
        this.topology = topology;
        causes = new Causes(topology, known);
    }

    /** Adds the explanation of complaints that began together to what is known. */
    public static Explanation explain(
            Topology topology, Inquiry inquiry, List<Complaint> complaints, Explanation known) {
        LocatedCauses engine = new LocatedCauses(topology, known);
        List<Cause> causes = engine.causes.explain(complaints, inquiry, engine::explain);
        return new Explanation(causes, known.facts(), Map.of(), engine.trails);
    }

    private void explain(Complaint complaint, Inquiry inquiry) {
        List<Cause> charged = causes.chargedFor(complaint);
        Neighbours neighbours = new Neighbours(topology, complaint.entity());
        Located located = Locate.in(Situation.of(neighbours, inquiry), complaint.trouble());
        trails.put(complaint.id(), located);
        Optional<Cause> found = located.reason().map(reason -> cause(located, reason, complaint));
        Optional<Cause> replacement = Replacements.excuse(
                topology,
                inquiry,
                complaint,
                charged,
                replaced -> located.reason()
                        .filter(reason -> isMoreThanGap(reason, replaced))
                        .isPresent());
        if (replacement.isPresent()) {
            causes.cover(replacement.get(), complaint);
            return;
        }
        Optional<Cause> standing = charged.stream()
                .filter(place -> place.isConfident()
                        && found.filter(cause -> causes.explains(cause, place)).isEmpty())
                .findFirst();
        if (standing.isPresent()) {
            causes.replace(standing.get(), withSockets(standing.get(), located), complaint);
            return;
        }
        found.map(cause -> isContradicted(cause, charged)
                        ? cause(located, located.reason().orElseThrow().with(Doubt.NOT_TRACED), complaint)
                        : cause)
                .ifPresent(cause -> causes.add(cause, complaint, charged));
    }

    private static boolean isMoreThanGap(Reason reason, List<String> replaced) {
        return replaced.contains(reason.culprit().getName())
                ? reason.convinces() && reason.is(Mechanism.CRASHED, Mechanism.FROZEN, Mechanism.LIMIT, Mechanism.ERROR)
                : reason.mechanism().proof == Proof.STATE;
    }

    /** Spans show which query waits, but not for whom. A slow service may be held up by calls that have no span yet. */
    private Cause withSockets(Cause place, Located located) {
        Neighbours neighbours = located.situation().neighbours();
        List<Entity> there = topology.resolve(Entity.host(""), place.locus().entity());
        CauseSuspect.Builder suspect = place.suspect().toBuilder();
        if (place.locus().nature() == Locus.Nature.SLOW) {
            there.stream()
                    .flatMap(server -> located.holderAt(neighbours.component(server)).stream())
                    .findFirst()
                    .ifPresent(holder -> Suspect.addHolder(suspect, holder));
            if (there.stream()
                    .anyMatch(each -> Neighbours.runsCode(each)
                            && topology.hasListeners(each.node())
                            && !neighbours.isSampled(neighbours.component(each)))) {
                suspect.setConfidence(Cause.MEDIUM);
            }
        }
        return place.with(Phrases.summarise(suspect).build());
    }

    /** Where the requests have traces, those must lead to a culprit that is not plainly down. A call that never returns has no span. */
    private boolean isContradicted(Cause cause, List<Cause> charged) {
        Mechanism mechanism = Mechanism.of(cause.suspect()).orElseThrow();
        Entity culprit = cause.locus().entity();
        return cause.isConfident()
                && !mechanism.isHard()
                && cause.locus().path().stream().anyMatch(topology::isTraced)
                && !(charged.isEmpty() && mechanism == Mechanism.NO_ANSWER && !topology.isTraced(culprit))
                && charged.stream()
                        .noneMatch(place -> causes.explains(cause, place)
                                || (place.locus().nature() == Locus.Nature.FAILING
                                        && topology.resolve(place.locus().entity())
                                                .contains(culprit)));
    }

    private Cause cause(Located located, Reason reason, Complaint complaint) {
        Inquiry inquiry = located.situation().inquiry();
        Suspect described = new Suspect(located, reason, complaint.entity());
        Entity culprit = described.culprit();
        long sinceMillis = reason.sinceMillis();
        boolean later = sinceMillis - inquiry.onsetMillis() > CauseThresholds.AFTERMATH_MILLIS;
        long onsetMillis = later && reason.is(Mechanism.STOPPED, Mechanism.FROZEN)
                ? sinceMillis
                : Math.max(
                        inquiry.onsetMillis(),
                        sinceMillis == 0 ? complaint.onsetMillis() : Math.min(sinceMillis, complaint.onsetMillis()));
        CauseSuspect.Builder suspect = described
                .fields()
                .setService(complaint.service().name())
                .setEnvironment(complaint.service().environment())
                .setSymptom(complaint.kind())
                .setOnset(Timestamps.fromMillis(onsetMillis));
        if (!complaint.entity().equals(culprit) || !complaint.service().name().equals(culprit.name())) {
            suspect.addAffectedServices(complaint.service().name())
                    .setLoss(complaint.lossText())
                    .setLossSubject(complaint.entity().label());
        }
        boolean aftermath = later
                && inquiry.nowMillis() - sinceMillis
                        < (reason.mechanism().proof == Proof.STATE
                                ? CauseThresholds.QUIET_MILLIS
                                : CauseThresholds.AFTERMATH_MILLIS);
        // The crash loop that follows a kill is critical, and would page again.
        boolean killed = reason.is(Mechanism.CRASHED, Mechanism.LIMIT)
                && topology.about(culprit).stream()
                        .anyMatch(seen ->
                                seen.is(Observation.Kind.KILLED) && seen.onsetMillis() >= inquiry.sinceMillis());
        return new Cause(
                Causes.summarised(suspect),
                complaint.service(),
                Map.of(),
                !aftermath && !reason.is(Mechanism.CHANGED, Mechanism.RESTARTED),
                true,
                killed ? 1 : complaint.loss(),
                topology.listenedOn(culprit).stream()
                        .map(Entity::port)
                        .filter(port -> port > 0)
                        .collect(Collectors.toSet()),
                false,
                new Locus(culprit, Locus.Nature.EXPLAINED, described.path(), sinceMillis));
    }
}
