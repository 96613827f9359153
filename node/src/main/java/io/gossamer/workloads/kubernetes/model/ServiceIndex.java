package io.gossamer.workloads.kubernetes.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the services that select a pod, without trying each one. Immutable. */
public final class ServiceIndex {
    private record Label(String namespace, String name, String value) {}

    private final Map<Label, List<ClusterService>> byLabel = new HashMap<>();

    /** Each service is filed under its rarest label so far. */
    public ServiceIndex(List<ClusterService> services) {
        for (ClusterService service : services) {
            service.selector().entrySet().stream()
                    .map(each -> byLabel.computeIfAbsent(
                            new Label(service.namespace(), each.getKey(), each.getValue()),
                            first -> new ArrayList<>(1)))
                    .min(Comparator.comparingInt(List::size))
                    .ifPresent(list -> list.add(service));
        }
    }

    public List<ClusterService> selecting(String namespace, Map<String, String> labels) {
        return labels.entrySet().stream()
                .flatMap(each ->
                        byLabel.getOrDefault(new Label(namespace, each.getKey(), each.getValue()), List.of()).stream())
                .filter(service ->
                        labels.entrySet().containsAll(service.selector().entrySet()))
                .sorted(Comparator.comparing(ClusterService::name))
                .toList();
    }
}
