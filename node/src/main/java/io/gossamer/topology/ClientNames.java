package io.gossamer.topology;

import io.gossamer.topology.Observation.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names the client at the far end of a server's connection. */
public final class ClientNames {
    private ClientNames() {}

    /** The programs that may own the port, or the container that has the address. */
    public static String of(Entity server, Entity end, Topology topology) {
        Optional<Entity> container = topology.containerAt(end.name());
        Optional<String> host = topology.hostOf(end);
        if (container.isPresent() || host.isEmpty()) {
            return container.map(Entity::label).orElse("a client at " + end.name());
        }
        List<Entity> owners = topology.pointingAt(server, Kind.CONNECTS_FROM).stream()
                .filter(seen -> seen.entity().node().equals(host.get()) && Math.round(seen.value()) == end.port())
                .map(Observation::entity)
                .distinct()
                .toList();
        String names = owners.stream().map(Entity::name).sorted().collect(Collectors.joining(" or "));
        return owners.size() == 1
                ? owners.get(0).label()
                : (owners.isEmpty() ? "a client" : names) + " on " + host.get();
    }
}
