package io.gossamer.workloads.kubernetes.cluster;

import io.gossamer.config.GossamerConfig;
import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.proto.Change;
import io.gossamer.time.Clock;
import io.gossamer.workloads.kubernetes.api.ApiServer;
import io.gossamer.workloads.kubernetes.api.Feed;
import io.gossamer.workloads.kubernetes.model.ClusterNode;
import io.gossamer.workloads.kubernetes.model.ClusterService;
import io.gossamer.workloads.kubernetes.model.Controller;
import io.gossamer.workloads.kubernetes.model.JobRun;
import io.gossamer.workloads.kubernetes.model.Pod;
import io.gossamer.workloads.kubernetes.model.WarningEvent;
import io.gossamer.workloads.kubernetes.model.WorkloadId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Watches the whole cluster for as long as this node leads. One thread calls {@link #check}; any reads. */
public final class ClusterWatcher implements AutoCloseable {
    /** A new leader resolves nothing until every node has reported. */
    private static final long SETTLING_NANOS = Duration.ofSeconds(35).toNanos();

    /** How long a failed job that was cleaned up at once is remembered. */
    private static final long DELETED_MILLIS = Duration.ofMinutes(10).toMillis();

    private static final long CLEANED_UP_MILLIS = 20_000;
    private static final int DELETED_MAX = 5_000;

    final NodeReports reports;
    private final Clock clock;
    private final long startedNanos;
    private final Feed<Pod> pods;
    private final List<Feed<Controller>> controllers;
    private final Feed<JobRun> jobs;
    private final Feed<JobRun> cronJobs;
    private final Feed<ClusterService> services;
    private final Feed<ClusterNode> nodes;
    private final Feed<WarningEvent> events;

    /** All but the events, which only add detail. */
    private final List<Feed<?>> required = new ArrayList<>();

    private final Set<JobRun> deletedJobs = ConcurrentHashMap.newKeySet();

    /** The names in their spans. They outlast the workloads' pods. */
    private final Map<WorkloadId, String> serviceNames = new ConcurrentHashMap<>();

    /** The service names of deleted workloads, the oldest first. */
    private final Set<String> retired = Collections.synchronizedSet(new LinkedHashSet<>());

    private final Rollouts rollouts;
    private Assessor assessor = new Assessor();
    private long seenChanges;

    volatile ClusterState state = ClusterState.EMPTY;
    volatile Map<String, Assessment> assessments = Map.of();

    /** Whether those two show the cluster as it is now. */
    volatile boolean current;

    public ClusterWatcher(ApiServer api, Clock clock, NodeReports reports, Consumer<Change> changes) {
        this.clock = clock;
        this.reports = reports;
        startedNanos = clock.monotonicNanos();
        rollouts = new Rollouts(changes, this::serviceOf);
        pods = api.watch("api/v1/pods?fieldSelector=status.phase!%3DSucceeded", Pod::of);
        controllers = Stream.of("Deployment", "StatefulSet", "DaemonSet")
                .map(kind -> api.watch(
                        "apis/apps/v1/" + kind.toLowerCase(Locale.ROOT) + "s", object -> Controller.of(kind, object)))
                .toList();
        jobs = api.watch("apis/batch/v1/jobs", JobRun::ofJob, run -> {
            if (!run.failure().isEmpty()
                    && clock.wallMillis() - run.endedMillis() < CLEANED_UP_MILLIS
                    && deletedJobs.size() < DELETED_MAX) {
                deletedJobs.add(run);
            }
        });
        cronJobs = api.watch("apis/batch/v1/cronjobs", JobRun::ofCronJob);
        services = api.watch("api/v1/services", ClusterService::of);
        nodes = api.watch("api/v1/nodes", ClusterNode::of);
        events = api.watch("api/v1/events?fieldSelector=type%3DWarning", WarningEvent::of);
        required.addAll(List.of(pods, jobs, cronJobs, services, nodes));
        required.addAll(controllers);
    }

    /** @param ignored patterns of NAMESPACE/NAME */
    public void check(GossamerConfig config, List<String> ignored) {
        if (!required.stream().allMatch(Feed::isCurrent)) {
            current = false;
            assessor = new Assessor(); // time without sight is no evidence
            return;
        }
        long now = clock.wallMillis();
        long changes =
                events.changes() + required.stream().mapToLong(Feed::changes).sum();
        if (deletedJobs.removeIf(run -> now - run.endedMillis() > DELETED_MILLIS) || changes != seenChanges) {
            seenChanges = changes;
            rebuild(now);
        }
        for (Workload workload : state.workloads.values()) {
            workload.pods.stream()
                    .map(pod -> reports.of(pod).getService())
                    .filter(name -> !name.isEmpty())
                    .findFirst()
                    .ifPresent(name -> serviceNames.put(workload.id, name));
        }
        assessments = assessor.assess(
                state.workloads.values().stream().filter(workload -> ignored.stream()
                        .noneMatch(pattern -> HostWatchConfig.matches(pattern, workload.id.path()))),
                new WorkloadRules(
                        config,
                        now,
                        state.nodes.values().stream().anyMatch(ClusterNode::leaving),
                        reports::of,
                        rollouts::since),
                this::serviceOf,
                clock.monotonicNanos());
        current = true;
    }

    private void rebuild(long nowMillis) {
        List<Controller> all =
                controllers.stream().flatMap(feed -> feed.values().stream()).toList();
        List<JobRun> runs = Stream.of(jobs.values(), cronJobs.values(), deletedJobs)
                .flatMap(Collection::stream)
                .toList();
        ClusterState next = new ClusterState(
                new ClusterState.Listing(pods.values(), all, runs, services.values(), nodes.values(), events.values()),
                state);
        state.workloads.keySet().stream()
                .filter(id -> !id.isJob() && !next.workloads.containsKey(id))
                .map(this::serviceOf)
                .forEach(retired::add);
        retired.removeIf(name -> retired.size() > DELETED_MAX);
        serviceNames.keySet().retainAll(next.workloads.keySet());
        rollouts.update(all, nowMillis);
        state = next;
    }

    String serviceOf(WorkloadId workload) {
        return serviceNames.getOrDefault(workload, workload.name());
    }

    boolean sendsSpans(WorkloadId workload) {
        return serviceNames.containsKey(workload);
    }

    boolean wasDeleted(String service) {
        return retired.contains(service);
    }

    /** Whether the absence of trouble means that there is none. */
    boolean isSettled() {
        return current && clock.monotonicNanos() - startedNanos > SETTLING_NANOS;
    }

    public List<String> problems() {
        return required.stream()
                .flatMap(feed -> feed.problem().stream())
                .limit(1)
                .map(problem -> problem + (current ? "" : " Workloads and their alerts stay as they were last seen."))
                .toList();
    }

    Optional<String> eventsProblem() {
        return events.problem();
    }

    @Override
    public void close() {
        required.forEach(Feed::close);
        events.close();
    }
}
