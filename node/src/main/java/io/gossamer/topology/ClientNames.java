package io.gossamer.topology;

import io.gossamer.topology.Observation.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names the client at the far end of a server's connection. */
public final class ClientNames {
    private ClientNames() {}

    /** The sockets of programs with one user may count for each of them. Empty if only one program may hold these. */
    public static String holders(Observation holds, Topology topology) {
        List<String> alike = topology.observations()
                .filter(other -> other.is(Kind.HOLDS)
                        && other.pointsAt().equals(holds.pointsAt())
                        && Math.round(other.value()) == Math.round(holds.value())
                        && other.entity().node().equals(holds.entity().node()))
                .map(other -> other.entity().name())
                .distinct()
                .sorted()
                .toList();
        return alike.size() <= 1
                ? ""
                : String.join(" or ", alike) + " on " + holds.entity().node();
    }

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
