package io.gossamer.diagnosis.explain;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Product;
import io.gossamer.topology.ServiceId;
import io.gossamer.topology.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides between the faults that the topology shows and the causes that a source has charged requests to. A charged cause has followed single
 * requests, so it gives way only where it knows no reason, and a fault lies behind it.
 */
public final class Ranking {

    private final Topology topology;
    private final Inquiry inquiry;
    private final FaultSearch search;

    private final List<Cause> causes;

    private Ranking(Topology topology, Inquiry inquiry, Explanation charged) {
        this.topology = topology;
        this.inquiry = inquiry;

        search = new FaultSearch(topology, inquiry);
        causes = new ArrayList<>(charged.causes());
    }

    /** Adds the explanation of complaints that began together to what is known. */
    public static Explanation rank(Topology topology, Inquiry inquiry, List<Complaint> complaints, Explanation known) {
        Ranking ranking = new Ranking(topology, inquiry, known);
        List<Complaint> placed = complaints.stream()
                .filter(ranking::isPlaced)
                .sorted(Comparator.comparing((Complaint each) -> !each.entity().is(Entity.Kind.SERVICE))
                        .thenComparing(each -> -each.loss()))
                .toList();
        ranking.mergeFallbacks();
        placed.forEach(ranking::explain);
        ranking.causes.sort(Comparator.comparingDouble(cause -> -cause.suspect().getScore()));
        return new Explanation(
                List.copyOf(ranking.causes), ranking.components(placed, known.components()), known.facts());
    }

    private boolean isPlaced(Complaint complaint) {
        return topology.reach(complaint.entity()).stream()
                .anyMatch(entity -> entity.is(Entity.Kind.INSTANCE)
                        || topology.hostOf(entity).stream()
                                .flatMap(host -> search.all(Entity.host(host), Observation.Kind.LOST))
                                .findAny()
                                .isPresent());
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

    private static boolean isSlow(Cause cause) {
        return cause.locus().nature() == Locus.Nature.SLOW || cause.locus().nature() == Locus.Nature.REPEATING;
    }

    private void explain(Complaint complaint) {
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
        Optional<Fault> fault = search.from(complaint.entity());
        Optional<Cause> standing = charged.stream()
                .filter(cause -> cause.isConfident()
                        && fault.filter(each -> explains(each, cause)).isEmpty())
                .findFirst();
        if (standing.isPresent()) {
            cover(standing.get(), complaint);
        } else if (fault.isPresent()) {
            Cause found =
                    describe(fault.get(), complaint, fits(fault.get(), complaint) && isConfident(fault.get(), charged));
            Cause cause = causes.stream()
                    .filter(other ->
                            other.suspect().getIdentity().equals(found.suspect().getIdentity())
                                    && (other.isConfident()
                                            || (!found.isConfident()
                                                    && (fault.get().mechanism() != Mechanism.FAILING
                                                            || other.suspect()
                                                                    .getDescription()
                                                                    .equals(found.suspect()
                                                                            .getDescription())))))
                    .findFirst()
                    .orElse(found);
            for (Cause effect : charged) {
                cause = cause.isConfident() && !effect.equals(cause) && explains(fault.get(), effect)
                        ? absorb(cause, effect)
                        : cause;
            }
            cover(cause, complaint);
            if (cause.isConfident()) {
                // A hint about the same program, such as its new log lines, would only repeat the cause.
                causes.removeIf(hint -> hint.shares().isEmpty()
                        && topology.resolve(Entity.instance(
                                        fault.get().culprit().node(),
                                        hint.suspect().getSubject()))
                                .contains(fault.get().culprit()));
            }
        }
    }

    /** Whether a fault gives the reason that a charged cause lacks. */
    private boolean explains(Fault fault, Cause charged) {
        List<Entity> there = topology.resolve(Entity.host(""), charged.locus().entity());
        if (charged.locus().nature() == Locus.Nature.UNREACHED
                && charged.isConfident()
                && fault.mechanism() == Mechanism.STOPPED
                && there.contains(fault.culprit())
                && Product.isRuntime(fault.culprit().name())) {
            return false; // its callers have the better name for it
        }
        boolean onPath = !Collections.disjoint(there, fault.path());
        boolean hard = fault.mechanism().isHard();
        boolean fallback = hard && isSlow(charged) && fault.culprit().role() == Product.Role.STORE;
        return fault.weight() >= CauseThresholds.CONFIDENT_WEIGHT
                && switch (charged.locus().nature()) {
                    case EXPLAINED -> false;
                    case REPEATING -> fallback;
                    case FAILING, UNREACHED ->
                        onPath && (!fault.mechanism().isWaiting() || !there.contains(fault.culprit()));
                    case SLOW ->
                        fallback
                                || (onPath
                                        && (hard
                                                || fault.mechanism() == Mechanism.LIMIT
                                                || (!there.contains(fault.culprit())
                                                        && !topology.isTraced(fault.culprit()))));
                };
    }

    /** Errors explain slowness only if somebody is seen to wait for their author. A change alone explains only failed requests. */
    private boolean fits(Fault fault, Complaint complaint) {
        if (fault.mechanism() == Mechanism.CHANGED) {
            return complaint.kind().equals("errors")
                    && (complaint.entity().isService()
                            || (search.all(complaint.entity(), Observation.Kind.FAILING)
                                            .findAny()
                                            .isPresent()
                                    && search.isSampled(fault.culprit())
                                    && inquiry.nowMillis() - fault.proof().onsetMillis()
                                            > CauseThresholds.QUIET_MILLIS));
        }
        return !complaint.kind().equals("latency")
                || !List.of(Mechanism.ERROR, Mechanism.CROWDED).contains(fault.mechanism())
                || fault.trail().stream().anyMatch(each -> each.is(Observation.Kind.WAITS));
    }

    /** Where requests can be charged, their analysis may yet find a release or a flood behind the same signs. */
    private boolean isConfident(Fault fault, List<Cause> charged) {
        return fault.weight() >= CauseThresholds.CONFIDENT_WEIGHT
                && (fault.mechanism().isHard()
                        || fault.path().stream().noneMatch(topology::isTraced)
                        || charged.stream()
                                .anyMatch(cause -> explains(fault, cause)
                                        || (cause.locus().nature() == Locus.Nature.FAILING
                                                && topology.resolve(
                                                                cause.locus().entity())
                                                        .contains(fault.culprit())))
                        || (charged.isEmpty()
                                && !topology.isTraced(fault.culprit())
                                && fault.mechanism() == Mechanism.NO_ANSWER));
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

    private Cause describe(Fault fault, Complaint complaint, boolean confident) {
        FaultText text = new FaultText(fault, topology, search);
        CauseSuspect.Builder suspect = CauseSuspect.newBuilder()
                .setIdentity(text.subject())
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
                        Math.min(complaint.onsetMillis(), fault.proof().onsetMillis()))))
                .setConfidence(confident ? Cause.HIGH : Cause.MEDIUM)
                .setScore((confident ? CauseThresholds.CONFIDENT_SCORE : 1) + fault.weight() / 100.0)
                .addAllNodes(text.nodes())
                .addAllEvidence(text.evidence());
        if (complaint.entity().equals(fault.culprit())) {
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
                && inquiry.nowMillis() - beganMillis < CauseThresholds.AFTERMATH_MILLIS;
        return new Cause(
                summarised(suspect),
                complaint.service(),
                Map.of(),
                !aftermath && fault.mechanism() != Mechanism.CHANGED && fault.mechanism() != Mechanism.RESTARTED,
                true,
                complaint.loss(),
                topology.listenedOn(fault.culprit()).stream()
                        .map(Entity::port)
                        .filter(port -> port > 0)
                        .collect(Collectors.toSet()),
                false,
                new Locus(fault.culprit(), Locus.Nature.EXPLAINED, fault.path()));
    }

    /** Joins the groups of complaints whose requests reach the same entity. Those that are both traced are already grouped by their calls. */
    private Map<ServiceId, Integer> components(List<Complaint> complaints, Map<ServiceId, Integer> known) {
        Map<ServiceId, Integer> numbers = new HashMap<>(known);
        Map<ServiceId, Set<Entity>> reaches = new TreeMap<>();
        complaints.forEach(complaint -> reaches.computeIfAbsent(complaint.service(), first -> new HashSet<>())
                .addAll(topology.reach(complaint.entity())));
        List<ServiceId> untraced = reaches.keySet().stream()
                .filter(service -> !topology.isTraced(Entity.service(service)))
                .toList();
        for (ServiceId service : untraced) {
            known.keySet()
                    .forEach(other -> reaches.computeIfAbsent(other, first -> topology.reach(Entity.service(other))));
            Integer number = numbers.computeIfAbsent(service, first -> -1 - numbers.size());
            reaches.forEach((other, reach) -> {
                Integer joined = numbers.get(other);
                if (joined != null
                        && !joined.equals(number)
                        && !areSeparateSites(service, other, complaints)
                        && !Collections.disjoint(reach, reaches.getOrDefault(service, Set.of()))) {
                    numbers.replaceAll((each, own) -> own.equals(joined) ? number : own);
                }
            });
        }
        return numbers;
    }

    /** A fault of their common server would have hit both at once. */
    private boolean areSeparateSites(ServiceId one, ServiceId other, List<Complaint> complaints) {
        return new HashSet<>(topology.resolve(Entity.service(one)))
                        .equals(new HashSet<>(topology.resolve(Entity.service(other))))
                && complaints.stream()
                        .filter(first -> first.service().equals(one))
                        .noneMatch(first -> complaints.stream()
                                .anyMatch(second -> second.service().equals(other)
                                        && Math.abs(first.onsetMillis() - second.onsetMillis())
                                                <= CauseThresholds.SITES_APART_MILLIS_MAX));
    }
}
