package io.gossamer.workloads.rules;

import io.gossamer.workloads.model.ClusterService;
import io.gossamer.workloads.model.WorkloadId;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the changes of Kubernetes' Services, and the workloads that they concern. */
final class ServiceEdits {
    private ServiceEdits() {}

    /** @param edits takes a workload and a predicate about it */
    static void between(ClusterState before, ClusterState now, BiConsumer<WorkloadId, String> edits) {
        before.services.forEach((name, old) -> {
            ClusterService current = now.services.get(name);
            if (!old.equals(current)) {
                describe(old, current)
                        .ifPresent(edit -> now.workloads.values().stream()
                                .filter(workload -> !workload.id.isOnDocker()
                                        && (selects(old, workload) || (current != null && selects(current, workload))))
                                .forEach(workload -> edits.accept(workload.id, edit)));
            }
        });
    }

    private static boolean selects(ClusterService service, Workload workload) {
        return !service.selector().isEmpty()
                && service.namespace().equals(workload.id.namespace())
                && workload.live()
                        .anyMatch(pod -> pod.labels()
                                .entrySet()
                                .containsAll(service.selector().entrySet()));
    }

    private static Optional<String> describe(ClusterService old, @Nullable ClusterService now) {
        String service = "the Service " + old.name();
        if (now == null) {
            return Optional.of("lost " + service + ", which was deleted");
        }
        if (!now.selector().equals(old.selector())) {
            return Optional.of("is affected by the new selector " + new TreeMap<>(now.selector()) + " of " + service);
        }
        if (!now.targets().equals(old.targets())) {
            return Optional.of("had the ports of " + service + " changed from " + ports(old) + " to " + ports(now));
        }
        return now.addresses().equals(old.addresses())
                ? Optional.empty()
                : Optional.of("had " + service + " recreated with another address");
    }

    private static String ports(ClusterService service) {
        return service.targets().isEmpty()
                ? "no TCP port"
                : new TreeMap<>(service.targets())
                        .entrySet().stream()
                                .map(port -> port.getKey() + ":" + port.getValue())
                                .collect(Collectors.joining(", "));
    }
}
