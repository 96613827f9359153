package io.gossamer.diagnosis.locate;

import io.gossamer.diagnosis.checks.Finding;
import io.gossamer.diagnosis.checks.Finding.Gauge;
import io.gossamer.diagnosis.checks.Finding.Topic;
import io.gossamer.diagnosis.checks.Situation;
import io.gossamer.diagnosis.locate.Reason.Kind;
import io.gossamer.proto.MeshSnapshot.Call;
import io.gossamer.proto.MeshSnapshot.Component;
import java.util.ArrayList;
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
 *   <li>If a server rejects only a caller that has just changed, it is that caller.
 * </ul>
 */
public final class Locate {
    /** A cause precedes the first failure that is noticed by up to this time, and its date may be this much late. */
    private static final long BEFORE_MILLIS = 60_000;

    private static final long AFTER_MILLIS = 15_000;

    /** A job that opens this many connections may shut out a server's other clients. An application's pool also grows as an effect. */
    private static final int CROWD_CONNECTIONS = 20;

    private static final Comparator<Reason> STRENGTH = Comparator.comparing(Reason::kind)
            .thenComparing(Reason::triggered)
            .thenComparingInt(reason -> reason.trail().size())
            .thenComparingDouble(reason -> reason.proof().weight());

    private final Situation situation;
    private final Map<Component, List<Finding>> findings;

    /** Empty while a component is being explained, which ends a cycle of calls. */
    private final Map<Component, Optional<Reason>> explained = new LinkedHashMap<>();

    private Locate(Situation situation) {
        this.situation = situation;
        findings = situation.findings().stream().collect(Collectors.groupingBy(Finding::subject));
    }

    public static Located in(Situation situation) {
        Locate search = new Locate(situation);
        Optional<Reason> best = situation.neighbours().starts.stream()
                .flatMap(start -> search.explain(start).stream())
                .filter(reason -> reason.trail().size() > 1 || search.isNew(reason.proof()))
                .max(STRENGTH)
                .map(search::withCauseOfSlowness);
        return new Located(situation, best, new LinkedHashSet<>(search.explained.keySet()));
    }

    private List<Finding> of(Component component) {
        return findings.getOrDefault(component, List.of());
    }

    private Optional<Reason> explain(Component component) {
        if (explained.putIfAbsent(component, Optional.empty()) == null) {
            explained.put(component, search(component).map(reason -> reason.behind(component)));
        }
        return explained.getOrDefault(component, Optional.empty());
    }

    private Optional<Reason> search(Component component) {
        Optional<Reason> own = ownReason(component);
        Map<Component, Reason> abnormal = abnormalCalls(component);
        List<Reason> behind = new ArrayList<>();
        abnormal.forEach((callee, shown) -> behind.add(follow(component, callee, shown)));
        List<Reason> beside = dependencies(component).stream()
                .filter(callee -> !abnormal.containsKey(callee) && !isCleared(component, callee))
                .flatMap(callee -> explain(callee).map(reason -> ofCaller(component, callee, reason)).stream())
                .filter(reason -> isNew(reason.proof()))
                .toList();
        if (own.filter(reason -> reason.kind() == Kind.DOWN).isPresent()) {
            // Many a program exits when its database is gone.
            return Stream.concat(behind.stream(), beside.stream())
                    .filter(reason -> reason.kind() == Kind.DOWN
                            && reason.proof().sinceMillis() < own.get().proof().sinceMillis())
                    .findFirst()
                    .or(() -> own);
        }
        Optional<Reason> called = behind.stream().max(STRENGTH);
        boolean effect = called.filter(Reason::convinces).isPresent();
        Optional<Reason> shown = Stream.concat(
                        own.filter(reason -> !effect || reason.kind().isAtLeast(Kind.LIMIT)).stream(), called.stream())
                .max(STRENGTH);
        return Stream.concat(
                        shown.stream(),
                        beside.stream()
                                .filter(reason -> !effect || reason.kind().isAtLeast(Kind.UNRESOLVED)))
                .max(STRENGTH);
    }

    private Set<Component> dependencies(Component component) {
        return situation.neighbours().dependencies.getOrDefault(component, Set.of());
    }

    private boolean isCleared(Component caller, Component callee) {
        return situation.healthy().stream()
                .anyMatch(call ->
                        call.getCaller().equals(caller) && call.getCallee().equals(callee) && showsErrors(call));
    }

    /** Packets show no error inside TLS, or in a protocol that is not recognised. */
    public static boolean showsErrors(Call call) {
        return call.getNow().getAccuracy().isEmpty()
                || call.getNow().getProtocolsList().stream().anyMatch(protocol -> !protocol.equals("tls"));
    }

    /** By callee, what the caller's own findings say of it. Calls whose program is unknown are those of its host. */
    private Map<Component, Reason> abnormalCalls(Component caller) {
        Map<Component, Reason> calls = new LinkedHashMap<>();
        boolean scoped = situation.neighbours().onlyMeasures(caller);
        Stream.concat(
                        of(caller).stream(),
                        of(Finding.host(caller.getNode())).stream()
                                .filter(finding -> finding.callee()
                                        .filter(callee -> dependencies(caller).contains(callee)
                                                || callee.getNode().isEmpty())
                                        .isPresent()))
                .forEach(finding -> finding.callee()
                        .filter(callee -> !callee.equals(caller)
                                && (!scoped || dependencies(caller).contains(callee)))
                        .flatMap(callee -> ofCall(finding).map(kind -> Reason.of(callee, kind, finding)))
                        .ifPresent(reason -> calls.merge(
                                reason.culprit(),
                                reason,
                                (one, other) -> STRENGTH.compare(one, other) < 0 ? other : one)));
        return calls;
    }

    private static Optional<Kind> ofCall(Finding finding) {
        return switch (finding) {
            case Finding.Failing failing -> Optional.of(ofFailures(failing));
            case Finding.Slow slow -> Optional.of(slow.holdsUp() ? Kind.SLOW : Kind.STRAINED);
            case Finding.Logged logged -> logged.lasting() ? ofTopic(logged.topic()) : Optional.empty();
            case Finding.Probed probed ->
                probed.topic() == Topic.TIMEOUT
                        ? Optional.of(Kind.STRAINED)
                        : ofTopic(probed.topic()).or(() -> Optional.of(Kind.FAILING));
            case Finding.Risen risen ->
                switch (risen.gauge()) {
                    case WAITING -> Optional.of(risen.value() > 1 ? Kind.SLOW : Kind.STRAINED);
                    case LINGERING -> Optional.of(Kind.STRAINED);
                    case UNANSWERED -> Optional.of(Kind.UNREACHABLE);
                    case LOOKUPS -> Optional.of(Kind.UNRESOLVED);
                    case FAILED_REQUESTS -> Optional.of(Kind.FAILING);
                    default -> Optional.empty();
                };
            default -> Optional.empty();
        };
    }

    private static Kind ofFailures(Finding.Failing failing) {
        return failing.outcome() == Finding.Outcome.ABANDONED
                ? Kind.SLOW
                : switch (failing.call().getNow().getCommonestError().getOutcome()) {
                    case "refused", "unreachable" -> Kind.UNREACHABLE;
                    case "handshake" -> Kind.CERTIFICATE;
                    default -> Kind.ERROR;
                };
    }

    private static Optional<Kind> ofTopic(Topic topic) {
        return switch (topic) {
            case REFUSED -> Optional.of(Kind.UNREACHABLE);
            case UNRESOLVED -> Optional.of(Kind.UNRESOLVED);
            case CERTIFICATE -> Optional.of(Kind.CERTIFICATE);
            case TIMEOUT -> Optional.of(Kind.SLOW);
            case LIMIT -> Optional.of(Kind.LIMIT);
            case ERROR, CALL -> Optional.of(Kind.ERROR);
            case SATURATED, WARNING, UNKNOWN -> Optional.empty();
        };
    }

    /** @param shown what the call itself says of the callee */
    private Reason follow(Component caller, Component callee, Reason shown) {
        Optional<Reason> deeper = explain(callee);
        boolean connects = !shown.kind().isAtLeast(Kind.CERTIFICATE);
        Reason reason = deeper.filter(each -> connects
                        ? !shown.convinces()
                                || (each.convinces()
                                        && (each.kind() != Kind.CHANGED
                                                || !each.culprit().equals(callee)))
                        : each.kind() == Kind.DOWN || (each.convinces() && isFull(callee)))
                .orElseGet(() -> shown.withTrigger(trigger(callee).isPresent()));
        return acrossBadLink(caller, reason, callee).orElseGet(() -> ofCaller(caller, callee, reason));
    }

    /** Moves the blame to a caller that has just changed, if its unchanged callee rejects it or does not exist. */
    private Reason ofCaller(Component caller, Component callee, Reason reason) {
        boolean rejected = reason.kind() == Kind.ERROR
                || reason.kind() == Kind.UNRESOLVED
                || (reason.kind() == Kind.UNREACHABLE && !situation.neighbours().isProgram(callee));
        return rejected
                        && reason.culprit().equals(callee)
                        && !reason.triggered()
                        && trigger(caller).isPresent()
                ? reason.blaming(caller, reason.kind(), reason.proof()).withTrigger(true)
                : reason;
    }

    /** A server whose workers are all busy drops connections itself. */
    private boolean isFull(Component server) {
        return gauge(server, Gauge.QUEUED).isPresent()
                || of(server).stream()
                        .anyMatch(finding ->
                                finding instanceof Finding.Logged logged && logged.topic() == Topic.SATURATED);
    }

    private Optional<Finding> gauge(Component component, Gauge gauge) {
        return of(component).stream()
                .filter(finding -> finding instanceof Finding.Risen risen && risen.gauge() == gauge)
                .findFirst();
    }

    private Optional<Reason> acrossBadLink(Component caller, Reason reason, Component callee) {
        Set<String> ends = new LinkedHashSet<>(List.of(caller.getNode(), callee.getNode()));
        return situation.findings().stream()
                .filter(finding -> finding instanceof Finding.BadLink bad
                        && ends.size() == 2
                        && ends.contains(bad.link().getFrom())
                        && (bad.link().getTo().isEmpty()
                                || ends.contains(bad.link().getTo()))
                        && reason.culprit().equals(callee)
                        && List.of(Kind.SLOW, Kind.STRAINED, Kind.UNREACHABLE).contains(reason.kind()))
                .findFirst()
                .map(link -> reason.blaming(callee, Kind.BAD_LINK, link));
    }

    /** A host's state and shortages are those of its programs too. */
    private Optional<Reason> ownReason(Component component) {
        boolean changed = trigger(component).isPresent();
        boolean measures = situation.neighbours().onlyMeasures(component);
        Stream<Reason> crowded = situation.findings().stream()
                .filter(finding -> finding instanceof Finding.Risen risen
                        && risen.gauge() == Gauge.HELD
                        && risen.weight() >= CROWD_CONNECTIONS
                        && risen.callee().equals(Optional.of(component))
                        && situation.neighbours().isJob(risen.subject()))
                .map(holder -> Reason.of(component, Kind.LIMIT, holder));
        return Stream.concat(
                        crowded,
                        Stream.concat(
                                        of(component).stream().filter(finding -> !measures),
                                        of(Finding.host(component.getNode())).stream()
                                                .filter(finding -> finding instanceof Finding.Down
                                                        || finding instanceof Finding.Shortage))
                                .flatMap(finding -> ofItself(finding).stream()
                                        .map(kind -> Reason.of(
                                                finding instanceof Finding.Down ? finding.subject() : component,
                                                kind,
                                                finding))))
                .map(reason -> reason.withTrigger(changed))
                .max(STRENGTH);
    }

    private Optional<Kind> ofItself(Finding finding) {
        return switch (finding) {
            case Finding.Down down ->
                switch (down.state().getState()) {
                    case "unready" -> Optional.of(Kind.ERROR);
                    case "closed", "loopback" -> Optional.of(Kind.WARNING);
                    default -> Optional.of(Kind.DOWN);
                };
            case Finding.Shortage shortage -> Optional.of(Kind.LIMIT).filter(any -> isNew(shortage));
            case Finding.Locked locked -> Optional.of(Kind.SLOW).filter(any -> locked.waiting() > 0);
            case Finding.Changed changed -> Optional.of(Kind.CHANGED).filter(any -> isTrigger(changed));
            case Finding.Logged logged
            when logged.lasting() && logged.callee().isEmpty() ->
                Optional.of(
                        switch (logged.topic()) {
                            case LIMIT -> Kind.LIMIT;
                            case ERROR, CERTIFICATE, UNRESOLVED -> Kind.ERROR;
                            case SATURATED, TIMEOUT, CALL, REFUSED -> Kind.STRAINED;
                            case WARNING, UNKNOWN -> Kind.WARNING;
                        });
            case Finding.Risen risen ->
                switch (risen.gauge()) {
                    case OWED -> Optional.of(risen.value() > 1 ? Kind.SLOW : Kind.STRAINED);
                    case QUEUED, CORES -> Optional.of(Kind.STRAINED);
                    case FAILED_REQUESTS -> Optional.of(Kind.FAILING);
                    default -> Optional.empty();
                };
            default -> Optional.empty();
        };
    }

    /** What is merely asked far more than usual, or is starved by a neighbour, is not at fault. */
    private Reason withCauseOfSlowness(Reason reason) {
        if (reason.kind() != Kind.SLOW && reason.kind() != Kind.STRAINED) {
            return reason;
        }
        return reason.trail().stream()
                .flatMap(component -> gauge(component, Gauge.REQUESTS).stream())
                .map(surge -> reason.blaming(surge.subject(), Kind.LOAD, surge))
                .findFirst()
                .or(() -> findings.keySet().stream()
                        .filter(other ->
                                other.getNode().equals(reason.culprit().getNode()) && !explained.containsKey(other))
                        .flatMap(other -> gauge(other, Gauge.HOST_SHARE).stream())
                        .map(hog -> reason.blaming(hog.subject(), Kind.HOG, hog))
                        .findFirst())
                .orElse(reason);
    }

    private Optional<Finding> trigger(Component component) {
        return of(component).stream()
                .filter(finding -> finding instanceof Finding.Changed changed && isTrigger(changed))
                .findFirst();
    }

    private boolean isTrigger(Finding.Changed changed) {
        return isNew(changed) && changed.sinceMillis() <= situation.inquiry().onsetMillis() + AFTER_MILLIS;
    }

    private boolean isNew(Finding finding) {
        return finding.sinceMillis() == 0
                || finding.sinceMillis() >= situation.inquiry().earliestMillis() - BEFORE_MILLIS;
    }
}
