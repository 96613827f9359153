package io.gossamer.alerting;

import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import java.util.Comparator;

/** In which order people want to see alerts: what fires, what may, what is over. Open alerts are by severity, causes before symptoms, then newest first. */
final class AlertPhaseOrder {
    static final AlertPhase RESOLVED = AlertPhase.PHASE_RESOLVED;

    static final Comparator<AlertRecord> FIRING_FIRST = Comparator.comparingInt(AlertPhaseOrder::rank)
            .thenComparingInt(AlertPhaseOrder::urgency)
            .thenComparing(Comparator.comparingLong(AlertPhaseOrder::lastMove).reversed())
            .thenComparing(AlertRecord::getId);

    private AlertPhaseOrder() {}

    private static int rank(AlertRecord alert) {
        return switch (alert.getPhase()) {
            case PHASE_FIRING ->
                alert.getInhibitedBy().isEmpty() && alert.getSilencedBy().isEmpty() ? 0 : 1;
            case PHASE_PENDING -> 2;
            default -> 3;
        };
    }

    private static int urgency(AlertRecord alert) {
        if (alert.getPhase() == RESOLVED) {
            return 0;
        }
        int severity = switch (alert.getSeverity()) {
            case "critical" -> 0;
            case "warning" -> 1;
            default -> 2;
        };
        return 2 * severity + (alert.getCauseId().isEmpty() ? 0 : 1);
    }

    /** Local alerts count another time than replicated ones: only the wall clock is common to both. */
    private static long lastMove(AlertRecord alert) {
        if (alert.hasResolvedAt()) {
            return alert.getResolvedAt().getWallUnixMillis();
        }
        return alert.hasFiringAt()
                ? alert.getFiringAt().getWallUnixMillis()
                : alert.getPendingAt().getWallUnixMillis();
    }
}
