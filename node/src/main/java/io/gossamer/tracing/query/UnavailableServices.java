package io.gossamer.tracing.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceMapNode;
import io.gossamer.proto.ServiceRoster;
import io.gossamer.storage.trace.Deployment;
import io.gossamer.storage.trace.Peer;
import io.gossamer.storage.trace.SpanGroup;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.topology.ServiceAddresses;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The services on the nodes that did not answer a query, from their {@link Rosters}. */
final class UnavailableServices {
    /** The reasons that come from membership. A node that only timed out may be well. */
    private static final Set<String> DOWN = Set.of("unreachable", "dead", "stopped");

    private record Placed(String node, ServiceRoster.Service service) {}

    private final Map<String, List<Placed>> matching = new TreeMap<>();
    private final List<ServiceRoster.Service> all = new ArrayList<>();
    private final Map<String, String> reasons = new HashMap<>();

    UnavailableServices(QueryRun run, Deployment filter) {
        for (ServiceRoster roster : Rosters.ofMissingNodes(run)) {
            for (ServiceRoster.Service service : roster.getServicesList()) {
                all.add(service);
                if (MapColumns.deployment(service.getDeployment()).matches(filter)) {
                    matching.computeIfAbsent(service.getName(), absent -> new ArrayList<>())
                            .add(new Placed(roster.getNode(), service));
                }
            }
        }
        run.coverage().getMissingList().forEach(missing -> reasons.put(missing.getNode(), missing.getReason()));
    }

    /** Those that match the filter, in order. */
    Set<String> names() {
        return matching.keySet();
    }

    void addTo(ServiceAddresses addresses) {
        for (ServiceRoster.Service service : all) {
            addresses.addService(service.getName());
            for (ServiceRoster.Peer peer : service.getPeersList()) {
                if (peer.getKind() == SpanKind.SPAN_KIND_SERVER_VALUE) {
                    addresses.addOwnAddress(peer.getName(), service.getName());
                }
            }
        }
    }

    /** The calls that these services made, without figures. The types of their peers are added to {@code peerTypes}. */
    List<ServiceDependency> lastKnownCalls(ServiceAddresses addresses, Map<String, Peer.Type> peerTypes) {
        List<ServiceDependency> calls = new ArrayList<>();
        matching.forEach((name, instances) -> instances.stream()
                .flatMap(instance -> instance.service().getPeersList().stream())
                .filter(peer -> peer.getKind() != SpanKind.SPAN_KIND_SERVER_VALUE)
                .forEach(peer -> {
                    Peer.Type type = Peer.Type.of(peer.getType());
                    String other = type == Peer.Type.ADDRESS && !peer.getName().equals(SpanGroup.OTHER)
                            ? addresses.resolve(peer.getName()).orElse(peer.getName())
                            : peer.getName();
                    peerTypes.putIfAbsent(other, type);
                    boolean consumes = peer.getKind() == SpanKind.SPAN_KIND_CONSUMER_VALUE;
                    calls.add(ServiceDependency.newBuilder()
                            .setCaller(consumes ? other : name)
                            .setCallee(consumes ? name : other)
                            .setLastKnown(true)
                            .build());
                }));
        return calls;
    }

    /** Describes a service, given the hosts that answered with its spans. */
    ServiceMapNode describe(String service, Collection<String> hosts) {
        Set<String> missing = new TreeSet<>();
        long lastMinute = 0;
        for (Placed instance : matching.getOrDefault(service, List.of())) {
            missing.add(instance.node());
            lastMinute = Math.max(lastMinute, instance.service().getLastMinute());
        }
        long down = missing.stream()
                .filter(node -> DOWN.contains(reasons.getOrDefault(node, "")))
                .count();
        ServiceMapNode.Builder node = ServiceMapNode.newBuilder()
                .setName(service)
                .setType("service")
                .addAllNodes(hosts)
                .addAllDownNodes(missing);
        if (missing.isEmpty()) {
            return node.setState("up").build();
        }
        // Kept traces are copied to other nodes, so a host that is down can still be among the hosts.
        return node.setState(
                        down == 0
                                ? "unknown"
                                : down == missing.size() && missing.containsAll(hosts) ? "down" : "degraded")
                .setLastSeen(Timestamps.fromSeconds(lastMinute * 60))
                .build();
    }
}
