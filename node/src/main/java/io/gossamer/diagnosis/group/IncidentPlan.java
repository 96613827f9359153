package io.gossamer.diagnosis.group;

import io.gossamer.alerting.paging.Relation;
import io.gossamer.alerting.paging.Victim;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Rules;
import io.gossamer.model.Finding;
import io.gossamer.proto.AlertRecord;
import io.gossamer.services.ServiceAlertConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The incidents of one evaluation, and how each alert relates to them. It does not decide what is sent. */
final class IncidentPlan {
    private static final Relation ANALYSIS = new Relation.Awaits("an analysis of its cause");

    final List<Detection> detections;

    private final Mesh mesh;
    private final Findings findings;
    private final Duration wait;
    private final SymptomGroups groups;
    private final IncidentAlerts alerts;
    private final Map<String, List<Relation>> relations = new HashMap<>();
    private final Map<String, Victim> victims = new HashMap<>();

    /**
     * @param wait the longest that a symptom waits for an analysis
     * @param fading the ids of the service alerts that only have yet to prove their recovery
     */
    IncidentPlan(Mesh mesh, Findings findings, ServiceAlertConfig config, Duration wait, Set<String> fading) {
        this.mesh = mesh;
        this.findings = findings;
        this.wait = wait;
        groups = new SymptomGroups(mesh, findings, config, wait);
        alerts = new IncidentAlerts(mesh, findings, config, groups);
        detections = alerts.detections;
        mesh.oldestFirst(alert -> fading.contains(alert.getId()))
                .forEach(alert -> add(alert, new Relation.Expected("it has had no new bad requests")));
    }

    /** Some of the evaluation's detections have no alert yet, and may fire at once. */
    CausePlan finish(List<Detection> all) {
        for (OpenIncident incident : groups.incidents) {
            incident.symptoms.forEach(symptom -> Victims.of(symptom, incident, mesh)
                    .ifPresent(victim -> victims.put(CausePlan.trouble(symptom), victim)));
        }
        groups.effects.forEach((flood, outage) -> {
            alerts.links.put(CausePlan.trouble(flood), outage.getId());
            Victims.ofFlood(flood, outage).ifPresent(victim -> victims.put(CausePlan.trouble(flood), victim));
        });
        List<AlertRecord> open = List.copyOf(mesh.control().open().values());
        open.forEach(alert -> mesh.leadOf(alert)
                .filter(lead -> lead.getRule().equals(CausePlan.RULE))
                .flatMap(lead -> Victims.ofHost(alert, lead))
                .ifPresent(victim -> victims.put(CausePlan.trouble(alert), victim)));
        open.forEach(this::linkWorkload);
        alerts.awaitingLead.forEach(alert -> add(alert, ANALYSIS));
        groups.symptoms.stream().filter(groups::isAboutToLeave).forEach(alert -> add(alert, ANALYSIS));
        open.stream()
                .filter(alert -> !alerts.links.containsKey(CausePlan.trouble(alert)))
                .forEach(alert -> awaited(alert).ifPresent(awaits -> add(alert, awaits)));
        for (Detection detection : all) {
            Finding finding = detection.finding();
            Optional<AlertRecord> alert = mesh.control().open(finding.kind(), finding.key());
            if (alert.isEmpty()) {
                holdUntilOpen(finding, open.size() + all.size() > 1);
            } else if (QueryAlerts.owns(finding.key()) || finding.kind().equals(Rules.CERTIFICATE_EXPIRING)) {
                linkRuleAlert(finding, alert.get());
            }
        }
        alerts.links.forEach((trouble, lead) -> relationsOf(trouble).add(new Relation.ExplainedBy(lead)));
        open.forEach(this::linkReplica);
        return new CausePlan(wait, relations, victims, alerts.diagnoses, alerts.severities);
    }

    private List<Relation> relationsOf(String trouble) {
        return relations.computeIfAbsent(trouble, first -> new ArrayList<>());
    }

    private void add(AlertRecord alert, Relation relation) {
        relationsOf(CausePlan.trouble(alert)).add(relation);
    }

    /** Only alerts that are open can be related. Nothing explains an incident or a partition. */
    private void holdUntilOpen(Finding finding, boolean othersExist) {
        AlertRecord alert = AlertRecord.newBuilder()
                .setRule(finding.kind())
                .setKey(finding.key())
                .putAllLabels(finding.labels())
                .build();
        if (SymptomAlerts.isSymptom(alert)
                || SymptomAlerts.isSign(alert)
                || QueryAlerts.owns(finding.key())
                || finding.kind().equals(Rules.CERTIFICATE_EXPIRING)
                || (othersExist
                        && !List.of(CausePlan.RULE, Rules.PARTITION, Rules.ALONE)
                                .contains(finding.kind()))) {
            add(alert, ANALYSIS);
        }
    }

    /** What an alert without an incident waits for. A service alert always gets one. A sign says enough by itself. */
    private Optional<Relation> awaited(AlertRecord alert) {
        boolean sign = SymptomAlerts.isSign(alert);
        if (!sign && !SymptomAlerts.isSymptom(alert)) {
            return Optional.of(ANALYSIS).filter(any -> mayBeCauseOfUnexamined(alert));
        }
        if (WorkloadAlerts.awaitsReplacement(alert, findings)) {
            return Optional.of(new Relation.Awaits("the end of a deploy"));
        }
        boolean waits = !sign
                || alert.hasClearSince()
                || (groups.symptoms.contains(alert) ? !standsAlone(alert) : !wasExamined(alert));
        return waits ? Optional.of(ANALYSIS) : Optional.empty();
    }

    /** A new leader has no analysis yet by which to tie a host's new alert to an incident that it has taken over. */
    private boolean mayBeCauseOfUnexamined(AlertRecord alert) {
        String node = alert.getLabelsOrDefault("node", "");
        return findings.examined().isEmpty()
                && mesh.stateNanos() - alert.getPendingAt().getStateNanos() < 2 * SymptomGroups.OPENING_NANOS
                && groups.incidents.stream()
                        .flatMap(incident -> incident.lead.stream())
                        .anyMatch(lead -> lead.getRule().equals(CausePlan.RULE)
                                && lead.getCause().getNodesList().contains(node));
    }

    /** The analysis has usually ended before a target fires. A flood is in no hurry. */
    private boolean wasExamined(AlertRecord sign) {
        return FloodAlerts.isFlood(sign)
                ? groups.hasWaited(sign)
                : findings.examined().contains(sign.getId())
                        || mesh.waitedNanos().applyAsLong(sign.getId())
                                > Math.min(wait.toNanos(), SymptomGroups.OPENING_NANOS);
    }

    /** Whether a sign leads its incident, or has waited in vain for one. */
    private boolean standsAlone(AlertRecord sign) {
        boolean examined = SymptomAlerts.isOfProgram(sign)
                && !FloodAlerts.isFlood(sign)
                && findings.examined().contains(sign.getId());
        return groups.find(sign).isPresent()
                || (!groups.assigned.contains(sign.getId()) && (examined || groups.hasWaited(sign)));
    }

    private void linkWorkload(AlertRecord alert) {
        WorkloadAlerts.incidentAbout(alert.getLabelsMap(), mesh)
                .filter(lead -> !lead.getCauseId().equals(alert.getId()) && !lead.equals(alert))
                .ifPresent(lead -> alerts.links.putIfAbsent(CausePlan.trouble(alert), lead.getId()));
    }

    /** A further replica is announced, unless an incident's cause stands for all that are alike. */
    private void linkReplica(AlertRecord alert) {
        ReplicaAlerts.first(alert, mesh).ifPresent(first -> {
            add(alert, new Relation.ExplainedBy(first.getId()));
            boolean alike = ReplicaAlerts.areAlike(alert, first);
            if (!alike
                    || mesh.leadOf(first)
                            .filter(lead -> lead.getRule().equals(CausePlan.RULE))
                            .isEmpty()) {
                victims.put(
                        CausePlan.trouble(alert),
                        new Victim(
                                alert.getId(),
                                alike ? alert.getSubject() + " has the same fault" : alert.getSummary(),
                                alert.getPendingAt().getStateNanos(),
                                false));
            }
        });
    }

    /** Links an alert of a rule group, or has it wait for an incident of its service that is about to open. */
    private void linkRuleAlert(Finding finding, AlertRecord alert) {
        long began = alert.getPendingAt().getWallUnixMillis();
        Optional<OpenIncident> incident = groups.incidents.stream()
                .filter(each -> each.cause
                                .filter(cause -> RuleAlertLinks.isOnPath(finding, began, cause))
                                .isPresent()
                        || RuleAlertLinks.joins(
                                finding,
                                began,
                                each.services,
                                each.cause
                                        .<List<String>>map(
                                                cause -> cause.suspect().getNodesList())
                                        .orElse(List.of()),
                                each.lead
                                        .map(lead -> lead.getPendingAt().getWallUnixMillis())
                                        .orElse(mesh.wallUnixMillis())))
                .findFirst();
        Optional<AlertRecord> lead = incident.flatMap(each -> each.lead)
                .or(() -> RuleAlertLinks.outage(finding, began, mesh))
                .or(() -> incident.isPresent() ? Optional.empty() : RuleAlertLinks.endedIncident(finding, began, mesh));
        if (incident.isPresent()) {
            alerts.link(alert, incident.get());
        } else {
            lead.ifPresent(cause -> alerts.links.put(CausePlan.trouble(alert), cause.getId()));
        }
        // One probe shows that a certificate has expired, but it takes several to call its target down.
        boolean expected = incident.filter(each -> each.lead.isEmpty()).isPresent()
                || (finding.kind().equals(Rules.CERTIFICATE_EXPIRING)
                        && mesh.probeFails().test(finding.key()))
                || groups.symptoms.stream()
                        .anyMatch(symptom ->
                                relationsOf(CausePlan.trouble(symptom)).contains(ANALYSIS)
                                        && RuleAlertLinks.isAbout(finding, SymptomAlerts.service(symptom)));
        boolean unlinked = !alerts.links.containsKey(CausePlan.trouble(alert));
        boolean fresh = !alert.hasFiringAt()
                || mesh.stateNanos() - alert.getFiringAt().getStateNanos()
                        <= wait.toNanos() + SymptomGroups.OPENING_NANOS;
        if ((unlinked && expected && fresh) || RuleAlertLinks.isJustRenewed(finding, mesh)) {
            add(alert, ANALYSIS);
        }
    }
}
