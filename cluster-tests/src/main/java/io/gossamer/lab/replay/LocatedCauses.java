package io.gossamer.lab.replay;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.TopologyAnalysis;
import io.gossamer.diagnosis.checks.Finding;
import io.gossamer.diagnosis.checks.Situation;
import io.gossamer.diagnosis.explain.Cause;
import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.explain.Complaint;
import io.gossamer.diagnosis.explain.Explanation;
import io.gossamer.diagnosis.explain.Locus;
import io.gossamer.diagnosis.explain.Phrases;
import io.gossamer.diagnosis.explain.Ranking;
import io.gossamer.diagnosis.explain.Replacements;
import io.gossamer.diagnosis.locate.Locate;
import io.gossamer.diagnosis.locate.Reason;
import io.gossamer.diagnosis.render.CauseText;
import io.gossamer.diagnosis.snapshot.Neighbours;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets {@link Locate} name the causes of a replay in place of the rules, so that the two can be compared on the same recordings. */
public final class LocatedCauses implements TopologyAnalysis.Engine {
    @Override
    public Explanation explain(
            Facts facts, Topology topology, Inquiry inquiry, List<Complaint> complaints, Explanation known) {
        // Without rules, the ranking only merges what the spans show, and recognises a deploy's gap.
        Explanation traced = Ranking.rank(topology, inquiry, complaints, known, List.of());
        List<Cause> causes = new ArrayList<>(traced.causes());
        for (Complaint complaint : complaints) {
            Neighbours neighbours = new Neighbours(topology, complaint.entity());
            Optional<Cause> charged = causes.stream()
                    .filter(cause -> cause.isConfident()
                            && cause.suspect().getMechanism().isEmpty()
                            && cause.share(complaint.id()) >= CauseThresholds.SHARE_MIN)
                    .findFirst();
            Locate.in(Situation.of(neighbours, facts.calls(), inquiry))
                    .reason()
                    .filter(reason -> charged.stream().allMatch(place -> saysMore(reason, place)))
                    .filter(reason ->
                            reason.kind() == Reason.Kind.DOWN || !Replacements.excuses(traced, complaint.id()))
                    .ifPresent(reason -> {
                        Cause found = cause(reason, complaint, neighbours, inquiry);
                        Cause same = causes.stream()
                                .filter(other -> other.suspect()
                                                .getIdentity()
                                                .equals(found.suspect().getIdentity())
                                        && other.isConfident() == found.isConfident())
                                .findFirst()
                                .orElse(found);
                        Map<String, Double> shares = new HashMap<>(same.shares());
                        charged.ifPresent(place -> shares.putAll(place.shares()));
                        shares.put(complaint.id(), 1.0);
                        charged.ifPresent(causes::remove);
                        causes.remove(same);
                        causes.add(same.withShares(shares));
                    });
        }
        return new Explanation(List.copyOf(causes), known.facts());
    }

    /** Spans follow single requests, so they give way only to a state or a limit where they know no reason. */
    private static boolean saysMore(Reason reason, Cause place) {
        return place.locus().nature() != Locus.Nature.EXPLAINED && reason.kind().compareTo(Reason.Kind.LIMIT) >= 0;
    }

    private static Cause cause(Reason reason, Complaint complaint, Neighbours neighbours, Inquiry inquiry) {
        Entity culprit = neighbours
                .entity(reason.culprit())
                .orElseGet(() -> Entity.host(reason.culprit().getNode()));
        String mechanism = mechanism(reason, neighbours);
        List<String> nodes = Stream.concat(
                        Stream.of(reason.culprit().getNode()),
                        reason.kind() == Reason.Kind.BAD_LINK || mechanism.equals("blocked")
                                ? reason.trail().stream()
                                        .skip(Math.max(0, reason.trail().size() - 2))
                                        .map(Component::getNode)
                                : Stream.empty())
                .filter(node -> !node.isEmpty())
                .distinct()
                .sorted()
                .toList();
        String name = culprit.is(Entity.Kind.INSTANCE)
                ? culprit.label()
                : reason.culprit().getName();
        String subject = switch (mechanism) {
            case "load" -> "load on " + name;
            case "bad_link" -> Phrases.link(nodes);
            case "blocked" -> "the path to " + name;
            default -> name;
        };
        String kind = switch (mechanism) {
            case "lost" -> Cause.HOST;
            case "load" -> Cause.LOAD;
            case "bad_link", "blocked" -> Cause.NETWORK;
            default -> culprit.is(Entity.Kind.INSTANCE) ? Cause.PROGRAM : Cause.DEPENDENCY;
        };
        CauseSuspect.Builder suspect = CauseSuspect.newBuilder()
                .setIdentity(kind.equals(Cause.PROGRAM) ? culprit.name() : subject)
                .setKind(kind)
                .setMechanism(mechanism)
                .setSubject(subject)
                .setDescription(CauseText.of(subject, mechanism))
                .setService(complaint.service().name())
                .setEnvironment(complaint.service().environment())
                .addAffectedServices(complaint.service().name())
                .setSymptom(complaint.kind())
                .setLoss(complaint.lossText())
                .setLossSubject(complaint.entity().label())
                .setOnset(Timestamps.fromMillis(complaint.onsetMillis()))
                .setConfidence(reason.convinces() ? Cause.HIGH : Cause.MEDIUM)
                .setScore(reason.convinces() ? CauseThresholds.CONFIDENT_SCORE : 1)
                .addAllNodes(nodes);
        long sinceMillis = reason.proof().sinceMillis();
        boolean aftermath = sinceMillis - inquiry.onsetMillis() > CauseThresholds.AFTERMATH_MILLIS
                && inquiry.nowMillis() - sinceMillis < CauseThresholds.QUIET_MILLIS;
        return new Cause(
                Phrases.summarise(suspect).build(),
                complaint.service(),
                Map.of(),
                !aftermath && reason.kind() != Reason.Kind.CHANGED,
                true,
                complaint.loss(),
                neighbours.topology().listenedOn(culprit).stream()
                        .map(Entity::port)
                        .filter(port -> port > 0)
                        .collect(Collectors.toSet()),
                false,
                new Locus(
                        culprit,
                        Locus.Nature.EXPLAINED,
                        reason.trail().stream()
                                .flatMap(step -> neighbours.entity(step).stream())
                                .toList(),
                        sinceMillis));
    }

    private static String mechanism(Reason reason, Neighbours neighbours) {
        return switch (reason.kind()) {
            case DOWN ->
                switch (((Finding.Down) reason.proof()).state().getState()) {
                    case "unreachable" -> "lost";
                    case "frozen" -> "frozen";
                    case "crashed" -> "crashed";
                    case "halted" -> "halted";
                    default -> "stopped";
                };
            case UNREACHABLE ->
                reason.proof().subject().equals(reason.culprit())
                        ? "misdirected"
                        : neighbours.isProgram(reason.culprit()) ? "blocked" : "unreachable";
            case UNRESOLVED -> "unresolved";
            case CERTIFICATE -> "certificate";
            case BAD_LINK -> "bad_link";
            case HOG -> "hog";
            case LOAD -> "load";
            case LIMIT -> "limit";
            case SLOW -> "no_answer";
            case ERROR -> "error";
            case CHANGED -> "changed";
            case STRAINED -> "saturated";
            case WARNING -> "warning";
            case FAILING -> "failing";
        };
    }
}
