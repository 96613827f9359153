package io.gossamer.diagnosis.explain;

import io.gossamer.diagnosis.explain.rules.Fault;
import io.gossamer.diagnosis.explain.rules.Scene;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The instances of one program that serve the same symptom. Those that fail alike are one cause. */
public final class Replicas {
    private static final int HOSTS_NAMED_MAX = 3;

    private static final long ROLLOUT_MILLIS_MAX = Duration.ofMinutes(2).toMillis();

    private Replicas() {}

    /** In order of their hosts, with the instance itself. */
    public static List<Entity> of(Entity instance, Entity victim, Topology topology) {
        return Stream.concat(Stream.of(instance), topology.reach(victim).stream())
                .filter(each -> each.is(Entity.Kind.INSTANCE) && each.name().equals(instance.name()))
                .distinct()
                .sorted()
                .toList();
    }

    /** A replica with few requests may have logged the error too seldom to be a suspect by itself. */
    static List<Entity> failingAlike(Fault fault, List<Fault> rivals, Scene scene) {
        return of(fault.culprit(), scene.complaint.entity(), scene.topology).stream()
                .filter(replica -> replica.equals(fault.culprit())
                        || rivals.stream()
                                .anyMatch(rival -> rival.culprit().equals(replica)
                                        && rival.is(fault.mechanism())
                                        && (rival.convinces() || !fault.convinces()))
                        || changedAlike(replica, fault, scene)
                        || (fault.proof().isMessage()
                                && scene.all(replica, fault.proof().kind())
                                        .anyMatch(said -> said.quotation()
                                                .equals(fault.proof().quotation()))))
                .toList();
    }

    /** A rolling deploy reaches the replicas one after the other. Only an access log that names the upstream sets one apart. */
    private static boolean changedAlike(Entity replica, Fault fault, Scene scene) {
        Observation change = fault.proof();
        return fault.is(Mechanism.CHANGED)
                && scene.topology
                        .pointingAt(fault.culprit(), Observation.Kind.FAILING)
                        .isEmpty()
                && scene.all(replica, change.kind())
                        .anyMatch(other -> other.quotation().equals(change.quotation())
                                && Math.abs(other.onsetMillis() - change.onsetMillis()) <= ROLLOUT_MILLIS_MAX);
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
