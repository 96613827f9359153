package io.gossamer.workloads.rules;

import io.gossamer.text.Escape;
import io.gossamer.workloads.model.Container;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.WarningEvent;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds why the kubelet has ended a workload's container. Only the leader has the events that tell. */
final class Kills {
    /** Of a clean stop, SIGKILL and SIGTERM. */
    private static final List<Integer> STOP_CODES = List.of(0, 137, 143);

    private static final long PROBE_AGE_MILLIS_MAX = Duration.ofMinutes(10).toMillis();

    /** Kubernetes' default time between SIGTERM and SIGKILL. */
    private static final long GRACE_MILLIS = 30_000;

    /** @param reason a clause */
    record Kill(long atMillis, String reason) {}

    private Kills() {}

    static Optional<Kill> latest(Workload workload) {
        Stream<Kill> evictions = workload.latestEvents()
                .filter(event -> event.reason().equals("Evicted"))
                .map(event -> new Kill(
                        event.atMillis(),
                        "it was evicted: "
                                + Escape.truncate(event.message().strip().replaceFirst("\\.$", ""), 120)));
        Stream<Kill> restarts = workload.live()
                .flatMap(pod -> pod.containers().stream()
                        .filter(container -> !container.init())
                        .flatMap(container -> container.lastRun().stream())
                        .flatMap(run -> failedProbe(workload, pod, run)
                                .map(probe -> new Kill(run.endedMillis(), "the kubelet killed it: " + probe))
                                .stream()));
        return Stream.concat(evictions, restarts).max(Comparator.comparingLong(Kill::atMillis));
    }

    /** A container that the kubelet kills for a failed probe has only the exit code of that signal. */
    static Optional<String> failedProbe(Workload workload, Pod pod, Container.Run run) {
        if (run.isOomKill()) {
            return Optional.empty();
        }
        return workload.eventsOf(pod)
                .filter(event -> event.atMillis() > run.endedMillis() - PROBE_AGE_MILLIS_MAX)
                .filter(event -> STOP_CODES.contains(run.exitCode()) || isAnsweredJustBefore(event, run))
                .map(WarningEvent::message)
                .filter(message -> message.startsWith("Liveness probe") || message.startsWith("Startup probe"))
                // A startup probe fails a few times at every start.
                .min(Comparator.comparing(message -> message.startsWith("Startup")))
                .map(message -> Escape.truncate(message, 100));
    }

    /** Some servers exit with an error code on SIGTERM. A probe that got a reply was not failed by a crash. */
    private static boolean isAnsweredJustBefore(WarningEvent probe, Container.Run run) {
        return probe.message().contains("statuscode") && probe.atMillis() > run.endedMillis() - GRACE_MILLIS;
    }
}
