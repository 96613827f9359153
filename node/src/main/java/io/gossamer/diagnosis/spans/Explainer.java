package io.gossamer.diagnosis.spans;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.cause.Locus;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.Change;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.ServiceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains a range in five steps. It charges each bad request to a place, moves what follows from other trouble to its cause, drops what
 * is chance, looks for each remaining place's trigger, and adds the changes that hurt no request as weaker suspects.
 */
public final class Explainer {
    /** Unrelated faults that happen together each need one. */
    private static final int SUSPECTS_MAX = 40;

    private static final int SERVICES_MAX = 20;
    private static final int EVIDENCE_MAX = 6;
    private static final int EXAMPLES = 3;

    /** Puts a confident cause of real harm before every suspect that hurts nobody. */
    private static final double CONFIDENT_SCORE = 10;

    /**
     * What is known besides the spans.
     *
     * @param changes from {@link CauseThresholds#CHANGE_NANOS} before the range to its end
     * @param failing the services whose failures raise an alert
     */
    public record Context(
            Infrastructure infrastructure, List<Absent> absent, List<Change> changes, Set<ServiceId> failing) {
        public static final Context NONE = new Context(Infrastructure.UNKNOWN, List.of(), List.of(), Set.of());
    }

    /** Hypotheses with one trigger; the first describes them. */
    private record Group(Trigger trigger, List<Change> changes, List<Hypothesis> members) {}

    private final Profile profile;
    private final Entities entities;
    private final Hypotheses hypotheses;
    private final Context context;

    private Explainer(Sample sample, Baseline baseline, Context context) {
        this.context = context;
        entities = new Entities(baseline.entities, sample);
        profile = new Profile(sample, entities);
        hypotheses = new Hypotheses(profile, baseline, context.failing());
    }

    /** @param service unless empty, only suspects within the requests of services with this name are returned */
    public static Explanation explain(Sample sample, Baseline baseline, Context context, String service) {
        return new Explainer(sample, baseline, context).explain(service);
    }

    private Explanation explain(String service) {
        Hosts hosts = new Hosts(hypotheses, context.infrastructure());
        hosts.blameNetwork();
        new Effects(hypotheses, hosts.starved(), hosts::faultyLink).resolve();
        hypotheses.all().forEach(each -> each.surprise = hypotheses.surprise(each));
        context.absent().stream()
                .sorted(Comparator.comparing(each -> !each.gone()))
                .forEach(this::addAbsent);
        hosts.blameShortages();

        Predicate<Entity> wanted =
                place -> service.isEmpty() || place.service().name().equalsIgnoreCase(service);
        List<Cause> causes = new ArrayList<>();
        List<Group> confident = new ArrayList<>();
        Set<TraceId> explained = new HashSet<>();
        List<Group> groups = groups(wanted);
        for (Group group : groups) {
            Cause cause = describe(group, confident);
            causes.add(cause);
            if (cause.isConfident()) {
                confident.add(group);
                group.members().forEach(member -> member.covered.forEach(bad -> explained.add(bad.span().trace)));
            }
        }
        Facts facts = new Facts();
        new SpanSource(
                        entities,
                        groups.stream().map(group -> group.members().get(0)).toList())
                .observe(Inquiry.EVER, facts);
        Hints.addTo(causes, new Drift(profile, hypotheses.baseline, explained), hypotheses, wanted);
        causes.sort(Comparator.comparingDouble(each -> -each.suspect().getScore()));
        return new Explanation(causes.stream().limit(SUSPECTS_MAX).toList(), facts);
    }

    /** A service that is alive and gets no work is a victim of whatever should bring that work. */
    private void addAbsent(Absent absent) {
        Entity silent = Entity.service(absent.service());
        Hypothesis own = hypotheses.at(silent);
        Hypothesis cause = hypotheses.all().stream()
                .filter(other -> !absent.gone()
                        && own.surprise < CauseThresholds.SURPRISE_MIN
                        && other.surprise >= CauseThresholds.CERTAIN_SURPRISE
                        && !absent.entry()
                        && (entities.reaches(other.place, silent)
                                || entities.callersOf(other.place).stream()
                                        .anyMatch(caller ->
                                                entities.calledBy(caller).contains(silent))))
                .findFirst()
                .orElse(own);
        cause.absent.add(absent);
        cause.note("silence", entities.name(silent) + " " + absent.condition() + ".");
        if (cause.equals(own)) {
            own.ambiguous |=
                    !absent.gone() && !absent.stuck() && absent.entry() && own.surprise < CauseThresholds.SURPRISE_MIN;
            own.surprise = Math.max(own.surprise, CauseThresholds.CERTAIN_SURPRISE);
        }
    }

    /** The hypotheses that are not chance, joined where they have the same trigger. */
    private List<Group> groups(Predicate<Entity> wanted) {
        Map<String, Group> groups = new LinkedHashMap<>();
        for (Hypothesis hypothesis : hypotheses.all()) {
            hypothesis.surprise =
                    Math.max(hypothesis.surprise, hypothesis.covered.isEmpty() ? 0 : hypotheses.surprise(hypothesis));
            boolean enough = hypothesis.charges.size() >= CauseThresholds.CHARGES_MIN || !hypothesis.absent.isEmpty();
            if (enough
                    && hypothesis.surprise >= CauseThresholds.SURPRISE_MIN
                    && groups.size() < SUSPECTS_MAX
                    && (wanted.test(hypothesis.place)
                            || hypothesis.covered.stream()
                                    .anyMatch(bad -> wanted.test(bad.span().place())))) {
                Triggers triggers = new Triggers(hypothesis, hypotheses, context.changes());
                Trigger trigger = triggers.find();
                groups.computeIfAbsent(
                                identity(trigger), first -> new Group(trigger, triggers.changes, new ArrayList<>()))
                        .members()
                        .add(hypothesis);
            }
        }
        return List.copyOf(groups.values());
    }

    private static String identity(Trigger trigger) {
        // One flag can be switched for all environments at once.
        return trigger.attributes().keySet().stream()
                .filter(key ->
                        key.startsWith(SampledSpan.FLAG) && trigger.ending().isEmpty())
                .map(flag -> trigger.guilty().service().name() + " " + flag)
                .findFirst()
                .orElse((trigger.kind().equals(Cause.LOAD) ? "load on " : "")
                        + trigger.guilty().key());
    }

    private Cause describe(Group group, List<Group> confident) {
        Hypothesis lead = group.members().get(0);
        Trigger trigger = group.trigger();
        long onset = lead.onsetNanos();
        List<BadRequest> covered =
                group.members().stream().flatMap(each -> each.covered.stream()).toList();
        Harm harm = new Harm(
                covered,
                group.members().stream().flatMap(each -> each.absent.stream()).toList(),
                onset,
                hypotheses);
        Optional<Absent> silent = lead.absent.stream()
                .filter(each -> each.service().equals(lead.place.service()))
                .findFirst();
        Optional<Trouble> trouble = lead.charges.size() >= CauseThresholds.CHARGES_MIN || silent.isEmpty()
                ? Optional.of(new Trouble(lead, hypotheses))
                : Optional.empty();

        Entity guilty = trigger.guilty();
        Entity named =
                guilty.isService() ? guilty : trouble.map(Trouble::witness).orElse(guilty);
        List<Entity> affected = harm.services.stream()
                .filter(service -> !service.equals(guilty))
                .limit(SERVICES_MAX)
                .toList();
        String what = silent.filter(each -> trouble.isEmpty() || each.gone())
                .map(each -> trigger.subject() + " " + each.condition())
                .orElseGet(() -> trigger.opening().isEmpty()
                        ? trigger.subject() + ": " + trouble.orElseThrow().clause(guilty)
                        : trigger.opening() + "; " + entities.name(lead.place) + " is overloaded");

        Locus locus = locus(lead, trigger);
        boolean certain = lead.measured || lead.surprise >= CauseThresholds.CERTAIN_SURPRISE;
        boolean high = certain
                && harm.felt
                && !lead.ambiguous
                && (lead.measured || !lead.isAbandoned() || locus.nature() == Locus.Nature.EXPLAINED)
                && (silent.isPresent() || isSpread(covered))
                && confident.stream()
                        .allMatch(other -> isIndependent(lead, other.members().get(0)));
        // On the scale of the hints: hurting every request of a service counts like a hundredfold time.
        double size = 5 * Math.sqrt(harm.reach) * (lead.surprise - 2) / (lead.surprise + 1);
        CauseSuspect.Builder suspect = CauseSuspect.newBuilder()
                .setIdentity(identity(trigger))
                .setService(named.service().name())
                .setEnvironment(named.service().environment())
                .setKind(trigger.kind())
                .setSubject(trigger.subject())
                .setOperation(trouble.map(Trouble::operation).orElse(""))
                .addAllAffectedSubjects(affected.stream().map(entities::name).toList())
                .setDescription(what + trigger.ending())
                .setLoss(harm.lossText)
                .setLossSubject(harm.lossSubject)
                .setSymptom(
                        trouble.isEmpty()
                                ? "absence"
                                : 2
                                                        * covered.stream()
                                                                .filter(BadRequest::failed)
                                                                .count()
                                                >= covered.size()
                                        ? "errors"
                                        : "latency")
                .setScore(Math.round(100
                                * (size
                                        + (high && (harm.severe || harm.reach >= CauseThresholds.SHARE_MIN)
                                                ? CONFIDENT_SCORE
                                                : 0)))
                        / 100.0)
                .setConfidence(high ? Cause.HIGH : certain ? Cause.MEDIUM : Cause.LOW)
                .setOnset(Timestamps.fromNanos(onset))
                .addAllAffectedServices(affected.stream()
                        .map(service -> service.service().name())
                        .distinct()
                        .toList())
                .addAllNodes(
                        guilty.equals(lead.place)
                                ? lead.nodes
                                : entities.nodesOf(guilty).stream()
                                        .limit(SERVICES_MAX)
                                        .toList())
                .putAllAttributes(trigger.attributes())
                .addAllChanges(group.changes().stream()
                        .map(change -> change.toBuilder().clearLabels().build())
                        .toList());
        Phrases.summarise(suspect);
        SampledSpan.examples(lead.charges.stream().map(Charge::span), onset, EXAMPLES)
                .forEach(trace -> suspect.addExampleTraces(trace.toString()));
        Stream.concat(Stream.of(named), affected.stream())
                .distinct()
                .forEach(service -> harm.impact(service).ifPresent(suspect::addImpact));
        if (guilty.kind() == Entity.Kind.DEPENDENCY) {
            suspect.setDependency(Phrases.name(entities.describe(guilty).name()))
                    .addAllCallers(lead.charges.stream()
                            .map(charge -> charge.span().source.service.name())
                            .distinct()
                            .limit(SERVICES_MAX)
                            .toList());
        }
        // Calls that a guilty caller gets wrong fail at the callee, but do not spread from there to its other callers.
        boolean ownCalls = guilty.isService()
                && !trigger.kind().equals(Cause.LOAD)
                && !lead.isWaiting()
                && entities.reaches(guilty, lead.place);
        Entity origin = ownCalls
                ? guilty
                : lead.place.isService() || lead.place.kind() == Entity.Kind.DEPENDENCY ? lead.place : named;
        List<Entity> hurt = guilty.isService()
                ? Stream.concat(Stream.of(guilty), affected.stream()).toList()
                : affected;
        suspect.addAllChain(Chain.of(guilty.equals(origin) ? "" : trigger.subject(), origin, hurt, entities));
        addEvidence(suspect, lead, trouble);
        return new Cause(
                suspect.build(),
                named.service(),
                harm.shares,
                silent.isPresent() || isOngoing(covered),
                harm.alarming,
                harm.loss,
                ports(lead, guilty),
                lead.share(charge -> charge.kind() == Charge.Kind.HANGS
                                || (charge.isTimedByCaller() && (charge.isWaiting() || charge.isUnreachable())))
                        >= 0.5,
                locus);
    }

    /** Says how much the spans know, so that the ranking looks further where they know no reason. */
    private static Locus locus(Hypothesis lead, Trigger trigger) {
        boolean triggered =
                !List.of(Cause.SERVICE, Cause.INSTANCE, Cause.DEPENDENCY).contains(trigger.kind())
                        || !trigger.guilty().equals(lead.place)
                        || trigger.attributes().keySet().stream().anyMatch(key -> key.startsWith(Cause.FLAG));
        return new Locus(lead.place, triggered ? Locus.Nature.EXPLAINED : nature(lead), List.of());
    }

    private static Locus.Nature nature(Hypothesis lead) {
        if (lead.share(charge -> charge.kind() == Charge.Kind.REPEATS) >= 0.5) {
            return Locus.Nature.REPEATING;
        }
        if (lead.isAbandoned()) {
            return Locus.Nature.FAILING;
        }
        if (lead.charges.isEmpty() || lead.share(Charge::isUnreachable) >= 0.5) {
            return Locus.Nature.UNREACHED;
        }
        if (lead.isWaiting()) {
            return Locus.Nature.SLOW;
        }
        return lead.share(charge -> charge.isWaiting()
                                || ErrorText.isGeneric(charge.message())
                                || ErrorText.isUnreachable(charge.message()))
                        >= 0.5
                ? Locus.Nature.FAILING
                : Locus.Nature.EXPLAINED;
    }

    private void addEvidence(CauseSuspect.Builder suspect, Hypothesis lead, Optional<Trouble> trouble) {
        if (lead.share(charge -> charge.kind() == Charge.Kind.UNANSWERED) >= 0.5
                && profile.requestsOf(lead.place).stream()
                        .noneMatch(span -> span.startNanos > lead.onsetNanos() + CauseThresholds.SPREAD_NANOS_MIN)) {
            lead.note("silence", entities.name(lead.place) + " has sent no spans since.");
        }
        List<CauseSuspect.Evidence> evidence = new ArrayList<>(lead.notes);
        trouble.ifPresent(
                each -> evidence.add(lead.condition.isEmpty() ? 0 : Math.min(1, evidence.size()), each.evidence()));
        evidence.stream().limit(EVIDENCE_MAX).forEach(suspect::addEvidence);
    }

    private Set<Integer> ports(Hypothesis lead, Entity guilty) {
        return Stream.concat(
                        Stream.of(entities.describe(guilty).port()),
                        lead.charges.stream()
                                .filter(charge -> charge.place().equals(guilty) && charge.isTimedByCaller())
                                .map(charge -> charge.span().peer.port()))
                .filter(port -> port > 0)
                .collect(Collectors.toSet());
    }

    private static boolean isSpread(List<BadRequest> covered) {
        LongSummaryStatistics starts =
                covered.stream().mapToLong(bad -> bad.span().startNanos).summaryStatistics();
        return starts.getMax() - starts.getMin() >= CauseThresholds.SPREAD_NANOS_MIN;
    }

    /** Whether it still hurts requests in the last third of the time since it began to. */
    private boolean isOngoing(List<BadRequest> covered) {
        LongSummaryStatistics ends =
                covered.stream().mapToLong(bad -> bad.span().endNanos()).summaryStatistics();
        long end = covered.stream()
                .map(bad -> bad.span().place())
                .distinct()
                .flatMap(service -> profile.requestsOf(service).stream())
                .mapToLong(SampledSpan::endNanos)
                .max()
                .orElse(0);
        return !covered.isEmpty()
                && end - ends.getMax() <= Math.min(CauseThresholds.SLACK_NANOS, (end - ends.getMin()) / 3);
    }

    /** A second cause needs evidence of its own: different requests are hurt, for a different reason, and not just slightly. */
    private boolean isIndependent(Hypothesis second, Hypothesis first) {
        boolean onePath = entities.reaches(second.place, first.place) || entities.reaches(first.place, second.place);
        Set<Entity> hurt = first.covered.stream().map(bad -> bad.span().place()).collect(Collectors.toSet());
        if (!onePath
                && second.covered.stream()
                        .noneMatch(bad -> hurt.contains(bad.span().place()))) {
            return true;
        }
        if (second.charges.isEmpty()) {
            return second.absent.stream().anyMatch(Absent::gone);
        }
        boolean failsAlone = second.share(Charge::failed) >= 0.5
                && first.share(Charge::failed) < 0.5
                && !entities.reaches(second.place, first.place);
        if (!second.isWaiting() || failsAlone) {
            return failsAlone
                    || !onePath
                    || second.charges.size() >= CauseThresholds.INDEPENDENT_SHARE * first.charges.size();
        }
        // Two places that become slow together most likely share a cause that is not in the data.
        boolean together = first.isWaiting()
                && Math.abs(first.onsetNanos() - second.onsetNanos()) < CauseThresholds.SLACK_NANOS
                && first.place.kind() != Entity.Kind.LINK;
        return second.place.kind() == Entity.Kind.LINK
                || !onePath
                        && !together
                        && second.millis() >= CauseThresholds.INDEPENDENT_SHARE * Math.min(first.millis(), 1e3)
                        && second.charges.size() >= CauseThresholds.INDEPENDENT_SHARE * first.charges.size();
    }
}
