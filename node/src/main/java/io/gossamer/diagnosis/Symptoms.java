package io.gossamer.diagnosis;

import io.gossamer.control.ControlView;
import io.gossamer.diagnosis.rank.Ranked;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.EvidenceRecord;
import io.gossamer.tracing.alerts.ServiceRule;
import io.gossamer.tracing.query.TimeRange;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The service alerts, which root-cause analysis explains. */
final class Symptoms {
    static final Set<String> RULES = Set.of(ServiceRule.ERRORS.ruleName, ServiceRule.LATENCY.ruleName);

    /** A service alert becomes pending about this many intervals after its fault began, at most. */
    private static final int DELAY_INTERVALS = 4;

    private static final double CONFINED_MIN = 0.85;

    private Symptoms() {}

    /** Those that are pending or firing, and whose condition has not cleared. */
    static List<AlertRecord> current(ControlView view) {
        return view.open().values().stream()
                .filter(alert -> RULES.contains(alert.getRule()) && !alert.hasClearSince())
                .toList();
    }

    /** When services were in trouble, as far as the kept alerts tell. */
    static List<TimeRange> troubledTimes(ControlView view, Duration interval) {
        return Stream.concat(view.open().values().stream(), view.resolved().stream())
                .filter(alert -> RULES.contains(alert.getRule()))
                .map(alert -> TimeRange.ofMillis(
                        alert.getPendingAt().getWallUnixMillis() - DELAY_INTERVALS * interval.toMillis(),
                        alert.hasClearSince()
                                ? alert.getClearSince().getWallUnixMillis()
                                : alert.hasResolvedAt() ? alert.getResolvedAt().getWallUnixMillis() : Long.MAX_VALUE))
                .toList();
    }

    /** How much of the alert's trouble the suspect accounts for, from 0 to 1. */
    static double share(Ranked suspect, AlertRecord alert) {
        Map<String, Double> shares =
                alert.getRule().equals(ServiceRule.ERRORS.ruleName) ? suspect.errorShares() : suspect.slowShares();
        return shares.getOrDefault(alert.getLabelsOrDefault("service", ""), 0.0);
    }

    /** Whether nearly all of a latency alert's slow requests were reported by the node with this id. */
    static boolean isSlowOnlyOn(AlertRecord alert, String nodeId) {
        long all = 0;
        long there = 0;
        for (EvidenceRecord evidence : alert.getEvidenceList()) {
            long slow = ServiceRule.badRequests(evidence.getStatement());
            all += slow;
            there += HexFormat.of()
                            .formatHex(evidence.getReporter().toByteArray())
                            .equals(nodeId)
                    ? slow
                    : 0;
        }
        return alert.getRule().equals(ServiceRule.LATENCY.ruleName) && there > 0 && there >= CONFINED_MIN * all;
    }

    static boolean isMuted(AlertRecord alert) {
        return !alert.getSilencedBy().isEmpty() || !alert.getInhibitedBy().isEmpty();
    }
}
