package io.gossamer.workloads.kubernetes;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Settings of Kubernetes monitoring.
 *
 * @param node empty outside Kubernetes
 * @param ignored patterns of workloads that never alert
 */
public record KubernetesConfig(
        Optional<String> node, Optional<Path> logs, boolean kubelet, boolean annotations, List<String> ignored) {
    private static final ConfigKey<String> NODE = ConfigKey.optional(
            "kubernetes.node",
            Scalars.text("a node's name", "[a-z0-9][a-z0-9.-]{0,252}"),
            "The Kubernetes node that this daemon runs on. Unset: no cluster is watched. The Helm chart sets it.");
    private static final ConfigKey<Path> LOGS = ConfigKey.optional(
            "kubernetes.logs", Scalars.path(), "Follow the containers' logs in this directory, usually /var/log/pods.");
    private static final ConfigKey<Boolean> KUBELET = ConfigKey.of(
                    "kubernetes.kubelet",
                    Scalars.toggle(),
                    "true",
                    "Read the containers' metrics and the use of volumes from this node's kubelet.")
            .reloadable();
    private static final ConfigKey<Boolean> ANNOTATIONS = ConfigKey.of(
                    "kubernetes.annotations",
                    Scalars.toggle(),
                    "true",
                    "Scrape the pods and services that have the annotation prometheus.io/scrape.")
            .reloadable();
    private static final ConfigKey<List<String>> IGNORED = ConfigKey.of(
                    "kubernetes.ignored",
                    Plurals.list(
                            Scalars.text("NAMESPACE/NAME, where * stands for any text", "[a-z0-9*-]+/[a-z0-9.*-]+")),
                    "[]",
                    "Workloads that raise no alert: [ci/*, shop/load-test].")
            .reloadable();

    public static final ConfigSection<KubernetesConfig> SECTION = ConfigSection.of(
            List.of(NODE, LOGS, KUBELET, ANNOTATIONS, IGNORED),
            (values, context) -> new KubernetesConfig(
                    values.find(NODE),
                    values.find(LOGS),
                    values.get(KUBELET),
                    values.get(ANNOTATIONS),
                    values.get(IGNORED)));

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
