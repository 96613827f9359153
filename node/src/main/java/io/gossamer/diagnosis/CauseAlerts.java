package io.gossamer.diagnosis;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.rank.Ranked;
import io.gossamer.diagnosis.rank.Wording;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import io.gossamer.notify.Digest;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.text.Escape;
import io.gossamer.tracing.alerts.ServiceAlertConfig;
import io.gossamer.tracing.alerts.ServiceRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the latest findings into {@code root_cause} alerts and links between alerts, for one evaluation. All it remembers is in the
 * replicated alerts, so a new leader carries on.
 */
final class CauseAlerts {
    static final String KIND_LABEL = "cause_kind";

    /** A service alert is linked only if its causes account for this much of it together. */
    private static final double EXPLAINED_MIN = 0.6;

    /** A fault that is still going on will keep its alerts over their thresholds for another window, so its cause may fire this much earlier. */
    private static final Duration HEAD_START_MAX = Duration.ofSeconds(30);

    final List<Detection> detections = new ArrayList<>();

    private final Map<String, String> links = new HashMap<>();
    private final Map<String, CauseSuspect> diagnoses = new HashMap<>();
    private final Set<String> examined;
    private final Mesh mesh;
    private final Findings findings;
    private final ServiceAlertConfig config;

    /** The open {@code root_cause} alerts that no finding has claimed yet. */
    private final List<AlertRecord> unclaimed;

    /**
     * The mesh at one evaluation.
     *
     * @param pairKey gives the key of the link between two nodes, by their names
     * @param pairsByKey for network alerts about many links, the keys of those links
     */
    record Mesh(
            NodeId self,
            ControlView control,
            long stateNanos,
            Function<List<String>, String> pairKey,
            Map<String, Set<String>> pairsByKey) {}

    CauseAlerts(Mesh mesh, Findings findings, ServiceAlertConfig config) {
        this.mesh = mesh;
        this.findings = findings;
        this.config = config;
        examined = new HashSet<>(findings.examined());
        unclaimed = mesh.control().open().values().stream()
                .filter(alert -> alert.getRule().equals(CausePlan.RULE))
                .collect(Collectors.toCollection(ArrayList::new));
        List<AlertRecord> symptoms = Symptoms.current(mesh.control());
        IdentityHashMap<Ranked, AlertRecord> own = new IdentityHashMap<>();
        for (Ranked cause : findings.causes()) {
            claim(alert -> alert.getSubject().equals(cause.suspect().getSubject()))
                    .ifPresent(alert -> own.put(cause, alert));
        }
        for (Ranked cause : findings.causes()) {
            List<AlertRecord> explained = symptoms.stream()
                    .filter(alert -> Symptoms.share(cause, alert) >= Ranked.SHARE_MIN)
                    .toList();
            if (!explained.isEmpty()) {
                add(cause, explained, Optional.ofNullable(own.get(cause)).or(() -> superseded(explained)));
            }
        }
        symptoms.forEach(this::linkByLabel);
        symptoms.forEach(this::linkToImpairedNode);
        detections.sort(Comparator.comparing(detection -> detection.finding().key()));
    }

    CausePlan plan(Duration waitMax) {
        return new CausePlan(Symptoms.RULES, examined, links, diagnoses, waitMax);
    }

    private Optional<AlertRecord> claim(Predicate<AlertRecord> condition) {
        Optional<AlertRecord> found = unclaimed.stream().filter(condition).findFirst();
        found.ifPresent(unclaimed::remove);
        return found;
    }

    /** The alert of an earlier diagnosis of the same symptoms, which this one replaces. */
    private Optional<AlertRecord> superseded(List<AlertRecord> symptoms) {
        return claim(alert ->
                symptoms.stream().anyMatch(symptom -> symptom.getCauseId().equals(alert.getId())));
    }

    private void add(Ranked cause, List<AlertRecord> symptoms, Optional<AlertRecord> own) {
        boolean sent = own.filter(CauseAlerts::isFiring).isPresent();
        if (sent && !findings.isConfirmed(cause)) {
            return;
        }
        if (!sent && isAftermath(cause, symptoms)) {
            return;
        }
        CauseSuspect suspect = own.filter(alert -> alert.hasCause()
                        && alert.getSubject().equals(cause.suspect().getSubject())
                        && Timestamps.compare(
                                        alert.getCause().getOnset(),
                                        cause.suspect().getOnset())
                                < 0)
                .map(alert ->
                        Wording.withOnset(cause.suspect(), alert.getCause().getOnset()))
                .orElse(cause.suspect());
        List<AlertRecord> related = relatedAlerts(suspect);
        Optional<AlertRecord> lead = sent
                ? own
                : related.stream()
                        .filter(alert -> isFiring(alert) && canLead(alert))
                        .findFirst();
        if (sent || lead.isEmpty()) {
            // A network alert that is about to fire names the fault best, so it gets until the symptoms fire.
            boolean early = cause.ongoing() && related.stream().noneMatch(this::canLead);
            boolean ripe = own.isPresent()
                    && findings.isConfirmed(cause)
                    && symptoms.stream().anyMatch(each -> isDue(each, early) && (sent || isNews(cause, each)));
            String key = own.map(AlertRecord::getKey)
                    .orElseGet(() -> "cause:"
                            + Digest.of(suspect.getSubject() + symptoms.get(0).getId()));
            detections.add(new Detection(finding(key, suspect), ripe));
            lead = own;
        }
        List<AlertRecord> linked = new ArrayList<>(
                symptoms.stream().filter(each -> isMainCause(cause, each)).toList());
        if (lead.isEmpty()) {
            // The cause's alert is created by this evaluation.
            linked.forEach(symptom -> examined.remove(symptom.getId()));
            return;
        }
        String leadId = lead.get().getId();
        if (isFiring(lead.get())) {
            linked.addAll(related);
        } else {
            // An alert that lost a cause which was sent, for one that has not been, would go out by itself.
            linked.removeIf(symptom -> firedCause(symptom).isPresent());
        }
        linked.stream()
                .filter(alert -> !alert.getId().equals(leadId))
                .forEach(alert -> links.put(alert.getId(), leadId));
        diagnoses.putIfAbsent(leadId, suspect);
    }

    /** Whether it is a host or link whose alert has resolved. If so, the symptoms stay with that alert. */
    private boolean isAftermath(Ranked cause, List<AlertRecord> symptoms) {
        Optional<AlertRecord> recovered = symptoms.stream()
                .flatMap(symptom -> firedCause(symptom).stream())
                .filter(alert -> alert.hasResolvedAt()
                        && !alert.getRule().equals(CausePlan.RULE)
                        && reports(alert, cause.suspect(), pairKey(cause.suspect())))
                .findFirst();
        recovered.ifPresent(lead -> symptoms.stream()
                .filter(symptom -> isMainCause(cause, symptom))
                .forEach(symptom -> links.put(symptom.getId(), lead.getId())));
        return recovered.isPresent();
    }

    /** An alert that another fault raised is no reason to page for trouble that is slight or over. */
    private boolean isNews(Ranked cause, AlertRecord symptom) {
        return firedCause(symptom).isEmpty() || (cause.ongoing() && cause.alarming());
    }

    /** The alert that the symptom is linked to, if it has fired. It may have resolved since. */
    private Optional<AlertRecord> firedCause(AlertRecord symptom) {
        String id = symptom.getCauseId();
        return id.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(mesh.control().open().get(id))
                        .or(() -> mesh.control().resolved().stream()
                                .filter(alert -> alert.getId().equals(id))
                                .findFirst())
                        .filter(alert -> isFiring(alert) || alert.hasFiringAt());
    }

    /** Probes can explain an alert's examples without a baseline, so this works where the ranking has no answer. */
    private void linkByLabel(AlertRecord symptom) {
        String link = symptom.getLabelsOrDefault(ServiceRule.CAUSE_LINK_LABEL, "");
        if (link.isEmpty()
                || links.containsKey(symptom.getId())
                || !symptom.getCauseId().isEmpty()) {
            return;
        }
        List<AlertRecord> related = relatedAlerts(CauseSuspect.newBuilder()
                        .setKind(Ranked.NETWORK)
                        .addAllNodes(List.of(link.split(",")))
                        .build())
                .stream()
                .filter(this::canLead)
                .toList();
        related.stream()
                .filter(CauseAlerts::isFiring)
                .findFirst()
                .ifPresent(lead -> links.put(symptom.getId(), lead.getId()));
        if (!related.isEmpty() && !links.containsKey(symptom.getId())) {
            examined.remove(symptom.getId());
        }
    }

    /** A starved node may be too slow to give the analysis its spans, and still report that its own requests are slow. */
    private void linkToImpairedNode(AlertRecord symptom) {
        if (links.containsKey(symptom.getId())
                || !symptom.getCauseId().isEmpty()
                || findings.causes().stream().anyMatch(cause -> Symptoms.share(cause, symptom) >= Ranked.SHARE_MIN)) {
            return;
        }
        mesh.control().open().values().stream()
                .filter(alert -> alert.getRule().equals(Rules.NODE_IMPAIRED)
                        && isFiring(alert)
                        && canLead(alert)
                        && Symptoms.isSlowOnlyOn(symptom, alert.getKey()))
                .findFirst()
                .ifPresent(lead -> links.put(symptom.getId(), lead.getId()));
    }

    private boolean isMainCause(Ranked cause, AlertRecord symptom) {
        double total = 0;
        Ranked main = cause;
        for (Ranked each : findings.causes()) {
            double share = Symptoms.share(each, symptom);
            total += share >= Ranked.SHARE_MIN ? share : 0;
            main = share > Symptoms.share(main, symptom) ? each : main;
        }
        return total >= EXPLAINED_MIN && Symptoms.share(main, symptom) == Symptoms.share(cause, symptom);
    }

    private boolean isDue(AlertRecord symptom, boolean early) {
        long hold = config.holdFor().toNanos();
        long headStart = early ? Math.min(Math.min(hold, config.window().toNanos()) / 2, HEAD_START_MAX.toNanos()) : 0;
        return !Symptoms.isMuted(symptom)
                && (isFiring(symptom)
                        || mesh.stateNanos() - symptom.getPendingAt().getStateNanos() >= hold - headStart);
    }

    /** The open alerts about the suspect's host or link, oldest first. */
    private List<AlertRecord> relatedAlerts(CauseSuspect suspect) {
        String link = pairKey(suspect);
        return mesh.control().open().values().stream()
                .filter(alert -> reports(alert, suspect, link))
                .sorted(Comparator.comparingLong(alert -> alert.getPendingAt().getStateNanos()))
                .toList();
    }

    private String pairKey(CauseSuspect suspect) {
        return suspect.getKind().equals(Ranked.NETWORK) ? mesh.pairKey().apply(suspect.getNodesList()) : "";
    }

    private boolean reports(AlertRecord alert, CauseSuspect suspect, String link) {
        return (alert.hasCause()
                        && alert.hasResolvedAt()
                        && alert.getCause().getSubject().equals(suspect.getSubject()))
                || NetworkAlerts.reports(
                        alert, mesh.pairsByKey().getOrDefault(alert.getKey(), Set.of()), suspect, link);
    }

    private boolean canLead(AlertRecord alert) {
        return !Symptoms.isMuted(alert) && Incidents.rank(alert.getSeverity()) >= Incidents.rank(config.severity());
    }

    private static boolean isFiring(AlertRecord alert) {
        return alert.getPhase() == AlertPhase.PHASE_FIRING;
    }

    private Finding finding(String key, CauseSuspect suspect) {
        Map<String, String> labels = new HashMap<>();
        labels.put("service", Escape.truncate(suspect.getService(), 64));
        labels.put(KIND_LABEL, suspect.getKind());
        labels.put("symptom", suspect.getSymptom());
        if (suspect.getKind().equals(Ranked.HOST)) {
            labels.put("node", suspect.getSubject());
        }
        List<Finding.Evidence> evidence = Stream.concat(
                        suspect.getEvidenceList().stream().map(CauseSuspect.Evidence::getText),
                        Stream.of("Affected requests; example traces: "
                                + String.join(" ", suspect.getExampleTracesList())))
                .map(text -> new Finding.Evidence(mesh.self(), text, false))
                .toList();
        return new Finding(CausePlan.RULE, key, suspect.getSubject(), suspect.getSummary(), labels, evidence);
    }
}
