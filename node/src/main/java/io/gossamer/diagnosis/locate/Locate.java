package io.gossamer.diagnosis.locate;

import static io.gossamer.diagnosis.locate.Reason.STRENGTH;

import io.gossamer.diagnosis.checks.Finding;
import io.gossamer.diagnosis.checks.Finding.Gauge;
import io.gossamer.diagnosis.checks.Situation;
import io.gossamer.diagnosis.snapshot.Neighbours;
import io.gossamer.proto.MeshSnapshot.Component;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts at the victim, and follows abnormal calls to their end. There, the culprit's own findings give the reason.
 *
 * <ul>
 *   <li>A caller's own errors and strain are effects of its abnormal calls.
 *   <li>A call that is measured to be as usual clears its server. One that is not measured leads on only to a stronger reason.
 *   <li>If an unchanged server rejects a caller that has just changed, it is that caller.
 *   <li>One waiting connection, or errors behind slow requests, count only if a caller is seen to wait for them.
 *   <li>A trail that ends without a reason yields to a server nearby that has just ended.
 * </ul>
 */
public final class Locate {
    /** A cause precedes the first failure that is noticed by up to this time. */
    static final long BEFORE_MILLIS = 60_000;

    /** A date may be off by this much, and the failures of a restart are over within this time. */
    private static final long SLACK_MILLIS = 15_000;

    /** Sockets are sampled every 10 s, and logs and counts lag a little. */
    private static final long GUESS_MILLIS = 30_000;

    /** Logs are sampled, so this many lines can stand for any number of failed requests. */
    private static final int SAMPLED_LINES = 50;

    private static final int FAILURES_PER_LINE_MAX = 20;

    private final Situation situation;
    private final Neighbours neighbours;
    private final Trouble trouble;
    private final Map<Component, List<Finding>> findings;

    /** Empty while a component is being explained, which ends a cycle of calls. */
    private final Map<Component, Optional<Reason>> explained = new LinkedHashMap<>();

    private Locate(Situation situation, Trouble trouble) {
        this.situation = situation;
        this.trouble = trouble;
        neighbours = situation.neighbours();
        findings = situation.findings().stream()
                .collect(Collectors.groupingBy(Finding::subject, LinkedHashMap::new, Collectors.toList()));
    }

    public static Located in(Situation situation, Trouble trouble) {
        Locate search = new Locate(situation, trouble);
        Optional<Reason> best = situation.neighbours().starts.stream()
                .flatMap(start -> search.explain(start).stream())
                .filter(reason -> reason.trail().size() > 1 || search.isNew(reason.proof()))
                .max(STRENGTH)
                .map(search::withCauseOfSlowness)
                .map(search::unlessUnsampled)
                .map(reason -> search.nearby(reason).orElse(reason));
        return new Located(
                situation, best, best.flatMap(search::runnerUp), new LinkedHashSet<>(search.explained.keySet()));
    }

    private Stream<Finding> of(Component component) {
        return findings.getOrDefault(component, List.of()).stream();
    }

    private Optional<Reason> explain(Component component) {
        if (explained.putIfAbsent(component, Optional.empty()) == null) {
            explained.put(component, search(component));
        }
        return explained.getOrDefault(component, Optional.empty());
    }

    private Optional<Reason> search(Component component) {
        Optional<Reason> own = ownReason(component).map(reason -> reason.behind(component));
        Map<Component, List<Finding>> abnormal = abnormalCalls(component);
        List<Reason> behind = abnormal.entrySet().stream()
                .map(call -> follow(component, call.getKey(), call.getValue()).behind(component))
                .toList();
        List<Reason> beside = neighbours.dependenciesOf(component).stream()
                .filter(callee -> !abnormal.containsKey(callee) && !situation.clears(component, callee))
                .flatMap(callee -> explain(callee)
                        // A shortage of their own host is no sign of this callee.
                        .filter(reason -> !(reason.proof() instanceof Finding.Shortage
                                && reason.proof().subject().equals(Finding.host(component.getNode()))))
                        .filter(reason -> beganWithTrouble(reason, neighbours.surelyCalls(component, callee)))
                        .map(reason -> beside(component, callee, reason).behind(component))
                        .stream())
                .toList();
        if (own.filter(reason -> reason.isAtLeast(Proof.STATE)).isPresent()) {
            // Many a program exits when its database is gone.
            return Stream.concat(behind.stream(), beside.stream())
                    .filter(reason -> reason.isAtLeast(Proof.STATE)
                            && reason.sinceMillis()
                                    < own.get().sinceMillis() + (own.get().is(Mechanism.CRASHED) ? SLACK_MILLIS : 0))
                    .findFirst()
                    .or(() -> own);
        }
        boolean effect = behind.stream().anyMatch(reason -> reason.convinces() && reason.isAtLeast(Proof.ERROR));
        return Stream.of(
                        own.stream().filter(reason -> !effect || reason.isAtLeast(Proof.LIMIT)),
                        behind.stream(),
                        beside.stream().filter(reason -> !effect || reason.isAtLeast(Proof.CONNECTION)))
                .flatMap(reasons -> reasons)
                .max(STRENGTH);
    }

    /** No call shows that it matters, so its time must. A call that is only guessed needs a closer fit. */
    private boolean beganWithTrouble(Reason reason, boolean called) {
        long laterMillis = reason.sinceMillis() - trouble.onsetMillis();
        long unnoticedMillis =
                situation.inquiry().onsetMillis() - situation.inquiry().earliestMillis();
        return reason.sinceMillis() == 0
                || (called || reason.mechanism().isWaiting()
                        ? isNew(reason.proof()) && (laterMillis <= 2 * BEFORE_MILLIS || !reason.isAtLeast(Proof.STATE))
                        : laterMillis <= GUESS_MILLIS && -laterMillis <= GUESS_MILLIS + unnoticedMillis);
    }

    /** A wait shows at one end of the call to whatever it holds up, and a change alone explains only its callers' trouble. */
    private Reason beside(Component caller, Component callee, Reason reason) {
        boolean unseen = reason.mechanism().isWaiting()
                ? neighbours.showsWaits(caller) && of(callee).noneMatch(own -> Signs.is(own, Gauge.OWED))
                : reason.is(Mechanism.CHANGED) && !reason.culprit().equals(callee) && !neighbours.relays(caller);
        return unseen ? reason.with(Doubt.OFF_TRAIL) : ofCaller(caller, callee, reason);
    }

    /** By callee, the caller's findings about it. Calls whose program is unknown are those of its host. */
    private Map<Component, List<Finding>> abnormalCalls(Component caller) {
        Set<Component> known = neighbours.dependenciesOf(caller);
        boolean scoped = neighbours.onlyMeasures(caller);
        Stream<Finding> ofHost = of(Finding.host(caller.getNode()))
                .filter(finding -> finding.callee()
                        .filter(callee -> neighbours.mayCall(caller, callee))
                        .isPresent());
        return Stream.concat(of(caller), ofHost)
                .filter(finding -> signOfCall(finding).isPresent())
                .filter(finding -> finding.callee()
                        .filter(callee -> !callee.equals(caller) && (!scoped || known.contains(callee)))
                        .isPresent())
                .collect(Collectors.groupingBy(
                        finding -> finding.callee().orElseThrow(), LinkedHashMap::new, Collectors.toList()));
    }

    /** Calls that dry up are effects, unless that is the symptom. */
    private Optional<Mechanism> signOfCall(Finding finding) {
        return Signs.isSilence(finding) && trouble.kind() == Trouble.Kind.ABSENCE
                ? Optional.of(Mechanism.FAILING)
                : Signs.ofCallee(finding);
    }

    private Reason follow(Component caller, Component callee, List<Finding> call) {
        Reason shown = call.stream()
                .map(finding -> shown(caller, callee, finding))
                .max(STRENGTH)
                .orElseThrow()
                .after(trigger(callee));
        boolean awaited = shown.convinces() && shown.is(Mechanism.NO_ANSWER);
        Reason reason = explain(callee)
                .map(deeper -> awaited && deeper.doubt() == Doubt.NOT_AWAITED ? deeper.with(Doubt.NONE) : deeper)
                .filter(deeper -> tellsMore(deeper, shown))
                .orElse(shown)
                .reachedBy(call);
        return acrossBadLink(caller, callee, reason).orElseGet(() -> ofCaller(caller, callee, reason));
    }

    /** What a finding about a call says of its callee. */
    private Reason shown(Component caller, Component callee, Finding finding) {
        Reason reason = Reason.of(callee, signOfCall(finding).orElseThrow(), finding);
        if (of(callee).anyMatch(Signs::isFull)
                && (reason.mechanism().isWaiting() || reason.is(Mechanism.UNREACHABLE))) {
            // A server whose workers are all busy drops connections itself.
            return Reason.of(callee, Mechanism.NO_ANSWER, finding);
        }
        if (Signs.is(finding, Gauge.LINGERING) && finding.weight() > 1 && isHeldUp(caller)) {
            // A Unix socket does not tell which end waits.
            return Reason.of(callee, Mechanism.NO_ANSWER, finding);
        }
        if (reason.is(Mechanism.FAILING) && !Signs.isSilence(finding) && passesNothingOn(callee, finding)) {
            return Reason.of(callee, Mechanism.ERROR, finding);
        }
        if (reason.is(Mechanism.UNREACHABLE) && neighbours.isProgram(callee)) {
            reason = of(callee)
                    .filter(own -> Signs.isClosed(own) && isNew(own))
                    .map(closed -> Signs.hasMoved(closed) && neighbours.isProgram(caller)
                            ? Reason.of(callee, Mechanism.MISDIRECTED, closed)
                                    .blaming(caller, Mechanism.MISDIRECTED, closed)
                            : Reason.of(callee, Mechanism.CLOSED, closed))
                    .min(Comparator.comparing(closed -> closed.is(Mechanism.CLOSED)))
                    .or(() -> changes(callee)
                            .filter(change -> change.isStart() && isNew(change))
                            .map(start -> Reason.of(callee, Mechanism.RESTARTED, start))
                            .findFirst())
                    .orElse(Reason.of(callee, Mechanism.BLOCKED, finding));
        }
        boolean isTheSymptom = neighbours.onlyMeasures(caller)
                || (trouble.kind() != Trouble.Kind.ERRORS && finding instanceof Finding.Judged)
                || (trouble.kind() == Trouble.Kind.LATENCY && finding instanceof Finding.Slow);
        return Signs.isOfOneConnection(finding) && !isTheSymptom ? reason.with(Doubt.NOT_AWAITED) : reason;
    }

    /** Whether its clients wait for it although it does not compute. A proxy keeps connections open anyway. */
    private boolean isHeldUp(Component program) {
        return !neighbours.relays(program)
                && of(program).noneMatch(own -> Signs.is(own, Gauge.CORES))
                && situation.findings().stream()
                        .anyMatch(call -> call.callee().equals(Optional.of(program))
                                && Signs.ofCallee(call).equals(Optional.of(Mechanism.NO_ANSWER)));
    }

    /** A status without a reason may pass on the fault of whatever the server calls. */
    private boolean passesNothingOn(Component server, Finding finding) {
        return (finding instanceof Finding.Failing || finding instanceof Finding.Judged)
                && !neighbours.relays(server)
                && (neighbours.isSampled(server) || !neighbours.isProgram(server))
                && neighbours.dependenciesOf(server).stream()
                        .filter(callee -> neighbours.surelyCalls(server, callee) || !neighbours.isMeasured(server))
                        .filter(callee -> !neighbours.unclaimedFor(server).contains(callee))
                        .allMatch(callee -> situation.clears(server, callee));
    }

    /** Whether the callee's own reason says more than the call to it does. */
    private static boolean tellsMore(Reason deeper, Reason shown) {
        boolean itself = deeper.culprit().equals(shown.culprit());
        if (!shown.convinces()) {
            return deeper.convinces() || !shown.isAtLeast(Proof.TIMING);
        }
        if (shown.isAtLeast(Proof.CONNECTION)) {
            return deeper.isAtLeast(Proof.STATE)
                    || (itself && (deeper.isAtLeast(Proof.LIMIT) || deeper.is(Mechanism.UNREADY)));
        }
        return deeper.convinces() && !(itself && deeper.is(Mechanism.CHANGED));
    }

    /** A program that restarts after its calls began to fail is a victim. */
    private Reason ofCaller(Component caller, Component callee, Reason reason) {
        boolean connects = !reason.is(Mechanism.UNREACHABLE, Mechanism.BLOCKED);
        Optional<Finding.Changed> change = trigger(caller)
                .filter(each -> !each.isStart()
                        || each.sinceMillis()
                                < Math.max(
                                        reason.sinceMillis(),
                                        situation.inquiry().onsetMillis()));
        return (!connects || reason.is(Mechanism.ERROR, Mechanism.UNRESOLVED))
                        && reason.culprit().equals(callee)
                        && reason.trigger().isEmpty()
                        && change.isPresent()
                ? reason.blaming(caller, connects ? reason.mechanism() : Mechanism.MISDIRECTED, reason.proof())
                        .after(change)
                : reason;
    }

    private Optional<Reason> acrossBadLink(Component caller, Component callee, Reason reason) {
        Set<String> ends = new LinkedHashSet<>(List.of(caller.getNode(), callee.getNode()));
        boolean stalls = reason.mechanism().isWaiting() || reason.is(Mechanism.BLOCKED, Mechanism.UNREACHABLE);
        Stream<Finding> probed = situation.findings().stream()
                .filter(finding -> finding instanceof Finding.BadLink bad
                        && ends.contains(bad.link().getFrom())
                        && (bad.link().getTo().isEmpty()
                                || ends.contains(bad.link().getTo())));
        Stream<Finding> resent = of(Finding.host(caller.getNode()))
                .filter(finding -> Signs.is(finding, Gauge.RESENT)
                        && finding.callee().equals(Optional.of(callee))
                        && Signs.crossesHosts(finding)
                        && isNew(finding)
                        && reason.is(Mechanism.NO_ANSWER)
                        && of(callee).noneMatch(Signs::isFull));
        return Stream.concat(probed, resent)
                .filter(any -> stalls && ends.size() == 2 && reason.culprit().equals(callee))
                .findFirst()
                .map(link -> reason.blaming(callee, Mechanism.BAD_LINK, link));
    }

    /** A host's state and shortages are those of its programs too. */
    private Optional<Reason> ownReason(Component component) {
        Stream<Finding> ofHost = of(Finding.host(component.getNode()))
                .filter(finding -> finding instanceof Finding.Down || finding instanceof Finding.Shortage);
        boolean measures = neighbours.onlyMeasures(component);
        Stream<Reason> own = Stream.concat(of(component).filter(any -> !measures), ofHost)
                .filter(finding -> !(finding instanceof Finding.Shortage) || isNew(finding))
                .flatMap(finding -> Signs.ofSubject(finding).stream()
                        .map(mechanism -> Reason.of(
                                finding instanceof Finding.Down ? finding.subject() : component, mechanism, finding)))
                .map(this::unlessRare)
                .map(reason -> Signs.isOfOneConnection(reason.proof())
                                || (trouble.kind() == Trouble.Kind.LATENCY && reason.is(Mechanism.ERROR))
                        ? reason.with(Doubt.NOT_AWAITED)
                        : reason);
        Stream<Reason> crowded =
                situation.crowdAt(component).map(holder -> Reason.of(component, Mechanism.CROWDED, holder)).stream();
        Optional<Finding.Changed> trigger = trigger(component);
        Stream<Reason> changed = trigger.stream()
                .filter(any -> !measures && !neighbours.isUnclaimed(component))
                .map(change -> Reason.of(component, Mechanism.CHANGED, change)
                        .with(explainsAlone(change) ? Doubt.NONE : Doubt.ONLY_TIMING));
        return Stream.of(crowded, own, changed)
                .flatMap(reasons -> reasons)
                .map(reason -> reason.after(trigger))
                .max(STRENGTH);
    }

    /** An error is the reason only if its count fits the failures. */
    private Reason unlessRare(Reason reason) {
        double lines = reason.proof().weight();
        return reason.is(Mechanism.ERROR)
                        && lines < SAMPLED_LINES
                        && neighbours.starts.stream()
                                .flatMap(this::of)
                                .anyMatch(failures -> Signs.is(failures, Gauge.FAILED_REQUESTS)
                                        && failures.weight() > FAILURES_PER_LINE_MAX * lines)
                ? reason.with(Doubt.RARE)
                : reason;
    }

    private boolean explainsAlone(Finding.Changed change) {
        return trouble.kind() != Trouble.Kind.LATENCY
                && (!change.isStart() || situation.inquiry().nowMillis() - change.sinceMillis() > SLACK_MILLIS);
    }

    /** What is merely asked far more than usual, or is starved by a neighbour, is not at fault. */
    private Reason withCauseOfSlowness(Reason reason) {
        Stream<Reason> load = reason.trail().stream()
                .flatMap(this::of)
                .filter(finding -> Signs.is(finding, Gauge.REQUESTS))
                .map(surge -> reason.blaming(surge.subject(), Mechanism.LOAD, surge));
        Stream<Reason> hog = situation.findings().stream()
                .filter(finding -> Signs.is(finding, Gauge.HOST_SHARE)
                        && finding.subject().getNode().equals(reason.culprit().getNode())
                        && !explained.containsKey(finding.subject()))
                .map(share -> reason.blaming(share.subject(), Mechanism.HOG, share));
        return Stream.concat(load, hog)
                .filter(any -> reason.mechanism().isWaiting())
                .findFirst()
                .orElse(reason);
    }

    /** A host takes its quick samples only once it is asked, so the next analysis will know more. */
    private Reason unlessUnsampled(Reason reason) {
        return reason.convinces()
                        && reason.is(Mechanism.NO_ANSWER, Mechanism.BLOCKED)
                        && neighbours.isProgram(reason.culprit())
                        && !neighbours.isSampled(reason.culprit())
                ? reason.with(Doubt.NOT_SAMPLED)
                : reason;
    }

    /** No call leads to a name server, a standby or a cluster's manager. */
    private Optional<Reason> nearby(Reason reason) {
        boolean unresolved = reason.is(Mechanism.UNRESOLVED) && !neighbours.isProgram(reason.culprit());
        boolean unchanged =
                reason.trail().stream().allMatch(step -> trigger(step).isEmpty());
        boolean reasonless = unchanged && !reason.isAtLeast(Proof.TIMING);
        // A server that waits for nobody may wait for one of its clients.
        boolean waits = unchanged && reason.is(Mechanism.NO_ANSWER);
        return findings.keySet().stream()
                .filter(other -> !explained.containsKey(other)
                        && (neighbours.isNameServer(other)
                                ? unresolved || reasonless
                                : (reasonless
                                                || (waits
                                                        && neighbours
                                                                .dependenciesOf(other)
                                                                .contains(reason.culprit())))
                                        && neighbours.isBeside(other, explained.keySet())))
                .flatMap(other -> ownReason(other).stream())
                .filter(own -> own.convinces()
                        && isNew(own.proof())
                        && own.sinceMillis() <= situation.inquiry().onsetMillis() + SLACK_MILLIS
                        && (own.isAtLeast(Proof.STATE)
                                || (own.trigger().isPresent() && neighbours.isNameServer(own.culprit()))))
                .max(Comparator.comparingLong(Reason::sinceMillis))
                .map(own -> (unresolved && !own.isAtLeast(Proof.STATE)
                                ? reason.blaming(own.culprit(), reason.mechanism(), reason.proof())
                                : reason.blaming(own.culprit(), own.mechanism(), own.proof()))
                        .after(own.trigger())
                        .with(Doubt.NONE));
    }

    private Optional<Reason> runnerUp(Reason best) {
        return explained.keySet().stream()
                .flatMap(component -> ownReason(component).stream())
                .filter(other -> other.isAtLeast(Proof.TIMING)
                        && isNew(other.proof())
                        && !other.culprit().getName().equals(best.culprit().getName()))
                .max(STRENGTH);
    }

    private Stream<Finding.Changed> changes(Component component) {
        return of(component).filter(Finding.Changed.class::isInstance).map(Finding.Changed.class::cast);
    }

    /** A start that requests went on failing after may be a deploy. One that they did well after is not. */
    private Optional<Finding.Changed> trigger(Component component) {
        return Stream.concat(Stream.of(component), neighbours.unclaimedFor(component).stream())
                .flatMap(this::changes)
                .filter(change -> change.sinceMillis() <= situation.inquiry().onsetMillis() + SLACK_MILLIS
                        && situation.inquiry().earliestMillis() - change.sinceMillis()
                                <= (change.isStart() ? SLACK_MILLIS : BEFORE_MILLIS))
                .min(Comparator.comparing(Finding.Changed::isStart));
    }

    private boolean isNew(Finding finding) {
        return finding.sinceMillis() == 0
                || finding.sinceMillis() >= situation.inquiry().earliestMillis() - BEFORE_MILLIS;
    }
}
