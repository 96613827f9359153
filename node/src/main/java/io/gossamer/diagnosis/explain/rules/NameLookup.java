package io.gossamer.diagnosis.explain.rules;

import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation.Kind;
import java.util.stream.Stream;

/** Reads failed and unanswered DNS lookups. */
final class NameLookup implements EntityRule {
    @Override
    public String statement() {
        return "A program cannot call what it cannot look up.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        return Stream.concat(
                scene.signs(entity, Kind.UNRESOLVED)
                        .map(sign -> Fault.of(sign.seen().pointsAt().orElse(entity), Mechanism.UNRESOLVED, sign.seen())
                                .assuming(sign.assumptions())),
                scene.pointers(entity, Kind.LOOKS_UP).map(pointer -> pointer.to(pointer.fault(Mechanism.UNRESOLVED))));
    }
}
