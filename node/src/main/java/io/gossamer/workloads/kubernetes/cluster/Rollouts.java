package io.gossamer.workloads.kubernetes.cluster;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.Change;
import io.gossamer.workloads.kubernetes.model.Controller;
import io.gossamer.workloads.kubernetes.model.Pod;
import io.gossamer.workloads.kubernetes.model.WorkloadId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Records new revisions and scaling as changes. For one thread. */
final class Rollouts {
    private static final long RECENT_MILLIS = Duration.ofHours(1).toMillis();

    /** A rollout's first pod may be a little older than the moment at which the rollout is noticed. */
    private static final long LAG_MILLIS = 10_000;

    /** @param revisedMillis 0 unless this revision was seen to replace another */
    private record Known(String revision, List<String> images, int desired, long revisedMillis) {}

    private final Consumer<Change> changes;
    private final Function<WorkloadId, String> services;
    private Map<WorkloadId, Known> known = Map.of();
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
        started = true;
    }

    private Known compare(Controller now, long nowMillis) {
        Known before = known.get(now.id());
        if (before == null) {
            if (started) {
                record(
                        now,
                        "deploy",
                        "was created with " + String.join(", ", now.images()),
                        "",
                        now.revision(),
                        nowMillis);
            }
            return new Known(now.revision(), now.images(), now.desired(), 0);
        }
        if (before.desired() != now.desired() && !now.id().kind().equals("DaemonSet")) {
            record(
                    now,
                    "scale",
                    "was scaled from " + before.desired() + " to " + now.desired(),
                    String.valueOf(before.desired()),
                    String.valueOf(now.desired()),
                    nowMillis);
        }
        // The images change a moment before the revision does.
        if (before.revision().equals(now.revision())) {
            return new Known(now.revision(), before.images(), now.desired(), before.revisedMillis());
        }
        String images = now.images().stream()
                .filter(image -> !before.images().contains(image))
                .collect(Collectors.joining(", "));
        record(
                now,
                "deploy",
                "began rolling out revision " + now.revision() + (images.isEmpty() ? "" : " with " + images),
                before.revision(),
                now.revision(),
                nowMillis);
        return new Known(now.revision(), now.images(), now.desired(), nowMillis);
    }

    private void record(Controller controller, String kind, String text, String from, String to, long nowMillis) {
        WorkloadId id = controller.id();
        changes.accept(Change.newBuilder()
                .setAt(Timestamps.fromMillis(nowMillis))
                .setKind(kind)
                .setSource("kubernetes")
                .setService(services.apply(id))
                .setSummary(id.label() + " " + text)
                .setFrom(from)
                .setTo(to)
                .putLabels("namespace", id.namespace())
                .putLabels("workload", id.name())
                .build());
    }

    /** " since revision 7" if a rollout made this pod, and otherwise empty. */
    String since(Pod pod) {
        Known latest = known.get(pod.workload());
        return latest != null
                        && pod.createdMillis() > latest.revisedMillis() - LAG_MILLIS
                        && pod.createdMillis() < latest.revisedMillis() + RECENT_MILLIS
                ? " since revision " + latest.revision()
                : "";
    }
}
