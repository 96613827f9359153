package io.gossamer.workloads.kubernetes.model;

import io.gossamer.model.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Node.
 *
 * @param addresses its internal ones first
 * @param zone region/zone, or as much of that as its labels give
 * @param leaving whether it is cordoned, or about to be removed
 */
public record ClusterNode(String name, List<String> addresses, int kubeletPort, String zone, boolean leaving) {
    private static final Set<String> REMOVAL_TAINTS =
            Set.of("ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupted", "karpenter.sh/disruption");

    public static ClusterNode of(Fields node) {
        return new ClusterNode(
                node.shared("metadata", "name"),
                Stream.of("InternalIP", "ExternalIP")
                        .flatMap(type -> node.items("status", "addresses")
                                .filter(each -> each.text("type").equals(type)))
                        .map(each -> each.text("address"))
                        .toList(),
                (int) node.number("status", "daemonEndpoints", "kubeletEndpoint", "Port"),
                Stream.of("region", "zone")
                        .map(level -> node.text("metadata", "labels", "topology.kubernetes.io/" + level))
                        .filter(level -> !level.isEmpty())
                        .collect(Collectors.joining("/")),
                node.isTrue("spec", "unschedulable")
                        || node.has("metadata", "deletionTimestamp")
                        || node.items("spec", "taints").anyMatch(taint -> REMOVAL_TAINTS.contains(taint.text("key"))));
    }

    /** The host and port of its kubelet. */
    public Optional<String> kubelet() {
        return addresses.stream().findFirst().filter(address -> kubeletPort > 0).map(address -> new Endpoint(
                        address, kubeletPort)
                .toString());
    }
}
