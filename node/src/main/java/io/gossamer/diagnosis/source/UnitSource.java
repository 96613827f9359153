package io.gossamer.diagnosis.source;

import io.gossamer.inventory.FailedUnit;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Source;
import java.util.List;
import java.util.function.Supplier;

/** Observes failed systemd services. Sockets do not show one that has no port, or that has not started since the boot. */
public record UnitSource(String node, Supplier<List<FailedUnit>> units) implements Source {
    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        for (FailedUnit unit : units.get()) {
            Entity instance = Entity.instance(node, unit.program());
            facts.add(instance, Edge.Kind.RUNS_ON, Entity.host(node), inquiry.nowMillis());
            // Dated so that any listener that was really seen there wins.
            unit.usualPorts()
                    .forEach(port ->
                            facts.add(instance, Edge.Kind.LISTENS_ON, Entity.endpoint(node, "0.0.0.0", port), 0));
            facts.add(Observation.of(instance, Observation.Kind.STOPPED, unit.sinceMillis(), inquiry.nowMillis()));
        }
    }
}
