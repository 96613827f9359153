package io.gossamer.workloads.local;

import io.gossamer.inventory.LastLines;
import io.gossamer.proto.SocketSample;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Source;
import io.gossamer.topology.WorkloadStates;
import io.gossamer.workloads.model.ClusterService;
import io.gossamer.workloads.model.ExitText;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.WorkloadId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Observes this node's pods: the addresses and names that lead to them, their crashes and limits, and workloads that no longer run here. Thread-safe. */
public final class WorkloadSource implements Source {
    /** Without a check, a container counts as ready as soon as it starts. */
    private static final long STARTING_MILLIS = 15_000;

    private final String node;
    private final LocalPods pods;
    private final ContainerUsage usage;
    private volatile SocketSample sockets = SocketSample.getDefaultInstance();

    public WorkloadSource(String node, LocalPods pods, ContainerUsage usage) {
        this.node = node;
        this.pods = pods;
        this.usage = usage;
    }

    public void add(SocketSample sample) {
        sockets = sample;
    }

    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        WorkloadStates states = new WorkloadStates(inquiry.nowMillis());
        addTo(states);
        states.observe(inquiry, facts);
    }

    public void addTo(WorkloadStates states) {
        pods.entries().stream()
                .filter(entry -> !entry.pod().workload().isJob())
                .collect(Collectors.groupingBy(entry -> entry.identity().service(), TreeMap::new, Collectors.toList()))
                .forEach((name, entries) -> {
                    Entity instance = Entity.instance(node, name);
                    addEdges(instance, entries, states.atMillis(), states.facts);
                    addDependencies(instance, entries, states.atMillis(), states.facts);
                    addTrouble(instance, entries, states);
                    addReplacement(instance, entries, states);
                    addLostServices(instance, entries, states);
                    entries.stream()
                            .filter(entry -> entry.exists() && entry.pod().serves())
                            .findFirst()
                            .ifPresent(entry -> addWrongPorts(instance, entry, states));
                });
    }

    private void addEdges(Entity instance, List<LocalPods.Entry> entries, long now, Facts facts) {
        facts.add(instance, Edge.Kind.RUNS_ON, Entity.host(node), now);
        entries.stream()
                .map(LocalPods.Entry::site)
                .distinct()
                .forEach(site -> facts.add(instance, Edge.Kind.INSTANCE_OF, Entity.service(site), now));
        Map<Entity, Long> endpoints = new TreeMap<>();
        for (LocalPods.Entry entry : entries) {
            long last = entry.exists() ? now : entry.deletedMillis();
            Map<ClusterService, Long> services = new HashMap<>(entry.formerServices());
            entry.services().forEach(service -> services.put(service, last));
            services.forEach((service, millis) ->
                    endpoints(entry, service).forEach(endpoint -> endpoints.merge(endpoint, millis, Math::max)));
        }
        endpoints.forEach((endpoint, last) -> facts.add(instance, Edge.Kind.LISTENS_ON, endpoint, last));
    }

    private Stream<Entity> endpoints(LocalPods.Entry entry, ClusterService service) {
        if (entry.pod().workload().isOnDocker()) {
            // Its name leads to all of its ports, but only within its project.
            return Stream.of(Entity.endpoint(node, service.name() + "." + service.namespace(), 0));
        }
        return Stream.concat(
                service.targets().keySet().stream()
                        .flatMap(port -> service.aliases().stream().map(alias -> Entity.endpoint(node, alias, port))),
                service.portsOf(entry.pod()).values().stream()
                        .flatMap(target -> entry.identity().addresses().stream()
                                .map(address -> Entity.endpoint(node, address, target))));
    }

    /** Short connections may never be sampled, and ingress-nginx logs no address for a back end without endpoints. */
    private void addDependencies(Entity instance, List<LocalPods.Entry> entries, long now, Facts facts) {
        Set<WorkloadId> needed = entries.stream()
                .filter(LocalPods.Entry::exists)
                .flatMap(entry -> entry.pod().dependencies().stream())
                .collect(Collectors.toSet());
        pods.entries().stream()
                .filter(other -> other.exists()
                        && needed.contains(other.pod().workload())
                        && !other.pod().phase().equals("Succeeded"))
                .map(other -> other.identity().service())
                .distinct()
                .forEach(name -> facts.add(instance, Edge.Kind.CALLS, Entity.instance(node, name), now));
        entries.stream()
                .flatMap(entry -> Stream.concat(entry.services().stream(), entry.formerServices().keySet().stream()))
                .flatMap(service -> service.targets().keySet().stream()
                        .map(port -> service.namespace() + "-" + service.name() + "-" + port))
                .distinct()
                .forEach(backEnd -> facts.add(Entity.service(backEnd), Edge.Kind.CALLS, instance, now));
    }

    private void addTrouble(Entity instance, List<LocalPods.Entry> entries, WorkloadStates states) {
        long now = states.atMillis();
        List<Pod> live = entries.stream()
                .filter(LocalPods.Entry::exists)
                .map(LocalPods.Entry::pod)
                .filter(Pod::isLive)
                .toList();
        boolean served = live.stream()
                .anyMatch(pod -> pod.serves()
                        && pod.crashed()
                                .filter(container -> now - container.runningSinceMillis() < STARTING_MILLIS)
                                .isEmpty());
        for (Pod pod : live) {
            String subject = pod.workload().subject();
            pod.crashed().ifPresent(container -> {
                long at = container.crash().orElseThrow().endedMillis();
                Facts facts = container.isRunning()
                        ? states.events
                        : pod.phase().equals(Pod.EXITED) ? states.facts : states.standing;
                facts.add(Observation.of(
                                instance, served ? Observation.Kind.INTERRUPTED : Observation.Kind.CRASHED, at, now)
                        .quoting(subject
                                + (container.exits() > 1 ? " crash-loops: " : " crashed: ")
                                + ExitText.of(pod, container)
                                + LastLines.endingWithError(pods.lastLines(pod))));
            });
            pod.containers().stream()
                    .filter(container -> container.childOomMillis() > 0)
                    .forEach(container -> states.events.add(Observation.of(
                                    instance, Observation.Kind.INTERRUPTED, container.childOomMillis(), now)
                            .quoting(subject + " had a process " + ExitText.oomKilled(container.memoryLimit()))));
            usage.throttling(pod)
                    .ifPresent(episode -> states.facts.add(
                            Observation.of(instance, Observation.Kind.THROTTLED, episode.sinceMillis(), now)
                                    .quoting(subject + " is " + ExitText.throttled(pod, episode.ratio()))));
        }
        if (live.stream().allMatch(pod -> pod.phase().equals("Pending"))) {
            entries.stream()
                    .filter(entry -> !entry.exists())
                    .mapToLong(LocalPods.Entry::deletedMillis)
                    .max()
                    .ifPresent(at -> states.facts.add(Observation.of(instance, Observation.Kind.STOPPED, at, now)));
        }
    }

    /** The old pod may have been on another node, so any new one counts. */
    private static void addReplacement(Entity instance, List<LocalPods.Entry> entries, WorkloadStates states) {
        long newest = entries.stream()
                .filter(LocalPods.Entry::exists)
                .mapToLong(entry -> entry.pod().createdMillis())
                .max()
                .orElse(0);
        boolean broken = entries.stream()
                .filter(LocalPods.Entry::exists)
                .map(LocalPods.Entry::pod)
                .filter(Pod::isLive)
                .anyMatch(pod -> pod.crashed().isPresent()
                        || pod.waiting()
                                .filter(each -> !each.message().isEmpty())
                                .isPresent());
        if (!broken && newest > Math.max(0, states.atMillis() - Inquiry.AGE_MILLIS_MAX)) {
            states.events.add(Observation.of(instance, Observation.Kind.REPLACED, newest, states.atMillis()));
        }
    }

    /** A Service that was deleted, or has got another port or address, leaves its clients behind. */
    private void addLostServices(Entity instance, List<LocalPods.Entry> entries, WorkloadStates states) {
        entries.stream()
                .filter(LocalPods.Entry::exists)
                .forEach(entry -> entry.formerServices().forEach((former, millis) -> {
                    for (int port : former.targets().keySet()) {
                        List<String> current = entry.services().stream()
                                .filter(service -> service.name().equals(former.name())
                                        && service.targets().containsKey(port))
                                .flatMap(service -> service.aliases().stream())
                                .toList();
                        former.aliases().stream()
                                .filter(alias -> !current.contains(alias))
                                .map(alias -> Entity.endpoint(node, alias, port))
                                .forEach(endpoint -> {
                                    states.events.add(
                                            Observation.of(instance, Observation.Kind.CLOSED, millis, states.atMillis())
                                                    .quoting("the Service " + former.name() + " no longer leads there")
                                                    .pointingAt(endpoint));
                                    current.stream()
                                            .findFirst()
                                            .ifPresent(address -> states.events.add(Observation.of(
                                                            instance, Observation.Kind.MOVED, millis, states.atMillis())
                                                    .quoting(address)
                                                    .pointingAt(endpoint)));
                                });
                    }
                }));
    }

    /** A client calls the Service's port, and an ingress controller the pod's. */
    private void addWrongPorts(Entity instance, LocalPods.Entry entry, WorkloadStates states) {
        List<Integer> open = sockets.getInstancesList().stream()
                .filter(each -> each.getName().equals(instance.name()))
                .flatMap(each -> each.getListenersList().stream())
                .map(SocketSample.Listener::getPort)
                .distinct()
                .sorted()
                .toList();
        for (ClusterService service : open.isEmpty() ? List.<ClusterService>of() : entry.services()) {
            service.targets().forEach((port, name) -> {
                int target = service.portsOf(entry.pod()).getOrDefault(port, 0);
                if (!open.contains(target)) {
                    Observation wrong = Observation.of(instance, Observation.Kind.MISROUTED, 0, states.atMillis())
                            .quoting(entry.pod().workload().subject() + " listens on port "
                                    + open.stream().map(String::valueOf).collect(Collectors.joining(", "))
                                    + ", but the service " + service.name() + " has targetPort " + name);
                    Stream.of(port, target)
                            .filter(called -> called > 0)
                            .distinct()
                            .forEach(called -> states.standing.add(
                                    wrong.pointingAt(Entity.endpoint(node, service.name(), called))));
                }
            });
        }
    }
}
