package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation.Kind;
import java.util.stream.Stream;

/** Slow clients on the internet back up too, so the other end must be a host of the mesh. */
final class SendQueue implements EntityRule {
    @Override
    public String statement() {
        return "Data that waits to be sent to another host shows a full link.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        return scene.signs(entity, Kind.BACKED_UP)
                .filter(sign -> sign.seen()
                        .pointsAt()
                        .flatMap(scene.topology::hostOf)
                        .filter(peer -> !peer.equals(entity.node()))
                        .isPresent())
                .map(sign -> Fault.of(entity, Mechanism.FULL_LINK, sign.seen()));
    }
}
