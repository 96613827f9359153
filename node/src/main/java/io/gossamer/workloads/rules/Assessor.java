package io.gossamer.workloads.rules;

import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.LastLines;
import io.gossamer.workloads.model.ClusterNode;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.WarningEvent;
import io.gossamer.workloads.model.WorkloadId;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Times the trouble of each workload, and describes what has lasted. For one thread. */
final class Assessor {
    private record Key(WorkloadId workload, HostRule rule) {}

    /** Trouble that begins further from that of a dependency is taken to be a workload's own. */
    private static final long TOGETHER_NANOS = Duration.ofMinutes(5).toNanos();

    /** After a time without sight, kubelets get this long to bring their pods up to date. */
    private static final double CONFIRM_SECONDS = 60;

    private static final List<HostRule> DOWN = List.of(HostRule.WORKLOAD_CRASH_LOOP, HostRule.WORKLOAD_UNAVAILABLE);

    private final Map<Key, Long> sinceNanos = new HashMap<>();
    /** Those whose time has already started again at the end of a drain. */
    private final Set<Key> extended = new HashSet<>();

    private boolean draining;
    private boolean begun;

    /** By the key of their alerts. */
    Map<String, Assessment> assess(
            Stream<Workload> workloads,
            Collection<ClusterNode> nodes,
            WorkloadRules rules,
            OpenAlerts open,
            Function<WorkloadId, String> services,
            long nowNanos) {
        Map<Workload, List<Trouble>> troubled = new HashMap<>();
        workloads.forEach(workload -> troubled.put(workload, rules.check(workload)));
        nodes.forEach(node -> troubled.put(new Workload(WorkloadId.ofNode(node.name())), rules.check(node)));
        Map<WorkloadId, SortedSet<String>> dependants = failingDependants(troubled);
        addNeeded(troubled, rules, open, nowNanos);
        troubled.values().removeIf(List::isEmpty);
        if (!begun) {
            begun = true;
            troubled.forEach((workload, troubles) -> backdate(workload, troubles, rules.nowMillis(), nowNanos));
        }
        time(troubled, rules.draining(), nowNanos);
        Map<WorkloadId, Long> downNanos = downSince(troubled);
        Map<String, Assessment> found = new TreeMap<>();
        troubled.forEach((workload, troubles) -> {
            Optional<Trouble> due = troubles.stream()
                    .filter(trouble -> (nowNanos - since(workload, trouble)) / 1e9 >= trouble.patienceSeconds())
                    .findFirst();
            String summary = due.map(
                            trouble -> rules.sentence(workload, trouble) + neededBy(dependants.get(workload.id)))
                    .orElse("");
            List<String> ofPod = due.flatMap(Trouble::pod)
                    .map(pod -> evidence(
                            workload,
                            pod,
                            LastLines.notQuotedIn(
                                    summary, rules.reports().apply(pod).getLastLinesList())))
                    .orElse(List.of());
            found.put(
                    workload.id.key(),
                    new Assessment(
                            workload.id,
                            troubles.stream().map(Trouble::rule).collect(Collectors.toSet()),
                            due.map(Trouble::rule),
                            summary,
                            due.isEmpty()
                                    ? List.of()
                                    : Stream.concat(ofPod.stream(), cutOffEvidence(workload, summary))
                                            .toList(),
                            services.apply(workload.id),
                            downWith(workload, downNanos)));
        });
        return found;
    }

    private static boolean isDown(Trouble trouble) {
        return DOWN.contains(trouble.rule()) && trouble.patienceSeconds() < Trouble.FADING;
    }

    private Map<WorkloadId, SortedSet<String>> failingDependants(Map<Workload, List<Trouble>> troubled) {
        Map<WorkloadId, SortedSet<String>> dependants = new HashMap<>();
        troubled.forEach((workload, troubles) -> {
            if (troubles.stream().anyMatch(Assessor::isDown)) {
                dependencies(workload)
                        .forEach(needed -> dependants
                                .computeIfAbsent(needed, first -> new TreeSet<>())
                                .add(workload.id.name()));
            }
        });
        return dependants;
    }

    private static String neededBy(@Nullable SortedSet<String> names) {
        return names == null
                ? ""
                : "; also down: " + names.stream().limit(3).collect(Collectors.joining(", "))
                        + (names.size() > 3 ? " and " + (names.size() - 3) + " more" : "");
    }

    /** A planned stop is an outage once it brings down a dependant.  */
    private void addNeeded(Map<Workload, List<Trouble>> troubled, WorkloadRules rules, OpenAlerts open, long nowNanos) {
        Map<WorkloadId, Long> missedNanos = new HashMap<>();

        troubled.forEach((workload, troubles) -> troubles.stream()
                .filter(Assessor::isDown)
                .forEach(trouble -> dependencies(workload)
                        .forEach(needed -> missedNanos.merge(
                                needed,
                                sinceNanos.getOrDefault(new Key(workload.id, trouble.rule()), nowNanos),
                                Math::max))));
        HostRule rule = HostRule.WORKLOAD_UNAVAILABLE;
        troubled.replaceAll((workload, troubles) -> {
            Long missed = missedNanos.get(workload.id);
            if (missed == null || !troubles.isEmpty() || !rule.isEnabled(rules.config())) {
                return troubles;
            }
            long missedMillis = rules.nowMillis() - (nowNanos - missed) / 1_000_000;
            // The times start again after a restart or a loss of sight. Then only the alert links an old stop to the
            // outage.
            boolean known = DOWN.stream()
                    .anyMatch(
                            each -> sinceNanos.containsKey(new Key(workload.id, each)) || open.has(each, workload.id));
            if (workload.desired() == 0
                    && workload.pods.stream()
                            .anyMatch(pod -> pod.phase().equals(Pod.STOPPED)
                                    && (known || follows(missedMillis, pod.readyChangedMillis())))) {
                return List.of(new Trouble(
                        rule, "was stopped", Optional.empty(), rule.parameter(rules.config(), "sustain_seconds")));
            }
            return troubles;
        });
    }

    /** A server refuses its clients during its ten seconds to stop. */
    private static boolean follows(long troubleMillis, long stopMillis) {
        return troubleMillis >= stopMillis - 10_000 && troubleMillis - stopMillis < TOGETHER_NANOS / 1_000_000;
    }

    private static Stream<WorkloadId> dependencies(Workload workload) {
        return workload.live().flatMap(pod -> pod.dependencies().stream());
    }

    private long since(Workload workload, Trouble trouble) {
        return Objects.requireNonNull(sinceNanos.get(new Key(workload.id, trouble.rule())));
    }

    /** A pod's trouble that is there at first sight has lasted since the workload's pods last changed, so a new leader does not wait again. */
    private void backdate(Workload workload, List<Trouble> troubles, long nowMillis, long nowNanos) {
        long changedMillis = workload.pods.stream()
                .mapToLong(pod -> Math.max(pod.createdMillis(), pod.readyChangedMillis()))
                .max()
                .orElse(nowMillis);
        for (Trouble trouble : troubles) {
            double seconds = Math.min((nowMillis - changedMillis) / 1e3, trouble.patienceSeconds() - CONFIRM_SECONDS);
            if (seconds > 0
                    && trouble.pod().isPresent()
                    && trouble.patienceSeconds() < Trouble.FADING
                    && !workload.id.isOnDocker()) {
                sinceNanos.put(new Key(workload.id, trouble.rule()), nowNanos - (long) (seconds * 1e9));
            }
        }
    }

    private void time(Map<Workload, List<Trouble>> troubled, boolean drainingNow, long nowNanos) {
        Set<Key> holding = new HashSet<>();
        troubled.forEach(
                (workload, troubles) -> troubles.forEach(trouble -> holding.add(new Key(workload.id, trouble.rule()))));
        sinceNanos.keySet().retainAll(holding);
        extended.retainAll(holding);
        for (Key key : holding) {
            // Pods that have waited for a drained node get their usual time once it is back or gone.
            if (!sinceNanos.containsKey(key)
                    || (draining
                            && !drainingNow
                            && key.rule() == HostRule.WORKLOAD_UNSCHEDULABLE
                            && extended.add(key))) {
                sinceNanos.put(key, nowNanos);
            }
        }
        draining = drainingNow;
    }

    private Map<WorkloadId, Long> downSince(Map<Workload, List<Trouble>> troubled) {
        Map<WorkloadId, Long> downNanos = new HashMap<>();
        troubled.forEach((workload, troubles) -> troubles.stream()
                .filter(Assessor::isDown)
                .forEach(trouble -> downNanos.merge(workload.id, since(workload, trouble), Math::min)));
        return downNanos;
    }

    /** The alert keys of the dependencies that went down at about the same time as the workload. */
    private static List<String> downWith(Workload workload, Map<WorkloadId, Long> downNanos) {
        Long own = downNanos.get(workload.id);
        return dependencies(workload)
                .distinct()
                .filter(needed -> {
                    Long other = downNanos.get(needed);
                    return own != null && other != null && Math.abs(own - other) <= TOGETHER_NANOS;
                })
                .map(WorkloadId::key)
                .toList();
    }

    /** The alert must name a Service that is cut off even while its summary is about other trouble, or a new leader would miss it. */
    private static Stream<String> cutOffEvidence(Workload workload, String summary) {
        return Stream.concat(
                        workload.cutOffServices.stream().sorted().map(OpenAlerts::cutOffText),
                        workload.unserved.filter(service -> workload.expected).stream()
                                .map(service -> OpenAlerts.unservedText(service.name())))
                .filter(text -> !summary.contains(text))
                .limit(3);
    }

    private static List<String> evidence(Workload workload, Pod pod, List<String> lines) {
        String where = (workload.id.isOnDocker() ? "Container " : "Pod ")
                + pod.name()
                + (pod.node().isEmpty() ? "" : " on " + pod.node())
                + (workload.id.isJob()
                        ? ""
                        : "; " + workload.ready() + " of " + workload.desired() + " " + workload.members()
                                + " are ready");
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
