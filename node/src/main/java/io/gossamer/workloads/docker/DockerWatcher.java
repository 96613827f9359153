package io.gossamer.workloads.docker;

import com.google.gson.JsonParseException;
import io.gossamer.config.GossamerConfig;
import io.gossamer.core.os.Cgroups;
import io.gossamer.inventory.Phrases;
import io.gossamer.inventory.Pods;
import io.gossamer.proto.Change;
import io.gossamer.proto.PodReport;
import io.gossamer.proto.WorkloadReport;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import io.gossamer.workloads.docker.helper.HelperFiles;
import io.gossamer.workloads.local.ContainerUsage;
import io.gossamer.workloads.local.LocalPods;
import io.gossamer.workloads.model.ClusterService;
import io.gossamer.workloads.model.Controller;
import io.gossamer.workloads.model.Fields;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.ServiceIndex;
import io.gossamer.workloads.model.WorkloadId;
import io.gossamer.workloads.rules.ClusterState;
import io.gossamer.workloads.rules.Workload;
import io.gossamer.workloads.rules.WorkloadTracker;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps this host's Docker workloads current from the helper's state file. Thread-safe. */
final class DockerWatcher {
    private static final long STALE_MILLIS = 4 * HelperFiles.HEARTBEAT_MILLIS;

    /** One missed heartbeat. It must be known before a site whose lines have ended counts as silent. */
    private static final long LATE_MILLIS = HelperFiles.HEARTBEAT_MILLIS + 2_000;

    /** Time for a service that was stopped to get requests again. */
    private static final long RETURN_MILLIS = Duration.ofMinutes(3).toMillis();

    final LocalPods pods;
    final ContainerUsage usage;
    final WorkloadTracker tracker;
    final LostLogs lostLogs = new LostLogs();
    final KernelKills kills = new KernelKills();

    private final String host;
    private final Clock clock;
    private final HelperFiles files;
    /** By service name, when each was last seen to be stopped. */
    private final Map<String, Long> stoppedMillis = new HashMap<>();

    private FileTime read = FileTime.fromMillis(0);
    private Fields state = Fields.NONE;
    /** The one that the helper watches; empty until its file has been read. */
    private volatile Optional<Pods.Engine> engine = Optional.empty();

    private volatile Set<String> leftOut = Set.of();
    private volatile String blindness = "";
    private volatile boolean engineStopped;
    /** When the engine was last read. */
    private volatile long runningContainers;

    private volatile long swarmTasks;
    private volatile List<String> uninspected = List.of();
    private volatile List<String> gaps = List.of();

    DockerWatcher(String host, Clock clock, DockerConfig config, Cgroups cgroups, Consumer<Change> changes) {
        this.host = host;
        this.clock = clock;
        files = new HelperFiles(config.directory());
        pods = new LocalPods(clock, new DockerConventions(files, config.logs(), this::isRelayed), this::refresh);
        usage = new ContainerUsage(cgroups, clock);
        tracker = new WorkloadTracker(clock, this::describe, changes);
    }

    /** A container that the helper has not listed yet counts, because its first lines are in the journal at once. */
    private boolean isRelayed(Pods.Engine writer, String id) {
        if (engine.isEmpty()) {
            refresh();
        }
        return writer == engine.orElse(Pods.Engine.DOCKER)
                && id.matches("[0-9a-f]+")
                && !leftOut.contains(id)
                && !isRemoved();
    }

    private PodReport describe(Pod pod) {
        return PodReport.newBuilder()
                .setUsage(usage.of(pod))
                .addAllLastLines(pods.lastLines(pod))
                .setService(pods.serviceOf(pod.workload()))
                .build();
    }

    /** Whether the user has removed the helper since this daemon started. */
    boolean isRemoved() {
        return Files.notExists(files.directory());
    }

    private synchronized void refresh() {
        boolean stopped = false;
        boolean late = false;
        try {
            FileTime written = Files.getLastModifiedTime(files.state());
            boolean killed = kills.takeChanged();
            if (pods.takeRenamed() || killed || !written.equals(read)) {
                Fields before = state;
                state = Fields.parse(Files.readString(files.state()));
                if (state.number("version") != HelperFiles.VERSION) {
                    throw new IOException("it has an unknown version");
                }
                engine = Optional.of(state.isTrue("podman") ? Pods.Engine.PODMAN : Pods.Engine.DOCKER);
                // Until the helper has reached the engine, it may know no container.
                if (state.text("problem").isEmpty()
                        || !state.names("containers").isEmpty()) {
                    update(before);
                }
                read = written;
            }
            boolean stale = clock.wallMillis() - written.toMillis() > STALE_MILLIS;
            late = clock.wallMillis() - written.toMillis() > LATE_MILLIS;
            stopped = !stale && state.isTrue("engineStopped");
            blindness = stale
                    ? "the helper last reported " + Phrases.at(written.toMillis(), clock.wallMillis())
                    : state.text("problem").isEmpty() ? "" : "the helper " + state.message("problem");
        } catch (NoSuchFileException e) {
            blindness = "the helper has not written " + files.state();
        } catch (IOException | JsonParseException e) {
            blindness = files.state() + " cannot be read ("
                    + (e instanceof AccessDeniedException
                            ? "permission denied"
                            : Escape.line(String.valueOf(e.getMessage())))
                    + ")";
        }
        engineStopped = stopped;
        pods.setLogsInterrupted(late || !blindness.isEmpty());
    }

    private void update(Fields before) {
        List<DockerContainer> listed = state.names("containers").stream()
                .map(id -> new DockerContainer(host, id, state.at("containers", id)))
                .filter(each -> each.fields().has("name"))
                .map(each -> kills.millisOf(each.id()).map(each::withKernelKill).orElse(each))
                .toList();
        leftOut = listed.stream()
                .filter(each -> each.fields().isTrue("orchestrated")
                        || !each.fields().text("logProblem").isEmpty())
                .map(each -> each.id().substring(0, 12))
                .collect(Collectors.toSet());
        swarmTasks = listed.stream()
                .filter(each -> each.fields().isTrue("swarm")
                        && each.fields().text("status").equals("running")
                        && !each.fields().has("removedMillis"))
                .count();
        List<DockerContainer> containers = listed.stream()
                .filter(each -> !each.fields().isTrue("orchestrated"))
                .toList();
        runningContainers = containers.stream()
                .filter(each -> each.fields().text("status").equals("running")
                        && !each.fields().has("removedMillis"))
                .count();
        Map<String, Long> removed = containers.stream()
                .filter(each -> each.fields().has("removedMillis"))
                .collect(Collectors.toMap(
                        DockerContainer::id, each -> each.fields().number("removedMillis")));
        List<Pod> all = containers.stream()
                .map(each -> each.toPod(containers, clock.wallMillis()))
                .toList();
        List<Pod> present =
                all.stream().filter(pod -> !removed.containsKey(pod.uid())).toList();
        List<Controller> controllers = controllers(containers, present);
        // Each is taken to have clients, so that a worker's outage alerts too.
        List<ClusterService> services = controllers.stream()
                .map(each -> new ClusterService(
                        each.id().namespace(), each.id().name(), List.of(), Map.of(), each.labels(), Map.of()))
                .toList();
        pods.update(all, removed, new ServiceIndex(services));
        pods.setDiskBytes(containers.stream()
                .collect(Collectors.toMap(
                        DockerContainer::id, each -> each.fields().number("layerBytes"))));
        tracker.update(new ClusterState.Listing(present, controllers, List.of(), services, List.of(), List.of()));
        for (DockerContainer each : containers) {
            ContainerEdits.between(before.at("containers", each.id()), each.fields())
                    .forEach(edit -> tracker.recordEdit(each.workload(), edit));
        }
        lostLogs.update(before, state);
        uninspected = state.names("containers").stream()
                .filter(id -> state.has("containers", id, "inspectProblem") && !removed.containsKey(id))
                .limit(5)
                .map(id -> "The container "
                        + (state.has("containers", id, "name")
                                ? state.text("containers", id, "name")
                                : Escape.truncate(id, 13))
                        + " on " + host + " is not watched: "
                        + state.at("containers", id).message("inspectProblem") + ". Try `docker inspect`.")
                .toList();
        gaps = Stream.concat(
                        containers.stream()
                                .filter(each -> !removed.containsKey(each.id())
                                        && !each.fields().text("logProblem").isEmpty())
                                .limit(5)
                                .map(each -> "The log of the container "
                                        + each.fields().text("name") + " on " + host + " cannot be read: "
                                        + each.fields().message("logProblem") + ". Try `docker logs`."),
                        Stream.of(state.number("leftOut"))
                                .filter(count -> count > 0)
                                .map(count -> host + " has " + Phrases.count(count, "container") + " more than the "
                                        + HelperFiles.CONTAINERS_MAX + " that are watched. Remove stopped ones."))
                .toList();
    }

    /** A workload's newest container in use says what it should be. Removed ones count, so that it stays the same between {@code down} and {@code up}. */
    private static List<Controller> controllers(List<DockerContainer> containers, List<Pod> present) {
        Map<WorkloadId, Long> live = present.stream()
                .filter(Pod::isLive)
                .collect(Collectors.groupingBy(Pod::workload, Collectors.counting()));
        return containers.stream()
                .filter(each -> !each.workload().isJob())
                .collect(Collectors.toMap(
                        DockerContainer::workload,
                        each -> each,
                        BinaryOperator.maxBy(Comparator.comparingLong(DockerContainer::lastInUseMillis)
                                .thenComparingLong(each -> each.fields().number("createdMillis")))))
                .values()
                .stream()
                .map(newest -> new Controller(
                        newest.workload(),
                        newest.fields().number("createdMillis"),
                        live.getOrDefault(newest.workload(), 0L).intValue(),
                        newest.isDeclared() ? newest.revision() : "",
                        List.of(newest.fields().message("image")),
                        DockerContainer.labels(newest.workload()),
                        false,
                        false,
                        ""))
                .toList();
    }

    /** Judges the workloads, and returns what the leader needs to know. */
    synchronized WorkloadReport check(GossamerConfig config) {
        refresh();
        usage.sample(pods, container -> true);
        WorkloadReport.Builder report = WorkloadReport.newBuilder().setHost(host);
        if (!blindness.isEmpty()) {
            tracker.loseSight();
            return report.setCurrent(isRemoved()).build();
        }
        tracker.assess(config, config.section(DockerConfig.SECTION).ignored());
        tracker.assessments().values().forEach(found -> report.addTroubles(found.toMessage()));
        long now = clock.wallMillis();
        stoppedMillis.values().removeIf(millis -> now - millis > RETURN_MILLIS);
        Map<String, Boolean> stopped = tracker.state().workloads.values().stream()
                .collect(Collectors.toMap(
                        workload -> tracker.serviceOf(workload.id), DockerWatcher::wasStopped, Boolean::logicalAnd));
        stopped.forEach((service, isStopped) -> {
            if (isStopped) {
                stoppedMillis.put(service, now);
            }
            report.putStopped(service, stoppedMillis.containsKey(service));
        });
        return report.setCurrent(true).build();
    }

    /** A server that ends by itself is missed, even with exit code 0. */
    private static boolean wasStopped(Workload workload) {
        return workload.id.isJob()
                || workload.pods.stream()
                        .allMatch(pod -> pod.deleting() || pod.phase().equals(Pod.STOPPED));
    }

    /** An engine that was stopped on purpose is no loss, unless containers ran in it. */
    Optional<String> unplannedBlindness() {
        if (blindness.isEmpty()) {
            return uninspected.stream().findFirst();
        }
        if (!engineStopped) {
            return problems().stream().findFirst();
        }
        return Optional.of(runningContainers)
                .filter(count -> count > 0)
                .map(count -> "Docker was stopped while it ran " + Phrases.count(count, "container")
                        + ". Start it with `systemctl start docker`.");
    }

    /** What a list of the workloads lacks. */
    List<String> notes() {
        return Stream.concat(
                        problems().stream(),
                        Stream.of(swarmTasks)
                                .filter(count -> count > 0)
                                .map(count -> "Swarm's tasks are left out, and raise no workload alert. " + host
                                        + " runs " + count + "."))
                .toList();
    }

    List<String> problems() {
        return blindness.isEmpty()
                ? Stream.concat(uninspected.stream(), gaps.stream()).toList()
                : isRemoved()
                        ? List.of()
                        : List.of("The containers of " + host + " and their alerts stay as they were last seen: "
                                + blindness + ". Check Docker and the service gossamer-docker.");
    }
}
