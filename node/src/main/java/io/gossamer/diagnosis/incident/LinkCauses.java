package io.gossamer.diagnosis.incident;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.services.ServiceRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Names a link as the cause where the analysis has not, for instance for lack of a baseline. Two measurements must agree: the link accounts
 * for most of a symptom's example traces, and an alert about it is pending or firing.
 */
final class LinkCauses {
    private LinkCauses() {}

    /** @param symptoms those that the analysis does not explain */
    static List<Cause> of(List<AlertRecord> symptoms, Mesh mesh) {
        Map<String, List<AlertRecord>> byLink = symptoms.stream()
                .filter(symptom -> symptom.containsLabels(ServiceRule.CAUSE_LINK_LABEL))
                .collect(Collectors.groupingBy(LinkCauses::subject, TreeMap::new, Collectors.toList()));
        List<Cause> causes = new ArrayList<>();
        byLink.forEach((subject, own) -> cause(subject, own, mesh).ifPresent(causes::add));
        return causes;
    }

    private static List<String> ends(AlertRecord symptom) {
        return List.of(symptom.getLabelsOrThrow(ServiceRule.CAUSE_LINK_LABEL).split(","));
    }

    private static String subject(AlertRecord symptom) {
        return Phrases.link(ends(symptom));
    }

    private static Optional<Cause> cause(String subject, List<AlertRecord> symptoms, Mesh mesh) {
        List<String> affected = symptoms.stream()
                .map(symptom -> SymptomAlerts.service(symptom).name())
                .distinct()
                .sorted()
                .limit(IncidentText.AFFECTED_MAX)
                .toList();
        boolean failing =
                symptoms.stream().anyMatch(symptom -> symptom.getRule().equals(ServiceRule.ERRORS.ruleName));
        CauseSuspect link = CauseSuspect.newBuilder()
                .setKind(Cause.NETWORK)
                .setIdentity(subject)
                .setSubject(subject)
                .addAllNodes(ends(symptoms.get(0)))
                .setSymptom(failing ? "errors" : "latency")
                .setConfidence(Cause.HIGH)
                .addAllAffectedServices(affected)
                .build();
        Map<String, Double> shares = symptoms.stream().collect(Collectors.toMap(SymptomAlerts::id, symptom -> 1.0));
        return mesh.oldestFirst(alert -> !alert.hasClearSince() && mesh.reports(alert, link)).stream()
                .findFirst()
                .map(alert -> new Cause(
                        described(link, alert),
                        SymptomAlerts.service(symptoms.get(0)),
                        shares,
                        true,
                        true,
                        symptoms.stream().mapToDouble(mesh::loss).max().orElse(0),
                        Set.of(),
                        false));
    }

    private static CauseSuspect described(CauseSuspect link, AlertRecord alert) {
        long onsetMillis = alert.getPendingAt().getWallUnixMillis();
        return Phrases.summarise(link.toBuilder()
                        .setOnset(Timestamps.fromMillis(onsetMillis))
                        .setDescription(link.getSubject() + ": " + NetworkAlerts.condition(alert))
                        .addAllAffectedSubjects(link.getAffectedServicesList()))
                .addEvidence(CauseSuspect.Evidence.newBuilder()
                        .setSignal(Cause.NETWORK)
                        .setText(Phrases.sentence(alert.getSummary())))
                .build();
    }
}
