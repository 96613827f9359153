package io.gossamer.workloads.rules;

import io.gossamer.workloads.model.ClusterService;
import io.gossamer.workloads.model.Controller;
import io.gossamer.workloads.model.JobRun;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.WarningEvent;
import io.gossamer.workloads.model.WorkloadId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One workload with all that belongs to it. {@link ClusterState} fills it, and nothing changes it afterwards. */
public final class Workload {
    public final WorkloadId id;
    public final List<Pod> pods = new ArrayList<>();
    final List<WarningEvent> events = new ArrayList<>(0);
    Optional<Controller> controller = Optional.empty();

    /** The run of a job that ended last. */
    Optional<JobRun> lastRun = Optional.empty();

    /** A job's latest pod. It may be gone, because a Job that gives up deletes its running pods. */
    Optional<Pod> lastPod = Optional.empty();

    /** One of its services that has no ready pod at all. */
    Optional<ClusterService> unserved = Optional.empty();

    /** The names of its services that select none of its pods any more, and have no other ready pod. */
    final List<String> cutOffServices = new ArrayList<>(0);

    /** Whether a service selects it. */
    boolean hasService;

    /** The node of one of its pods, or of the last that it had. */
    String lastNode = "";

    /** Of a job. */
    final List<JobRun> runs = new ArrayList<>(0);

    /** Whether one of its pods has been seen ready. */
    boolean hasServed;

    /** Whether an operator's Service still waits for its pods. */
    boolean expected;

    Workload(WorkloadId id) {
        this.id = id;
    }

    public Stream<Pod> live() {
        return pods.stream().filter(Pod::isLive);
    }

    String members() {
        return id.isOnDocker() ? "containers" : "pods";
    }

    int ready() {
        return (int) pods.stream().filter(Pod::serves).count();
    }

    public int desired() {
        return controller.map(Controller::desired).orElseGet(() -> Math.max(expected ? 1 : 0, (int) live().count()));
    }

    /** Newest first, and without the scheduler's once the pod has a node. */
    Stream<WarningEvent> eventsOf(Pod pod) {
        return latestEvents()
                .filter(event -> event.object().equals(pod.name())
                        && (pod.node().isEmpty() || !event.reason().equals("FailedScheduling")));
    }

    /** Newest first. */
    Stream<WarningEvent> latestEvents() {
        return events.stream().sorted(Comparator.comparingLong(event -> -event.atMillis()));
    }
}
