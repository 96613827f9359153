package io.gossamer.diagnosis.group;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.explain.Cause;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Relates the alerts about Kubernetes workloads to causes. */
final class WorkloadAlerts {
    /** Pods that are starting get five minutes before they alert. */
    private static final long APART_MILLIS_MAX = Duration.ofMinutes(6).toMillis();

    private WorkloadAlerts() {}

    /** Whether the culprit is the alert's workload. Where the culprit's namespace is unknown, the two must begin together. */
    static boolean reports(AlertRecord alert, Cause cause) {
        CauseSuspect suspect = cause.suspect();
        boolean ofService =
                !List.of(Cause.PROGRAM, Cause.DEPENDENCY, Cause.HOST).contains(suspect.getKind());
        String name =
                ofService ? cause.service().name() : cause.locus().entity().name();
        return Stream.of("service", "workload")
                        .anyMatch(label -> name.equals(alert.getLabelsMap().get(label)))
                && ((ofService
                                && cause.service()
                                        .namespace()
                                        .equals(alert.getLabelsMap().get("namespace")))
                        || Math.abs(alert.getPendingAt().getWallUnixMillis() - Timestamps.toMillis(suspect.getOnset()))
                                <= APART_MILLIS_MAX);
    }
}
