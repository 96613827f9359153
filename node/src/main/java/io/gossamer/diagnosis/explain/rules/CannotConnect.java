package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.text.ErrorMeaning;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Topology;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells a blocked path from a server that has moved or restarted, and from a caller that has the wrong address. */
final class CannotConnect implements EntityRule {
    @Override
    public String statement() {
        return "Connections that do not open show a fault of the server, the path or the address.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        return scene.pointers(entity, Kind.UNANSWERED, Kind.REFUSED, Kind.CERTIFICATE)
                .map(pointer -> {
                    if (pointer.seen().is(Kind.CERTIFICATE)) {
                        return pointer.to(pointer.fault(Mechanism.CERTIFICATE));
                    }
                    if (scene.has(pointer.callee(), Kind.QUEUE_FULL)
                            || (pointer.seen().is(Kind.UNANSWERED) && scene.has(pointer.callee(), Kind.SATURATED))) {
                        return WaitsFor.lead(pointer);
                    }
                    Fault shown = pointer.callee().is(Entity.Kind.INSTANCE)
                            ? atServer(entity, pointer, scene)
                            : atAddress(entity, pointer, scene);
                    return pointer.to(
                            shown, deeper -> shown.is(Mechanism.RESTARTED) && failsSince(deeper, shown.proof()));
                });
    }

    /** A server that takes connections again may have come back broken. */
    private static boolean failsSince(Fault fault, Observation start) {
        return fault.is(Mechanism.ERROR, Mechanism.LIMIT)
                && fault.convinces()
                && fault.proof().onsetMillis() > start.onsetMillis()
                && !ErrorMeaning.isAny(fault.proof().quotation(), ErrorMeaning.DISCONNECTED);
    }

    /** A proxy such as nginx looks a name up once, and a new container may have another address. */
    private static Optional<Fault> stale(Entity caller, Entity server, Entity endpoint, Scene scene) {
        return scene.all(server, Kind.MOVED)
                .filter(moved -> caller.is(Entity.Kind.INSTANCE)
                        && moved.pointsAt().map(Entity::label).equals(Optional.of(endpoint.label())))
                .findFirst()
                .map(moved -> Fault.of(server, Mechanism.MISDIRECTED, moved).blaming(caller));
    }

    /** A workload's name leads to it whatever the port is. */
    private static boolean isWrongPort(Entity endpoint, Entity server, Scene scene) {
        List<Integer> ports = scene.topology.listenedOn(server).stream()
                .map(Entity::port)
                .filter(port -> port > 0)
                .toList();
        return endpoint.port() > 0 && !ports.isEmpty() && !ports.contains(endpoint.port());
    }

    private static Fault atAddress(Entity caller, Pointer pointer, Scene scene) {
        boolean nothingListens = pointer.seen().is(Kind.REFUSED)
                && scene.topology
                        .hostOf(pointer.callee())
                        .filter(scene.topology::hasListeners)
                        .isPresent();
        return (nothingListens || scene.trigger(caller).isPresent()) && !caller.is(Entity.Kind.TARGET)
                ? pointer.fault(Mechanism.MISDIRECTED).blaming(caller)
                : pointer.fault(Mechanism.UNREACHABLE);
    }

    private static Fault atServer(Entity caller, Pointer pointer, Scene scene) {
        Entity server = pointer.callee();
        Entity endpoint = pointer.seen().pointsAt().orElseThrow();
        return scene.all(server, Kind.CLOSED)
                .filter(closed -> scene.isNew(closed)
                        && (endpoint.is(Entity.Kind.PRODUCT)
                                || Topology.accepts(closed.pointsAt().orElseThrow(), endpoint)))
                .findFirst()
                .map(closed ->
                        stale(caller, server, endpoint, scene).orElse(Fault.of(server, Mechanism.CLOSED, closed)))
                .or(() -> scene.all(server, Kind.STARTED)
                        .filter(start ->
                                start.onsetMillis() >= pointer.seen().onsetMillis() - CauseThresholds.QUIET_MILLIS)
                        .findFirst()
                        .map(start -> Fault.of(server, Mechanism.RESTARTED, start)))
                .or(() -> Optional.of(pointer)
                        .filter(call -> isWrongPort(endpoint, server, scene))
                        .map(call -> call.fault(Mechanism.MISDIRECTED).blaming(caller)))
                // A name that only seems to be this healthy server's may be a wrong one.
                .orElseGet(() -> scene.topology.aliased(endpoint).isEmpty()
                        ? pointer.fault(endpoint.port() == 0 ? Mechanism.ERROR : Mechanism.BLOCKED)
                        : atAddress(
                                caller,
                                new Pointer(
                                        pointer.seen(),
                                        Entity.endpoint("", endpoint.name(), endpoint.port()),
                                        List.of()),
                                scene));
    }
}
