package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Product;
import java.util.stream.Stream;

/** A server that is out of connections does not always say so. An application's own pool also grows as an effect, so only jobs count. */
final class Crowding implements EntityRule {
    @Override
    public String statement() {
        return "A job that holds nearly all of a store's connections shuts out its other clients.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        double total = scene.all(entity, Kind.CONNECTED)
                .mapToDouble(Observation::value)
                .sum();
        return entity.role() != Product.Role.STORE || total == 0
                ? Stream.empty()
                : scene.topology.pointingAt(entity, Kind.HOLDS).stream()
                        .filter(holder -> holder.value()
                                        >= Math.max(CauseThresholds.CROWD_MIN, CauseThresholds.MOST * total)
                                && scene.topology.listenedOn(holder.entity()).isEmpty())
                        .map(holder -> Fault.of(entity, Mechanism.CROWDED, holder));
    }
}
