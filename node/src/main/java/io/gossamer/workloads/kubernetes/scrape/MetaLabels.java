package io.gossamer.workloads.kubernetes.scrape;

import io.gossamer.workloads.model.Fields;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns objects into targets with Prometheus' {@code __meta_kubernetes_} labels, here without that prefix. Pure. */
final class MetaLabels {
    private static final Pattern INVALID = Pattern.compile("[^a-zA-Z0-9_]");
    private static final List<String> ADDRESS_TYPES =
            List.of("InternalIP", "InternalDNS", "ExternalIP", "ExternalDNS", "LegacyHostIP", "Hostname");

    record Target(String address, Map<String, String> labels) {
        String label(String name) {
            return labels.getOrDefault(name, "");
        }
    }

    /**
     * The targets of one object, and the labels that they share.
     *
     * @param name of the object; for endpoints, of their service
     */
    record Found(String namespace, String name, Map<String, String> labels, List<Target> targets) {
        static final Found NONE = new Found("", "", Map.of(), List.of());
    }

    private MetaLabels() {}

    static String address(String host, String port) {
        return (host.contains(":") ? "[" + host + "]" : host) + (port.isEmpty() ? "" : ":" + port);
    }

    private static Found found(String role, Fields object, Map<String, String> more, Stream<Target> targets) {
        Fields metadata = object.at("metadata");
        Map<String, String> labels = new HashMap<>(more);
        labels.put(role + "_name", metadata.text("name"));
        labels.put("namespace", metadata.text("namespace"));
        for (String kind : List.of("label", "annotation")) {
            metadata.at(kind + "s").entries("").forEach((name, value) -> {
                String valid = INVALID.matcher(name).replaceAll("_");
                labels.put(role + "_" + kind + "_" + valid, value);
                labels.put(role + "_" + kind + "present_" + valid, "true");
            });
        }
        // This copy of a manifest may hold secrets.
        labels.remove(role + "_annotation_kubectl_kubernetes_io_last_applied_configuration");
        labels.values().removeIf(String::isEmpty);
        return new Found(
                metadata.text("namespace"),
                role.equals("endpointslice")
                        ? metadata.text("labels", "kubernetes.io/service-name")
                        : metadata.text("name"),
                labels,
                targets.toList());
    }

    static Found pod(Fields pod) {
        String ip = pod.text("status", "podIP");
        String ready = pod.condition("Ready").text("status").toLowerCase(Locale.ROOT);
        return found(
                "pod",
                pod,
                Map.of(
                        "pod_ip",
                        ip,
                        "pod_ready",
                        ready.isEmpty() ? "unknown" : ready,
                        "pod_phase",
                        pod.text("status", "phase"),
                        "pod_node_name",
                        pod.text("spec", "nodeName"),
                        "pod_host_ip",
                        pod.text("status", "hostIP"),
                        "pod_uid",
                        pod.text("metadata", "uid"),
                        "pod_controller_kind",
                        pod.controller().text("kind"),
                        "pod_controller_name",
                        pod.controller().text("name")),
                Stream.of("container", "initContainer")
                        .filter(kind -> !ip.isEmpty())
                        .flatMap(kind -> pod.items("spec", kind + "s")
                                .flatMap(container -> containerTargets(pod, kind, container))));
    }

    private static Stream<Target> containerTargets(Fields pod, String kind, Fields container) {
        return (container.has("ports") ? container.items("ports") : Stream.of(Fields.NONE))
                .map(port -> new Target(
                        address(pod.text("status", "podIP"), port.text("containerPort")),
                        Map.of(
                                "pod_container_name",
                                container.text("name"),
                                "pod_container_image",
                                container.text("image"),
                                "pod_container_init",
                                String.valueOf(!kind.equals("container")),
                                "pod_container_id",
                                pod.at("status", kind + "Statuses")
                                        .find("name", container.text("name"))
                                        .text("containerID"),
                                "pod_container_port_name",
                                port.text("name"),
                                "pod_container_port_number",
                                port.text("containerPort"),
                                "pod_container_port_protocol",
                                port.text("protocol"))));
    }

    static Found node(Fields node) {
        Map<String, String> own = new HashMap<>(Map.of("node_provider_id", node.text("spec", "providerID")));
        node.items("status", "addresses")
                .forEach(each -> own.putIfAbsent("node_address_" + each.text("type"), each.text("address")));
        return found(
                "node",
                node,
                Map.of(),
                ADDRESS_TYPES.stream()
                        .map(type -> own.getOrDefault("node_address_" + type, ""))
                        .filter(host -> !host.isEmpty())
                        .limit(1)
                        .map(host -> new Target(
                                address(host, node.text("status", "daemonEndpoints", "kubeletEndpoint", "Port")),
                                own)));
    }

    static Found service(Fields service) {
        Fields spec = service.at("spec");
        return found(
                "service",
                service,
                Map.of(),
                spec.items("ports")
                        .map(port -> new Target(
                                address(
                                        service.text("metadata", "name") + "." + service.text("metadata", "namespace")
                                                + ".svc",
                                        port.text("port")),
                                Map.of(
                                        "service_port_name",
                                        port.text("name"),
                                        "service_port_number",
                                        port.text("port"),
                                        "service_port_protocol",
                                        port.text("protocol"),
                                        "service_type",
                                        spec.text("type"),
                                        "service_cluster_ip",
                                        spec.text("clusterIP"),
                                        "service_external_name",
                                        spec.text("externalName"),
                                        "service_loadbalancer_ip",
                                        spec.text("loadBalancerIP")))));
    }

    static Found ingress(Fields ingress) {
        List<String> secured = ingress.items("spec", "tls")
                .flatMap(tls -> tls.items("hosts"))
                .map(host -> host.text())
                .toList();
        return found(
                "ingress",
                ingress,
                Map.of("ingress_class_name", ingress.text("spec", "ingressClassName")),
                ingress.items("spec", "rules").flatMap(rule -> {
                    String host = rule.text("host");
                    String scheme = secured.contains(host) || secured.contains(host.replaceFirst("^[^.]+", "*"))
                            ? "https"
                            : "http";
                    return (rule.has("http") ? rule.items("http", "paths") : Stream.of(Fields.NONE))
                            .map(path -> new Target(
                                    host,
                                    Map.of(
                                            "ingress_scheme",
                                            scheme,
                                            "ingress_host",
                                            host,
                                            "ingress_path",
                                            path.has("path") ? path.text("path") : "/")));
                }));
    }

    /** Keeps only the endpoints on this node, and those on none. */
    static Found endpoints(Fields endpoints, String node) {
        List<Target> targets = endpoints
                .items("subsets")
                .flatMap(subset -> Stream.of("addresses", "notReadyAddresses")
                        .flatMap(list -> subset.items(list)
                                .filter(each -> isOn(each, node))
                                .flatMap(each -> subset.items("ports")
                                        .map(port -> new Target(
                                                address(each.text("ip"), port.text("port")),
                                                Map.of(
                                                        "endpoint_ready",
                                                        String.valueOf(list.equals("addresses")),
                                                        "endpoint_hostname",
                                                        each.text("hostname"),
                                                        "endpoint_node_name",
                                                        each.text("nodeName"),
                                                        "endpoint_port_name",
                                                        port.text("name"),
                                                        "endpoint_port_protocol",
                                                        port.text("protocol"),
                                                        "endpoint_address_target_kind",
                                                        each.text("targetRef", "kind"),
                                                        "endpoint_address_target_name",
                                                        each.text("targetRef", "name")))))))
                .toList();
        return targets.isEmpty() ? Found.NONE : found("endpoints", endpoints, Map.of(), targets.stream());
    }

    static Found endpointSlice(Fields slice, String node) {
        List<Target> targets = slice.items("endpoints")
                .filter(each -> isOn(each, node))
                .flatMap(each -> slice.items("ports").map(port -> sliceTarget(each, port)))
                .toList();
        return targets.isEmpty()
                ? Found.NONE
                : found(
                        "endpointslice",
                        slice,
                        Map.of("endpointslice_address_type", slice.text("addressType")),
                        targets.stream());
    }

    private static Target sliceTarget(Fields endpoint, Fields port) {
        Map<String, String> labels = new HashMap<>();
        Map.of(
                        "port",
                        port.text("port"),
                        "port_name",
                        port.text("name"),
                        "port_protocol",
                        port.text("protocol"),
                        "port_app_protocol",
                        port.text("appProtocol"),
                        "endpoint_hostname",
                        endpoint.text("hostname"),
                        "endpoint_node_name",
                        endpoint.text("nodeName"),
                        "endpoint_zone",
                        endpoint.text("zone"),
                        "address_target_kind",
                        endpoint.text("targetRef", "kind"),
                        "address_target_name",
                        endpoint.text("targetRef", "name"))
                .forEach((name, value) -> labels.put("endpointslice_" + name, value));
        endpoint.at("conditions")
                .entries("")
                .forEach((name, value) -> labels.put("endpointslice_endpoint_conditions_" + name, value));
        return new Target(
                address(
                        endpoint.items("addresses")
                                .findFirst()
                                .orElse(Fields.NONE)
                                .text(),
                        port.text("port")),
                labels);
    }

    private static boolean isOn(Fields endpoint, String node) {
        return !endpoint.has("nodeName") || endpoint.text("nodeName").equals(node);
    }
}
