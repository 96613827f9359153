package io.gossamer.workloads.model;

import io.gossamer.inventory.PublishedPort;
import io.gossamer.topology.WorkloadName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One pod, or one Docker container.
 *
 * @param uid as its node knows it, which for a static pod differs from the API server's
 * @param node empty until it is scheduled
 * @param scrape its {@code prometheus.io} annotations, without that prefix
 * @param ports the declared TCP ports, by name or else by number
 * @param unschedulable the scheduler's explanation, or empty
 * @param eviction the kubelet's explanation if it evicted the pod for exceeding a limit of its own, or empty
 * @param readOnlyClaims those that none of its containers can write to
 * @param dependencies the workloads that it is declared to need
 */
public record Pod(
        String uid,
        String name,
        WorkloadId workload,
        String node,
        List<String> addresses,
        boolean hostNetwork,
        Map<String, String> labels,
        Map<String, String> scrape,
        Map<String, Integer> ports,
        String phase,
        boolean deleting,
        boolean ready,
        boolean containersReady,
        long readyChangedMillis,
        long createdMillis,
        String unschedulable,
        String eviction,
        List<String> readOnlyClaims,
        List<Container> containers,
        List<PublishedPort> published,
        List<WorkloadId> dependencies) {
    /** The phase of a Docker container that was stopped on purpose. */
    public static final String STOPPED = "Stopped";

    /** The phase of a Docker container that should run, and that the engine will not start again. */
    public static final String EXITED = "Exited";

    public static Pod of(Fields pod) {
        Fields metadata = pod.at("metadata");
        String mirrored = metadata.text("annotations", "kubernetes.io/config.mirror");
        Fields scheduled = pod.condition("PodScheduled");
        return new Pod(
                mirrored.isEmpty() || !pod.controller().text("kind").equals("Node") ? metadata.text("uid") : mirrored,
                metadata.text("name"),
                WorkloadId.ofPod(pod),
                pod.shared("spec", "nodeName"),
                pod.items("status", "podIPs").map(each -> each.text("ip")).toList(),
                pod.isTrue("spec", "hostNetwork"),
                metadata.at("labels").entries(""),
                metadata.at("annotations").entries("prometheus.io/"),
                Stream.concat(
                                pod.items("spec", "containers"),
                                pod.items("spec", "initContainers")
                                        .filter(sidecar ->
                                                sidecar.text("restartPolicy").equals("Always")))
                        .flatMap(container -> container.items("ports"))
                        .filter(port -> port.text("protocol").equals("TCP"))
                        .collect(Collectors.toUnmodifiableMap(
                                port -> port.shared(port.has("name") ? "name" : "containerPort"),
                                port -> (int) port.number("containerPort"),
                                (first, second) -> first)),
                pod.shared("status", "phase"),
                metadata.has("deletionTimestamp"),
                pod.condition("Ready").isTrue("status"),
                pod.condition("ContainersReady").isTrue("status"),
                pod.condition("Ready").millis("lastTransitionTime"),
                metadata.millis("creationTimestamp"),
                scheduled.text("reason").equals("Unschedulable") ? scheduled.message() : "",
                pod.text("status", "reason").equals("Evicted")
                                && pod.text("status", "message").contains("limit")
                        ? pod.at("status").message()
                        : "",
                readOnlyClaims(pod.at("spec")),
                Stream.concat(
                                pod.items("spec", "initContainers")
                                        .map(spec ->
                                                Container.of(spec, pod.at("status", "initContainerStatuses"), true)),
                                pod.items("spec", "containers")
                                        .map(spec -> Container.of(spec, pod.at("status", "containerStatuses"), false)))
                        .toList(),
                List.of(),
                List.of());
    }

    private static List<String> readOnlyClaims(Fields spec) {
        return spec.items("volumes")
                .filter(volume -> volume.has("persistentVolumeClaim"))
                .filter(volume -> volume.isTrue("persistentVolumeClaim", "readOnly")
                        || Stream.concat(spec.items("initContainers"), spec.items("containers"))
                                .flatMap(container -> container.items("volumeMounts"))
                                .filter(mount -> mount.text("name").equals(volume.text("name")))
                                .allMatch(mount -> mount.isTrue("readOnly")))
                .map(volume -> volume.text("persistentVolumeClaim", "claimName"))
                .collect(Collectors.toUnmodifiableList());
    }

    public boolean hasEnded() {
        return phase.equals("Succeeded") || phase.equals("Failed") || phase.equals(STOPPED);
    }

    /** Whether it is meant to run. */
    public boolean isLive() {
        return !deleting && !hasEnded();
    }

    public boolean serves() {
        return ready && isLive();
    }

    /**
     * Whether its probes passed and no longer do, although nothing in it has restarted. That it is not ready says less: after an outage of
     * the API server, the control plane marks healthy pods so.
     */
    public boolean hasTurnedUnready() {
        return !containersReady
                && containers.stream()
                        .allMatch(each -> each.init()
                                || (each.isRunning() && each.runningSinceMillis() < readyChangedMillis - 2_000));
    }

    /** Whether it is more than slow to start. */
    public boolean isBroken() {
        return hasTurnedUnready() || containers.stream().anyMatch(Container::cannotBeCreated);
    }

    public boolean isRunning() {
        return phase.equals("Running") && containers.stream().allMatch(each -> each.init() || each.isRunning());
    }

    public int restarts() {
        return containers.stream().mapToInt(Container::restarts).sum();
    }

    /** The container that crashed last. A job's containers are meant to exit. */
    public Optional<Container> crashed() {
        return containers.stream()
                .filter(each -> each.crash()
                        .filter(run -> run.exitCode() != 0 || !workload.isJob())
                        .isPresent())
                .max(Comparator.comparingLong(each -> each.crash().orElseThrow().endedMillis()));
    }

    /** The container that keeps it from starting. */
    public Optional<Container> waiting() {
        return containers.stream()
                .filter(each -> !each.waiting().isEmpty() && !each.waiting().equals("PodInitializing"))
                .findFirst();
    }

    /** The name of its programs. Beside a sidecar, a known server may not be the main one. */
    public String programName() {
        List<Container> main = containers.stream()
                .filter(each -> !each.init() && !each.image().contains("exporter"))
                .toList();
        return WorkloadName.of(workload.label(), main.size() == 1 ? main.get(0).server() : Optional.empty());
    }

    public String state() {
        if (!isLive()) {
            return deleting ? "Terminating" : phase;
        }
        return !unschedulable.isEmpty()
                ? "Unschedulable"
                : waiting().map(Container::waiting).orElse(phase.equals("Running") && !ready ? "NotReady" : phase);
    }
}
