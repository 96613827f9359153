package io.gossamer.workloads.kubernetes.scrape;

import io.gossamer.core.outbound.ClientTls;
import io.gossamer.inventory.targets.ScrapeRegistry;
import io.gossamer.inventory.targets.TargetGroup;
import io.gossamer.workloads.kubernetes.api.ApiServer;
import io.gossamer.workloads.local.LocalPods;
import io.gossamer.workloads.model.Pod;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The scrape jobs that need no configuration. */
public final class DefaultJobs {
    /** What dashboards and rules commonly use. The rest is several times as many series. */
    private static final String CONTAINER_METRICS =
            "machine_(cpu_cores|memory_bytes)|container_(cpu_(usage_seconds|cfs_periods|cfs_throttled_periods)_total"
                    + "|memory_(working_set_bytes|rss)|spec_(memory_limit_bytes|cpu_quota|cpu_period)|oom_events_total|network_(receive|transmit)_bytes_total|fs_(reads|writes)_bytes_total)";

    private DefaultJobs() {}

    public static ScrapeRegistry.Job containers(String node, Supplier<Optional<String>> kubelet, ClientTls tls) {
        return new ScrapeRegistry.Job(
                "kubernetes-cadvisor",
                () -> Map.of(
                        "scheme",
                        "https",
                        "metrics_path",
                        "/metrics/cadvisor",
                        "scrape_timeout",
                        "30s",
                        "follow_redirects",
                        false,
                        "bearer_token",
                        ApiServer.token(),
                        "metric_relabel_configs",
                        List.of(Map.of(
                                "action", "keep", "source_labels", List.of("__name__"), "regex", CONTAINER_METRICS))),
                problems -> kubelet
                        .get()
                        .map(address -> new TargetGroup(List.of(address), Map.of("instance", node, "node", node)))
                        .stream()
                        .toList(),
                Optional.of(tls));
    }

    /** Whoever can start a pod chooses these targets, so they get no credentials and cannot redirect the daemon. */
    public static ScrapeRegistry.Job annotated(LocalPods pods, BooleanSupplier enabled) {
        return new ScrapeRegistry.Job(
                "kubernetes-pods",
                () -> Map.of(
                        "scrape_interval",
                        "30s",
                        "honor_labels",
                        true,
                        "follow_redirects",
                        false,
                        "tls_config",
                        Map.of("insecure_skip_verify", true)),
                problems -> !enabled.getAsBoolean()
                        ? List.of()
                        : pods.entries().stream()
                                .filter(entry -> entry.exists()
                                        && entry.pod().phase().equals("Running")
                                        && !entry.pod().addresses().isEmpty())
                                .flatMap(entry -> targets(entry, problems).stream())
                                .toList(),
                Optional.empty());
    }

    /** A port that both the pod and its service name is scraped once. */
    private static Collection<TargetGroup> targets(LocalPods.Entry entry, Consumer<String> problems) {
        Pod pod = entry.pod();
        Map<Integer, TargetGroup> byPort = new TreeMap<>();
        add(pod, pod.scrape(), pod.ports().isEmpty() ? List.of(80) : pod.ports().values(), byPort, problems);
        entry.services().stream()
                .filter(service -> !service.scrape().isEmpty())
                .forEach(service ->
                        add(pod, service.scrape(), service.portsOf(pod).values(), byPort, problems));
        return byPort.values();
    }

    private static void add(
            Pod pod,
            Map<String, String> annotations,
            Collection<Integer> declared,
            Map<Integer, TargetGroup> byPort,
            Consumer<String> problems) {
        if (!"true".equals(annotations.get("scrape"))) {
            return;
        }
        String named = annotations.getOrDefault("port", "");
        int number = named.matches("\\d{1,5}")
                ? Integer.parseInt(named)
                : pod.ports().getOrDefault(named, 0);
        if (!named.isEmpty() && (number < 1 || number > 65_535)) {
            problems.accept("Pod " + pod.workload().namespace() + "/" + pod.name()
                    + " is not scraped: prometheus.io/port is neither a port's number nor its name.");
            return;
        }
        Map<String, String> labels = new HashMap<>(Map.of(
                "namespace",
                pod.workload().namespace(),
                "workload",
                pod.workload().name(),
                "pod",
                pod.name(),
                "node",
                pod.node(),
                "__scheme__",
                annotations.getOrDefault("scheme", "http"),
                "__metrics_path__",
                annotations.getOrDefault("path", "/metrics")));
        annotations.entrySet().stream()
                .filter(each -> each.getKey().startsWith("param_"))
                .forEach(each -> labels.put("__" + each.getKey(), each.getValue()));
        for (int port : named.isEmpty() ? declared : List.of(number)) {
            byPort.putIfAbsent(
                    port,
                    new TargetGroup(List.of(MetaLabels.address(pod.addresses().get(0), String.valueOf(port))), labels));
        }
    }
}
