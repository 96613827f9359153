package io.gossamer.diagnosis.group;

import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.explain.Phrases;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.LateFailure;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.services.ServiceRule;
import io.gossamer.services.Symptom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the services and targets that began to fail after their incident was sent. Each is announced once, so that a wrong explanation cannot
 * hide an outage.
 */
final class LateFailures {
    /** A target's alert becomes pending about this long after its fault began. */
    private static final long TARGET_LAG_MILLIS = 12_000;

    /** A target and a service that begin to fail within this time of each other are taken for one site. */
    private static final long SAME_SITE_MILLIS = 45_000;

    private final Mesh mesh;
    private final OpenIncident incident;
    private final AlertRecord lead;

    private LateFailures(Mesh mesh, OpenIncident incident, AlertRecord lead) {
        this.mesh = mesh;
        this.incident = incident;
        this.lead = lead;
    }

    /** By the id of each alert that was sent for an incident, the failures that it has yet to announce. */
    static Map<String, List<LateFailure>> of(Mesh mesh, SymptomGroups groups, Map<String, String> severities) {
        Map<String, List<LateFailure>> byLead = new HashMap<>();
        for (OpenIncident incident : groups.incidents) {
            Stream.concat(incident.lead.stream(), incident.lead.flatMap(mesh::leadOf).stream())
                    .forEach(lead -> byLead.computeIfAbsent(lead.getId(), first -> new ArrayList<>())
                            .addAll(new LateFailures(mesh, incident, lead).find(groups, severities)));
        }
        return byLead;
    }

    /** A symptom waits for the analysis, which may give it an incident of its own, unless the incident is about to rise in severity. */
    private List<LateFailure> find(SymptomGroups groups, Map<String, String> severities) {
        boolean rising =
                Severity.rank(severities.getOrDefault(SymptomAlerts.id(lead), "")) > Severity.rank(lead.getSeverity());
        long sentMillis = messages(lead)
                .filter(NotificationRecord::hasDoneAt)
                .mapToLong(message -> message.getDoneAt().getWallUnixMillis())
                .min()
                .orElse(Long.MAX_VALUE);
        return incident.symptoms.stream()
                .filter(alert -> isFailure(alert)
                        && (onsetMillis(alert) > sentMillis || (sentMillis < Long.MAX_VALUE && wasOverlooked(alert))))
                .filter(alert -> rising ? !SymptomAlerts.isMuted(alert) : groups.hasWaited(alert))
                .filter(alert ->
                        !isAnnounced(alert) && incident.symptoms.stream().noneMatch(other -> speaksFor(other, alert)))
                .map(alert -> LateFailure.newBuilder()
                        .setAlertId(alert.getId())
                        .setText(mesh.counts(alert).map(Phrases::loss).orElse(alert.getSubject() + " is failing"))
                        .build())
                .toList();
    }

    /** A service behind a failing one falls silent without being in trouble itself. */
    private boolean isFailure(AlertRecord alert) {
        return alert.getRule().equals(ServiceRule.ERRORS.ruleName)
                || alert.getRule().equals(Rules.TARGET_DOWN)
                || (alert.getRule().equals(ServiceRule.ABSENT.ruleName)
                        && mesh.counts(alert).filter(Symptom::entry).isPresent());
    }

    /** A site with few requests may fail with the others, and yet show it only after the page about those was written. */
    private boolean wasOverlooked(AlertRecord alert) {
        long writtenNanos = lead.getFiringAt().getStateNanos();
        boolean named = alert.getPendingAt().getStateNanos() < writtenNanos
                && lead.getCause()
                        .getAffectedServicesList()
                        .contains(SymptomAlerts.service(alert).name());
        return !named
                && alert.getFiringAt().getStateNanos() > writtenNanos
                && isSite(alert)
                && incident.symptoms.stream()
                        .anyMatch(other -> isSite(other)
                                && !other.getSubject().equals(alert.getSubject())
                                && other.getSubject().equals(lead.getCause().getLossSubject()));
    }

    private boolean isSite(AlertRecord alert) {
        return mesh.counts(alert).filter(Symptom::entry).isPresent();
    }

    private long onsetMillis(AlertRecord alert) {
        long pending = alert.getPendingAt().getWallUnixMillis();
        return SymptomAlerts.isSign(alert)
                ? pending - TARGET_LAG_MILLIS
                : Math.min(pending, mesh.onsetsMillis().getOrDefault(alert.getId(), pending));
    }

    /** By an update, or by its own alert. */
    private boolean isAnnounced(AlertRecord alert) {
        return lead.getLateFailuresList().stream()
                        .anyMatch(late -> late.getAlertId().equals(alert.getId()))
                || messages(lead).allMatch(message -> messages(alert)
                        .anyMatch(own -> own.getReceiver().equals(message.getReceiver())));
    }

    /** Of several alerts about one site, the first stands for the others. */
    private boolean speaksFor(AlertRecord other, AlertRecord alert) {
        boolean sameSite = SymptomAlerts.service(other).equals(SymptomAlerts.service(alert))
                || (other.containsLabels("service") != alert.containsLabels("service")
                        && Math.abs(onsetMillis(other) - onsetMillis(alert)) <= SAME_SITE_MILLIS);
        return sameSite
                && isFailure(other)
                && SymptomAlerts.isDue(other)
                && Comparator.comparingLong(
                                        (AlertRecord each) -> each.getFiringAt().getStateNanos())
                                .thenComparing(AlertRecord::getId)
                                .compare(other, alert)
                        < 0;
    }

    private static Stream<NotificationRecord> messages(AlertRecord alert) {
        return alert.getNotificationsList().stream()
                .filter(message -> !message.getReceiver().equals("log"));
    }
}
