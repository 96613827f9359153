package io.gossamer.workloads.rules;

import io.gossamer.config.GossamerConfig;
import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Change;
import io.gossamer.proto.PodReport;
import io.gossamer.time.Clock;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Source;
import io.gossamer.topology.WorkloadStates;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.WorkloadId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Follows the workloads of one cluster or one Docker host: their trouble, their changes, and what they add to an incident. One thread updates it; any reads. */
public final class WorkloadTracker implements Source {
    /** What the platform states of a workload that does not serve. */
    private record Outage(long sinceMillis, Optional<Observation.Kind> kind, String text) {}

    final Function<Pod, PodReport> reports;

    private final Clock clock;
    private final Rollouts rollouts;
    /** The names in their spans. They outlast the workloads' pods. */
    private final Map<WorkloadId, String> serviceNames = new ConcurrentHashMap<>();

    private Assessor assessor = new Assessor();
    private volatile ClusterState state = ClusterState.EMPTY;
    private volatile Map<String, Assessment> assessments = Map.of();
    private volatile Map<WorkloadId, Outage> outages = Map.of();
    private volatile OpenAlerts openAlerts = OpenAlerts.NONE;
    private volatile boolean current;

    /** @param reports gives what a pod's node knows of it */
    public WorkloadTracker(Clock clock, Function<Pod, PodReport> reports, Consumer<Change> changes) {
        this.clock = clock;
        this.reports = reports;
        rollouts = new Rollouts(changes, this::serviceOf);
    }

    /** Takes the mesh's open alerts, so that trouble from before a restart or a change of leader is still recognized. */
    public void useOpenAlerts(Collection<AlertRecord> alerts) {
        openAlerts = new OpenAlerts(alerts);
    }

    /** Returns the service names of the workloads that are gone. */
    public List<String> update(ClusterState.Listing listing) {
        ClusterState next =
                new ClusterState(listing, state.workloads.isEmpty() ? ClusterState.recalledFrom(openAlerts) : state);
        List<String> gone = state.workloads.keySet().stream()
                .filter(id -> !id.isJob() && !next.workloads.containsKey(id))
                .map(this::serviceOf)
                .toList();
        serviceNames.keySet().retainAll(next.workloads.keySet());
        ServiceEdits.between(state, next, this::recordEdit);
        state = next;
        rollouts.update(listing.controllers(), clock.wallMillis());
        return gone;
    }

    /** Records a change that is no new revision. The text is a predicate. */
    public void recordEdit(WorkloadId workload, String text) {
        rollouts.record(workload, "config", text, "", "", clock.wallMillis());
    }

    /** @param ignored patterns of NAMESPACE/NAME */
    public void assess(GossamerConfig config, List<String> ignored) {
        rollouts.watch(
                state.workloads.values().stream().flatMap(workload -> workload.pods.stream()), clock.wallMillis());
        WorkloadRules rules = new WorkloadRules(
                config,
                clock.wallMillis(),
                state.nodes.values().stream().anyMatch(node -> node.cordoned() && !node.removing()),
                reports,
                rollouts::since);
        Map<WorkloadId, Outage> down = new HashMap<>();
        for (Workload workload : state.workloads.values()) {
            workload.pods.stream()
                    .map(pod -> reports.apply(pod).getService())
                    .filter(name -> !name.isEmpty())
                    .findFirst()
                    .ifPresent(name -> serviceNames.put(workload.id, name));
            outage(workload, rules).ifPresent(outage -> down.put(workload.id, outage));
        }
        outages = down;
        assessments = assessor.assess(
                state.workloads.values().stream()
                        .filter(workload -> ignored.stream()
                                .noneMatch(pattern -> HostWatchConfig.matches(pattern, workload.id.path()))),
                state.nodes.values(),
                rules,
                openAlerts,
                this::serviceOf,
                clock.monotonicNanos());
        current = true;
    }

    /** An outage that was there at first sight is not taken to be new. */
    private Optional<Outage> outage(Workload workload, WorkloadRules rules) {
        Outage known = outages.get(workload.id);
        long since = known != null
                ? known.sinceMillis()
                : current
                        ? rules.nowMillis()
                        : workload.pods.stream()
                                .mapToLong(Pod::readyChangedMillis)
                                .max()
                                .orElse(0);
        if (workload.controller.isPresent() && workload.desired() == 0) {
            boolean finished =
                    workload.pods.stream().anyMatch(pod -> pod.phase().equals("Succeeded"));
            String text = !workload.id.isOnDocker()
                    ? " was scaled to zero"
                    : finished ? " has exited: exit code 0" : workload.pods.isEmpty() ? " was removed" : " was stopped";
            return Optional.of(new Outage(since, Optional.of(Observation.Kind.HALTED), workload.id.subject() + text));
        }
        return rules.unavailable(workload)
                .map(trouble -> new Outage(
                        since,
                        Optional.of(
                                        trouble.pod().filter(Pod::isRunning).isPresent()
                                                ? Observation.Kind.UNREADY
                                                : Observation.Kind.HALTED)
                                .filter(kind -> trouble.patienceSeconds() < Trouble.FADING),
                        rules.sentence(workload, trouble)));
    }

    /** Time without sight is no evidence, so each rule's time starts again from what the objects show. */
    public void loseSight() {
        current = false;
        assessor = new Assessor();
    }

    /** Adds to the instances that the facts already have. */
    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        WorkloadStates states = new WorkloadStates(inquiry.nowMillis());
        addTo(states);
        states.observe(inquiry, facts);
    }

    public void addTo(WorkloadStates states) {
        if (!current) {
            return;
        }
        outages.forEach((id, outage) ->
                outage.kind().ifPresent(kind -> add(states, id, kind, outage.sinceMillis(), outage.text())));
        state.workloads.values().stream()
                .filter(workload -> !workload.events.isEmpty())
                .forEach(workload -> Kills.latest(workload)
                        .ifPresent(kill ->
                                add(states, workload.id, Observation.Kind.KILLED, kill.atMillis(), kill.reason())));
    }

    /** A span's service name counts only if no other workload has it. */
    private void add(WorkloadStates states, WorkloadId id, Observation.Kind kind, long sinceMillis, String text) {
        String name = serviceNames.getOrDefault(id, id.label());
        if (Collections.frequency(serviceNames.values(), name) <= 1) {
            states.outages.add(Observation.of(Entity.instance("", name), kind, sinceMillis, states.atMillis())
                    .quoting(text));
        }
    }

    public ClusterState state() {
        return state;
    }

    /** By the key of their alerts. */
    public Map<String, Assessment> assessments() {
        return assessments;
    }

    /** Whether the state and the assessments show the platform as it is now. */
    public boolean isCurrent() {
        return current;
    }

    /** The name under which its requests are counted. */
    public String serviceOf(WorkloadId workload) {
        return serviceNames.getOrDefault(workload, state.index.siteOf(workload));
    }

    public boolean sendsSpans(WorkloadId workload) {
        return serviceNames.containsKey(workload);
    }
}
