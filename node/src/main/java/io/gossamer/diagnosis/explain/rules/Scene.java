package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.explain.Cause;
import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.explain.Complaint;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.text.HostNames;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Mentions;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Product;
import io.gossamer.topology.SiteView;
import io.gossamer.topology.Topology;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The topology as one symptom sees it, with the questions that several rules ask. */
public final class Scene {
    /** An observation that is, or probably is, about an entity. */
    record Sign(Observation seen, List<String> assumptions) {}

    public final Topology topology;
    public final Inquiry inquiry;
    public final Complaint complaint;

    /** The places at which the spans show this symptom's bad requests to begin. */
    public final List<Cause> charged;

    final SiteView site;
    /** On a quiet site, a message recurs only with the next failed request. */
    private final long lastFailureMillis;

    /** The counts of a quiet site or of a flood are coarse, and can date the trouble up to a minute before the first failure. */
    private final long latestOnsetMillis;

    private final Map<Observation, Observation> mentioned = new HashMap<>();

    public Scene(Topology topology, Inquiry inquiry, Complaint complaint, List<Cause> charged) {
        this.topology = topology;
        this.inquiry = inquiry;
        this.complaint = complaint;
        this.charged = charged;
        site = new SiteView(topology, complaint.entity());
        lastFailureMillis = failing()
                .filter(each -> complaint.kind().equals("errors"))
                .mapToLong(Observation::lastMillis)
                .max()
                .orElse(inquiry.nowMillis());
        Stream<Observation> failed = complaint.entity().is(Entity.Kind.INSTANCE)
                ? topology.resolve(complaint.entity()).stream()
                        .flatMap(site::about)
                        .filter(seen -> seen.isMessage() || seen.is(Kind.QUEUED))
                : topology.reach(complaint.entity()).stream()
                        .filter(entity -> inquiry.earliestMillis() < inquiry.onsetMillis()
                                && complaint.kind().equals("errors"))
                        .flatMap(entity -> all(entity, Kind.SERVER_ERRORS));
        long firstFailureMillis =
                failed.mapToLong(Observation::onsetMillis).min().orElse(0);
        latestOnsetMillis = Math.max(
                inquiry.onsetMillis(),
                Math.min(firstFailureMillis, inquiry.onsetMillis() + CauseThresholds.TRIGGER_NANOS / 1_000_000));
    }

    public Stream<Observation> all(Entity entity, Kind kind) {
        return site.about(entity).filter(each -> each.kind() == kind);
    }

    public boolean has(Entity entity, Kind kind) {
        return all(entity, kind).findAny().isPresent();
    }

    /** The observations that are new and still go on. Connections without a known holder, and logs without a known writer, may be the entity's too. */
    Stream<Sign> signs(Entity entity, Kind... kinds) {
        Stream<Observation> connections = site.withoutOtherCalls(
                        entity, topology.about(Entity.host(entity.node())).stream())
                .filter(each -> entity.is(Entity.Kind.INSTANCE) && each.is(kinds) && mayHold(entity, each));
        return Stream.of(
                        site.about(entity).map(each -> new Sign(each, List.of())),
                        connections.map(each -> new Sign(
                                each, List.of("connections without a known holder are those of " + entity.label()))),
                        unclaimed(entity)
                                .filter(each -> each.isMessage() && !hasLikelierAuthor(each, entity))
                                .map(each -> new Sign(
                                        each,
                                        List.of(entity.label() + " writes the log of "
                                                + each.entity().label()))))
                .flatMap(signs -> signs)
                .filter(sign -> sign.seen().is(kinds) && isNew(sign.seen()) && goesOn(sign.seen()))
                .map(sign -> new Sign(withMention(sign.seen(), entity), sign.assumptions()));
    }

    private Observation withMention(Observation seen, Entity author) {
        return isOfUnnamedCall(seen)
                ? mentioned.computeIfAbsent(
                        seen,
                        first -> Mentions.in(seen.quotation(), author, topology)
                                .map(seen::pointingAt)
                                .orElse(seen))
                : seen;
    }

    /** Whether a message says that a call went wrong, but not to which server. */
    boolean isOfUnnamedCall(Observation seen) {
        return seen.isMessage() && seen.pointsAt().isEmpty() && isOfCall(seen);
    }

    private boolean isOfCall(Observation message) {
        return topology.resolve(message.entity()).stream()
                .flatMap(author -> all(author, Kind.CALL_FAILS))
                .anyMatch(call -> call.quotation().equals(message.quotation()));
    }

    /** An address in an ordinary error may be a client's. It is a server's if something listens there, or if the author's host has called it. */
    private boolean isBystander(Entity named, Observation seen) {
        return seen.is(Kind.ERROR, Kind.LIMIT)
                && named.is(Entity.Kind.ENDPOINT)
                && HostNames.isAddress(named.name())
                && named.product().isEmpty()
                && !isOfCall(seen)
                && Stream.concat(
                                Stream.of(Entity.host(seen.entity().node())),
                                topology.instancesOn(seen.entity().node()).stream())
                        .noneMatch(caller -> topology.calledBy(caller).contains(named));
    }

    private boolean mayHold(Entity entity, Observation connections) {
        return connections.pointsAt().stream()
                .flatMap(other -> topology.resolve(other).stream())
                .anyMatch(callee -> !callee.equals(entity)
                        && !topology.isCalledOnlyByOthers(callee, entity)
                        && (Topology.mayCall(entity, callee)
                                || (runsOnHost(entity)
                                        && (callee.is(Entity.Kind.ENDPOINT) || connections.is(Kind.LOOKS_UP)))));
    }

    /** A log without a known writer is not that of a program which has its own, if another application on the host has none. */
    private boolean hasLikelierAuthor(Observation message, Entity entity) {
        return has(entity, Kind.LOGS)
                && topology.instancesOn(message.entity().node()).stream()
                        .anyMatch(other -> runsOnHost(other)
                                && !has(other, Kind.LOGS)
                                && (Product.isRuntime(other.name())
                                        || !topology.servicesOf(other).isEmpty()));
    }

    private Stream<Observation> unclaimed(Entity entity) {
        return runsOnHost(entity) ? topology.unclaimedOn(entity.node()).stream() : Stream.empty();
    }

    Stream<Pointer> pointers(Entity caller, Kind... kinds) {
        return signs(caller, kinds)
                .flatMap(sign -> callees(caller, sign.seen()).stream()
                        .map(callee -> new Pointer(sign.seen(), callee, sign.assumptions())));
    }

    /** What an observation of the caller points at. A store that names a product speaks of itself, and a proxy logs the failures that are its own. */
    List<Entity> callees(Entity caller, Observation seen) {
        List<Entity> named = seen
                .pointsAt()
                .filter(other -> caller.role() != Product.Role.STORE || !other.is(Entity.Kind.PRODUCT))
                .stream()
                .flatMap(other -> topology.resolve(caller, other).stream())
                .filter(callee ->
                        !callee.equals(caller) && !callee.is(Entity.Kind.PRODUCT) && !isBystander(callee, seen))
                .toList();
        if (named.isEmpty()
                && seen.is(Kind.FAILING)
                && caller.role() == Product.Role.PROXY
                && site.otherSites(caller).isEmpty()) {
            List<Entity> behind = site.calledBy(caller).stream()
                    .filter(callee -> runsCode(callee) && !Outage.runsElsewhere(callee, this))
                    .filter(callee -> outage(callee).stream().allMatch(gone -> isNew(gone.proof())))
                    .toList();
            return behind.stream().map(Entity::name).distinct().count() == 1 ? behind : named;
        }
        return named;
    }

    /** A container has its own log and its own sockets, so those without an owner are not its. */
    private boolean runsOnHost(Entity entity) {
        return runsCode(entity) && !topology.isContainer(entity);
    }

    static boolean runsCode(Entity entity) {
        return entity.is(Entity.Kind.INSTANCE)
                && (entity.role() == Product.Role.APPLICATION || entity.role() == Product.Role.WEB_SERVER);
    }

    /** That its host is lost or its process does not run, since whenever. */
    Optional<Fault> outage(Entity entity) {
        return topology.hostOf(entity)
                .flatMap(host -> state(Entity.host(host), Kind.LOST, Mechanism.LOST))
                .or(() -> state(entity, Kind.CRASHED, Mechanism.CRASHED))
                .or(() -> state(entity, Kind.HALTED, Mechanism.HALTED))
                // A caller that stops does not make its calls fail.
                .or(() -> state(entity, Kind.STOPPED, Mechanism.STOPPED).filter(stop -> !site.onlyMeasures(entity)))
                .or(() -> state(entity, Kind.FROZEN, Mechanism.FROZEN));
    }

    private Optional<Fault> state(Entity entity, Kind kind, Mechanism mechanism) {
        return all(entity, kind).findFirst().map(proof -> Fault.of(entity, mechanism, proof));
    }

    /** Its latest change before the onset, however old. A changed file that its new errors name is its own, wherever that lies. */
    public Optional<Observation> lastChange(Entity entity) {
        Stream<Observation> ofFiles = Stream.concat(
                        topology.unclaimedOn(entity.node()).stream(),
                        topology.about(Entity.host(entity.node())).stream())
                .filter(each -> each.is(Kind.CHANGED) && isNamedBy(entity, each));
        Stream<Observation> likely = unclaimed(entity)
                .filter(each ->
                        each.is(Kind.CHANGED) && each.entity().role() == Product.Role.APPLICATION && isNew(each));
        return Stream.of(all(entity, Kind.CHANGED), ofFiles, likely)
                .flatMap(changes -> changes)
                .filter(this::precedes)
                .max(Comparator.comparing((Observation change) -> isNamedBy(entity, change))
                        .thenComparingLong(Observation::onsetMillis));
    }

    /** Whether the change is of a file that the messages of an entity name. */
    public boolean isNamedBy(Entity author, Observation change) {
        return change.pointsAt().stream()
                .anyMatch(file -> site.about(author)
                        .anyMatch(said -> said.isMessage() && said.quotation().contains(file.name())));
    }

    /** Its latest change just before the onset. */
    public Optional<Observation> trigger(Entity entity) {
        return lastChange(entity).filter(this::isNew);
    }

    public boolean isTrigger(Observation observation) {
        return isNew(observation) && precedes(observation);
    }

    public boolean precedes(Observation observation) {
        return observation.onsetMillis() <= latestOnsetMillis + CauseThresholds.SLACK_NANOS / 1_000_000;
    }

    /** Whether it began with the trouble, and not in the healthy time. */
    public boolean isNew(Observation observation) {
        return observation.onsetMillis() >= inquiry.earliestMillis() - CauseThresholds.TRIGGER_NANOS / 1_000_000;
    }

    /** Whether it is young enough to have had a delayed effect. */
    public boolean isRecent(Observation observation) {
        return inquiry.onsetMillis() - observation.onsetMillis() <= CauseThresholds.CHANGE_NANOS / 1_000_000;
    }

    /** Whether it came so shortly before the trouble that it is worth naming beside another reason. */
    public boolean isShortlyBefore(Observation observation) {
        return inquiry.onsetMillis() - observation.onsetMillis() <= CauseThresholds.RECENT_RELEASE_NANOS / 1_000_000;
    }

    /** A message must recur at its own pace. Servers say only once that all their workers are busy. */
    private boolean goesOn(Observation seen) {
        long lastedMillis = seen.lastMillis() - seen.onsetMillis();
        return !seen.isMessage()
                || seen.is(Kind.SATURATED)
                || (seen.value() >= CauseThresholds.CHARGES_MIN
                        && lastedMillis >= CauseThresholds.SPREAD_NANOS_MIN / 1_000_000
                        && lastFailureMillis - seen.lastMillis()
                                <= Math.max(CauseThresholds.QUIET_MILLIS, 3 * lastedMillis / seen.value()));
    }

    /** The number of failed requests that the symptom's access logs show. */
    double failures() {
        return failing().mapToDouble(Observation::value).sum();
    }

    private Stream<Observation> failing() {
        return topology.resolve(complaint.entity()).stream()
                .flatMap(entity -> all(entity, Kind.FAILING))
                .distinct();
    }

    public boolean isSampled(Entity entity) {
        return has(Entity.host(entity.node()), Kind.SAMPLED);
    }
}
