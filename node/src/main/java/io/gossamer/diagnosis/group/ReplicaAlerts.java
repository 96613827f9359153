package io.gossamer.diagnosis.group;

import io.gossamer.proto.AlertRecord;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Product;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Relates the alerts about replicas of a program that have the same fault. */
@NullMarked
final class ReplicaAlerts {
    private static final long APART_NANOS_MAX = Duration.ofMinutes(1).toNanos();

    private ReplicaAlerts() {}

    /** The alert about the first replica, if this is about a later one. */
    static Optional<AlertRecord> first(AlertRecord alert, Mesh mesh) {
        if (!alert.getRule().startsWith("program_") || !alert.containsLabels("program")) {
            return Optional.empty();
        }
        return mesh.control().open().values().stream()
                .filter(other -> other.getRule().equals(alert.getRule())
                        && !other.hasClearSince()
                        && Mesh.BY_START.compare(other, alert) < 0
                        && alert.getPendingAt().getStateNanos()
                                        - other.getPendingAt().getStateNanos()
                                <= APART_NANOS_MAX
                        && areReplicas(alert, other))
                .min(Mesh.BY_START);
    }

    /** Replicas of an application may differ in their port and in the number of their unit. Stores on two ports hold different data. */
    private static boolean areReplicas(AlertRecord one, AlertRecord other) {
        return stem(one, "program").equals(stem(other, "program"))
                && stem(one, "unit").equals(stem(other, "unit"))
                && (areAlike(one, other)
                        || Entity.instance("", one.getLabelsOrThrow("program")).role() != Product.Role.STORE);
    }

    /** Whether only their hosts differ, so that an analysis takes them for one cause. */
    static boolean areAlike(AlertRecord one, AlertRecord other) {
        return one.getLabelsOrDefault("ports", "").equals(other.getLabelsOrDefault("ports", ""))
                && !one.getLabelsOrDefault("node", "").equals(other.getLabelsOrDefault("node", ""));
    }

    /** Without the instance of a unit's template, or a number at its end. */
    private static String stem(AlertRecord alert, String label) {
        return alert.getLabelsOrDefault(label, "").replaceFirst("(@[^.]*|[-_]?\\d+)(\\.service)?$", "");
    }
}
