package io.gossamer.diagnosis.render;

import static io.gossamer.diagnosis.render.Figures.name;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.cause.Replicas;
import io.gossamer.diagnosis.checks.Finding;
import io.gossamer.diagnosis.locate.Doubt;
import io.gossamer.diagnosis.locate.Located;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.diagnosis.locate.Reason;
import io.gossamer.diagnosis.snapshot.Neighbours;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.text.Escape;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** States a reason in the fields that the API, webhooks and templates have. They are bounded, because they are replicated with the incident. */
public final class Suspect {
    private static final int EVIDENCE_MAX = 6;
    private static final int STEPS_MAX = 10;
    private static final int LISTED_MAX = 4;
    private static final int TEXT_LENGTH_MAX = 200;

    private final Located located;
    private final Reason reason;
    private final Neighbours neighbours;
    private final Topology topology;
    private final Entity culprit;

    /** The instances of the culprit's program that the victim reaches. */
    private final List<Entity> replicas;

    public Suspect(Located located, Reason reason, Entity victim) {
        this.located = located;
        this.reason = reason;
        neighbours = located.situation().neighbours();
        topology = neighbours.topology();
        culprit = neighbours
                .entity(reason.culprit())
                .orElseGet(() -> Entity.host(reason.culprit().getNode()));
        replicas = kind().equals(Cause.PROGRAM) ? Replicas.of(culprit, victim, topology) : List.of(culprit);
    }

    public Entity culprit() {
        return culprit;
    }

    /** From the victim on. */
    public List<Entity> path() {
        return reason.trail().stream()
                .flatMap(step -> neighbours.entity(step).stream())
                .toList();
    }

    /** All but those about the victim. */
    public CauseSuspect.Builder fields() {
        String subject = subject();
        CauseSuspect.Builder suspect = CauseSuspect.newBuilder()
                .setIdentity(kind().equals(Cause.PROGRAM) ? replicas.getFirst().label() : subject)
                .setKind(kind())
                .setMechanism(reason.mechanism().label())
                .setSubject(subject)
                .setDescription(description(subject))
                .setConfidence(reason.convinces() ? Cause.HIGH : Cause.MEDIUM)
                .setScore((reason.convinces() ? CauseThresholds.CONFIDENT_SCORE : 1)
                        + reason.mechanism().proof.rank() / 10.0)
                .addAllNodes(nodes())
                .setReasoning(reasoning());
        Optional<Finding> holder = located.holderAt(reason.culprit())
                .filter(any -> reason.mechanism().isWaiting() || reason.is(Mechanism.LIMIT, Mechanism.CROWDED));
        Stream.of(
                        Stream.of(reason.proof()),
                        holder.stream(),
                        reason.trigger().stream(),
                        ofCulprit(),
                        reason.calls().reversed().stream())
                .<Finding>flatMap(findings -> findings)
                .map(finding -> CauseSuspect.Evidence.newBuilder()
                        .setSignal(signal(finding))
                        .setText(Phrases.sentence(line(finding)))
                        .build())
                .distinct()
                .limit(EVIDENCE_MAX)
                .forEach(suspect::addEvidence);
        holder.ifPresent(found -> addHolder(suspect, found));
        Stream.concat(reason.trigger().stream(), changesOnTrail())
                .distinct()
                .limit(LISTED_MAX)
                .forEach(change -> suspect.addChanges(change.change().toBuilder()
                        .setSummary(FindingText.summary(change))
                        .setHost(change.subject().getNode())));
        String from = subject;
        for (Entity victim : path().stream()
                .takeWhile(step -> !step.equals(culprit))
                .toList()
                .reversed()) {
            from = suspect.addChainBuilder().setFrom(from).setTo(victim.label()).getTo();
        }
        return suspect;
    }

    /** Its commonest message of this outage, and its exporter's greatest step. */
    private Stream<Finding> ofCulprit() {
        long earliestMillis = located.situation().inquiry().earliestMillis();
        List<Finding> own = located.situation().findings().stream()
                .filter(finding -> finding.subject().equals(reason.culprit()))
                .sorted(Comparator.comparingDouble(finding -> -finding.weight()))
                .toList();
        return Stream.concat(
                own.stream()
                        .filter(finding -> finding instanceof Finding.Logged logged
                                && Timestamps.toMillis(logged.pattern().getLast())
                                        >= earliestMillis - CauseThresholds.QUIET_MILLIS)
                        .limit(1),
                own.stream()
                        .filter(finding ->
                                finding instanceof Finding.Risen risen && risen.gauge() == Finding.Gauge.SERIES)
                        .limit(1));
    }

    /** The latest first. */
    private Stream<Finding.Changed> changesOnTrail() {
        return located.situation().findings().stream()
                .filter(Finding.Changed.class::isInstance)
                .map(Finding.Changed.class::cast)
                .filter(change -> !change.isStart() && reason.trail().contains(change.subject()))
                .sorted(Comparator.comparingLong(change -> -change.sinceMillis()));
    }

    /** Says who holds a lock or the connections, unless that is said already. */
    public static void addHolder(CauseSuspect.Builder suspect, Finding holder) {
        String text = switch (holder) {
            case Finding.Locked lock ->
                lock.holder()
                        + (lock.waiting() > 0
                                ? " likely holds the lock"
                                : " has a transaction open, and may hold a lock");
            case Finding.Risen held ->
                FindingText.owner(held) + " holds " + Math.round(held.value()) + " of its connections";
            default -> throw new IllegalArgumentException("holds nothing: " + holder);
        };
        if (suspect.getEvidenceList().stream()
                .noneMatch(each -> each.getSignal().equals(Cause.HOLDER_SIGNAL))) {
            suspect.setDescription(suspect.getDescription() + "; " + text)
                    .addEvidenceBuilder()
                    .setSignal(Cause.HOLDER_SIGNAL)
                    .setText(Phrases.sentence(text));
        }
    }

    private String kind() {
        return switch (reason.mechanism()) {
            case LOST -> Cause.HOST;
            case BLOCKED, FULL_LINK, BAD_LINK -> Cause.NETWORK;
            case LOAD -> Cause.LOAD;
            default -> culprit.is(Entity.Kind.INSTANCE) ? Cause.PROGRAM : Cause.DEPENDENCY;
        };
    }

    private String subject() {
        return switch (reason.mechanism()) {
            case BLOCKED -> "the path to " + blockedPort() + culprit.label();
            case FULL_LINK, BAD_LINK -> Phrases.link(nodes());
            case LOAD -> "load on " + culprit.label();
            default ->
                culprit.is(Entity.Kind.INSTANCE)
                        ? Replicas.label(culprits(), topology)
                        : reason.culprit().getName();
        };
    }

    private String blockedPort() {
        return neighbours.sightings.stream()
                .filter(each -> each.seen().is(Observation.Kind.UNANSWERED, Observation.Kind.REFUSED)
                        && each.callee().equals(Optional.of(reason.culprit())))
                .flatMap(each -> each.seen().pointsAt().stream())
                .filter(endpoint -> endpoint.port() > 0)
                .map(endpoint -> "port " + endpoint.port() + " of ")
                .findFirst()
                .orElse("");
    }

    private List<Entity> culprits() {
        return replicas.stream()
                .filter(each -> each.equals(culprit) || located.failsAlike(neighbours.component(each), reason))
                .toList();
    }

    /** A fault of the network has two ends. */
    private List<String> nodes() {
        List<Component> trail = reason.trail();
        Optional<Component> otherEnd = switch (reason.mechanism()) {
            case FULL_LINK -> reason.proof().callee();
            case BLOCKED, BAD_LINK -> Optional.of(trail.get(Math.max(0, trail.size() - 2)));
            default -> Optional.empty();
        };
        return Stream.concat(
                        culprits().stream().flatMap(each -> topology.hostOf(each).stream()),
                        otherEnd.map(Component::getNode).stream())
                .filter(node -> !node.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /** A platform or a host states a fault in its own words. */
    private String description(String subject) {
        boolean stated = reason.proof() instanceof Finding.Shortage
                || (reason.proof() instanceof Finding.Down down
                        && down.subject().equals(reason.culprit())
                        && (!down.statement().isEmpty()
                                || down.state().getState().matches("restarting|closed|loopback")));
        String condition = stated
                ? line(undated(reason.proof()))
                : CauseText.of(subject, reason.mechanism().label())
                        + FindingText.reason(reason.proof(), reason.culprit())
                                .map(words -> ": " + words)
                                .orElse("");
        return condition
                + reason.trigger()
                        .map(change -> "; " + FindingText.summary(change))
                        .orElse("");
    }

    /** A summary adds the onset. */
    private static Finding undated(Finding finding) {
        return finding instanceof Finding.Down down
                ? new Finding.Down(down.state().toBuilder().clearSinceMillis().build(), down.statement(), down.weight())
                : finding;
    }

    private static String signal(Finding finding) {
        boolean ofHost = finding.subject().equals(Finding.host(finding.subject().getNode()));
        return switch (finding) {
            case Finding.Down down -> ofHost ? "host" : down.statement().isEmpty() ? "program" : "platform";
            case Finding.Shortage _, Finding.FullDisk _ -> ofHost ? "host" : "platform";
            case Finding.Changed _ -> "change";
            case Finding.Logged _ -> "logs";
            case Finding.BadLink _ -> "network";
            case Finding.Probed _ -> "errors";
            case Finding.Risen _, Finding.Locked _ -> "sockets";
            case Finding.OfCall _, Finding.Judged _, Finding.Backlog _ -> "calls";
        };
    }

    private String line(Finding finding) {
        return Escape.line(FindingText.of(finding, located.situation().inquiry().nowMillis()));
    }

    private CauseSuspect.Reasoning reasoning() {
        CauseSuspect.Reasoning.Builder reasoning = CauseSuspect.Reasoning.newBuilder();
        List<Component> trail = reason.trail();
        for (int step = 1; step < Math.min(trail.size(), STEPS_MAX); step++) {
            Optional<Component> callee = Optional.of(trail.get(step));
            Optional<Finding> call = reason.calls().stream()
                    .filter(finding -> finding.callee().equals(callee))
                    .findFirst();
            reasoning
                    .addStepsBuilder()
                    .setRule(call.isPresent() ? "abnormal-call" : "dependency")
                    .setStatement(
                            call.isPresent()
                                    ? "These calls differ from the usual."
                                    : "No healthy calls clear what it depends on.")
                    .setFrom(name(trail.get(step - 1)))
                    .setTo(name(trail.get(step)))
                    .setEvidence(Escape.truncate(call.map(this::line).orElse(""), TEXT_LENGTH_MAX));
        }
        reasoning
                .addStepsBuilder()
                .setRule("reason")
                .setStatement("The trail ends here, with " + reason.mechanism().proof.phrase + ".")
                .setFrom(name(trail.getLast()))
                .setTo(name(reason.culprit()))
                .setEvidence(Escape.truncate(line(reason.proof()), TEXT_LENGTH_MAX));
        if (reason.doubt() != Doubt.NONE) {
            reasoning.addDoubts(CauseText.of(reason.doubt()));
        }
        located.runnerUp()
                .ifPresent(rival -> reasoning
                        .setRunnerUp(CauseText.of(
                                name(rival.culprit()), rival.mechanism().label()))
                        .setLostBecause(
                                rival.doubt() != Doubt.NONE
                                        ? CauseText.of(rival.doubt())
                                        : trail.contains(rival.culprit())
                                                ? "it is on the trail, so it may be an effect"
                                                : "the abnormal calls do not lead there"));
        Stream.concat(trail.stream(), located.reached().stream())
                .flatMap(component -> unseen(component).stream())
                .distinct()
                .limit(LISTED_MAX)
                .forEach(reasoning::addUnseen);
        return reasoning.build();
    }

    private Optional<String> unseen(Component component) {
        if (!neighbours.isProgram(component)) {
            return neighbours
                    .entity(component)
                    .filter(each -> each.is(Entity.Kind.ENDPOINT)
                            && !each.isUnixSocket()
                            && component.getNode().isEmpty())
                    .map(any -> name(component) + " has no daemon on its host");
        }
        return !neighbours.isSampled(component)
                ? Optional.of("there are too few socket samples of " + component.getNode())
                : Optional.of("no log line of " + name(component) + " has been read")
                        .filter(any -> !neighbours.isHeard(component));
    }
}
