package io.gossamer.diagnosis.explain;

import io.gossamer.diagnosis.explain.rules.Fault;
import io.gossamer.diagnosis.explain.rules.Scene;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.text.Durations;
import io.gossamer.topology.ClientNames;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says who holds what a server's other clients need: a lock, or most of its connections. */
final class Holders {
    private static final Pattern LOCK_TIMEOUT = Pattern.compile("(?i)\\block (wait )?timeout");

    /** An exporter's queries wait like any other, but hold nothing. The kernel cuts a program's name to 15 characters. */
    private static final Pattern EXPORTER = Pattern.compile("^prometheus-|\\w[-_]export(er?)?$");

    private Holders() {}

    /** @param names gives an entity's name for people */
    static Optional<Clause> of(Fault fault, Scene scene, Function<Entity, String> names) {
        return ofLock(fault.culprit(), scene)
                .filter(lock ->
                        fault.mechanism().isWaiting() || fault.is(Mechanism.ERROR, Mechanism.LIMIT, Mechanism.CROWDED))
                .or(() -> ofConnections(fault, scene, names));
    }

    /** The server's own word comes first. The calls show only an open transaction, which need not hold a lock. */
    static Optional<Clause> ofLock(Entity server, Scene scene) {
        return scene.all(server, Kind.LOCKED)
                .findFirst()
                .map(lock -> new Clause(
                        lock,
                        ClientNames.of(server, lock.pointsAt().orElseThrow(), scene.topology)
                                + " likely holds the lock (" + lock.quotation() + " for at least " + age(lock) + ")"))
                .or(() -> scene.topology.pointingAt(server, Kind.IN_TRANSACTION).stream()
                        .filter(open -> scene.isRecent(open) && scene.precedes(open) && isLocked(server, scene))
                        .max(Comparator.comparingLong(open -> open.lastMillis() - open.onsetMillis()))
                        .map(open -> new Clause(
                                open,
                                (open.entity().is(Entity.Kind.HOST) ? "a client on " : "")
                                        + open.entity().label() + " has had a transaction open for " + age(open)
                                        + ", and may hold a lock")));
    }

    /** Whether its clients wait, or give up waiting for a lock. */
    private static boolean isLocked(Entity server, Scene scene) {
        return !scene.has(server, Kind.FROZEN)
                && Stream.of(Kind.WAITS, Kind.TURNED_AWAY)
                        .flatMap(kind -> scene.topology.pointingAt(server, kind).stream())
                        .anyMatch(seen -> seen.is(Kind.WAITS)
                                || LOCK_TIMEOUT.matcher(seen.quotation()).find());
    }

    private static String age(Observation seen) {
        return Durations.format(Duration.ofSeconds((seen.lastMillis() - seen.onsetMillis()) / 1000));
    }

    static String candidates(Observation holds, Scene scene, Function<Entity, String> names) {
        String alike = ClientNames.holders(holds, scene.topology);
        return alike.isEmpty() ? names.apply(holds.entity()) : alike;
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
                        candidates(most, scene, names) + " holds " + Math.round(most.value()) + " of its "
                                + Math.round(Math.max(total, most.value())) + " connections"))
                .or(() -> suspects.stream()
                        .filter(each ->
                                !full && !EXPORTER.matcher(each.entity().name()).find())
                        .filter(each -> startMillis(each.entity(), scene) > 0)
                        .max(Comparator.comparingLong(each -> startMillis(each.entity(), scene)))
                        .map(each -> new Clause(each, names.apply(each.entity()) + " had just connected")));
    }

    /** 0 unless it started just before the trouble. */
    private static long startMillis(Entity client, Scene scene) {
        return scene.all(client, Kind.STARTED)
                .filter(scene::isTrigger)
                .mapToLong(Observation::onsetMillis)
                .max()
                .orElse(0);
    }
}
