package io.gossamer.diagnosis.explain;

import io.gossamer.diagnosis.explain.rules.Fault;
import io.gossamer.diagnosis.explain.rules.Mechanism;
import io.gossamer.diagnosis.explain.rules.Scene;
import io.gossamer.text.Durations;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Topology;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Says who holds what a server's other clients need: a lock, or most of its connections. */
final class Holders {
    private Holders() {}

    /** @param names gives an entity's name for people */
    static Optional<Clause> of(Fault fault, Scene scene, Function<Entity, String> names) {
        return ofLock(fault.culprit(), scene)
                .filter(lock ->
                        fault.mechanism().isWaiting() || fault.is(Mechanism.ERROR, Mechanism.LIMIT, Mechanism.CROWDED))
                .or(() -> ofConnections(fault, scene, names));
    }

    static Optional<Clause> ofLock(Entity server, Scene scene) {
        return scene.all(server, Kind.LOCKED)
                .findFirst()
                .map(lock -> new Clause(
                        lock,
                        client(server, lock.pointsAt().orElseThrow(), scene.topology) + " likely holds the lock ("
                                + lock.quotation() + " for at least "
                                + Durations.format(Duration.ofSeconds((lock.lastMillis() - lock.onsetMillis()) / 1000))
                                + ")"));
    }

    /** The program that owns the port, the container that has the address, or the server's only caller on that host. */
    private static String client(Entity server, Entity end, Topology topology) {
        Optional<Entity> container = topology.containerAt(end.name());
        Optional<String> host = topology.hostOf(end);
        if (container.isPresent() || host.isEmpty()) {
            return container.map(Entity::label).orElse("a client at " + end.name());
        }
        List<Entity> owners = topology.pointingAt(server, Kind.CONNECTS_FROM).stream()
                .filter(seen -> seen.entity().node().equals(host.get()) && Math.round(seen.value()) == end.port())
                .map(Observation::entity)
                .toList();
        return owners.size() == 1 ? owners.get(0).label() : "a client on " + host.get();
    }

    /** Who holds most of a full server's connections, or who has just come to one that stopped answering. */
    private static Optional<Clause> ofConnections(Fault fault, Scene scene, Function<Entity, String> names) {
        boolean full = fault.is(Mechanism.LIMIT, Mechanism.CROWDED);
        double total = scene.all(fault.culprit(), Kind.CONNECTED)
                .mapToDouble(Observation::value)
                .sum();
        List<Observation> suspects = scene.topology.pointingAt(fault.culprit(), Kind.HOLDS).stream()
                .filter(each ->
                        full || (fault.mechanism().isWaiting() && !fault.path().contains(each.entity())))
                .toList();
        return suspects.stream()
                .max(Comparator.comparingDouble(Observation::value))
                .filter(most ->
                        2 * most.value() > total && total > 0 && (full || most.value() >= CauseThresholds.CROWD_MIN))
                .map(most -> new Clause(
                        most,
                        names.apply(most.entity()) + " holds " + Math.round(most.value()) + " of its "
                                + Math.round(Math.max(total, most.value())) + " connections"))
                .or(() -> suspects.stream()
                        .filter(each ->
                                !full && scene.all(each.entity(), Kind.STARTED).anyMatch(scene::isTrigger))
                        .findFirst()
                        .map(each -> new Clause(each, names.apply(each.entity()) + " had just connected")));
    }
}
