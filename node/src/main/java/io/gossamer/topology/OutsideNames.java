package io.gossamer.topology;

import io.gossamer.text.HostNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names a server that no daemon watches, from a lookup, a target, a log line or a span, and its product from its port. */
public final class OutsideNames {
    private OutsideNames() {}

    /** Such as "PostgreSQL at db.example.org:5432". Anything inside the mesh keeps its label. */
    public static String label(Entity entity, Topology topology) {
        if (!entity.is(Entity.Kind.ENDPOINT)
                || entity.port() == 0
                || topology.hostOf(entity).isPresent()) {
            return entity.label();
        }
        String name = !HostNames.isAddress(entity.name())
                ? entity.name()
                : named(entity, topology).or(() -> lookedUp(entity, topology)).orElse(entity.name());
        return entity.product().map(product -> product.title() + " at ").orElse("")
                + Entity.endpoint("", name, entity.port()).label();
    }

    private static Optional<String> lookedUp(Entity address, Topology topology) {
        return topology.about(address).stream()
                .filter(each -> each.is(Observation.Kind.NAMED))
                .map(Observation::quotation)
                .findFirst();
    }

    /** Where sockets show trouble with one outside address at a port, and messages with one outside name, they are the same server. */
    private static Optional<String> named(Entity address, Topology topology) {
        Map<Boolean, List<String>> byAddress = topology.observations()
                .filter(each -> each.isMessage()
                        || each.is(Observation.Kind.WAITS, Observation.Kind.UNANSWERED, Observation.Kind.KEEPS_OPEN))
                .flatMap(each -> each.pointsAt().stream())
                .filter(other ->
                        other.port() == address.port() && topology.hostOf(other).isEmpty())
                .map(Entity::name)
                .distinct()
                .collect(Collectors.partitioningBy(HostNames::isAddress));
        return byAddress.values().stream().allMatch(names -> names.size() == 1)
                ? byAddress.getOrDefault(false, List.of()).stream().findFirst()
                : Optional.empty();
    }
}
