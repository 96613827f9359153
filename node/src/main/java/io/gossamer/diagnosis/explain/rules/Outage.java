package io.gossamer.diagnosis.explain.rules;

import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation.Kind;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds lost hosts and ended processes. One that ended long ago counts only if a caller still runs into it. */
final class Outage implements EntityRule {
    @Override
    public String statement() {
        return "What does not run cannot serve.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        Optional<Fault> own = scene.outage(entity).filter(fault -> scene.isNew(fault.proof()));
        return own.isPresent()
                ? own.stream()
                : scene.pointers(
                                entity,
                                Kind.WAITS,
                                Kind.TIMEOUT,
                                Kind.KEEPS_OPEN,
                                Kind.UNANSWERED,
                                Kind.REFUSED,
                                Kind.LOOKS_UP,
                                Kind.ERROR,
                                Kind.LIMIT,
                                Kind.FAILING)
                        .flatMap(pointer -> scene.outage(pointer.callee()).map(pointer::to).stream());
    }
}
