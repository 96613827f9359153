package io.gossamer.diagnosis;

import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.incident.NetworkAlerts;
import io.gossamer.diagnosis.spans.Infrastructure;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.HostFinding;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Answers the span analysis' questions about hosts from their alerts. */
public final class HostOutages {
    private HostOutages() {}

    /**
     * The outage of a host that accounts for calls to it that have failed since the onset. If the host answers and only its daemon
     * does not, the two must have begun together, as in a reboot, or an earlier analysis must have found that.
     *
     * @param onsetSeen false if the calls may have been failing before the range
     */
    public static Optional<Infrastructure.Component> outage(
            List<AlertRecord> alerts, String node, long onsetMillis, boolean onsetSeen) {
        for (AlertRecord alert : alerts) {
            long lagMillis = alert.getPendingAt().getWallUnixMillis() - onsetMillis;
            if (!NetworkAlerts.isOutageOf(alert, node) || lagMillis > NetworkAlerts.OUTAGE_LAG_MILLIS_MAX) {
                continue;
            }
            boolean daemonOnly = alert.getRule().equals(Rules.NODE_STOPPED)
                    || alert.getDetails().getHostAnswers();
            if (!daemonOnly
                    || (onsetSeen && lagMillis >= -NetworkAlerts.OUTAGE_LAG_MILLIS_MAX)
                    || alert.getCause().getKind().equals(Cause.HOST)) {
                return Optional.of(new Infrastructure.Component(
                        Cause.HOST,
                        node,
                        List.of(node),
                        daemonOnly ? "its daemon and its services stopped together" : "the host is unreachable",
                        Phrases.sentence(alert.getSummary())));
            }
        }
        return Optional.empty();
    }

    /** A finding for each of these nodes that {@code node_impaired} names. */
    public static List<HostFinding> overloads(List<AlertRecord> alerts, Set<String> names) {
        return alerts.stream()
                .filter(alert -> alert.getRule().equals(Rules.NODE_IMPAIRED)
                        && names.contains(alert.getLabelsOrDefault("node", "")))
                .map(alert -> HostFinding.newBuilder()
                        .setNode(alert.getLabelsOrThrow("node"))
                        .setKind(Infrastructure.OVERLOAD)
                        .setSeverity(1)
                        .setSummary("The daemon on " + alert.getLabelsOrThrow("node") + " stalls.")
                        .build())
                .toList();
    }
}
