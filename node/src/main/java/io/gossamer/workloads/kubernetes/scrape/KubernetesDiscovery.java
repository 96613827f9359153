package io.gossamer.workloads.kubernetes.scrape;

import io.gossamer.inventory.targets.Discovery;
import io.gossamer.inventory.targets.TargetGroup;
import io.gossamer.workloads.kubernetes.api.ApiServer;
import io.gossamer.workloads.kubernetes.api.Feed;
import io.gossamer.workloads.kubernetes.scrape.MetaLabels.Found;
import io.gossamer.workloads.kubernetes.scrape.MetaLabels.Target;
import io.gossamer.workloads.model.Fields;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the targets of {@code kubernetes_sd_configs}. Each agent finds those on its own node, and the leader those that are on none. */
public final class KubernetesDiscovery implements Discovery {
    private static final String PREFIX = "__meta_kubernetes_";

    private final ApiServer api;
    private final SdConfig config;
    private final String node;
    private final BooleanSupplier leads;
    private final Set<String> namespaces = new HashSet<>();

    /** By role. */
    private final Map<String, Feed<Found>> feeds = new ConcurrentHashMap<>();

    private List<TargetGroup> groups = List.of();
    private long seenChanges;
    private boolean leading;

    /** @param node empty for a voter */
    public KubernetesDiscovery(ApiServer api, SdConfig config, String node, BooleanSupplier leads) {
        this.api = api;
        this.config = config;
        this.node = node;
        this.leads = leads;
        namespaces.addAll(config.namespaces());
        if (config.ownNamespace()) {
            namespaces.add(ApiServer.ownNamespace());
        }
        open();
    }

    private boolean isOfEndpoints() {
        return config.role().startsWith("endpoints");
    }

    private void open() {
        String role = config.role();
        if (!node.isEmpty() && (role.equals("pod") || isOfEndpoints())) {
            watch("pod", "api/v1/pods", "spec.nodeName=" + node, MetaLabels::pod);
        }
        if (!node.isEmpty() && (role.equals("node") || config.attachNode())) {
            watch("node", "api/v1/nodes", "metadata.name=" + node, MetaLabels::node);
        }
        if (leading || (isOfEndpoints() && !node.isEmpty())) {
            switch (role) {
                case "endpoints" -> watch(role, "api/v1/endpoints", "", each -> MetaLabels.endpoints(each, node));
                case "endpointslice" ->
                    watch(
                            role,
                            "apis/discovery.k8s.io/v1/endpointslices",
                            "",
                            each -> MetaLabels.endpointSlice(each, node));
                case "ingress" -> watch(role, "apis/networking.k8s.io/v1/ingresses", "", MetaLabels::ingress);
                default -> {}
            }
            if (isOfEndpoints() || role.equals("service")) {
                watch("service", "api/v1/services", "", MetaLabels::service);
            }
        }
    }

    private void watch(String role, String path, String field, Function<Fields, Found> reader) {
        feeds.put(
                role,
                api.watch(
                        path + config.query(role, field),
                        object -> role.equals("node")
                                        || namespaces.isEmpty()
                                        || namespaces.contains(object.text("metadata", "namespace"))
                                ? reader.apply(object)
                                : Found.NONE));
    }

    @Override
    public List<TargetGroup> groups(Consumer<String> problems) {
        if (leading != leads.getAsBoolean()) {
            leading = !leading;
            close();
            open();
            seenChanges = -1;
        }
        feeds.values().stream()
                .flatMap(feed -> feed.problem().stream())
                .findFirst()
                .ifPresent(problems);
        long changes = feeds.values().stream().mapToLong(Feed::changes).sum();
        if (changes != seenChanges && feeds.values().stream().allMatch(Feed::hasListed)) {
            seenChanges = changes;
            groups = (isOfEndpoints()
                            ? endpoints()
                            : all(config.role())
                                    .flatMap(found -> found.targets().stream()
                                            .map(target -> group(target, List.of(found.labels())))))
                    .toList();
        }
        return groups;
    }

    private Stream<Found> all(String role) {
        return Stream.ofNullable(feeds.get(role)).flatMap(feed -> feed.values().stream());
    }

    private Map<String, Found> byName(String role) {
        return all(role)
                .collect(Collectors.toMap(
                        found -> found.namespace() + "/" + found.name(), found -> found, (first, second) -> second));
    }

    /** As in Prometheus, an endpoint has the labels of its service and pod, and the pod's other declared ports are targets too. */
    private Stream<TargetGroup> endpoints() {
        Map<String, Found> pods = byName("pod");
        Map<String, Found> services = byName("service");
        String kind = config.role().equals("endpoints") ? "endpoint" : "endpointslice";
        Set<TargetGroup> found = new LinkedHashSet<>();
        for (Found object : all(config.role()).toList()) {
            Map<String, String> service = services.getOrDefault(object.namespace() + "/" + object.name(), Found.NONE)
                    .labels();
            Set<String> addresses =
                    object.targets().stream().map(Target::address).collect(Collectors.toSet());
            for (Target endpoint : object.targets()) {
                if (!leading
                        && (endpoint.label("endpoint_node_name") + endpoint.label("endpointslice_endpoint_node_name"))
                                .isEmpty()) {
                    continue;
                }
                Found pod = pods.getOrDefault(
                        object.namespace() + "/" + endpoint.label(kind + "_address_target_name"), Found.NONE);
                Map<String, String> container = pod.targets().stream()
                        .filter(port -> port.address().equals(endpoint.address()))
                        .findFirst()
                        .map(Target::labels)
                        .orElse(Map.of());
                found.add(group(endpoint, List.of(object.labels(), service, pod.labels(), container)));
                pod.targets().stream()
                        .filter(port -> !port.label("pod_container_port_number").isEmpty()
                                && !addresses.contains(port.address()))
                        .forEach(port -> found.add(group(port, List.of(object.labels(), service, pod.labels()))));
            }
        }
        return found.stream();
    }

    private TargetGroup group(Target target, List<Map<String, String>> shared) {
        Map<String, String> labels = new HashMap<>(config.role().equals("node") ? Map.of("instance", node) : Map.of());
        Stream.of(all("node").map(Found::labels), shared.stream(), Stream.of(target.labels()))
                .flatMap(each -> each)
                .forEach(each -> each.forEach((name, value) -> labels.put((PREFIX + name).intern(), value)));
        return new TargetGroup(List.of(target.address()), labels);
    }

    @Override
    public boolean isPerNode() {
        return true;
    }

    @Override
    public boolean followsLeader(TargetGroup group) {
        return !config.role().equals("pod")
                && !config.role().equals("node")
                && Stream.of("endpoint_node_name", "endpointslice_endpoint_node_name", "pod_node_name")
                        .allMatch(name ->
                                group.labels().getOrDefault(PREFIX + name, "").isEmpty());
    }

    @Override
    public void close() {
        feeds.values().forEach(Feed::close);
        feeds.clear();
    }
}
