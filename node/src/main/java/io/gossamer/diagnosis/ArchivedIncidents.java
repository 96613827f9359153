package io.gossamer.diagnosis;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.diagnosis.incident.Incidents;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.Incident;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PastIncidentsReply;
import io.gossamer.proto.Unreached;
import io.gossamer.text.Escape;
import java.util.List;

/** Puts an incident together from the archive, once its alerts have left the replicated state. */
final class ArchivedIncidents {
    private ArchivedIncidents() {}

    /** Throws {@link CallFailure} if no record has the id. */
    static Incident of(String alertId, PastIncidentsReply related) {
        List<PastIncident> records = related.getIncidentsList();
        List<Incident> incidents = Incidents.of(
                records.stream().map(ArchivedIncidents::alert).toList(),
                id -> records.stream()
                        .filter(each -> each.getId().equals(id) && each.hasCause())
                        .map(PastIncident::getCause)
                        .findFirst());
        return Incidents.containing(incidents, alertId)
                .orElseThrow(() -> notFound(alertId, related.getUnreachedList()))
                .toBuilder()
                .setArchived(true)
                .build();
    }

    static CallFailure notFound(String id, List<Unreached> unreached) {
        return new CallFailure(
                CallFailure.Kind.NOT_FOUND,
                "there is no incident '" + Escape.truncate(id, 64) + "'",
                unreached.isEmpty()
                        ? "an alert is an incident from when it fires, for as long as history is kept"
                        : "nodes that may have it did not answer, such as "
                                + unreached.get(0).getNode().getName());
    }

    /** A record from before 0.4 has no details, and one whose end was missed has its end only outside them. */
    private static Alert alert(PastIncident past) {
        Alert.Builder alert = past.hasAlert()
                ? past.getAlert().toBuilder()
                : Alert.newBuilder()
                        .setId(past.getId())
                        .setRule(past.getRule())
                        .setState(AlertState.FIRING)
                        .setSeverity(past.getSeverity())
                        .setSubject(past.getSubject())
                        .setSummary(past.getSummary())
                        .setPendingAt(past.getFiringAt())
                        .setFiringAt(past.getFiringAt())
                        .setAcknowledged(!past.getAcknowledgedBy().isEmpty())
                        .setAcknowledgedBy(past.getAcknowledgedBy())
                        .setSilenced(past.getSilenced())
                        .setInhibited(past.getInhibited());
        if (past.hasResolvedAt()) {
            alert.setState(AlertState.RESOLVED)
                    .setResolvedAt(past.getResolvedAt())
                    .setResolveReason(past.getResolveReason());
        }
        return alert.build();
    }
}
