package io.gossamer.workloads.kubernetes.local;

import io.gossamer.inventory.LastLines;
import io.gossamer.inventory.Pods;
import io.gossamer.proto.ProgramListener;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import io.gossamer.topology.Inquiry;
import io.gossamer.workloads.kubernetes.model.ClusterService;
import io.gossamer.workloads.kubernetes.model.Container;
import io.gossamer.workloads.kubernetes.model.Pod;
import io.gossamer.workloads.kubernetes.model.ServiceIndex;
import io.gossamer.workloads.kubernetes.model.WorkloadId;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** The pods of this node, and those that it had lately. One thread updates it; any reads. */
public final class LocalPods implements Pods {
    /** A run's last lines are read and stored within this time of its end. */
    static final long LINES_MILLIS = 6_000;

    private static final int DELETED_MAX = 500;
    private static final long START_NANOS_MAX = Duration.ofSeconds(15).toNanos();
    private static final long OOM_MILLIS = 60_000;
    private static final Set<String> STANDARD_KINDS =
            Set.of("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "CronJob");

    /**
     * A pod with the services that select it.
     *
     * @param deletedMillis 0 while it exists
     */
    public record Entry(Pod pod, List<ClusterService> services, Identity identity, long deletedMillis) {
        public boolean exists() {
            return deletedMillis == 0;
        }
    }

    private final Clock clock;
    private final Optional<Path> logs;
    private final long startedNanos;
    private final LastLines lines = new LastLines();

    /** The first service name in each workload's telemetry. */
    private final Map<WorkloadId, String> serviceNames = new ConcurrentHashMap<>();

    private final AtomicBoolean renamed = new AtomicBoolean();
    private volatile Map<String, Entry> byUid = Map.of();
    private volatile boolean listed;
    private volatile boolean watched;
    private volatile boolean apiDown;

    public LocalPods(Clock clock, Optional<Path> logs) {
        this.clock = clock;
        this.logs = logs;
        startedNanos = clock.monotonicNanos();
    }

    void update(List<Pod> pods, ServiceIndex index) {
        long now = clock.wallMillis();
        Map<String, Entry> next = new TreeMap<>();
        for (Pod pod : pods) {
            List<ClusterService> services = index.selecting(pod.workload().namespace(), pod.labels());
            next.put(pod.uid(), new Entry(pod, services, identity(pod, services), 0));
        }
        byUid.values().stream()
                .filter(entry -> !next.containsKey(entry.pod().uid()))
                .map(entry -> entry.exists() ? new Entry(entry.pod(), entry.services(), entry.identity(), now) : entry)
                .filter(entry -> now - entry.deletedMillis() < Inquiry.HISTORY_MILLIS)
                .sorted(Comparator.comparingLong(entry -> -entry.deletedMillis()))
                .limit(DELETED_MAX)
                .forEach(entry -> next.put(entry.pod().uid(), entry));
        serviceNames
                .keySet()
                .retainAll(next.values().stream()
                        .map(entry -> entry.pod().workload())
                        .collect(Collectors.toSet()));
        byUid = next;
        listed = true;
    }

    private Identity identity(Pod pod, List<ClusterService> services) {
        WorkloadId id = pod.workload();
        List<KeyValue> attributes = new ArrayList<>(List.of(
                Attributes.of("k8s.namespace.name", id.namespace()),
                Attributes.of("k8s.workload.name", id.name()),
                Attributes.of("k8s.pod.name", pod.name()),
                Attributes.of("k8s.pod.uid", pod.uid()),
                Attributes.of("k8s.node.name", pod.node())));
        if (STANDARD_KINDS.contains(id.kind())) {
            attributes.add(Attributes.of("k8s." + id.kind().toLowerCase(Locale.ROOT) + ".name", id.name()));
        }
        Map<Integer, List<ProgramListener>> byPort = new HashMap<>();
        for (ClusterService service : services) {
            for (String address : service.addresses()) {
                service.portsOf(pod)
                        .forEach((port, target) -> byPort.computeIfAbsent(target, first -> new ArrayList<>())
                                .add(ProgramListener.newBuilder()
                                        .setAddress(address)
                                        .setPort(port)
                                        .build()));
            }
        }
        return new Identity(
                id.namespace(),
                id.name(),
                pod.name(),
                serviceNames.getOrDefault(id, id.name()),
                pod.hostNetwork() ? List.of() : pod.addresses(),
                byPort,
                attributes);
    }

    void noteService(WorkloadId workload, String service) {
        if (!service.isEmpty()
                && !service.startsWith("unknown_service")
                && serviceNames.putIfAbsent(workload, Escape.truncate(service, 200)) == null) {
            renamed.set(true);
        }
    }

    /** Empty if it has sent no telemetry. */
    String serviceOf(WorkloadId workload) {
        return serviceNames.getOrDefault(workload, "");
    }

    /** Whether a service name has been learned since the last call. */
    boolean takeRenamed() {
        return renamed.getAndSet(false);
    }

    void setWatched(boolean now) {
        watched = now;
    }

    void setApiDown(boolean now) {
        apiDown = now;
    }

    @Override
    public boolean isApiDown() {
        return apiDown;
    }

    public Collection<Entry> entries() {
        return byUid.values();
    }

    /** Takes this host's log records, once they are redacted. */
    public void addLogs(List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            lines.add(Attributes.text(entry.origin().resource().getAttributesList(), LogAttributes.FILE), entry);
        }
    }

    /** A Job that gives up deletes its pod, whose last lines are still needed for the page. */
    List<Pod> toReport() {
        return entries().stream()
                .filter(entry -> entry.exists()
                        || (entry.pod().workload().isJob()
                                && !lastLines(entry.pod()).isEmpty()))
                .map(Entry::pod)
                .filter(pod -> !pod.phase().equals("Succeeded"))
                .toList();
    }

    /** Of the run that crashed, or else of the first container of a pod that is not ready or whose Job stops it. */
    List<String> lastLines(Pod pod) {
        Optional<Container> crashed = pod.crashed().filter(container -> !pod.hasTurnedUnready());
        if (crashed.isPresent()) {
            // The latest run's file may not have been read to its end yet, or may have been deleted with its pod.
            Container container = crashed.get();
            List<String> latest = linesOfRun(pod, container, container.exits() - 1);
            List<String> earlier = linesOfRun(pod, container, container.exits() - 2);
            boolean read = clock.wallMillis() - container.crash().orElseThrow().endedMillis() >= LINES_MILLIS;
            return earlier.isEmpty() || (read && !latest.isEmpty()) ? latest : earlier;
        }
        return !pod.ready() || (pod.deleting() && pod.workload().isJob()) ? currentLines(pod) : List.of();
    }

    /** Of its first running container. */
    List<String> currentLines(Pod pod) {
        return pod.containers().stream()
                .filter(Container::isRunning)
                .findFirst()
                .map(container -> linesOfRun(pod, container, container.restarts()))
                .orElse(List.of());
    }

    private List<String> linesOfRun(Pod pod, Container container, int run) {
        return logs.map(directory -> lines.of(directory + "/" + pod.workload().namespace() + "_" + pod.name() + "_"
                        + pod.uid() + "/" + container.name() + "/" + run + ".log"))
                .orElse(List.of());
    }

    @Override
    public Optional<Identity> find(String uid) {
        return Optional.ofNullable(byUid.get(uid)).map(Entry::identity);
    }

    @Override
    public List<String> workloadsOn(Path root, String path) {
        Set<String> uids = PodMounts.read(root).podsOn(path);
        return entries().stream()
                .map(Entry::pod)
                .filter(pod -> uids.contains(pod.uid()))
                .map(pod -> pod.workload().label())
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public boolean areWatched() {
        return watched;
    }

    @Override
    public boolean isStarting() {
        return !listed && clock.monotonicNanos() - startedNanos < START_NANOS_MAX;
    }

    @Override
    public boolean sawOomKill() {
        // While the API server is down, a container that was being killed lately is taken to go on so.
        long millis = watched ? OOM_MILLIS : Inquiry.HISTORY_MILLIS;
        return entries().stream()
                .flatMap(entry -> entry.pod().containers().stream())
                .anyMatch(container -> container
                        .lastRun()
                        .filter(run -> run.isOomKill() && clock.wallMillis() - run.endedMillis() < millis)
                        .isPresent());
    }

    @Override
    public Optional<Path> logs() {
        return logs;
    }
}
