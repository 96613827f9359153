package io.gossamer.diagnosis.explain;

import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Product;
import io.gossamer.topology.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** From a symptom, follows what points onward, and stops at the deepest entity whose trouble nothing else explains. */
final class FaultSearch {
    private static final Comparator<Fault> BEST = Comparator.comparingInt(Fault::weight)
            .thenComparingInt(fault -> fault.path().size())
            .thenComparingDouble(fault -> fault.proof().value());

    private final Topology topology;
    private final Inquiry inquiry;

    /** Empty also while an entity is being explained, which ends a cycle of calls. */
    private final Map<Entity, Optional<Fault>> explained = new HashMap<>();

    private SiteView view;

    FaultSearch(Topology topology, Inquiry inquiry) {
        view = new SiteView(topology, Entity.NONE);
        this.topology = topology;
        this.inquiry = inquiry;
    }

    /** The other methods then answer as this symptom sees the topology. */
    Optional<Fault> from(Entity symptom) {
        view = new SiteView(topology, symptom);
        explained.clear();
        return topology.resolve(symptom).stream()
                .flatMap(entity -> explain(entity, 0).stream())
                .max(BEST)
                .map(new Circumstances(topology, this)::apply);
    }

    private Optional<Fault> explain(Entity entity, int depth) {
        Optional<Fault> known =
                depth > CauseThresholds.DEPTH_MAX ? Optional.empty() : explained.putIfAbsent(entity, Optional.empty());
        if (known != null) {
            return known;
        }
        Optional<Fault> found = outage(entity)
                .filter(fault -> isRecent(fault.proof()))
                .or(() -> candidates(entity, depth).stream().max(BEST));
        explained.put(entity, found);
        return found;
    }

    Optional<Fault> outage(Entity entity) {
        return topology.hostOf(entity)
                .map(Entity::host)
                .flatMap(host -> state(host, Kind.LOST, Mechanism.LOST))
                .map(lost -> lost.behind(entity))
                .or(() -> state(entity, Kind.CRASHED, Mechanism.CRASHED))
                .or(() -> state(entity, Kind.STOPPED, Mechanism.STOPPED))
                .or(() -> state(entity, Kind.FROZEN, Mechanism.FROZEN));
    }

    private Optional<Fault> state(Entity entity, Kind kind, Mechanism mechanism) {
        return all(entity, kind).findFirst().map(proof -> Fault.of(entity, mechanism, proof));
    }

    private List<Fault> candidates(Entity entity, int depth) {
        List<Fault> found = new ArrayList<>();
        view.about(entity)
                .forEach(observation -> read(entity, observation, depth).forEach(found::add));
        likelyOwn(entity).forEach(observation -> read(entity, observation, depth)
                .map(fault -> fault.weighing(fault.weight() - CauseThresholds.DOUBT_PENALTY))
                .forEach(found::add));
        crowding(entity).ifPresent(holder -> found.add(Fault.of(entity, Mechanism.CROWDED, holder)));
        boolean relays = entity.is(Entity.Kind.TARGET)
                || !topology.possibleOwners(entity).isEmpty()
                || entity.role() == Product.Role.PROXY
                || entity.role() == Product.Role.WEB_SERVER;
        for (Entity callee : view.calledBy(entity)) {
            boolean coincidence =
                    !relays || (callee.role() == Product.Role.STORE && entity.role() == Product.Role.WEB_SERVER);
            explain(callee, depth + 1)
                    .map(fault -> orChanged(entity, fault)
                            .behind(entity)
                            .weighing(fault.weight() - (coincidence ? CauseThresholds.COINCIDENCE_PENALTY : 0)))
                    .ifPresent(found::add);
        }
        change(entity)
                .or(() -> restart(entity))
                .ifPresent(change -> found.add(Fault.of(entity, Mechanism.CHANGED, change)
                        .weighing(Mechanism.CHANGED.weight
                                - (change.is(Kind.CHANGED)
                                                && topology.about(entity).contains(change)
                                        ? 0
                                        : 1)
                                - (found.stream()
                                                .anyMatch(fault -> fault.weight() >= CauseThresholds.CONFIDENT_WEIGHT
                                                        && fault.mechanism() != Mechanism.CHANGED)
                                        ? CauseThresholds.DOUBT_PENALTY
                                        : 0))));
        return found;
    }

    /** A deploy often leaves no other trace. The failures must begin with the restart, and outlast those that it causes itself. */
    private Optional<Observation> restart(Entity entity) {
        return all(entity, Kind.STARTED)
                .filter(start -> isTrigger(start)
                        && !topology.isTraced(entity)
                        && isSampled(entity)
                        && inquiry.onsetMillis() - start.onsetMillis() <= CauseThresholds.SLACK_NANOS / 1_000_000
                        && inquiry.nowMillis() - start.onsetMillis() > CauseThresholds.QUIET_MILLIS)
                .findFirst();
    }

    /** A server that is out of connections does not always say so. An application's own pool also grows as an effect, so only jobs count. */
    private Optional<Observation> crowding(Entity store) {
        if (store.role() != Product.Role.STORE) {
            return Optional.empty();
        }
        double total =
                all(store, Kind.CONNECTED).mapToDouble(Observation::value).sum();
        return topology.pointingAt(store, Kind.HOLDS).stream()
                .filter(holder -> total > 0
                        && holder.value()
                                >= Math.max(CauseThresholds.CROWDING_CONNECTIONS_MIN, CauseThresholds.MOST * total)
                        && topology.listenedOn(holder.entity()).isEmpty())
                .findFirst();
    }

    /** The connections of its host that have no known holder, and the logs that have no known writer. */
    private List<Observation> likelyOwn(Entity entity) {
        if (!entity.is(Entity.Kind.INSTANCE)) {
            return List.of();
        }
        Stream<Observation> connections = topology.about(Entity.host(entity.node())).stream()
                .filter(each -> each.pointsAt().stream()
                        .flatMap(other -> topology.resolve(other).stream())
                        .anyMatch(callee -> !callee.equals(entity)
                                && (Topology.mayCall(entity, callee)
                                        || (runsCode(entity)
                                                && (callee.is(Entity.Kind.ENDPOINT) || each.is(Kind.LOOKS_UP))))));
        return Stream.concat(connections, unclaimed(entity).filter(Observation::isMessage))
                .toList();
    }

    private static boolean runsCode(Entity entity) {
        return entity.is(Entity.Kind.INSTANCE)
                && (entity.role() == Product.Role.APPLICATION || entity.role() == Product.Role.WEB_SERVER);
    }

    private Stream<Observation> unclaimed(Entity entity) {
        return runsCode(entity)
                ? topology.unclaimedOn(entity.node()).stream()
                        .filter(each -> !each.is(Kind.CHANGED) || each.entity().role() == Product.Role.APPLICATION)
                : Stream.empty();
    }

    private Stream<Fault> read(Entity entity, Observation observation, int depth) {
        if (!isRecent(observation)
                || (observation.isMessage() && !observation.is(Kind.SATURATED) && !recurs(observation))) {
            return Stream.empty();
        }
        if (observation.is(Kind.UNRESOLVED)) {
            return Stream.of(Fault.of(observation.pointsAt().orElse(entity), Mechanism.UNRESOLVED, observation)
                    .behind(entity));
        }
        if (observation.is(Kind.BACKED_UP)) {
            // Slow clients on the internet back up too, so the other end must be a host of the mesh.
            return observation
                    .pointsAt()
                    .flatMap(topology::hostOf)
                    .filter(peer -> !peer.equals(entity.node()))
                    .map(peer -> Fault.of(entity, Mechanism.FULL_LINK, observation))
                    .stream();
        }
        List<Entity> callees = observation
                .pointsAt()
                .filter(other -> entity.role() != Product.Role.STORE || !other.is(Entity.Kind.PRODUCT))
                .stream()
                .flatMap(other -> topology.resolve(entity, other).stream())
                .filter(callee -> !callee.equals(entity) && !callee.is(Entity.Kind.PRODUCT))
                .toList();
        if (observation.is(Kind.FAILING) && callees.isEmpty() && entity.role() == Product.Role.PROXY) {
            // A proxy logs its own failures, so it has only passed these on.
            List<Entity> behind =
                    view.calledBy(entity).stream().filter(FaultSearch::runsCode).toList();
            callees = behind.size() == 1 && view.otherSites(entity).isEmpty() ? behind : callees;
        }
        return callees.isEmpty() || observation.is(Kind.WARNING, Kind.DOUBTFUL, Kind.SATURATED)
                ? own(entity, observation).stream()
                : callees.stream()
                        .flatMap(callee -> follow(entity, observation, callee, depth).stream())
                        .map(fault -> fault.behind(entity).shownBy(observation).weighing(fault.weight() + 1));
    }

    private static Optional<Fault> own(Entity entity, Observation observation) {
        Optional<Mechanism> mechanism =
                switch (observation.kind()) {
                    case LIMIT, SHORTAGE -> Optional.of(Mechanism.LIMIT);
                    case ERROR, REFUSED, CERTIFICATE -> Optional.of(Mechanism.ERROR);
                    case SATURATED, QUEUED, TIMEOUT -> Optional.of(Mechanism.SATURATED);
                    case CLOSED -> Optional.of(Mechanism.CLOSED).filter(closed -> entity.role() == Product.Role.STORE);
                    case BUSY -> Optional.of(Mechanism.BUSY);
                    case WARNING, DOUBTFUL -> Optional.of(Mechanism.WARNING);
                    case FAILING -> Optional.of(Mechanism.FAILING);
                    default -> Optional.empty();
                };
        return mechanism.map(each ->
                Fault.of(entity, each, observation).weighing(each.weight + (observation.is(Kind.DOUBTFUL) ? 1 : 0)));
    }

    private Optional<Fault> follow(Entity caller, Observation pointer, Entity callee, int depth) {
        if (pointer.is(Kind.HOLDS, Kind.CONNECTED, Kind.CLOSED)) {
            return Optional.empty();
        }
        Optional<Fault> deeper = outage(callee).or(() -> explain(callee, depth + 1));
        if (deeper.filter(fault -> fault.mechanism().isHard()).isPresent()) {
            return deeper;
        }
        Optional<Fault> link = badLink(caller, callee)
                .filter(bad -> pointer.is(Kind.WAITS, Kind.TIMEOUT, Kind.UNANSWERED)
                        && deeper.filter(fault -> fault.weight() >= Mechanism.NO_ANSWER.weight)
                                .isEmpty());
        // A probe that times out at a proxy says nothing of what lies behind that.
        boolean blind = caller.is(Entity.Kind.TARGET)
                && pointer.is(Kind.TIMEOUT)
                && !(runsCode(callee) && !topology.isTraced(callee) && callee.role() == Product.Role.APPLICATION)
                && deeper.filter(fault -> fault.mechanism().isWaiting()).isEmpty();
        if (link.isPresent() || blind) {
            return link;
        }
        return switch (pointer.kind()) {
            case LOOKS_UP -> Optional.of(Fault.of(callee, Mechanism.UNRESOLVED, pointer));
            case WAITS, TIMEOUT -> Optional.of(waitedFor(callee, pointer, deeper, Mechanism.NO_ANSWER.weight));
            case KEEPS_OPEN ->
                all(caller, Kind.BUSY).findAny().isPresent() || !isHeldUp(caller, pointer)
                        ? Optional.empty()
                        : Optional.of(waitedFor(
                                callee, pointer, deeper, Mechanism.NO_ANSWER.weight - CauseThresholds.DOUBT_PENALTY));
            case UNANSWERED, REFUSED ->
                Optional.of(
                        all(callee, Kind.QUEUE_FULL).findAny().isPresent()
                                ? waitedFor(callee, pointer, deeper, Mechanism.NO_ANSWER.weight)
                                : notReached(caller, pointer, callee));
            case CERTIFICATE -> Optional.of(Fault.of(callee, Mechanism.CERTIFICATE, pointer));
            default ->
                own(callee, pointer)
                        .map(reported -> deeper.filter(fault ->
                                        fault.weight() >= reported.weight() - CauseThresholds.COINCIDENCE_PENALTY
                                                && fault.mechanism() != Mechanism.CHANGED)
                                .map(fault -> fault.weighing(Math.max(fault.weight(), reported.weight())))
                                .orElse(reported))
                        .map(fault -> orChanged(caller, fault));
        };
    }

    private Optional<Fault> badLink(Entity caller, Entity callee) {
        return topology
                .hostOf(callee)
                .filter(host -> !host.equals(caller.node()) && !caller.node().isEmpty())
                .stream()
                .flatMap(host ->
                        Stream.of(Entity.link(caller.node(), host), Entity.host(host), Entity.host(caller.node())))
                .flatMap(part -> all(part, Kind.DEGRADED))
                .filter(this::isRecent)
                .findFirst()
                .map(proof -> Fault.of(callee, Mechanism.BAD_LINK, proof.pointingAt(Entity.host(caller.node()))));
    }

    /** An open connection may as well be idle, so its holder must be keeping its own clients waiting. */
    private boolean isHeldUp(Entity caller, Observation open) {
        return open.pointsAt().filter(Entity::isUnixSocket).isPresent()
                || (caller.role() != Product.Role.PROXY
                        && (all(caller, Kind.QUEUED).findAny().isPresent()
                                || Stream.of(Kind.WAITS, Kind.KEEPS_OPEN)
                                        .anyMatch(kind -> !topology.pointingAt(caller, kind)
                                                .isEmpty())));
    }

    /** The wait confirms whatever holds the callee up. If nothing does, the callee itself does not answer. */
    private Fault waitedFor(Entity callee, Observation pointer, Optional<Fault> deeper, int weight) {
        Fault fault = deeper.filter(
                        each -> each.weight() >= Mechanism.SATURATED.weight && each.mechanism() != Mechanism.CHANGED)
                .orElseGet(() -> Fault.of(callee, Mechanism.NO_ANSWER, pointer).weighing(weight));
        boolean mayWaitItself = fault.mechanism().isWaiting()
                && fault.culprit().is(Entity.Kind.INSTANCE)
                && (!isSampled(fault.culprit()) || waitsForUnsampled(fault.culprit()));
        return fault.weighing(mayWaitItself ? Mechanism.WARNING.weight : Math.max(fault.weight(), weight));
    }

    /** A host takes its quick samples only once it is asked, so the next analysis will know more. */
    private boolean waitsForUnsampled(Entity caller) {
        return Stream.concat(view.about(caller), likelyOwn(caller).stream())
                .filter(each -> each.is(Kind.WAITS))
                .flatMap(each -> each.pointsAt().stream())
                .flatMap(other -> topology.resolve(caller, other).stream())
                .anyMatch(callee -> callee.is(Entity.Kind.INSTANCE) && !isSampled(callee));
    }

    /** Tells a blocked path from a server that has moved or restarted, and from a caller that has the wrong address. */
    private Fault notReached(Entity caller, Observation pointer, Entity callee) {
        Entity endpoint = pointer.pointsAt().orElseThrow();
        if (!callee.is(Entity.Kind.INSTANCE)) {
            boolean nothingListens = pointer.is(Kind.REFUSED)
                    && topology.hostOf(callee).filter(topology::hasListeners).isPresent();
            return (nothingListens || change(caller).isPresent()) && !caller.is(Entity.Kind.TARGET)
                    ? Fault.of(callee, Mechanism.MISDIRECTED, pointer).blaming(caller)
                    : Fault.of(callee, Mechanism.UNREACHABLE, pointer);
        }
        return all(callee, Kind.CLOSED)
                .filter(closed -> isRecent(closed)
                        && (endpoint.is(Entity.Kind.PRODUCT)
                                || Topology.accepts(closed.pointsAt().orElseThrow(), endpoint)))
                .findFirst()
                .map(closed -> Fault.of(callee, Mechanism.CLOSED, closed))
                .or(() -> all(callee, Kind.STARTED)
                        .filter(start -> start.onsetMillis() >= pointer.onsetMillis() - CauseThresholds.QUIET_MILLIS)
                        .findFirst()
                        .map(start -> Fault.of(callee, Mechanism.RESTARTED, start)))
                .orElseGet(() -> {
                    Fault fault = endpoint.port() == 0
                            ? orChanged(caller, Fault.of(callee, Mechanism.ERROR, pointer))
                            : Fault.of(callee, Mechanism.BLOCKED, pointer);
                    // An older sample may show a server that has stopped since.
                    return isSampled(callee) ? fault : fault.weighing(Mechanism.WARNING.weight);
                });
    }

    /** A store that rejects what a changed application asks is not guilty, unless it has changed too. */
    private Fault orChanged(Entity caller, Fault fault) {
        boolean rejected =
                fault.mechanism() == Mechanism.ERROR && fault.culprit().role() == Product.Role.STORE;
        return rejected
                        && runsCode(caller)
                        && change(caller).isPresent()
                        && change(fault.culprit()).isEmpty()
                ? fault.blaming(caller)
                : fault;
    }

    /** The latest change of an entity just before the onset. */
    Optional<Observation> change(Entity entity) {
        return Stream.concat(all(entity, Kind.CHANGED), unclaimed(entity))
                .filter(each -> each.is(Kind.CHANGED) && isTrigger(each))
                .max(Comparator.comparingLong(Observation::onsetMillis));
    }

    boolean isTrigger(Observation observation) {
        return isRecent(observation)
                && observation.onsetMillis() <= inquiry.onsetMillis() + CauseThresholds.SLACK_NANOS / 1_000_000;
    }

    boolean isRecent(Observation observation) {
        return observation.onsetMillis() >= inquiry.onsetMillis() - CauseThresholds.TRIGGER_NANOS / 1_000_000;
    }

    private boolean recurs(Observation message) {
        double gapMillis = (message.lastMillis() - message.onsetMillis()) / message.value();
        return message.value() >= CauseThresholds.CHARGES_MIN
                && message.lastMillis() - message.onsetMillis() >= CauseThresholds.SPREAD_NANOS_MIN / 1_000_000
                && inquiry.nowMillis() - message.lastMillis() <= Math.max(CauseThresholds.QUIET_MILLIS, 3 * gapMillis);
    }

    Stream<Observation> all(Entity entity, Kind kind) {
        return view.about(entity).filter(each -> each.kind() == kind);
    }

    boolean isSampled(Entity entity) {
        return all(Entity.host(entity.node()), Kind.SAMPLED).findAny().isPresent();
    }
}
