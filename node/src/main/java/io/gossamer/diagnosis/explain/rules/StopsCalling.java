package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the restart or the change of a server after which a consumer did not reconnect, or did not subscribe again. */
final class StopsCalling implements EntityRule {
    @Override
    public String statement() {
        return "Steady calls that stop when their server restarts or changes, and their caller does not, stop because of that.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {
        if (!scene.complaint.kind().equals("absence") || event(entity, scene).isPresent()) {
            return Stream.empty();
        }
        return scene.pointers(entity, Kind.CALLS_STOPPED)
                .flatMap(pointer -> event(pointer.callee(), scene)
                        .map(seen -> pointer.to(Fault.of(
                                pointer.callee(),
                                seen.is(Kind.STARTED) ? Mechanism.RESTARTED : Mechanism.CHANGED,
                                seen)))
                        .stream());
    }

    private static Optional<Observation> event(Entity entity, Scene scene) {
        return scene.trigger(entity)
                .or(() ->
                        scene.all(entity, Kind.STARTED).filter(scene::isTrigger).findFirst());
    }
}
