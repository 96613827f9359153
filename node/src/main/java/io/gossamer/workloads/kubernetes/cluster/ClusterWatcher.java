package io.gossamer.workloads.kubernetes.cluster;

import io.gossamer.config.GossamerConfig;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Change;
import io.gossamer.proto.WorkloadsReply;
import io.gossamer.proto.WorkloadsRequest;
import io.gossamer.time.Clock;
import io.gossamer.topology.WorkloadStates;
import io.gossamer.workloads.kubernetes.api.ApiServer;
import io.gossamer.workloads.kubernetes.api.Feed;
import io.gossamer.workloads.model.ClusterNode;
import io.gossamer.workloads.model.ClusterService;
import io.gossamer.workloads.model.Controller;
import io.gossamer.workloads.model.JobRun;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.WarningEvent;
import io.gossamer.workloads.model.WorkloadId;
import io.gossamer.workloads.rules.ClusterState;
import io.gossamer.workloads.rules.WorkloadMapper;
import io.gossamer.workloads.rules.WorkloadTracker;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Watches the whole cluster for as long as this node leads. One thread calls {@link #check}; any reads. */
public final class ClusterWatcher implements AutoCloseable {
    /** A new leader resolves nothing until every node has reported. */
    private static final long SETTLING_NANOS = Duration.ofSeconds(35).toNanos();

    /** How long a failed job that was cleaned up at once is remembered. */
    private static final long DELETED_MILLIS = Duration.ofMinutes(10).toMillis();

    private static final long CLEANED_UP_MILLIS = 20_000;
    private static final int DELETED_MAX = 5_000;

    final WorkloadTracker tracker;
    private final Clock clock;
    private final long startedNanos;
    private final Feed<Pod> pods;
    private final List<Feed<Controller>> controllers;
    private final Feed<Controller> argoSets;
    private final Feed<JobRun> jobs;
    private final Feed<JobRun> cronJobs;
    private final Feed<ClusterService> services;
    private final Feed<ClusterNode> nodes;
    private final Feed<WarningEvent> events;

    /** All but the events, which only add detail, and the ReplicaSets, which older charts do not grant. */
    private final List<Feed<?>> required = new ArrayList<>();

    private final Set<JobRun> deletedJobs = ConcurrentHashMap.newKeySet();

    /** The service names of deleted workloads, the oldest first. */
    private final Set<String> retired = Collections.synchronizedSet(new LinkedHashSet<>());

    private long seenChanges;

    public ClusterWatcher(ApiServer api, Clock clock, NodeReports reports, Consumer<Change> changes) {
        this.clock = clock;

        startedNanos = clock.monotonicNanos();
        tracker = new WorkloadTracker(clock, reports::of, changes);
        argoSets = api.watch(
                "apis/apps/v1/replicasets?labelSelector=rollouts-pod-template-hash",
                object -> Controller.of("Rollout", object));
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
    public void check(GossamerConfig config, List<String> ignored, Collection<AlertRecord> openAlerts) {
        tracker.useOpenAlerts(openAlerts);
        if (!required.stream().allMatch(Feed::isCurrent)
                || (!argoSets.hasListed() && argoSets.problem().isEmpty())) {
            tracker.loseSight();
            return;
        }
        long now = clock.wallMillis();
        long changes = argoSets.changes()
                + events.changes()
                + required.stream().mapToLong(Feed::changes).sum();
        if (deletedJobs.removeIf(run -> now - run.endedMillis() > DELETED_MILLIS) || changes != seenChanges) {
            seenChanges = changes;
            rebuild();
        }
        tracker.assess(config, ignored);
    }

    private void rebuild() {
        Map<WorkloadId, Controller> rollouts = argoSets.values().stream()
                .filter(set -> !set.id().name().isEmpty())
                .collect(Collectors.toMap(Controller::id, set -> set, Controller::plus));
        List<Controller> all = Stream.concat(
                        controllers.stream().flatMap(feed -> feed.values().stream()), rollouts.values().stream())
                .toList();
        List<JobRun> runs = Stream.of(jobs.values(), cronJobs.values(), deletedJobs)
                .flatMap(Collection::stream)
                .toList();
        retired.addAll(tracker.update(new ClusterState.Listing(
                pods.values(), all, runs, services.values(), nodes.values(), events.values())));
        retired.removeIf(name -> retired.size() > DELETED_MAX);
    }

    public void addTo(WorkloadStates states) {
        tracker.addTo(states);
    }

    public WorkloadsReply list(WorkloadsRequest request) {
        WorkloadsReply.Builder reply = WorkloadsReply.newBuilder().addAllNotes(problems());
        if (reply.getNotesCount() == 0) {
            (tracker.isCurrent()
                            ? events.problem().or(argoSets::problem)
                            : Optional.of("The leader is still listing the cluster."))
                    .ifPresent(reply::addNotes);
        }
        return reply.mergeFrom(new WorkloadMapper(tracker).list(request)).build();
    }

    boolean wasDeleted(String service) {
        return retired.contains(service);
    }

    /** Whether the absence of trouble means that there is none. */
    boolean isSettled() {
        return tracker.isCurrent() && clock.monotonicNanos() - startedNanos > SETTLING_NANOS;
    }

    /** Why no workload is judged now. */
    public Optional<String> blindness() {
        return tracker.isCurrent() ? Optional.empty() : problems().stream().findFirst();
    }

    public List<String> problems() {
        return required.stream()
                .flatMap(feed -> feed.problem().stream())
                .limit(1)
                .map(problem -> problem
                        + (tracker.isCurrent() ? "" : " Workloads and their alerts stay as they were last seen."))
                .toList();
    }

    @Override
    public void close() {
        required.forEach(Feed::close);
        events.close();
        argoSets.close();
    }
}
