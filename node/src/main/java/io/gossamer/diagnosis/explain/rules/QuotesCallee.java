package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation.Kind;
import java.util.stream.Stream;

/** Follows errors that name a server, and failures that a proxy has only passed on. */
final class QuotesCallee implements EntityRule {
    @Override
    public String statement() {
        return "An error that comes from a callee is that callee's.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        return scene.pointers(entity, Kind.LIMIT, Kind.ERROR, Kind.FAILING)
                .flatMap(pointer -> OwnTrouble.fault(pointer.callee(), pointer.seen(), scene)
                        .map(quoted -> pointer.to(
                                quoted,
                                deeper -> !deeper.is(Mechanism.CHANGED) && (deeper.convinces() || !quoted.convinces())))
                        .stream());
    }
}
