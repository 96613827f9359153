package io.gossamer.diagnosis.incident;

import com.google.protobuf.util.Timestamps;
import io.gossamer.detect.FirstStep;
import io.gossamer.detect.Runbook;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.Incident;
import io.gossamer.text.Severities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Groups alerts by their cause. */
public final class Incidents {
    /** Bounds the walk along links, which may form a cycle. */
    private static final int DEPTH_MAX = 4;

    private static final Comparator<Incident> ORDER = Comparator.comparing(Incident::hasResolvedAt)
            .thenComparing(incident -> incident.getAlertsList().stream().allMatch(Alert::getSilenced))
            .thenComparing(Incident::getRecovering)
            .thenComparingInt(incident -> -Severities.rank(incident.getSeverity()))
            .thenComparing(Incident::getOnset, Timestamps.comparator().reversed())
            .thenComparing(Incident::getId);

    private Incidents() {}

    /** Every incident of which some alert has fired, the most urgent first. */
    public static List<Incident> of(List<Alert> alerts, Function<String, Optional<CauseSuspect>> diagnoses) {
        Map<String, Alert> byId = new HashMap<>();
        alerts.forEach(alert -> byId.putIfAbsent(alert.getId(), alert));
        Map<String, List<Alert>> groups = new LinkedHashMap<>();
        for (Alert alert : alerts) {
            Alert lead = lead(alert, byId);
            if (lead.hasFiringAt()) {
                List<Alert> group = groups.computeIfAbsent(lead.getId(), first -> new ArrayList<>(List.of(lead)));
                if (!alert.getId().equals(lead.getId())) {
                    group.add(alert);
                }
            }
        }
        return groups.values().stream()
                .map(group -> incident(group, diagnoses.apply(group.get(0).getId())))
                .sorted(ORDER)
                .toList();
    }

    public static Optional<Incident> containing(List<Incident> incidents, String alertId) {
        return incidents.stream()
                .filter(incident -> incident.getAlertsList().stream()
                        .anyMatch(alert -> alert.getId().equals(alertId)))
                .findFirst();
    }

    /** An alert whose cause is still pending stands for itself. */
    private static Alert lead(Alert alert, Map<String, Alert> byId) {
        Alert lead = alert;
        for (int depth = 0; depth < DEPTH_MAX; depth++) {
            Alert cause = byId.get(lead.getCauseId());
            if (cause == null || !cause.hasFiringAt()) {
                return lead;
            }
            lead = cause;
        }
        return alert;
    }

    /** The spans of a lost host's callers show only an address that does not answer. The host is the cause of that. */
    static CauseSuspect onLostHost(String rule, String node, CauseSuspect suspect) {
        if (!rule.equals("node_unreachable") || suspect.getKind().equals(Cause.HOST)) {
            return suspect;
        }
        CauseSuspect.Builder host = suspect.toBuilder()
                .setKind(Cause.HOST)
                .setSubject(node)
                .clearNodes()
                .addNodes(node);
        if (suspect.getChainCount() > 0) {
            host.addChain(
                    0,
                    CauseSuspect.Step.newBuilder()
                            .setFrom(node)
                            .setTo(suspect.getChain(0).getFrom()));
        }
        return host.build();
    }

    private static Incident incident(List<Alert> alerts, Optional<CauseSuspect> cause) {
        Alert lead = alerts.get(0);
        List<Alert> firing = alerts.stream()
                .filter(alert -> alert.getState() == AlertState.FIRING)
                .toList();
        Incident.Builder incident = Incident.newBuilder()
                .setId(lead.getId())
                .setState(firing.isEmpty() ? "resolved" : "firing")
                .setSeverity((firing.isEmpty() ? alerts : firing)
                        .stream()
                                .map(Alert::getSeverity)
                                .max(Comparator.comparingInt(Severities::rank))
                                .orElseThrow())
                .setSubject(lead.getSubject())
                .setSummary(lead.getSummary())
                .setOnset(Stream.concat(cause.map(CauseSuspect::getOnset).stream(), Stream.of(lead.getPendingAt()))
                        .min(Timestamps.comparator())
                        .orElseThrow())
                .addAllAlerts(alerts);
        cause.map(suspect -> onLostHost(lead.getRule(), lead.getSubject(), suspect))
                .ifPresent(incident::setCause);
        incident.addAllCommands(
                incident.hasCause()
                        ? Runbook.commands(incident.getCause())
                        : Runbook.commands(
                                lead.getRule(),
                                lead.getLabelsMap(),
                                incident.getOnset().getSeconds()));
        incident.setRecovering(
                !firing.isEmpty() && firing.stream().allMatch(alert -> alert.getRecovering() || alert.getInhibited()));
        if (firing.isEmpty()) {
            alerts.stream()
                    .map(Alert::getResolvedAt)
                    .max(Timestamps.comparator())
                    .ifPresent(incident::setResolvedAt);
        } else if (lead.getState() == AlertState.FIRING && !incident.getRecovering()) {
            incident.setFirstStep(FirstStep.of(lead.getRule(), lead.getSubject(), incident.getCause()));
        }
        return incident.build();
    }
}
