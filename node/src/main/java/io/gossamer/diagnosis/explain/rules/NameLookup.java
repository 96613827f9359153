package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.WorkloadName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads failed and unanswered DNS lookups. */
final class NameLookup implements EntityRule {
    @Override
    public String statement() {
        return "A program cannot call what it cannot look up.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        return Stream.of(
                        goneCallees(entity, scene),
                        scene.signs(entity, Kind.UNRESOLVED).map(sign -> ofMessage(entity, sign, scene)),
                        scene.pointers(entity, Kind.LOOKS_UP).map(pointer -> ofLookup(entity, pointer, scene)))
                .flatMap(each -> each);
    }

    /** Docker's name server, like a headless Service, lists only the containers that run and that share a network with the caller. */
    private static Finding ofMessage(Entity caller, Scene.Sign sign, Scene scene) {
        Entity name = sign.seen().pointsAt().orElse(caller);
        Optional<Entity> workload = scene.topology.workloadNamed(caller, name);
        Entity owner = workload.orElse(name);
        boolean callersFault = hasChanged(caller, scene) && scene.trigger(owner).isEmpty();
        Fault fault = Fault.of(callersFault ? caller : owner, Mechanism.UNRESOLVED, sign.seen());
        return workload.isEmpty()
                ? fault.assuming(sign.assumptions())
                : new Pointer(sign.seen(), owner, sign.assumptions())
                        .to(scene.outage(owner).orElse(fault));
    }

    private static boolean hasChanged(Entity caller, Scene scene) {
        return caller.is(Entity.Kind.INSTANCE)
                && scene.trigger(caller)
                        .or(() -> Changed.restart(caller, scene))
                        .isPresent();
    }

    /** Docker passes a name that it no longer knows on to the host's name server, which may not reply. */
    private static Stream<Finding> goneCallees(Entity caller, Scene scene) {
        return scene.signs(caller, Kind.LOOKS_UP, Kind.UNRESOLVED)
                .filter(sign -> sign.assumptions().isEmpty()
                        && (sign.seen().is(Kind.LOOKS_UP)
                                || sign.seen().pointsAt().isEmpty()))
                .flatMap(sign -> scene.site.calledBy(caller).stream()
                        .filter(callee -> WorkloadName.hasNamespace(callee.name()))
                        .map(callee -> new Lead(
                                callee,
                                Optional.of(sign.seen()),
                                List.of(),
                                deeper ->
                                        deeper.convinces() && deeper.mechanism().isHard(),
                                scene.trigger(callee)
                                        .filter(change -> !hasChanged(caller, scene))
                                        .map(change -> Fault.of(callee, Mechanism.UNRESOLVED, sign.seen())))));
    }

    /** Docker's name server is part of each container. */
    private static Finding ofLookup(Entity caller, Pointer pointer, Scene scene) {
        return hasChanged(caller, scene)
                        || pointer.seen()
                                .pointsAt()
                                .filter(server -> server.name().equals("127.0.0.11"))
                                .isPresent()
                ? Fault.of(caller, Mechanism.UNRESOLVED, pointer.seen()).assuming(pointer.assumptions())
                : pointer.to(pointer.fault(Mechanism.UNRESOLVED));
    }
}
