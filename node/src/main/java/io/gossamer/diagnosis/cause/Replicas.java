package io.gossamer.diagnosis.cause;

import io.gossamer.topology.Entity;
import io.gossamer.topology.Topology;
import java.util.List;
import java.util.stream.Stream;

/** The instances of one program that serve the same symptom. Those that fail alike are one cause. */
public final class Replicas {
    private static final int HOSTS_NAMED_MAX = 3;

    private Replicas() {}

    /** In order of their hosts, with the instance itself. */
    public static List<Entity> of(Entity instance, Entity victim, Topology topology) {
        return Stream.concat(Stream.of(instance), topology.reach(victim).stream())
                .filter(each -> each.is(Entity.Kind.INSTANCE) && each.name().equals(instance.name()))
                .distinct()
                .sorted()
                .toList();
    }

    /** Such as "puma on h1 and h2", or "puma on 12 hosts". A program that is known only by its language takes the name of its service. */
    public static String label(List<Entity> replicas, Topology topology) {
        Entity first = replicas.get(0);
        List<String> services =
                topology.servicesOf(first).stream().map(Entity::name).distinct().toList();
        String name = first.name().matches("(python|ruby|php|node|java)[0-9.]*") && services.size() == 1
                ? services.get(0)
                : first.name();
        List<String> hosts = replicas.stream().map(Entity::node).distinct().toList();
        return Phrases.name(name) + " on "
                + (hosts.size() > HOSTS_NAMED_MAX ? hosts.size() + " hosts" : Phrases.list(hosts, hosts.size()));
    }
}
