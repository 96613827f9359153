package io.gossamer.workloads.kubernetes.cluster;

import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.LastLines;
import io.gossamer.proto.PodReport;
import io.gossamer.workloads.kubernetes.model.Pod;
import io.gossamer.workloads.kubernetes.model.WarningEvent;
import io.gossamer.workloads.kubernetes.model.WorkloadId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Times the trouble of each workload, and describes what has lasted. For one thread. */
final class Assessor {
    private record Key(WorkloadId workload, HostRule rule) {}

    private Map<Key, Long> sinceNanos = Map.of();
    private boolean draining;

    /** By the key of their alerts. */
    Map<String, Assessment> assess(
            Stream<Workload> workloads, WorkloadRules rules, Function<WorkloadId, String> services, long nowNanos) {
        // Pods that have waited for a drained node get their usual time once it is back or gone.
        boolean drainEnded = draining && !rules.draining();
        draining = rules.draining();
        Map<Key, Long> lasting = new HashMap<>();
        Map<String, Assessment> found = new TreeMap<>();
        workloads.forEach(workload -> {
            List<Trouble> troubles = rules.check(workload);
            Optional<Trouble> due = Optional.empty();
            for (Trouble trouble : troubles) {
                Key key = new Key(workload.id, trouble.rule());
                long since = drainEnded && trouble.rule() == HostRule.WORKLOAD_UNSCHEDULABLE
                        ? nowNanos
                        : sinceNanos.getOrDefault(key, nowNanos);
                lasting.put(key, since);
                if (due.isEmpty() && (nowNanos - since) / 1e9 >= trouble.patienceSeconds()) {
                    due = Optional.of(trouble);
                }
            }
            if (!troubles.isEmpty()) {
                Optional<Pod> pod = due.flatMap(Trouble::pod);
                List<String> lines = pod.map(rules.reports())
                        .<List<String>>map(PodReport::getLastLinesList)
                        .orElse(List.of());
                found.put(
                        workload.id.key(),
                        new Assessment(
                                workload,
                                troubles.stream().map(Trouble::rule).collect(Collectors.toSet()),
                                due.map(Trouble::rule),
                                due.map(trouble -> workload.id.label() + " " + trouble.text() + LastLines.ending(lines))
                                        .orElse(""),
                                pod.map(each -> evidence(workload, each, lines)).orElse(List.of()),
                                services.apply(workload.id)));
            }
        });
        sinceNanos = lasting;
        return found;
    }

    private static List<String> evidence(Workload workload, Pod pod, List<String> lines) {
        String where = "Pod " + pod.name() + (pod.node().isEmpty() ? "" : " on " + pod.node())
                + (workload.id.isJob()
                        ? ""
                        : "; " + workload.ready() + " of " + workload.desired() + " pods are ready");
        Stream<String> events = workload.eventsOf(pod)
                .filter(event -> !event.reason().equals("BackOff"))
                .map(WarningEvent::message)
                .distinct()
                .limit(3)
                .sorted();
        return Stream.of(Stream.of(where), lines.stream(), events)
                .flatMap(each -> each)
                .toList();
    }
}
