package io.gossamer.diagnosis.incident;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.inventory.HostRule;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.TrackedCause;
import io.gossamer.topology.WorkloadName;
import java.time.Duration;
import java.util.List;

/** Relates the alerts about workloads to causes. */
final class WorkloadAlerts {
    /** Pods that are starting get five minutes before they alert. */
    private static final long APART_MILLIS_MAX = Duration.ofMinutes(6).toMillis();

    private WorkloadAlerts() {}

    static boolean reports(AlertRecord alert, Cause cause) {
        return isCulprit(alert, cause) || isVictim(alert, cause);
    }

    /** Where the culprit's namespace is unknown, the two must begin together. */
    private static boolean isCulprit(AlertRecord alert, Cause cause) {
        boolean ofService = !List.of(Cause.PROGRAM, Cause.DEPENDENCY, Cause.HOST)
                .contains(cause.suspect().getKind());
        String name =
                ofService ? cause.service().name() : cause.locus().entity().name();
        List<String> nodes = cause.suspect().getNodesList();
        boolean named = isNamed(alert, name)
                || (!cause.suspect().getKind().equals(Cause.PROGRAM)
                        && name.equals(alert.getLabelsMap().get("workload")));
        return named
                && (nodes.isEmpty() || !alert.containsLabels("node") || nodes.contains(alert.getLabelsOrThrow("node")))
                && ((ofService
                                && cause.service()
                                        .namespace()
                                        .equals(alert.getLabelsMap().get("namespace")))
                        || Math.abs(laterMillis(alert, cause)) <= APART_MILLIS_MAX);
    }

    /** Whether the workload crashes or fails its checks because of something that it calls. Its alert joins the incident, but must not lead it. */
    static boolean isVictim(AlertRecord alert, Cause cause) {
        return List.of(HostRule.WORKLOAD_UNAVAILABLE.label(), HostRule.WORKLOAD_CRASH_LOOP.label())
                        .contains(alert.getRule())
                && cause.isConfident()
                && !isCulprit(alert, cause)
                && laterMillis(alert, cause) >= 0
                && laterMillis(alert, cause) <= APART_MILLIS_MAX
                && cause.locus().path().stream()
                        .takeWhile(entity -> !entity.equals(cause.locus().entity()))
                        .anyMatch(entity -> isNamed(alert, entity.name())
                                && alert.getLabelsOrDefault("node", entity.node())
                                        .equals(entity.node()));
    }

    private static boolean isNamed(AlertRecord alert, String program) {
        return program.equals(alert.getLabelsMap().get("service"))
                || WorkloadName.labelOf(program)
                        .equals(WorkloadName.label(
                                alert.getLabelsOrDefault("namespace", ""), alert.getLabelsOrDefault("workload", "")));
    }

    private static long laterMillis(AlertRecord alert, Cause cause) {
        return alert.getPendingAt().getWallUnixMillis()
                - Timestamps.toMillis(cause.suspect().getOnset());
    }

    /** A workload that crash-loops serves between its crashes, so no analysis may blame it just when its alert fires. */
    static boolean isAbout(AlertRecord alert, TrackedCause cause) {
        return alert.containsLabels("workload_kind")
                && isNamed(alert, cause.getName())
                && (!alert.containsLabels("node") || cause.getNodesList().contains(alert.getLabelsOrThrow("node")));
    }
}
