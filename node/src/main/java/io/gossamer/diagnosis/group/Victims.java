package io.gossamer.diagnosis.group;

import io.gossamer.alerting.paging.Announcements;
import io.gossamer.alerting.paging.Paging;
import io.gossamer.alerting.paging.PagingLimits;
import io.gossamer.alerting.paging.Victim;
import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.explain.Cause;
import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.explain.Phrases;
import io.gossamer.inventory.HostRule;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.services.ServiceRule;
import io.gossamer.services.Symptom;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Says whom an incident's messages must name, so that a wrong explanation cannot hide an outage. */
@NullMarked
final class Victims {
    private Victims() {}

    /** Each site, each target that is not one of those, each flood, calls that the cause does not explain, and each service that began to fail after the incident was sent. */
    static Optional<Victim> of(AlertRecord symptom, OpenIncident incident, Mesh mesh) {
        if (FloodAlerts.isFlood(symptom)) {
            return incident.lead.flatMap(lead -> ofFlood(symptom, lead));
        }
        long onset = mesh.onsetNanos(symptom);
        Optional<AlertRecord> restated = incident.symptoms.stream()
                .filter(other -> isDueSite(other, mesh)
                        && isTargetOf(symptom, other)
                        && onset - mesh.onsetNanos(other) > PagingLimits.SITES_TOGETHER_NANOS)
                .findFirst();
        if (restated.isPresent()) {
            return of(restated.get(), incident, mesh);
        }
        Optional<Symptom> counts = mesh.counts(symptom);
        boolean site = mesh.isSite(symptom) || counts.filter(Symptom::entry).isPresent();
        // A target or measured calls mostly show the outage of a site once more.
        boolean ofCalls = isOfCalls(symptom);
        boolean unexplained = ofCalls
                && incident.cause
                        .filter(cause -> cause.share(SymptomAlerts.id(symptom)) < CauseThresholds.SHARE_MIN)
                        .filter(cause -> site || !isOnPath(symptom, cause))
                        .isPresent();
        if (ofCalls && recoversWithItsSite(counts, incident, mesh)) {
            return Optional.empty();
        }
        boolean named = symptom.getRule().equals(Rules.TARGET_DOWN) || ofCalls
                ? unexplained
                        || (site || !ofCalls)
                                && incident.symptoms.stream()
                                        .noneMatch(other -> (isDueSite(other, mesh) || isUncounted(other, mesh))
                                                && (isTargetOf(symptom, other)
                                                        || Math.abs(mesh.onsetNanos(other) - onset)
                                                                <= PagingLimits.SITES_TOGETHER_NANOS))
                : site
                        || (symptom.getRule().equals(ServiceRule.ERRORS.ruleName)
                                && incident.lead.filter(lead -> !lead.hasClearSince()).stream()
                                        .flatMap(lead -> lead.getNotificationsList().stream())
                                        .filter(NotificationRecord::hasDoneAt)
                                        .anyMatch(sent -> sent.getDoneAt().getStateNanos() < onset));
        return named
                ? Optional.of(new Victim(
                        SymptomAlerts.service(symptom).name(),
                        failures(symptom, incident, mesh)
                                .or(() -> counts)
                                .map(Phrases::loss)
                                .orElse(symptom.getSubject() + " is failing"),
                        onset,
                        site || SymptomAlerts.isSign(symptom)))
                : Optional.empty();
    }

    /** A site's alert clears a few seconds before those of the calls behind it, which are then no further victim. */
    private static boolean recoversWithItsSite(Optional<Symptom> calls, OpenIncident incident, Mesh mesh) {
        return calls.stream().allMatch(counts -> counts.loss().recedes())
                && incident.lead.stream()
                        .flatMap(lead -> mesh.linkedWith(lead).stream())
                        .anyMatch(other -> mesh.isSite(other) && !isOfCalls(other) && other.hasClearSince());
    }

    /** The calls between a site and the culprit fire late, before any analysis has covered them, and only repeat the site's loss. */
    private static boolean isOnPath(AlertRecord symptom, Cause cause) {
        return Stream.concat(
                        cause.locus().path().stream(), Stream.of(cause.locus().entity()))
                .anyMatch(entity ->
                        entity.name().equals(SymptomAlerts.service(symptom).name()));
    }

    /** A target notices only most requests failing, so it may fire long after the alert about its site. */
    static boolean isTargetOf(AlertRecord symptom, AlertRecord site) {
        return symptom.getRule().equals(Rules.TARGET_DOWN)
                && site.getRule().equals(ServiceRule.ERRORS.ruleName)
                && SymptomAlerts.service(symptom).equals(SymptomAlerts.service(site));
    }

    private static boolean isDueSite(AlertRecord alert, Mesh mesh) {
        return mesh.isSite(alert) && !isOfCalls(alert) && Paging.isDue(alert);
    }

    /** A new leader does not know which services are sites until their nodes have reported. */
    private static boolean isUncounted(AlertRecord alert, Mesh mesh) {
        return alert.getRule().equals(ServiceRule.ERRORS.ruleName)
                && !isOfCalls(alert)
                && Paging.isDue(alert)
                && mesh.counts(alert).isEmpty();
    }

    private static boolean isOfCalls(AlertRecord symptom) {
        return !symptom.getDetails().getLostCalls().isEmpty();
    }

    /** Requests that time out are both slow and failed, and the failure is what matters. */
    private static Optional<Symptom> failures(AlertRecord symptom, OpenIncident incident, Mesh mesh) {
        return incident.symptoms.stream()
                .filter(other -> other.getRule().equals(ServiceRule.ERRORS.ruleName)
                        && other.getKey().equals(symptom.getKey())
                        && Paging.isDue(other))
                .findFirst()
                .flatMap(mesh::counts);
    }

    /** A program that floods its log, unless the explanation of the outage leads through it or states its loss. */
    static Optional<Victim> ofFlood(AlertRecord flood, AlertRecord lead) {
        String program = SymptomAlerts.service(flood).name();
        CauseSuspect cause = lead.getCause();
        boolean mentioned = Stream.concat(
                        Stream.of(lead.getSubject(), Announcements.describesCause(lead) ? cause.getSubject() : ""),
                        cause.getChainList().stream().map(CauseSuspect.Step::getTo))
                .anyMatch(name -> name.equals(program) || name.startsWith(program + " on "));
        // That a program logs errors does not say that its requests fail, so it must not stand for a later failure of
        // those.
        boolean named = lead.getLateFailuresList().stream()
                .anyMatch(entry -> entry.getVictim().equals(program));
        boolean loses = cause.getLoss().contains(" from " + program + " to ");
        return mentioned || loses || lead.hasClearSince()
                ? Optional.empty()
                : Optional.of(new Victim(
                        named ? program : "log of " + program,
                        Phrases.shorten(flood.getSummary(), Announcements.TEXT_LENGTH_MAX),
                        flood.getPendingAt().getStateNanos(),
                        false));
    }

    /** A host's shortage may hurt more than the program of the cause, unless it is about that one. The victim of an OOM kill has an alert of its own. */
    static Optional<Victim> ofHost(AlertRecord alert, AlertRecord lead) {
        CauseSuspect cause = lead.getCause();
        boolean mentioned = cause.getDescription().contains(alert.getSubject())
                || cause.getSubject().startsWith(alert.getLabelsOrDefault("program", "") + " on ");
        return Optional.of(Victim.of(alert))
                .filter(victim -> alert.getRule().startsWith("host_")
                        && !alert.getRule().equals(HostRule.HOST_OOM_KILL.label())
                        && cause.getKind().equals(Cause.PROGRAM)
                        && !mentioned);
    }

    /** Whether a symptom is that of a site which went on working well after another one of these had failed. */
    static boolean isLaterOutage(AlertRecord symptom, List<AlertRecord> others, Mesh mesh) {
        if (!mesh.isSite(symptom)) {
            return false;
        }
        List<AlertRecord> sites = others.stream().filter(mesh::isSite).toList();
        long own = sites.stream()
                .filter(other -> other.getKey().equals(symptom.getKey()))
                .mapToLong(mesh::onsetNanos)
                .reduce(mesh.onsetNanos(symptom), Math::min);
        return sites.stream().anyMatch(other -> own - mesh.onsetNanos(other) > PagingLimits.SITES_TOGETHER_NANOS);
    }
}
