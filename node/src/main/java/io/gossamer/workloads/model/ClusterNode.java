package io.gossamer.workloads.model;

import io.gossamer.model.Endpoint;
import io.gossamer.text.Subnet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Node.
 *
 * @param addresses its internal ones first
 * @param podNetwork the range that is reserved for its pods; not every cluster has one
 * @param zone region/zone, or as much of that as its labels give
 * @param removing whether an autoscaler or its cloud is about to remove it
 * @param trouble why it is not ready, or empty
 */
public record ClusterNode(
        String name,
        List<String> addresses,
        Optional<Subnet> podNetwork,
        int kubeletPort,
        String zone,
        boolean cordoned,
        boolean removing,
        long createdMillis,
        String trouble) {
    private static final Set<String> REMOVAL_TAINTS = Set.of(
            "ToBeDeletedByClusterAutoscaler",
            "karpenter.sh/disrupted",
            "karpenter.sh/disruption",
            "cloud.google.com/impending-node-termination",
            "aws-node-termination-handler/spot-itn",
            "aws-node-termination-handler/asg-lifecycle-termination",
            "aws-node-termination-handler/scheduled-maintenance");

    public static ClusterNode of(Fields node) {
        Fields ready = node.condition("Ready");
        return new ClusterNode(
                node.shared("metadata", "name"),
                Stream.of("InternalIP", "ExternalIP")
                        .flatMap(type -> node.items("status", "addresses")
                                .filter(each -> each.text("type").equals(type)))
                        .map(each -> each.text("address"))
                        .toList(),
                Optional.of(node.text("spec", "podCIDR"))
                        .filter(range -> !range.isEmpty())
                        .map(Subnet::parse),
                (int) node.number("status", "daemonEndpoints", "kubeletEndpoint", "Port"),
                Stream.of("region", "zone")
                        .map(level -> node.text("metadata", "labels", "topology.kubernetes.io/" + level))
                        .filter(level -> !level.isEmpty())
                        .collect(Collectors.joining("/")),
                node.isTrue("spec", "unschedulable"),
                node.has("metadata", "deletionTimestamp")
                        || node.items("spec", "taints").anyMatch(taint -> REMOVAL_TAINTS.contains(taint.text("key"))),
                node.millis("metadata", "creationTimestamp"),
                ready.isTrue("status") ? "" : ready.message(ready.has("message") ? "message" : "reason"));
    }

    public boolean leaving() {
        return cordoned || removing;
    }

    /** The host and port of its kubelet. */
    public Optional<String> kubelet() {
        return addresses.stream()
                .findFirst()
                .filter(address -> kubeletPort > 0)
                .map(address -> new Endpoint(address, kubeletPort).toString());
    }
}
