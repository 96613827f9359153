package io.gossamer.diagnosis.incident;

import io.gossamer.alerting.paging.Paging;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Reach;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.diagnosis.locate.Proof;
import io.gossamer.diagnosis.track.Diagnosis;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.TrackedCause;
import io.gossamer.proto.TrackedIncident;
import io.gossamer.services.ServiceRule;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.WorkloadName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives each alert of one evaluation the explanation that it has, that it reports, or whose culprit it depends on. */
final class Diagnoses {
    /** A timer, or a worker that retries, runs into a broken server within this time. */
    private static final long EFFECT_LAG_MILLIS = Duration.ofMinutes(5).toMillis();

    /** Spans are sampled over ten minutes. An onset near their start says nothing. */
    private static final long SAMPLED_MILLIS = Inquiry.AGE_MILLIS_MAX - 60_000;

    /** @param culprit whether the alert reports the fault itself */
    record Found(Diagnosis diagnosis, boolean culprit) {}

    private final Mesh mesh;
    private final Findings findings;
    private final Map<String, Found> byAlert = new HashMap<>();

    /** The causes that explain some alert. */
    private final List<Cause> causes = new ArrayList<>();

    Diagnoses(List<AlertRecord> alerts, Mesh mesh, Findings findings) {
        this.mesh = mesh;
        this.findings = findings;
        Map<String, Cause> explained = new HashMap<>();
        alerts.forEach(alert -> best(alert).ifPresent(cause -> explained.put(alert.getId(), cause)));
        List<AlertRecord> unexplained = alerts.stream()
                .filter(alert -> SymptomAlerts.isSymptom(alert)
                        && !alert.hasClearSince()
                        && !explained.containsKey(alert.getId()))
                .filter(Diagnoses::hasNoAnalysedCause)
                .toList();
        for (Cause link : LinkCauses.of(unexplained, mesh)) {
            unexplained.stream()
                    .filter(alert -> link.share(SymptomAlerts.id(alert)) > 0)
                    .forEach(alert -> explained.put(alert.getId(), link));
        }
        alerts.stream()
                .filter(alert -> explained.containsKey(alert.getId()))
                .flatMap(alert -> Optional.ofNullable(explained.get(alert.getId())).stream())
                .distinct()
                .forEach(causes::add);
        for (AlertRecord alert : alerts) {
            Optional<Cause> own = Optional.ofNullable(explained.get(alert.getId()));
            diagnose(alert, own).ifPresent(found -> byAlert.put(alert.getId(), found));
        }
        unexplained.stream()
                .filter(alert -> !byAlert.containsKey(alert.getId()))
                .forEach(this::askWitnesses);
    }

    /** The alert of a link or a host stands in for an analysis, and does not overrule one. */
    private static boolean hasNoAnalysedCause(AlertRecord symptom) {
        TrackedCause recorded = symptom.getEpisode().getIncident().getCause();
        return recorded.getStrength() == 0 || recorded.getPath();
    }

    Optional<Found> of(AlertRecord alert) {
        return Optional.ofNullable(byAlert.get(alert.getId()));
    }

    /** The latest explanation that has this culprit and kind of finding. */
    Optional<Cause> explanationOf(TrackedCause tracked) {
        return causes.stream()
                .filter(cause -> cause.suspect().getIdentity().equals(tracked.getCulprit())
                        && TrackedCauses.kind(cause.suspect()).equals(tracked.getKind()))
                .findFirst();
    }

    /** Of the confident causes, one that goes on comes first, and then the one that its incident has already. */
    private Optional<Cause> best(AlertRecord alert) {
        String recorded = alert.getEpisode().getIncident().getCause().getCulprit();
        return findings.of(alert, CauseThresholds.SHARE_MIN).stream()
                .filter(cause -> cause.isConfident() && !mesh.isSecondOfItsName(alert))
                .max(Comparator.comparing(Cause::ongoing)
                        .thenComparing(cause -> cause.suspect().getIdentity().equals(recorded))
                        .thenComparingDouble(cause -> cause.share(SymptomAlerts.id(alert))));
    }

    private Optional<Found> diagnose(AlertRecord alert, Optional<Cause> own) {
        boolean measuresRequests = SymptomAlerts.isSymptom(alert) || alert.containsLabels("target");
        Optional<Cause> reported = own.isPresent() && !mesh.reports(alert, own.get()) || SymptomAlerts.isSymptom(alert)
                ? Optional.empty()
                : causes.stream().filter(cause -> mesh.reports(alert, cause)).findFirst();
        boolean blamesItself = own.stream()
                .allMatch(cause ->
                        findings.reach(alert).own().contains(cause.locus().entity()));
        boolean hasVictims = reported.filter(cause -> cause.shares().size() > (own.isPresent() ? 1 : 0))
                .isPresent();
        Optional<Cause> lost = blamesItself && !hasVictims && (!measuresRequests || isStop(alert))
                ? causes.stream().filter(cause -> isEffect(alert, cause)).findFirst()
                : Optional.empty();
        return lost.map(cause -> new Found(diagnosis(cause, alert), false))
                .or(() -> reported.map(
                        cause -> new Found(diagnosis(cause, alert), !WorkloadAlerts.isVictim(alert, cause))))
                .or(() -> recordedCause(alert).filter(any -> blamesItself))
                .or(() -> own.map(cause -> new Found(diagnosis(cause, alert), false)))
                .or(() -> causes.stream()
                        .filter(cause -> SymptomAlerts.isOfRule(alert) && RuleAlerts.isOnTrail(alert, cause))
                        .findFirst()
                        .map(cause -> new Found(diagnosis(cause, alert), false)));
    }

    private static boolean isStop(AlertRecord alert) {
        return alert.getRule().equals(ServiceRule.ABSENT.ruleName) && SymptomAlerts.isOfCalls(alert);
    }

    /** Whether a program that depends on the culprit has failed, or has stopped its other calls, since the fault began. */
    private boolean isEffect(AlertRecord alert, Cause cause) {
        Reach reach = findings.reach(alert);
        Entity culprit = cause.locus().entity();
        long laterMillis = alert.getPendingAt().getWallUnixMillis() - cause.sinceMillis();
        boolean depends = reach.sure().contains(culprit)
                || (isStop(alert)
                        && cause.locus().path().stream()
                                .anyMatch(step -> reach.own().contains(step)
                                        || reach.own().contains(Entity.host(step.node()))));
        return depends
                && cause.ongoing()
                && !reach.own().contains(culprit)
                && laterMillis >= 0
                && laterMillis <= EFFECT_LAG_MILLIS;
    }

    /** An analysis may no longer give the cause of an outage that goes on, when its workload or its culprit's flood of errors alerts. */
    private Optional<Found> recordedCause(AlertRecord alert) {
        boolean flood = SymptomAlerts.isFlood(alert);
        String program = alert.getLabelsOrDefault("program", "");
        return !flood && !alert.containsLabels("workload_kind")
                ? Optional.empty()
                : mesh
                        .oldestFirst(other -> other.getEpisode().getIncident().hasCause()
                                && (!flood || (SymptomAlerts.isSymptom(other) && !Paging.isRecovering(other))))
                        .stream()
                        .map(other -> other.getEpisode().getIncident())
                        .filter(incident -> flood
                                ? incident.getCause().getName().equals(program)
                                        && (WorkloadName.hasNamespace(program)
                                                || incident.getCause()
                                                        .getNodesList()
                                                        .contains(alert.getLabelsOrDefault("node", "")))
                                : WorkloadAlerts.isAbout(alert, incident.getCause()))
                        .findFirst()
                        .map(incident -> new Found(
                                new Diagnosis(incident.getCause(), incident.getOnsetNanos(), 0, false, false), !flood));
    }

    private void askWitnesses(AlertRecord symptom) {
        Witnesses.of(symptom, mesh, findings).stream().findFirst().ifPresent(witness -> {
            long since = witness.getPendingAt().getStateNanos();
            Found found = byAlert.computeIfAbsent(
                    witness.getId(),
                    first -> new Found(
                            new Diagnosis(TrackedCauses.of(witness), since, mesh.stateNanos() - since, false, false),
                            true));
            byAlert.put(symptom.getId(), new Found(found.diagnosis(), false));
        });
    }

    private Diagnosis diagnosis(Cause cause, AlertRecord alert) {
        return new Diagnosis(
                TrackedCauses.of(cause),
                mesh.stateNanosOf(cause.sinceMillis()),
                findings.foundForNanos(cause),
                Mechanism.of(cause.suspect()).filter(Mechanism::isHard).isPresent(),
                cause.ongoing() && cause.alarming() && !hasLostEvidence(cause, alert));
    }

    /** The sample of spans moves on, and a daemon that starts after its server has gone never learns of that. The fault then looks like another. */
    private boolean hasLostEvidence(Cause cause, AlertRecord alert) {
        TrackedIncident incident = alert.getEpisode().getIncident();
        Optional<Mechanism> mechanism = Mechanism.of(cause.suspect());
        if (mechanism.isEmpty()) {
            return incident.hasCause() && mesh.picture().wallUnixMillis() - cause.sinceMillis() > SAMPLED_MILLIS;
        }
        // State time stands still while there is no leader, so it cannot be compared with a daemon's start.
        long noticedMillis = Math.max(
                alert.getPendingAt().getWallUnixMillis(), alert.getEpisode().getNoticedUnixMillis());
        return mechanism.get().proof != Proof.STATE
                && incident.getCause().getNodesList().stream()
                        .anyMatch(node -> mesh.startedMillis(node) > noticedMillis);
    }
}
