package io.gossamer.diagnosis.cause;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Product;
import io.gossamer.topology.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The causes of one analysis. It joins the symptoms that have the same one, and sets the places that spans show against the others. */
public final class Causes {
    private final Topology topology;
    private final List<Cause> causes;

    public Causes(Topology topology, Explanation known) {
        this.topology = topology;
        causes = new ArrayList<>(known.causes());
    }

    /** @param explainer adds the cause of one complaint, which has its own onset; it gets the most telling complaint first */
    public List<Cause> explain(List<Complaint> complaints, Inquiry inquiry, BiConsumer<Complaint, Inquiry> explainer) {
        List<Complaint> placed = complaints.stream()
                .filter(this::isPlaced)
                .sorted(Comparator.comparing((Complaint each) -> each.kind().equals("latency") && each.loss() == 0)
                        .thenComparing(each -> !each.entity().is(Entity.Kind.SERVICE))
                        // Requests that time out are slow too, but their failure says more.
                        .thenComparing(each -> !each.kind().equals("errors") || each.loss() < 0.5)
                        .thenComparing(each -> -each.loss()))
                .toList();
        mergeFallbacks();
        placed.forEach(complaint -> explainer.accept(complaint, OwnOnset.of(complaint, placed, topology, inquiry)));
        mergeWaits();
        causes.sort(Comparator.comparingDouble(cause -> -cause.suspect().getScore()));
        return List.copyOf(causes);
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

    /** The places at which spans show a complaint's bad requests to begin. */
    public List<Cause> chargedFor(Complaint complaint) {
        Set<Entity> reach = topology.reach(complaint.entity());
        boolean ownSpans = complaint.entity().isService() && topology.isTraced(complaint.entity());
        return causes.stream()
                .filter(cause -> cause.suspect().getMechanism().isEmpty()
                        && (ownSpans
                                ? cause.share(complaint.id()) >= CauseThresholds.SHARE_MIN
                                : cause.isConfident()
                                        && cause.alarming()
                                        && !Collections.disjoint(
                                                reach, topology.resolve(Entity.service(cause.service())))))
                .toList();
    }

    /** Adds a cause that has a mechanism, unless another symptom has it already. It takes in the charged places that it explains. */
    public void add(Cause found, Complaint complaint, List<Cause> charged) {
        Cause cause = causes.stream()
                .filter(other -> standsFor(other, found))
                .findFirst()
                .orElse(found);
        for (Cause effect : charged) {
            if (cause.isConfident() && !effect.equals(cause) && explains(found, effect)) {
                cause = absorb(cause, effect);
            }
        }
        cover(cause, complaint);
        Entity culprit = found.locus().entity();
        if (cause.isConfident()) {
            // A hint about the same program, such as its new log lines, would only repeat the cause.
            causes.removeIf(hint -> hint.shares().isEmpty()
                    && topology.resolve(Entity.instance(
                                    culprit.node(), hint.suspect().getSubject()))
                            .contains(culprit));
        }
    }

    /** The sites of one server may fail in different ways without a known reason. */
    private static boolean standsFor(Cause known, Cause found) {
        boolean alike = !found.suspect().getMechanism().equals(Mechanism.FAILING.label())
                || known.suspect().getDescription().equals(found.suspect().getDescription());
        return known.suspect().getIdentity().equals(found.suspect().getIdentity())
                && (known.isConfident() || (!found.isConfident() && alike));
    }

    /** Whether a cause gives the reason that a charged place lacks. */
    public boolean explains(Cause found, Cause charged) {
        return found.isConfident()
                && Mechanism.of(found.suspect())
                        .filter(mechanism -> explains(found.locus(), mechanism, charged))
                        .isPresent();
    }

    private boolean explains(Locus locus, Mechanism mechanism, Cause charged) {
        Entity culprit = locus.entity();
        List<Entity> there = topology.resolve(Entity.host(""), charged.locus().entity());
        boolean itself = there.contains(culprit);
        boolean onPath = !Collections.disjoint(there, locus.path());
        // Callers that lose a store fall back on something slower.
        boolean fallback = mechanism.isHard() && culprit.role() == Product.Role.STORE;
        // Its callers have a better name for a stopped "java".
        boolean nameless =
                itself && charged.isConfident() && mechanism == Mechanism.STOPPED && Product.isRuntime(culprit.name());
        boolean saysMore = onPath && !(itself && mechanism.isWaiting());
        return switch (charged.locus().nature()) {
            case EXPLAINED -> false;
            case REPEATING -> fallback;
            case FAILING -> saysMore;
            case UNREACHED -> saysMore && !nameless;
            case SLOW ->
                fallback
                        || (onPath
                                && (mechanism.isHard()
                                        || mechanism == Mechanism.LIMIT
                                        || (!itself && !topology.isTraced(culprit))));
        };
    }

    public void replace(Cause old, Cause cause, Complaint complaint) {
        causes.remove(old);
        cover(cause, complaint);
    }

    public void cover(Cause cause, Complaint complaint) {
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

    public static CauseSuspect summarised(CauseSuspect.Builder suspect) {
        boolean namedInLoss =
                suspect.getAffectedServicesCount() == 1 && !suspect.getLoss().isEmpty();
        return Phrases.summarise(suspect.clearAffectedSubjects()
                        .addAllAffectedSubjects(namedInLoss ? List.of() : suspect.getAffectedServicesList()))
                .build();
    }
}
