package io.gossamer.workloads.kubernetes.local;

import io.gossamer.inventory.LastLines;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Source;
import io.gossamer.workloads.kubernetes.model.ClusterService;
import io.gossamer.workloads.kubernetes.model.Container;
import io.gossamer.workloads.kubernetes.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Observes this node's pods: the addresses and service names that lead to them, their crashes, and workloads that no longer serve here. */
public record WorkloadSource(String node, LocalPods pods) implements Source {
    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        pods.entries().stream()
                .filter(entry -> !entry.pod().workload().isJob())
                .collect(Collectors.groupingBy(entry -> entry.identity().service(), TreeMap::new, Collectors.toList()))
                .forEach((name, entries) -> {
                    Entity instance = Entity.instance(node, name);
                    addEdges(instance, entries, inquiry.nowMillis(), facts);
                    addTrouble(instance, entries, inquiry, facts);
                });
    }

    private void addEdges(Entity instance, List<LocalPods.Entry> entries, long now, Facts facts) {
        facts.add(instance, Edge.Kind.RUNS_ON, Entity.host(node), now);
        facts.add(instance, Edge.Kind.INSTANCE_OF, Entity.service(instance.name()), now);
        Map<Entity, Long> endpoints = new TreeMap<>();
        for (LocalPods.Entry entry : entries) {
            long last = entry.exists() ? now : entry.deletedMillis();
            for (ClusterService service : entry.services()) {
                service.portsOf(entry.pod()).forEach((port, target) -> {
                    service.aliases()
                            .forEach(alias -> endpoints.merge(Entity.endpoint(node, alias, port), last, Math::max));
                    entry.identity()
                            .addresses()
                            .forEach(address ->
                                    endpoints.merge(Entity.endpoint(node, address, target), last, Math::max));
                });
            }
        }
        endpoints.forEach((endpoint, last) -> facts.add(instance, Edge.Kind.LISTENS_ON, endpoint, last));
    }

    private void addTrouble(Entity instance, List<LocalPods.Entry> entries, Inquiry inquiry, Facts facts) {
        List<Pod> live = entries.stream()
                .filter(LocalPods.Entry::exists)
                .map(LocalPods.Entry::pod)
                .filter(Pod::isLive)
                .toList();
        for (Pod pod : live) {
            Optional<Container> crashed = pod.crashed()
                    .filter(container -> !container.isRunning()
                            || container.crash().orElseThrow().endedMillis() >= inquiry.sinceMillis());
            List<String> lines = pods.lastLines(pod);
            if (crashed.isPresent()) {
                // Between two restarts, the last crash may be minutes old.
                long at = Math.max(
                        inquiry.sinceMillis(),
                        crashed.get().crash().orElseThrow().endedMillis());
                facts.add(Observation.of(
                                instance,
                                live.stream().anyMatch(Pod::serves)
                                        ? Observation.Kind.SHORTAGE
                                        : Observation.Kind.CRASHED,
                                at,
                                inquiry.nowMillis())
                        .quoting(pod.workload().label()
                                + (crashed.get().exits() > 1 ? " crash-loops: " : " crashed: ")
                                + ExitText.of(pod, crashed.get())
                                + LastLines.ending(lines)));
            } else if (pod.hasTurnedUnready() && live.stream().noneMatch(Pod::serves)) {
                facts.add(Observation.of(
                                instance, Observation.Kind.SHORTAGE, pod.readyChangedMillis(), inquiry.nowMillis())
                        .quoting(pod.workload().label() + " is no longer ready" + LastLines.ending(lines)));
            }
        }
        if (live.stream().allMatch(pod -> pod.phase().equals("Pending"))) {
            entries.stream()
                    .filter(entry -> !entry.exists())
                    .mapToLong(LocalPods.Entry::deletedMillis)
                    .max()
                    .ifPresent(at ->
                            facts.add(Observation.of(instance, Observation.Kind.STOPPED, at, inquiry.nowMillis())));
        }
    }
}
