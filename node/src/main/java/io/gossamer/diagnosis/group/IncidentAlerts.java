package io.gossamer.diagnosis.group;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.detect.Detection;
import io.gossamer.diagnosis.explain.Cause;
import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.explain.Phrases;
import io.gossamer.notify.Digest;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.services.Impact;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceRule;
import io.gossamer.services.Symptom;
import io.gossamer.text.Severities;
import io.gossamer.topology.ServiceId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives each incident of one evaluation its alert, explanation and severity, and links its other alerts to it. */
final class IncidentAlerts {
    private static final String LOSS_SIGNAL = "loss";
    private static final int OTHER_LOSSES_MAX = 3;

    final List<Detection> detections = new ArrayList<>();

    /** The id of each alert's lead. The keys of these maps are {@link CausePlan#trouble troubles}. */
    final Map<String, String> links = new HashMap<>();

    /** The alerts about the cause of an incident that opens in this evaluation, and can be linked to it only in the next. */
    final List<AlertRecord> awaitingLead = new ArrayList<>();

    final Map<String, CauseSuspect> diagnoses = new HashMap<>();
    final Map<String, String> severities = new HashMap<>();

    private final Mesh mesh;
    private final Findings findings;
    private final ServiceAlertConfig config;
    private final SymptomGroups groups;
    private int opened;

    IncidentAlerts(Mesh mesh, Findings findings, ServiceAlertConfig config, SymptomGroups groups) {
        this.mesh = mesh;
        this.findings = findings;
        this.config = config;
        this.groups = groups;
        groups.incidents.forEach(this::describe);
        detections.sort(Comparator.comparing(detection -> detection.finding().key()));
    }

    private void describe(OpenIncident incident) {
        List<AlertRecord> related = incident.cause.map(groups::related).orElse(List.of());
        Stream.concat(incident.symptoms.stream(), related.stream()).forEach(alert -> link(alert, incident));
        if (!incident.isOwn()) {
            AlertRecord lead = incident.lead.orElseThrow();
            incident.cause
                    .filter(cause -> !SymptomGroups.isAftermath(cause, lead) && !Updates.blamesRepair(cause, lead))
                    .map(cause -> Incidents.onLostHost(lead.getRule(), lead.getSubject(), cause.suspect()))
                    .ifPresent(suspect -> diagnoses.put(CausePlan.trouble(lead), withLoss(suspect, incident)));
            String severity = severity(incident, List.of(), 0);
            if (!lead.hasClearSince() && !Severities.isAtLeast(lead.getSeverity(), severity)) {
                severities.put(CausePlan.trouble(lead), severity);
            }
            return;
        }
        if (incident.cause.isEmpty() && incident.symptoms.stream().noneMatch(SymptomAlerts::isFiring)) {
            return;
        }

        Optional<AlertRecord> open = incident.lead;
        CauseSuspect explanation = suspect(incident);
        CauseSuspect suspect = Headline.addTo(withOtherLosses(withLoss(explanation, incident), incident));
        ServiceId service = incident.cause.map(Cause::service).orElseGet(() -> SymptomAlerts.service(worst(incident)));
        String key = open.map(AlertRecord::getKey).orElseGet(this::newKey);
        // An incident that only a target shows is routed like that target's alerts.
        Map<String, String> labels = service.labels();
        List<AlertRecord> signs = incident.symptoms.stream()
                .filter(alert -> SymptomAlerts.isSign(alert) && !SymptomAlerts.isMuted(alert))
                .toList();
        signs.stream()
                .filter(sign -> signs.size() == incident.symptoms.size())
                .findFirst()
                .ifPresent(sign -> sign.getLabelsMap().forEach(labels::putIfAbsent));
        if (open.isEmpty()) {
            incident.opening = CausePlan.trouble(CausePlan.RULE, key);
            awaitingLead.addAll(related);
        }
        open.flatMap(mesh::leadOf)
                .filter(earlier -> incident.cause.isPresent())
                .ifPresent(earlier -> diagnoses.put(CausePlan.trouble(earlier), suspect));
        detections.add(new Detection(IncidentText.finding(key, suspect, labels, open, mesh.self()), true));
        diagnoses.put(CausePlan.trouble(CausePlan.RULE, key), suspect);
        severities.put(
                CausePlan.trouble(CausePlan.RULE, key), severity(incident, related, loss(incident, explanation)));
        incident.symptoms.forEach(symptom -> link(symptom, incident));
    }

    /** The highest of its alerts' severities, and of what the analysis says that users lose. */
    private String severity(OpenIncident incident, List<AlertRecord> related, double loss) {
        long firedNanos = incident.lead
                .map(alert -> mesh.stateNanos() - alert.getFiringAt().getStateNanos())
                .orElse(0L);
        boolean sent = firedNanos > SymptomGroups.OPENING_NANOS / 2;
        // A queue builds up and drains by turns, so slowness pages again only once it has lasted.
        boolean wavers = sent
                && firedNanos < 2 * config.window().toNanos()
                && incident.symptoms.stream().allMatch(alert -> alert.getRule().equals(ServiceRule.LATENCY.ruleName));
        Stream<AlertRecord> symptoms = incident.symptoms.stream()
                .filter(alert -> !SymptomAlerts.isMuted(alert))
                .filter(alert -> SymptomAlerts.isSign(alert)
                        ? !sent || mayRaise(alert, incident)
                        : SymptomAlerts.isFiring(alert));
        return Stream.of(incident.lead.stream(), related.stream(), symptoms)
                .flatMap(each -> each)
                .map(AlertRecord::getSeverity)
                .reduce(Impact.severity(wavers ? 0 : loss, sent, config), Severities::max);
    }

    /** While a part of the requests fails, a few probes in a row fail by chance. */
    private boolean mayRaise(AlertRecord sign, OpenIncident incident) {
        return SymptomAlerts.isFiring(sign)
                && (!sign.containsLabels("target")
                        || groups.hasLasted(sign)
                        || counts(incident).noneMatch(symptom -> symptom.rule() == ServiceRule.ERRORS));
    }

    private double loss(OpenIncident incident, CauseSuspect explanation) {
        return incident.cause
                .filter(cause -> cause.suspect().getLoss().equals(explanation.getLoss()))
                .map(Cause::loss)
                .orElse(0.0);
    }

    private CauseSuspect withLoss(CauseSuspect suspect, OpenIncident incident) {
        return withLossBeforeRepair(withPresentLoss(suspect, incident), incident);
    }

    /** An analysis gives the loss since the onset, and its explanation outlives it. The counts say how it is now. */
    private CauseSuspect withPresentLoss(CauseSuspect suspect, OpenIncident incident) {
        boolean outdated = suspect.getKind().equals(Cause.UNKNOWN)
                || incident.lead
                        .filter(lead -> mesh.stateNanos() - lead.getFiringAt().getStateNanos()
                                > config.window().toNanos())
                        .isPresent();
        return counts(incident)
                .filter(symptom -> symptom.entry() && symptom.rule() == ServiceRule.ERRORS)
                .filter(symptom -> suspect.getKind().equals(Cause.UNKNOWN)
                        || !lateServices(incident).contains(symptom.service())
                        || incident.cause
                                .filter(cause -> cause.share(symptom.id()) > 0)
                                .isPresent())
                // A symptom that is about to leave for an incident of its own must not be said to have this cause.
                .filter(symptom -> findings.confident().stream()
                                .filter(cause -> cause.share(symptom.id()) >= CauseThresholds.SHARE_MIN)
                                .allMatch(cause -> cause.suspect().getIdentity().equals(suspect.getIdentity()))
                        || suspect.getService().equals(symptom.service().name())
                        || suspect.getAffectedServicesList()
                                .contains(symptom.service().name()))
                .filter(symptom -> Impact.staysCritical(symptom)
                        || (suspect.getSymptom().equals("errors")
                                && (outdated || symptom.subject().equals(suspect.getLossSubject()))))
                // What a site's users lose says more than the calls behind it do.
                .max(Comparator.comparing((Symptom symptom) -> Impact.staysCritical(symptom)
                                && symptom.details().getLostCalls().isEmpty())
                        .thenComparingDouble(Impact::loss)
                        .thenComparing(symptom -> symptom.subject().equals(suspect.getLossSubject())))
                .map(symptom -> Phrases.summarise(suspect.toBuilder()
                                .setLoss(Phrases.loss(symptom))
                                .setLossSubject(symptom.subject()))
                        .build())
                .orElse(suspect);
    }

    /** The last description goes into the resolution, so it must not be a mean of the outage and its repair. */
    private CauseSuspect withLossBeforeRepair(CauseSuspect suspect, OpenIncident incident) {
        List<AlertRecord> losers = incident.symptoms.stream()
                .filter(alert -> alert.getSubject().equals(suspect.getLossSubject()))
                .toList();
        List<Symptom> counts =
                losers.stream().flatMap(alert -> mesh.counts(alert).stream()).toList();
        boolean recedes = counts.isEmpty()
                ? !losers.isEmpty()
                : counts.stream().anyMatch(symptom -> symptom.loss().recedes());
        return incident.lead
                .map(AlertRecord::getCause)
                .filter(before -> recedes
                        && !before.getLoss().isEmpty()
                        && (before.getLossSubject().equals(suspect.getLossSubject())
                                || incident.lead.filter(Updates::isUnsent).isEmpty())
                        && before.getSymptom().equals(suspect.getSymptom())
                        && before.getIdentity().equals(suspect.getIdentity()))
                .map(before -> Phrases.summarise(
                                suspect.toBuilder().setLoss(before.getLoss()).setLossSubject(before.getLossSubject()))
                        .build())
                .orElse(suspect);
    }

    /** The headline has room for one site. */
    private CauseSuspect withOtherLosses(CauseSuspect suspect, OpenIncident incident) {
        List<Symptom> sites = incident.symptoms.stream()
                .filter(alert -> !SymptomAlerts.isMuted(alert))
                .flatMap(alert -> mesh.counts(alert).stream())
                .filter(symptom -> symptom.entry() && symptom.rule() == ServiceRule.ERRORS)
                .toList();
        CauseSuspect.Builder listed = suspect.toBuilder().clearEvidence();
        suspect.getEvidenceList().stream()
                .filter(each -> !each.getSignal().equals(LOSS_SIGNAL))
                .forEach(listed::addEvidence);
        sites.stream()
                .filter(site -> sites.size() > 1 && !site.subject().equals(suspect.getLossSubject()))
                .limit(OTHER_LOSSES_MAX)
                .forEach(site -> listed.addEvidenceBuilder()
                        .setSignal(LOSS_SIGNAL)
                        .setText(Phrases.sentence(Phrases.loss(site))));
        sites.stream()
                .map(site -> site.service().name())
                .filter(name -> sites.size() > 1
                        && !name.equals(suspect.getService())
                        && !suspect.getAffectedServicesList().contains(name))
                .distinct()
                .limit(Math.max(0, IncidentText.AFFECTED_MAX - suspect.getAffectedServicesCount()))
                .forEach(listed::addAffectedServices);
        return listed.build();
    }

    private Stream<Symptom> counts(OpenIncident incident) {
        return incident.symptoms.stream().filter(SymptomAlerts::isDue).flatMap(alert -> mesh.counts(alert).stream());
    }

    /** The same until the replicated state shows the incident. If its commit is slow, the next evaluation's attempt to open it is then refused. */
    private String newKey() {
        Comparator<AlertRecord> byStart = Comparator.comparingLong(
                        (AlertRecord alert) -> alert.getPendingAt().getStateNanos())
                .thenComparing(AlertRecord::getId);
        String lastIncident = Stream.concat(mesh.control().open().values().stream(), mesh.control().resolved().stream())
                .filter(alert -> alert.getRule().equals(CausePlan.RULE))
                .max(byStart)
                .map(AlertRecord::getId)
                .orElse("");
        String firstSymptom =
                groups.symptoms.stream().min(byStart).map(AlertRecord::getId).orElse("");
        return "cause:" + Digest.of(lastIncident + " " + firstSymptom + " " + opened++);
    }

    /** An alert that has paged before its incident opens stays on top of it, so that its receivers get an update and no second page. */
    void link(AlertRecord alert, OpenIncident incident) {
        incident.lead
                .filter(lead -> !lead.getId().equals(alert.getId())
                        && !lead.getCauseId().equals(alert.getId()))
                // Until its incident has risen to the same severity, a sign would be sent beside it.
                .filter(lead -> !SymptomAlerts.isSign(alert)
                        || SymptomAlerts.isMuted(alert)
                        || lead.hasClearSince()
                        || Severities.isAtLeast(lead.getSeverity(), alert.getSeverity()))
                .ifPresent(lead -> links.put(CausePlan.trouble(alert), lead.getId()));
        if (!incident.opening.isEmpty()
                && severities.containsKey(incident.opening)
                && Severities.isAtLeast(alert.getSeverity(), severities.get(incident.opening))
                && SymptomAlerts.isDue(alert)
                && alert.getNotificationsList().stream()
                        .anyMatch(record -> !record.getReceiver().equals("log")
                                && mesh.stateNanos() - record.getQueuedAt().getStateNanos()
                                        < SymptomGroups.CLOSE_NANOS)) {
            links.putIfAbsent(incident.opening, alert.getId());
        }
    }

    /** An explanation that was sent changes back to "unclear" only when its own victims are well. */
    private CauseSuspect suspect(OpenIncident incident) {
        Optional<CauseSuspect> earlier =
                incident.lead.filter(AlertRecord::hasCause).map(AlertRecord::getCause);
        Optional<CauseSuspect> explained =
                earlier.filter(suspect -> !suspect.getKind().equals(Cause.UNKNOWN));
        if (incident.cause.isEmpty()) {
            return explained
                    .filter(suspect -> !hasOutlivedItsCause(incident))
                    .orElseGet(() -> unclear(incident, earlier.filter(suspect -> explained.isEmpty())));
        }
        return explained.isEmpty()
                ? incident.cause.get().suspect()
                : Updates.choose(incident.cause.get(), incident.lead.orElseThrow(), findings);
    }

    private Set<ServiceId> lateServices(OpenIncident incident) {
        return incident.lead.stream()
                .flatMap(lead -> lead.getLateFailuresList().stream())
                .filter(failure -> failure.getAddedStateNanos() > 0)
                .flatMap(failure -> mesh.find(failure.getAlertId()).stream())
                .filter(alert -> SymptomAlerts.isSymptom(alert) || SymptomAlerts.isSign(alert))
                .map(SymptomAlerts::service)
                .collect(Collectors.toSet());
    }

    /** Whether all that it was sent for has recovered, and only later failures keep it open. */
    private boolean hasOutlivedItsCause(OpenIncident incident) {
        AlertRecord lead = incident.lead.orElseThrow();
        Set<ServiceId> late = lateServices(incident);
        // The site for which it was sent can show a further symptom late, and recover from that last.
        String site = lead.containsLabels("target")
                ? lead.getCause().getService()
                : SymptomAlerts.service(lead).name();
        return !late.isEmpty()
                && late.stream().noneMatch(service -> service.name().equals(site))
                // A small share of failures takes minutes to disprove, and so outlasts a repair without being new.
                && counts(incident)
                        .anyMatch(symptom -> symptom.ripe()
                                || (symptom.entry() && !symptom.loss().recedes()))
                && mesh.oldestFirst(alert -> Mesh.leadId(alert).equals(lead.getId())).stream()
                        .filter(alert -> !alert.hasClearSince()
                                || mesh.stateNanos() - alert.getClearSince().getStateNanos()
                                        < config.window().toNanos() / 2)
                        .map(SymptomAlerts::service)
                        .allMatch(late::contains);
    }

    private CauseSuspect unclear(OpenIncident incident, Optional<CauseSuspect> earlier) {
        AlertRecord worst = earlier.flatMap(suspect -> incident.symptoms.stream()
                        .filter(symptom -> symptom.getSubject().equals(suspect.getSubject()))
                        .findFirst())
                .orElseGet(() -> worst(incident));
        long onset = earlier.map(suspect -> Timestamps.toMillis(suspect.getOnset()))
                .or(() -> Optional.ofNullable(mesh.onsetsMillis().get(worst.getId())))
                .orElse(worst.getPendingAt().getWallUnixMillis());
        Optional<Cause> likely = findings.explanation().causes().stream()
                .filter(cause -> incident.symptoms.stream()
                        .anyMatch(symptom -> cause.share(SymptomAlerts.id(symptom)) >= CauseThresholds.SHARE_MIN))
                .findFirst();
        AlertRecord present = mesh.counts(worst)
                .map(counts -> worst.toBuilder().setDetails(counts.details()).build())
                .orElse(worst);
        return IncidentText.unclear(present, incident.symptoms, onset, likely);
    }

    private AlertRecord worst(OpenIncident incident) {
        return Collections.max(
                incident.symptoms,
                Comparator.comparing(SymptomAlerts::isDue)
                        .thenComparing(SymptomAlerts::isFiring)
                        .thenComparing(SymptomAlerts::isSymptom)
                        .thenComparingDouble(mesh::loss)
                        .thenComparing(alert -> !alert.getRule().equals(ServiceRule.LATENCY.ruleName))
                        .thenComparing(AlertRecord::getKey));
    }
}
