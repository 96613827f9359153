package io.gossamer.diagnosis.incident;

import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.services.ServiceRule;
import io.gossamer.services.Symptom;
import io.gossamer.topology.Entity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds the host or link alert behind a symptom without an analysis, which a starved or dead node may not leave time for. */
final class Witnesses {
    /** The share of a service's slow requests that must lie on an impaired node. */
    private static final double CONFINED_MIN = 0.85;

    /** A lost host explains symptoms that begin within this time of its alert. */
    private static final long TOGETHER_NANOS = Duration.ofMinutes(1).toNanos();

    private Witnesses() {}

    /** The open alerts that may lead the symptom's incident. */
    static List<AlertRecord> of(AlertRecord symptom, Mesh mesh, Findings findings) {
        String link = symptom.getLabelsOrDefault(ServiceRule.CAUSE_LINK_LABEL, "");
        CauseSuspect faultyLink = CauseSuspect.newBuilder()
                .setKind(Cause.NETWORK)
                .addAllNodes(List.of(link.split(",")))
                .build();
        Optional<Cause> likely =
                findings.of(symptom, 2 * CauseThresholds.SHARE_MIN).stream().findFirst();
        long onsetMillis = symptom.hasEpisode()
                ? mesh.unixMillisOf(symptom.getEpisode().getOnsetNanos())
                : symptom.getPendingAt().getWallUnixMillis();
        return mesh.control().open().values().stream()
                .filter(alert -> SymptomAlerts.isFiring(alert)
                        && !alert.hasClearSince()
                        && !HostAlerts.isEarlierKill(alert, onsetMillis))
                .filter(alert -> (!link.isEmpty() && mesh.reports(alert, faultyLink))
                        || likely.filter(cause -> mesh.reports(alert, cause)).isPresent()
                        || isSlowOnlyOn(alert, symptom, mesh)
                        || isLostHost(alert, symptom, mesh, findings))
                .toList();
    }

    private static boolean isSlowOnlyOn(AlertRecord alert, AlertRecord symptom, Mesh mesh) {
        Symptom counts = mesh.symptoms().get(SymptomAlerts.id(symptom));
        if (counts == null
                || counts.rule() != ServiceRule.LATENCY
                || !alert.getRule().equals(Rules.NODE_IMPAIRED)) {
            return false;
        }
        long there = counts.parts().stream()
                .filter(part -> part.node().toString().equals(alert.getKey()))
                .mapToLong(Symptom.Part::bad)
                .sum();
        return there > 0
                && there
                        >= CONFINED_MIN
                                * counts.parts().stream()
                                        .mapToLong(Symptom.Part::bad)
                                        .sum();
    }

    private static boolean isLostHost(AlertRecord alert, AlertRecord symptom, Mesh mesh, Findings findings) {
        return alert.getRule().equals(Rules.NODE_UNREACHABLE)
                && Math.abs(alert.getPendingAt().getStateNanos()
                                - symptom.getPendingAt().getStateNanos())
                        <= TOGETHER_NANOS
                && mesh.monitor().servicesOn(NodeId.parse(alert.getKey())).stream()
                        .anyMatch(service -> service.equals(SymptomAlerts.service(symptom))
                                || findings.reach(symptom).sure().contains(Entity.service(service)));
    }
}
