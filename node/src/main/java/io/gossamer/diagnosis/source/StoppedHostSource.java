package io.gossamer.diagnosis.source;

import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Source;
import io.gossamer.topology.Topology;
import java.util.List;

/**
 * Observes the hosts that were shut down, which raise no alert for minutes. A daemon also stops by itself, so its host counts as lost only
 * if it is in maintenance, or takes no connections.
 */
public record StoppedHostSource(List<Host> hosts) implements Source {
    /** @param plan "drained", "in maintenance" or empty */
    public record Host(String name, long stoppedUnixMillis, String plan) {}

    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        if (hosts.isEmpty()) {
            return;
        }
        Topology topology = new Topology(facts);
        for (Host host : hosts) {
            if (!host.plan().isEmpty() || takesNoConnections(host.name(), topology)) {
                facts.add(Observation.of(
                                Entity.host(host.name()),
                                Observation.Kind.LOST,
                                host.stoppedUnixMillis(),
                                inquiry.nowMillis())
                        .measuring(Observation.ANNOUNCED, 0)
                        .quoting(host.name()
                                + (host.plan().isEmpty()
                                        ? " has stopped its daemon and takes no connections"
                                        : " is " + host.plan() + " and was shut down")));
            }
        }
    }

    private static boolean takesNoConnections(String node, Topology topology) {
        return topology.observations()
                .filter(seen -> seen.is(Observation.Kind.UNANSWERED))
                .flatMap(seen -> seen.pointsAt().flatMap(topology::hostOf).stream())
                .anyMatch(node::equals);
    }
}
