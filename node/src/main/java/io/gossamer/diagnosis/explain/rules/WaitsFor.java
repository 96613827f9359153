package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.diagnosis.locate.Proof;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Product;
import java.util.List;
import java.util.stream.Stream;

/** Follows unusual waits and timeouts. */
final class WaitsFor implements EntityRule {
    @Override
    public String statement() {
        return "A caller that waits is held up by its callee, or by whatever holds that up.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        return Stream.concat(
                        scene.pointers(entity, Kind.WAITS, Kind.TIMEOUT, Kind.KEEPS_OPEN), seenAtCallees(entity, scene))
                .filter(pointer -> !pointer.seen().is(Kind.KEEPS_OPEN) || isHeldUp(entity, pointer.seen(), scene))
                .filter(pointer -> !isBlind(entity, pointer.callee(), scene))
                .map(WaitsFor::lead);
    }

    /** In containers, only the server's end shows a wait on a pooled connection. */
    private static Stream<Pointer> seenAtCallees(Entity caller, Scene scene) {
        return scene.site.calledBy(caller).stream()
                .filter(callee -> caller.is(Entity.Kind.INSTANCE))
                .flatMap(callee -> scene.all(callee, Kind.OWES)
                        .filter(scene::isNew)
                        .map(owed -> new Pointer(
                                Observation.of(caller, Kind.WAITS, owed.onsetMillis(), owed.lastMillis())
                                        .measuring(owed.value(), owed.usual())
                                        .pointingAt(callee),
                                callee,
                                List.of())));
    }

    static Lead lead(Pointer pointer) {
        List<String> assumptions =
                pointer.seen().is(Kind.KEEPS_OPEN) ? List.of("connections that stay open are waiting") : List.of();
        return pointer.to(
                pointer.fault(Mechanism.NO_ANSWER).assuming(assumptions),
                deeper -> deeper.convinces()
                        ? !deeper.is(Mechanism.CHANGED) && !isSideBranch(deeper, pointer)
                        : deeper.support().equals(Support.of(Proof.STRAIN)));
    }

    /** One wait of a program that the callee is not seen to wait for does not explain several. */
    private static boolean isSideBranch(Fault deeper, Pointer pointer) {
        return deeper.isOneWait()
                && pointer.seen().value() > 2
                && deeper.steps().get(0).evidence().isEmpty();
    }

    /** An open connection may as well be idle, so its holder must be keeping its own clients waiting. A proxy pools those to its back ends. */
    private static boolean isHeldUp(Entity caller, Observation open, Scene scene) {
        boolean awaited = scene.has(caller, Kind.QUEUED)
                || Stream.of(Kind.WAITS, Kind.KEEPS_OPEN)
                        .anyMatch(
                                kind -> !scene.topology.pointingAt(caller, kind).isEmpty());
        return !scene.has(caller, Kind.BUSY)
                && (open.pointsAt().filter(Entity::isUnixSocket).isPresent()
                        || (awaited
                                && (caller.role() != Product.Role.PROXY
                                        || open.pointsAt()
                                                .flatMap(scene.topology::hostOf)
                                                .isEmpty())));
    }

    /** A probe that times out at a proxy says nothing of what lies behind that. */
    private static boolean isBlind(Entity caller, Entity callee, Scene scene) {
        boolean application =
                Scene.runsCode(callee) && callee.role() == Product.Role.APPLICATION && !scene.topology.isTraced(callee);
        return caller.is(Entity.Kind.TARGET)
                && !application
                && scene.signs(
                                callee,
                                Kind.QUEUED,
                                Kind.SATURATED,
                                Kind.BUSY,
                                Kind.WAITS,
                                Kind.KEEPS_OPEN,
                                Kind.TIMEOUT)
                        .noneMatch(sign -> !sign.seen().is(Kind.KEEPS_OPEN) || isHeldUp(callee, sign.seen(), scene));
    }
}
