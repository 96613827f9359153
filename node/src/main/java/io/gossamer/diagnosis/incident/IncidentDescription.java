package io.gossamer.diagnosis.incident;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.paging.Paging;
import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.locate.Located;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.TrackedCause;
import io.gossamer.services.Impact;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceRule;
import io.gossamer.services.Symptom;
import io.gossamer.text.Quotation;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Puts an incident into words: its tracked cause as the latest analysis states it, and what users lose now.
 *
 * @param lead the alert that speaks for it, once that is open
 * @param latest the latest explanation that has the tracked culprit and kind of finding
 */
record IncidentDescription(
        Group group,
        Optional<AlertRecord> lead,
        Optional<Cause> latest,
        Mesh mesh,
        Findings findings,
        ServiceAlertConfig config) {
    private static final String LOSS_SIGNAL = "loss";

    /** An incident keeps what was seen in this time after its page, or after a better cause was found. */
    private static final long SEEN_NANOS = Duration.ofMinutes(1).toNanos();

    private static final int OTHER_LOSSES_MAX = 3;

    /** For the culprit's own alert. Empty while the cause is unclear, or no loss is established. */
    Optional<CauseSuspect> explained() {
        return explanation()
                .filter(suspect -> !restsOnPendingDelay(suspect))
                .map(this::withLoss)
                .map(this::withPage);
    }

    /** A few slow probes make a target's alert pending, and most such alerts never fire. */
    private boolean restsOnPendingDelay(CauseSuspect suspect) {
        List<AlertRecord> losers = mesh.oldestFirst(alert -> alert.getSubject().equals(suspect.getLossSubject()));
        return !losers.isEmpty()
                && losers.stream()
                        .allMatch(alert ->
                                alert.getRule().equals(Rules.TARGET_LATENCY) && !SymptomAlerts.isFiring(alert));
    }

    /** For a {@code root_cause} alert. */
    CauseSuspect whole() {
        CauseSuspect suspect = withPage(withOtherLosses(withLoss(explanation().orElseGet(this::unclear))));
        if (!group.state().getBrief()) {
            return Headline.addTo(suspect);
        }
        long onset = group.state().getOnsetNanos();
        long end = group.members().stream()
                .mapToLong(alert -> alert.getEpisode().getHealthyNanos())
                .reduce(onset, Math::max);
        return IncidentText.past(
                suspect,
                worst(),
                mesh.unixMillisOf(onset),
                mesh.unixMillisOf(end),
                group.state().getRecurring());
    }

    /** An incident that only a target shows is routed like that target's alerts. */
    Map<String, String> labels() {
        Map<String, String> labels = latest.filter(cause -> !namesOtherIncident(cause.suspect()))
                .map(Cause::service)
                .orElseGet(() -> SymptomAlerts.service(worst()))
                .labels();
        List<AlertRecord> victims = victims();
        if (victims.stream().noneMatch(SymptomAlerts::isSymptom)) {
            victims.get(0).getLabelsMap().forEach(labels::putIfAbsent);
        }
        return labels;
    }

    private List<AlertRecord> victims() {
        List<AlertRecord> spoken = group.spokenFor().isEmpty() ? group.members() : group.spokenFor();
        List<AlertRecord> suffering = spoken.stream()
                .filter(alert -> SymptomAlerts.isSymptom(alert) || SymptomAlerts.isSign(alert))
                .toList();
        return suffering.isEmpty() ? spoken : suffering;
    }

    /** Evidence fades, and replicas recover one by one. The stored words then say more than the latest. */
    private Optional<CauseSuspect> explanation() {
        TrackedCause tracked = group.state().getCause();
        Optional<CauseSuspect> stored = Stream.concat(
                        lead.stream(),
                        group.members().stream()
                                .map(alert -> alert.getEpisode().getLeft())
                                .flatMap(key -> mesh.incidentAlert(key).stream()))
                .map(AlertRecord::getCause)
                .filter(suspect -> group.state().hasCause()
                        && suspect.getIdentity().equals(tracked.getCulprit())
                        && TrackedCauses.kind(suspect).equals(tracked.getKind()))
                .findFirst();
        if (latest.isEmpty() || stored.isEmpty()) {
            return latest.map(Cause::suspect).or(() -> stored);
        }
        TrackedCause now = TrackedCauses.of(latest.get());
        CauseSuspect found = latest.get().suspect();
        CauseSuspect before = stored.get();
        boolean faded = !latest.get().ongoing()
                || now.getStrength() < tracked.getStrength()
                || (tracked.getTriggered() && !now.getTriggered())
                || found.getNodesCount() < before.getNodesCount()
                || found.getAttributesCount() < Math.min(1, before.getAttributesCount());
        boolean later = Timestamps.compare(found.getOnset(), before.getOnset()) > 0;
        return Optional.of(faded ? before : later ? Phrases.withOnset(found, before.getOnset()) : found);
    }

    private CauseSuspect unclear() {
        AlertRecord worst = worst();
        AlertRecord present = mesh.counts(worst)
                .map(counts -> worst.toBuilder().setDetails(counts.details()).build())
                .orElse(worst);
        long onsetMillis = lead.filter(AlertRecord::hasCause)
                .map(alert -> Timestamps.toMillis(alert.getCause().getOnset()))
                .orElse(mesh.unixMillisOf(worst.getEpisode().getOnsetNanos()));
        return IncidentText.unclear(present, victims(), onsetMillis, likely());
    }

    private Optional<Cause> likely() {
        return victims().stream()
                .flatMap(alert -> findings.of(alert, CauseThresholds.SHARE_MIN).stream())
                .findFirst();
    }

    private CauseSuspect withPage(CauseSuspect suspect) {
        CauseSuspect.Page stored =
                lead.map(alert -> alert.getCause().getPage()).orElse(CauseSuspect.Page.getDefaultInstance());
        AlertRecord worst = worst();
        long newsNanos = Math.max(group.state().getOpenedNanos(), group.state().getDiagnosedNanos());
        boolean open = stored.getLinesCount() == 0 || mesh.stateNanos() - newsNanos < SEEN_NANOS;
        Optional<Located> located = Stream.concat(Stream.of(worst), victims().stream())
                .filter(alert -> open && (stored.getLinesCount() == 0 || !Paging.isRecovering(alert)))
                .flatMap(alert -> findings.located(alert).stream())
                .findFirst();
        CauseSuspect.Page.Builder page =
                IncidentPage.of(suspect, suspect.getKind().equals(Cause.UNKNOWN) ? likely() : latest, located, stored)
                        .toBuilder();
        String title = mesh.counts(worst)
                .map(Phrases::loss)
                .or(() -> Optional.of(stored.getTitle()).filter(text -> !text.isEmpty()))
                .or(() -> Optional.of(worst.getSubject() + " keeps logging errors")
                        .filter(any -> SymptomAlerts.isFlood(worst)))
                .orElseGet(
                        () -> worst.getId().equals(lead.map(AlertRecord::getId).orElse(""))
                                ? ""
                                : Phrases.shorten(Quotation.firstClause(worst.getSummary()), Headline.LENGTH_MAX));
        return suspect.toBuilder()
                .setPage(page.setTitle(suspect.getLoss().isEmpty() ? title : ""))
                .build();
    }

    /** It stays the one that an unclear incident has named. */
    private AlertRecord worst() {
        String named = lead.map(alert -> alert.getCause().getSubject()).orElse("");
        return Collections.max(
                victims(),
                Comparator.comparing((AlertRecord alert) -> alert.getSubject().equals(named))
                        .thenComparing(SymptomAlerts::isSymptom)
                        .thenComparingDouble(mesh::loss)
                        .thenComparing(alert -> !alert.getRule().equals(ServiceRule.LATENCY.ruleName))
                        .thenComparing(AlertRecord::getKey));
    }

    private Stream<Symptom> counts() {
        return group.members().stream().filter(Paging::isDue).flatMap(alert -> mesh.counts(alert).stream());
    }

    private CauseSuspect withLoss(CauseSuspect suspect) {
        return withLossBeforeRepair(withPresentLoss(withOwnVictim(suspect)));
    }

    /** One explanation may stand for several incidents, and names the victim of the first. */
    private CauseSuspect withOwnVictim(CauseSuspect suspect) {
        Optional<Symptom> own = mesh.counts(worst()).filter(any -> namesOtherIncident(suspect));
        return own.map(symptom -> Phrases.summarise(suspect.toBuilder()
                                .setService(
                                        suspect.getService().equals(suspect.getLossSubject())
                                                ? symptom.service().name()
                                                : suspect.getService())
                                .clearAffectedServices()
                                .addAffectedServices(symptom.service().name())
                                .clearAffectedSubjects()
                                .setLoss(Phrases.loss(symptom))
                                .setLossSubject(symptom.subject()))
                        .build())
                .orElse(suspect);
    }

    private boolean namesOtherIncident(CauseSuspect suspect) {
        return group.members().stream().noneMatch(alert -> alert.getSubject().equals(suspect.getLossSubject()))
                && mesh.control().open().values().stream()
                        .anyMatch(alert -> alert.getSubject().equals(suspect.getLossSubject())
                                && SymptomAlerts.isSymptom(alert)
                                && alert.getEpisode().hasIncident());
    }

    /** An analysis gives the loss since the onset, and its explanation outlives it. The counts say how it is now. */
    private CauseSuspect withPresentLoss(CauseSuspect suspect) {
        boolean outdated = suspect.getKind().equals(Cause.UNKNOWN)
                || mesh.stateNanos() - group.state().getOnsetNanos()
                        > config.window().toNanos();
        return counts().filter(symptom -> symptom.entry() && symptom.rule() == ServiceRule.ERRORS)
                // A symptom that is about to leave for an incident of its own must not be said to have this cause.
                .filter(symptom -> suspect.getKind().equals(Cause.UNKNOWN)
                        || symptom.subject().equals(suspect.getLossSubject())
                        || group.hasOnTrail(symptom.service().name())
                        || latest.filter(cause -> cause.share(symptom.id()) > 0).isPresent())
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
    private CauseSuspect withLossBeforeRepair(CauseSuspect suspect) {
        List<AlertRecord> losers = group.members().stream()
                .filter(alert -> alert.getSubject().equals(suspect.getLossSubject()))
                .toList();
        boolean recedes = !losers.isEmpty()
                && losers.stream()
                        .flatMap(alert -> mesh.counts(alert).stream())
                        .allMatch(counts -> counts.loss().recedes());
        return lead.map(AlertRecord::getCause)
                .filter(before -> recedes
                        && !before.getLoss().isEmpty()
                        && before.getSymptom().equals(suspect.getSymptom())
                        && before.getIdentity().equals(suspect.getIdentity()))
                .map(before -> Phrases.summarise(
                                suspect.toBuilder().setLoss(before.getLoss()).setLossSubject(before.getLossSubject()))
                        .build())
                .orElse(suspect);
    }

    /** The headline has room for one site. */
    private CauseSuspect withOtherLosses(CauseSuspect suspect) {
        List<Symptom> sites = counts().filter(symptom -> symptom.entry() && symptom.rule() == ServiceRule.ERRORS)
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
}
