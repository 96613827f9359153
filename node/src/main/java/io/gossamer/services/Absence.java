package io.gossamer.services;

import io.gossamer.proto.AlertDetails;
import io.gossamer.proto.ServiceHealthReport.Requests;
import io.gossamer.proto.ServiceHealthReport.Shortfall;
import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.text.Durations;
import io.gossamer.topology.ServiceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides whether a service's silence is an outage. Traffic also ends for harmless reasons, so it takes a reason to expect requests: the
 * process is gone, messages are still being sent, or the service faces users and nothing shows that they merely left.
 */
final class Absence {
    /** Jobs wait in their queue, so a worker may take this long to restart. */
    private static final int RESTART_INTERVALS = 4;

    /** By queue, the milliseconds since any service last sent it a message. */
    private final Map<String, Long> producedMillis = new HashMap<>();

    private final long intervalMillis;

    Absence(Collection<List<NodeRequests>> services, ServiceAlertConfig config) {
        intervalMillis = config.interval().toMillis();
        services.stream()
                .flatMap(List::stream)
                .forEach(node -> node.requests()
                        .getProducesMap()
                        .forEach((queue, millis) -> producedMillis.merge(queue, millis + node.ageMillis(), Math::min)));
    }

    Assessment assess(ServiceId id, List<NodeRequests> nodes, Supplier<String> subject, long unixMillis) {
        long idleMillis =
                nodes.stream().mapToLong(NodeRequests::idleMillis).min().orElseThrow();
        // A node that the service left earlier says nothing about why it is silent now.
        List<NodeRequests> last = nodes.stream()
                .filter(node -> node.idleMillis() <= idleMillis + intervalMillis)
                .toList();
        if (!last.stream().allMatch(node -> node.requests().hasSilence())) {
            Optional<Assessment> collapse = collapse(id, nodes, subject, unixMillis);
            if (collapse.isPresent()) {
                return collapse.get();
            }
            if (last.stream().anyMatch(node -> node.requests().getAdopted())) {
                return new Assessment.Adopted();
            }
            return last.stream()
                            .anyMatch(node -> node.requests().getCount() > 0
                                    && !node.requests().hasSilence())
                    ? new Assessment.Healthy(0)
                    : Assessment.UNKNOWN;
        }
        List<Silence> silences =
                last.stream().map(node -> node.requests().getSilence()).toList();
        Silence.Process process =
                TrafficWatch.combine(silences.stream().map(Silence::getProcess).toList());
        boolean entry = last.stream().anyMatch(node -> node.requests().getEntry());
        String queue = last.get(0).requests().getConsumes();
        List<Long> producers = producers(queue);
        // Idle producers are forgotten in time, which must not make their consumer missed.
        boolean unfed = producers.isEmpty()
                ? !queue.isEmpty() && idleMillis > SymptomLimits.AGE_MILLIS_MAX / 2
                : Collections.max(producers) + intervalMillis >= idleMillis;
        boolean worker = last.stream().allMatch(node -> node.requests().hasJobs());
        Optional<String> reason = worker
                ? reason(process, silences.get(0).getHabit(), false, false)
                        .filter(gone -> idleMillis >= RESTART_INTERVALS * intervalMillis)
                        .or(() -> stall(last, idleMillis))
                : unfed ? Optional.empty() : reason(process, silences.get(0).getHabit(), entry, !producers.isEmpty());
        if (reason.isEmpty()) {
            return Assessment.UNKNOWN;
        }
        String work = worker ? "finished jobs" : queue.isEmpty() ? "requests" : "messages";
        String name = subject.get();
        return new Assessment.Troubled(new Symptom(
                ServiceRule.ABSENT,
                id,
                name,
                name + " " + reason.get(),
                AlertDetails.newBuilder()
                        .setAbsence(reason.get())
                        .setJobs(worker)
                        .build(),
                unixMillis - idleMillis,
                true,
                true,
                1,
                entry || worker,
                process,
                last.stream()
                        .map(node -> new Symptom.Part(
                                node.node(),
                                1,
                                String.format(
                                        Locale.ROOT,
                                        "No %s for %s, after %.1f per second",
                                        work,
                                        Durations.format(Duration.ofSeconds(node.idleMillis() / 1000)),
                                        node.requests().getSilence().getRequestsPerSecond()),
                                List.of()))
                        .toList()));
    }

    /** A worker without jobs is idle, and one long job is no outage. */
    private Optional<String> stall(List<NodeRequests> nodes, long idleMillis) {
        int unfinished = nodes.stream()
                .mapToInt(node -> node.requests().getJobs().getUnfinished())
                .sum();
        boolean stalled = idleMillis >= 2L * ServiceAlertConfig.WINDOW_INTERVALS * intervalMillis
                && nodes.stream()
                        .map(NodeRequests::requests)
                        .allMatch(each -> each.getJobs().getUnfinished() > 0
                                && each.getSilence().getHabit() != Silence.Habit.HABIT_QUIET);
        return stalled
                ? Optional.of("finishes no jobs (it holds " + unfinished + ", and the oldest is "
                        + nodes.get(0).requests().getJobs().getOldestTask() + ")")
                : Optional.empty();
    }

    /** Empty unless an entry service's requests have fallen on some nodes, and the others have not taken them over. */
    private Optional<Assessment> collapse(
            ServiceId id, List<NodeRequests> nodes, Supplier<String> subject, long unixMillis) {
        List<NodeRequests> fallen = new ArrayList<>();
        double expected = 0;
        double perSecond = 0;
        double elsewhere = 0;
        for (NodeRequests node : nodes) {
            Requests requests = node.requests();
            if (!requests.hasShortfall()) {
                elsewhere += 1e3
                        * Math.max(1, requests.getCount())
                        / Math.max(node.idleMillis(), intervalMillis * ServiceAlertConfig.WINDOW_INTERVALS);
            } else if (requests.getEntry() && !requests.hasSilence()) {
                fallen.add(node);
                expected += requests.getShortfall().getExpectedPerSecond();
                perSecond += requests.getShortfall().getRequestsPerSecond();
            }
        }
        if (fallen.isEmpty() || elsewhere >= TrafficVolume.COLLAPSE_SHARE * expected) {
            return Optional.empty();
        }
        Shortfall first = fallen.get(0).requests().getShortfall();
        double lost = 1 - (perSecond + elsewhere) / expected;
        if (!first.getRipe() || lost < 1 - TrafficVolume.COLLAPSE_SHARE) {
            return Optional.of(new Assessment.Recovering());
        }
        String name = subject.get();
        String absence = "gets " + (int) (100 * lost) + "% fewer requests than usual";
        return Optional.of(new Assessment.Troubled(new Symptom(
                ServiceRule.ABSENT,
                id,
                name,
                name + " " + absence,
                AlertDetails.newBuilder().setAbsence(absence).build(),
                unixMillis - first.getLastedMillis(),
                true,
                true,
                lost,
                true,
                Silence.Process.PROCESS_RUNNING,
                fallen.stream().map(Absence::shortfall).toList())));
    }

    private static Symptom.Part shortfall(NodeRequests node) {
        Shortfall shortfall = node.requests().getShortfall();
        return new Symptom.Part(
                node.node(),
                1,
                String.format(
                        Locale.ROOT,
                        "%.1f requests per minute for %s, after %.1f",
                        60 * shortfall.getRequestsPerSecond(),
                        Durations.format(Duration.ofSeconds(shortfall.getLastedMillis() / 1000)),
                        60 * shortfall.getExpectedPerSecond()),
                List.of());
    }

    /** Completes "SERVICE …"; empty if no requests are expected. */
    private static Optional<String> reason(
            Silence.Process process, Silence.Habit habit, boolean entry, boolean stillFed) {
        if (process == Silence.Process.PROCESS_EXITED && (stillFed || habit != Silence.Habit.HABIT_QUIET)) {
            return Optional.of("is down (its process has exited)");
        }
        if (process == Silence.Process.PROCESS_FROZEN) {
            return Optional.of("is stuck (its process is frozen or accepts no connections)");
        }
        if (stillFed) {
            return Optional.of("consumes no messages (they are still being sent)");
        }
        if (entry && process == Silence.Process.PROCESS_RUNNING && habit == Silence.Habit.HABIT_BUSY) {
            return Optional.of("gets no requests (it is running, and is usually busy)");
        }
        return entry && process == Silence.Process.PROCESS_UNKNOWN && habit != Silence.Habit.HABIT_QUIET
                ? Optional.of("reports no requests")
                : Optional.empty();
    }

    /**
     * How long ago each producer of the queue sent a message. Producers often name an exchange and consumers a queue, so without a match,
     * all on the same kind of broker count.
     */
    private List<Long> producers(String queue) {
        String system = queue.split("/", 2)[0];
        return producedMillis.entrySet().stream()
                .filter(each -> producedMillis.containsKey(queue)
                        ? each.getKey().equals(queue)
                        : each.getKey().split("/", 2)[0].equals(system))
                .map(Map.Entry::getValue)
                .toList();
    }
}
