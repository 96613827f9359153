package io.gossamer.workloads.rules;

import com.google.protobuf.util.Timestamps;
import io.gossamer.inventory.Phrases;
import io.gossamer.proto.Change;
import io.gossamer.workloads.model.Controller;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.WorkloadId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records new revisions and scaling as changes. For one thread. */
final class Rollouts {
    private static final long RECENT_MILLIS = Duration.ofHours(1).toMillis();

    /** A bad release fails its checks or crashes within this time. Later trouble may have any cause. */
    private static final long SERVED_MILLIS = Duration.ofMinutes(3).toMillis();

    /** A rollout's first pod may be a little older than the moment at which the rollout is noticed. */
    private static final long LAG_MILLIS = 10_000;

    /** Docker has no wanted number of containers, and recreating one lowers the actual number for a moment. */
    private static final long SETTLING_MILLIS = 20_000;

    /** @param revisedMillis 0 unless this revision was seen to replace another */
    private record Known(String revision, List<String> images, int desired, long revisedMillis) {}

    private final Consumer<Change> changes;
    private final Function<WorkloadId, String> services;
    private Map<WorkloadId, Known> known = Map.of();
    /** Since when the number of containers has differed from the known one. */
    private final Map<WorkloadId, Long> scalingMillis = new HashMap<>();

    /** The workloads whose latest revision has served well. A pod that crash-loops shows only its last, short run. */
    private final Set<WorkloadId> served = new HashSet<>();

    private boolean started;

    Rollouts(Consumer<Change> changes, Function<WorkloadId, String> services) {
        this.changes = changes;
        this.services = services;
    }

    void update(List<Controller> controllers, long nowMillis) {
        Map<WorkloadId, Known> next = new HashMap<>();
        controllers.stream()
                .filter(each -> !each.revision().isEmpty())
                .forEach(each -> next.put(each.id(), compare(each, nowMillis)));
        known = next;
        scalingMillis.keySet().retainAll(next.keySet());
        served.retainAll(next.keySet());
        started = true;
    }

    private Known compare(Controller now, long nowMillis) {
        Known before = known.get(now.id());
        if (before == null) {
            if (started) {
                record(
                        now.id(),
                        "deploy",
                        "was created with " + String.join(", ", now.images()),
                        "",
                        now.revision(),
                        nowMillis);
            }
            return new Known(now.revision(), now.images(), now.desired(), 0);
        }
        int desired = scale(now, before.desired(), nowMillis);
        // The images change a moment before the revision does.
        if (before.revision().equals(now.revision())) {
            return new Known(now.revision(), before.images(), desired, before.revisedMillis());
        }
        served.remove(now.id());
        String images = now.images().stream()
                .filter(image -> !before.images().contains(image))
                .collect(Collectors.joining(", "));
        record(
                now.id(),
                "deploy",
                now.id().isOnDocker()
                        ? "was recreated with " + (images.isEmpty() ? novelty(now, before) : images)
                        : "began rolling out revision " + now.revision() + (images.isEmpty() ? "" : " with " + images),
                before.revision(),
                now.revision(),
                nowMillis);
        return new Known(now.revision(), now.images(), desired, nowMillis);
    }

    /** On Docker, a revision is IMAGE-CONFIGURATION. */
    private static String novelty(Controller now, Known before) {
        return now.revision()
                        .regionMatches(0, before.revision(), 0, now.revision().indexOf('-'))
                ? "a new configuration"
                : "a new build of " + String.join(", ", now.images());
    }

    /** Returns the number that is known from now on. */
    private int scale(Controller now, int before, long nowMillis) {
        if (before != now.desired() && !now.id().kind().equals("DaemonSet")) {
            long since = scalingMillis.computeIfAbsent(now.id(), first -> nowMillis);
            if (now.id().isOnDocker() && nowMillis - since < SETTLING_MILLIS) {
                return before;
            }
            record(
                    now.id(),
                    "scale",
                    now.id().isOnDocker() && before * now.desired() == 0
                            ? before == 0 ? "was started" : "no longer runs"
                            : "was scaled from " + before + " to " + now.desired(),
                    String.valueOf(before),
                    String.valueOf(now.desired()),
                    since);
        }
        scalingMillis.remove(now.id());
        return now.desired();
    }

    void record(WorkloadId id, String kind, String text, String from, String to, long nowMillis) {

        changes.accept(Change.newBuilder()
                .setAt(Timestamps.fromMillis(nowMillis))
                .setKind(kind)
                .setSource(id.isOnDocker() ? "docker" : "kubernetes")
                .setHost(id.host())
                .setService(services.apply(id))
                .setSummary(id.subject() + " " + text)
                .setFrom(from)
                .setTo(to)
                .putLabels("namespace", id.namespace())
                .putLabels("workload", id.name())
                .build());
    }

    private static boolean hasServed(Pod pod) {
        return pod.containers().stream()
                .anyMatch(container -> pod.hasTurnedUnready()
                        ? !container.init() && pod.readyChangedMillis() - container.runningSinceMillis() > SERVED_MILLIS
                        : container
                                .crash()
                                .filter(run -> run.lastedMillis() > SERVED_MILLIS)
                                .isPresent());
    }

    /** Remembers which revisions have served well. */
    void watch(Stream<Pod> pods, long nowMillis) {
        pods.filter(pod -> revisionOf(pod).isPresent() && (hasServed(pod) || stillServes(pod, nowMillis)))
                .forEach(pod -> served.add(pod.workload()));
    }

    private static boolean stillServes(Pod pod, long nowMillis) {
        return pod.serves()
                && pod.isRunning()
                && pod.containers().stream()
                        .allMatch(each -> each.init() || nowMillis - each.runningSinceMillis() > SERVED_MILLIS);
    }

    /** Empty unless the latest rollout was seen, and made this pod. */
    private Optional<Known> revisionOf(Pod pod) {
        return Optional.ofNullable(known.get(pod.workload()))
                .filter(latest -> latest.revisedMillis() > 0
                        && pod.createdMillis() > latest.revisedMillis() - LAG_MILLIS
                        && pod.createdMillis() < latest.revisedMillis() + RECENT_MILLIS);
    }

    /** " since revision 7" if a rollout made this pod and did not serve well at first, and otherwise empty. */
    String since(Pod pod) {
        return revisionOf(pod)
                .filter(latest -> !served.contains(pod.workload()))
                .map(latest -> pod.workload().isOnDocker()
                        ? " since its deploy " + Phrases.at(latest.revisedMillis(), latest.revisedMillis())
                        : " since revision " + latest.revision())
                .orElse("");
    }
}
