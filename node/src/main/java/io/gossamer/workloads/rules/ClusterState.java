package io.gossamer.workloads.rules;

import io.gossamer.workloads.model.ClusterNode;
import io.gossamer.workloads.model.ClusterService;
import io.gossamer.workloads.model.Controller;
import io.gossamer.workloads.model.JobRun;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.ServiceIndex;
import io.gossamer.workloads.model.WarningEvent;
import io.gossamer.workloads.model.WorkloadId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The objects of a cluster or a Docker host at one moment, grouped by workload. Immutable. */
public final class ClusterState {
    public static final ClusterState EMPTY = new ClusterState();

    /** What the platform has listed. */
    public record Listing(
            List<Pod> pods,
            List<Controller> controllers,
            List<JobRun> jobs,
            List<ClusterService> services,
            List<ClusterNode> nodes,
            List<WarningEvent> events) {}

    record Name(String namespace, String name) {
        static Name of(ClusterService service) {
            return new Name(service.namespace(), service.name());
        }
    }

    public final Map<WorkloadId, Workload> workloads = new HashMap<>();
    public final Map<String, ClusterNode> nodes = new HashMap<>();
    private final Map<Name, WorkloadId> behindServices = new HashMap<>();
    private final Map<String, List<ClusterService>> servicesByAlias = new HashMap<>();
    private final Map<String, String> nodesByAddress = new HashMap<>();

    final Map<Name, ClusterService> services = new HashMap<>();
    final ServiceIndex index;

    private ClusterState() {
        index = new ServiceIndex(List.of());
    }

    /** Stands in for the state before the first listing, which cannot show whose a Service is if it selects nothing. */
    static ClusterState recalledFrom(OpenAlerts alerts) {
        ClusterState recalled = new ClusterState();
        alerts.cutOffServices().forEach((name, id) -> {
            recalled.behindServices.put(name, id);
            recalled.workload(id).hasServed = id.isOfOperator();
        });
        return recalled;
    }

    /** @param before remembers where workloads ran, and what services selected */
    public ClusterState(Listing listing, ClusterState before) {
        index = new ServiceIndex(listing.services());
        listing.services().forEach(service -> services.put(Name.of(service), service));
        listing.nodes().forEach(node -> nodes.put(node.name(), node));
        listing.controllers().forEach(controller -> workload(controller.id()).controller = Optional.of(controller));
        Map<WorkloadId, WorkloadId> owners = new HashMap<>();
        for (JobRun run : listing.jobs()) {
            Workload workload = workload(run.workload());
            workload.runs.add(run);
            owners.put(new WorkloadId(run.workload().namespace(), "Job", run.name()), run.workload());
            if (run.endedMillis() > workload.lastRun.map(JobRun::endedMillis).orElse(0L)) {
                workload.lastRun = Optional.of(run);
            }
        }
        for (Pod pod : listing.pods()) {
            Workload workload = workload(owners.getOrDefault(pod.workload(), pod.workload()));
            workload.pods.add(pod);
            owners.put(new WorkloadId(workload.id.namespace(), "Pod", pod.name()), workload.id);
            if (!pod.hasEnded()) {
                pod.addresses().forEach(address -> nodesByAddress.put(address, pod.node()));
            }
        }
        keepOperatorsWorkloads(listing.services(), before);
        for (Workload workload : workloads.values()) {
            workload.hasServed = workload.ready() > 0 || before.workloads.getOrDefault(workload.id, workload).hasServed;
            workload.pods.sort(Comparator.comparing((Pod pod) -> !pod.isLive())
                    .thenComparing(Pod::ready)
                    .thenComparing(pod -> -pod.restarts())
                    .thenComparing(Pod::name));
            workload.lastNode = workload.pods.stream()
                    .map(Pod::node)
                    .filter(node -> !node.isEmpty())
                    .findFirst()
                    .orElse(before.workloads.getOrDefault(workload.id, workload).lastNode);
            if (workload.id.isJob()) {
                workload.lastPod = Stream.concat(
                                workload.pods.stream().filter(pod -> !pod.deleting()),
                                before.workloads.getOrDefault(workload.id, workload).lastPod.stream())
                        .max(Comparator.comparingLong(Pod::createdMillis)
                                .thenComparing(pod -> pod.crashed().isPresent()));
            }
        }
        for (WarningEvent event : listing.events()) {
            WorkloadId id = event.kind().equals("ReplicaSet")
                    ? new WorkloadId(
                            event.namespace(), "Deployment", event.object().replaceFirst("-[^-]*$", ""))
                    : new WorkloadId(event.namespace(), event.kind(), event.object());
            Optional.ofNullable(workloads.get(owners.getOrDefault(id, id)))
                    .ifPresent(workload -> workload.events.add(event));
        }
        addServices(listing.services(), before);
    }

    /** An operator's workload is known only by its pods. When the last one goes, a Service that stays shows that it is still wanted. A headless one may outlast a finished job. */
    private void keepOperatorsWorkloads(List<ClusterService> services, ClusterState before) {
        for (ClusterService service : services) {
            Workload former = before.workloads.get(before.behindServices.get(Name.of(service)));
            if (former != null
                    && former.id.isOfOperator()
                    && former.hasServed
                    && !service.addresses().isEmpty()) {
                workload(former.id).expected = true;
            }
        }
    }

    private Workload workload(WorkloadId id) {
        return workloads.computeIfAbsent(id, Workload::new);
    }

    private void addServices(List<ClusterService> services, ClusterState before) {

        Set<Name> served = new HashSet<>();
        for (Workload workload : workloads.values()) {
            Map<Map<String, String>, Boolean> readyByLabels = new HashMap<>();
            workload.controller.ifPresent(controller -> readyByLabels.put(controller.labels(), false));
            workload.live()
                    .filter(pod -> !workload.id.isJob())
                    .forEach(pod -> readyByLabels.merge(pod.labels(), pod.ready(), Boolean::logicalOr));
            readyByLabels.forEach((labels, ready) -> {
                for (ClusterService service : index.selecting(workload.id.namespace(), labels)) {
                    workload.hasService = true;
                    behindServices.merge(
                            Name.of(service),
                            workload.id,
                            (one, other) ->
                                    workload(one).desired() >= workload(other).desired() ? one : other);
                    if (ready) {
                        served.add(Name.of(service));
                    }
                }
            });
        }
        for (ClusterService service : services) {
            Name name = Name.of(service);
            service.aliases()
                    .forEach(alias -> servicesByAlias
                            .computeIfAbsent(alias, first -> new ArrayList<>(1))
                            .add(service));
            boolean selectsWorkload = behindServices.containsKey(name);
            // A changed selector or label can cut a service off from its workload. One for a single pod or role just
            // goes with a scale-down.
            Workload former = before.workloads.get(before.behindServices.get(name));
            Workload same = former == null ? null : workloads.get(former.id);
            if (former != null
                    && same != null
                    && (same.desired() >= former.desired() || same.expected)
                    && (List.of("Deployment", "Rollout").contains(same.id.kind())
                            || (same.expected && same.ready() == 0)
                            || (same.id.kind().equals("StatefulSet") && !behindServices.containsValue(same.id)))
                    && !service.selector().isEmpty()) {
                behindServices.putIfAbsent(name, same.id);
            }
            Workload behind = workloads.get(behindServices.get(name));
            if (behind != null && !served.contains(name) && behind.desired() > 0) {
                behind.unserved = Optional.of(service);
                if (!selectsWorkload && !behind.expected) {
                    behind.cutOffServices.add(service.name());
                }
            }
        }
    }

    /** The node of a pod's address, or of the most troubled pod behind a service. A short name counts only if one namespace has it. */
    public Optional<String> nodeAt(String address) {
        List<ClusterService> services = servicesByAlias.getOrDefault(address, List.of());
        return services.size() == 1
                ? Optional.ofNullable(workloads.get(behindServices.get(Name.of(services.get(0)))))
                        .map(workload -> workload.lastNode)
                : Optional.ofNullable(nodesByAddress.get(address));
    }
}
