package io.gossamer.diagnosis.incident;

import io.gossamer.alerting.mute.Inhibition;
import io.gossamer.alerting.paging.PagingLimits;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Reach;
import io.gossamer.diagnosis.cause.Replacements;
import io.gossamer.diagnosis.track.Outage;
import io.gossamer.diagnosis.track.Outage.Health;
import io.gossamer.diagnosis.track.Outage.Measurement;
import io.gossamer.diagnosis.track.Outage.Role;
import io.gossamer.diagnosis.track.TrackLimits;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Episode;
import io.gossamer.proto.RuleRecord;
import io.gossamer.proto.TrackedIncident;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceRule;
import io.gossamer.services.Symptom;
import io.gossamer.services.Trend;
import io.gossamer.text.Severities;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the open alerts of one evaluation as outages. */
final class Outages {
    /** An alert that says enough by itself waits this long for an analysis, which has usually ended by then. */
    private static final long BRIEF_WAIT_NANOS = Duration.ofSeconds(10).toNanos();

    /** A probe fails a few times before its alert is pending. */
    private static final long PROBE_LAG_NANOS = Duration.ofSeconds(12).toNanos();

    /** The oldest first. A link that only restates the alert of its host is none. */
    final List<AlertRecord> alerts;

    final Diagnoses diagnoses;

    private final Mesh mesh;
    private final Findings findings;
    private final ServiceAlertConfig config;
    private final long waitNanos;
    private final List<AlertRecord> symptoms;
    private final Map<String, String> victims = new HashMap<>();

    /** @param wait the longest that a symptom waits for an analysis */
    Outages(Mesh mesh, Findings findings, ServiceAlertConfig config, Duration wait) {
        this.mesh = mesh;
        this.findings = findings;
        this.config = config;
        waitNanos = wait.toNanos();
        alerts = mesh.oldestFirst(alert -> !alert.getRule().equals(CausePlan.RULE)
                && !(Inhibition.isLinkRule(alert.getRule())
                        && !alert.getInhibitedBy().isEmpty()));
        symptoms = alerts.stream().filter(SymptomAlerts::isSymptom).toList();
        diagnoses = new Diagnoses(alerts, mesh, findings);
    }

    List<Outage> read() {
        List<AlertRecord> placed = alerts.stream()
                .filter(alert -> !findings.reach(alert).equals(Reach.UNKNOWN))
                .toList();
        return alerts.stream().map(alert -> outage(alert, placed)).toList();
    }

    private Outage outage(AlertRecord alert, List<AlertRecord> placed) {
        Role role = role(alert);
        Optional<Episode> last = lastEpisode(alert, role);
        Reach reach = findings.reach(alert);
        Outage.Analysis analysis = analysis(alert);
        return new Outage(
                alert.getId(),
                victim(alert),
                role,
                last,
                SymptomAlerts.isFiring(alert),
                Severities.rank(alert.getSeverity()),
                alert.getSeverity().equals(Severities.CRITICAL)
                        || (config.severitySet() && SymptomAlerts.isSymptom(alert)),
                SymptomAlerts.isSymptom(alert) ? counted(alert, last) : stated(alert, role),
                analysis,
                reach.equals(Reach.UNKNOWN)
                        ? Set.of()
                        : placed.stream()
                                .filter(other -> reach.leadsTo(findings.reach(other)))
                                .map(this::victim)
                                .collect(Collectors.toSet()),
                new Outage.Timing(
                        Math.min(waitNanos, waitNanos(alert, role, analysis)),
                        recoveryNanos(alert, role),
                        PagingLimits.lookBackNanos(alert, QueryAlerts.owns(alert.getKey()))));
    }

    Role role(AlertRecord alert) {
        if (SymptomAlerts.isOfRule(alert) || SymptomAlerts.isFlood(alert)) {
            return Role.ECHO;
        }
        if (SymptomAlerts.isSymptom(alert)) {
            return mesh.isSite(alert) ? Role.SITE : Role.SERVICE;
        }
        return SymptomAlerts.isSign(alert) ? Role.PROBE : Role.COMPONENT;
    }

    /** A probe, a flood or a rule names its service without an environment, so it takes that of the service's own alert. */
    String victim(AlertRecord alert) {
        return victims.computeIfAbsent(alert.getId(), first -> {
            if (SymptomAlerts.isSymptom(alert) || role(alert) == Role.COMPONENT) {
                return alert.getKey();
            }
            String name = SymptomAlerts.isOfRule(alert)
                    ? RuleAlerts.service(alert)
                    : SymptomAlerts.service(alert).name();
            String environment = alert.getLabelsOrDefault("environment", "");
            return symptoms.stream()
                    .filter(symptom -> SymptomAlerts.service(symptom).name().equals(name)
                            && (environment.isEmpty()
                                    || environment.equals(symptom.getLabelsOrDefault("environment", environment))))
                    .map(AlertRecord::getKey)
                    .findFirst()
                    .orElse(name.isEmpty() || SymptomAlerts.isOfProgram(alert) ? alert.getKey() : name);
        });
    }

    private Optional<Episode> lastEpisode(AlertRecord alert, Role role) {
        Optional<AlertRecord> lead = mesh.control().alert(Mesh.leadId(alert));
        boolean ofRequests = role != Role.COMPONENT && role != Role.ECHO;
        if (lead.filter(each -> !each.hasEpisode() && each.hasFiringAt())
                .filter(each -> each.getRule().equals(CausePlan.RULE) ? !each.hasResolvedAt() : ofRequests)
                .isPresent()) {
            return Optional.of(migrated(alert, lead.get(), role == Role.COMPONENT));
        }
        if (alert.hasEpisode()) {
            return Optional.of(alert.getEpisode());
        }
        if (role == Role.COMPONENT
                && (alert.hasCause()
                        || symptoms.stream()
                                .anyMatch(symptom -> Mesh.leadId(symptom).equals(alert.getId())))) {
            return Optional.of(migrated(alert, alert, true));
        }
        if (role == Role.COMPONENT || role == Role.ECHO) {
            return Optional.of(plain(alert).build());
        }
        return mesh.latestResolved(alert.getRule(), alert.getKey())
                .filter(AlertRecord::hasEpisode)
                .map(earlier -> earlier.getEpisode().toBuilder()
                        .setHealthyNanos(
                                earlier.getEpisode().hasHealthyNanos()
                                        ? earlier.getEpisode().getHealthyNanos()
                                        : earlier.getResolvedAt().getStateNanos())
                        .setEnded(true)
                        .build());
    }

    /** What an alert's own record says. Most alerts about components need no more. */
    private static Episode.Builder plain(AlertRecord alert) {
        Episode.Builder episode = Episode.newBuilder()
                .setOnsetNanos(alert.getPendingAt().getStateNanos()
                        - 1_000_000 * (alert.getPendingAt().getWallUnixMillis() - SymptomAlerts.beganMillis(alert)));
        return alert.hasFiringAt() ? episode.setDueNanos(alert.getFiringAt().getStateNanos()) : episode;
    }

    /** An incident of release 0.7 is only a link from each of its alerts to the first. */
    private Episode migrated(AlertRecord alert, AlertRecord lead, boolean culprit) {
        boolean own = lead.getRule().equals(CausePlan.RULE);
        TrackedIncident.Builder incident = TrackedIncident.newBuilder()
                .setKey(own ? lead.getKey() : "cause:" + lead.getId())
                .setLeadId(own ? "" : lead.getId())
                .setOnsetNanos(lead.getPendingAt().getStateNanos())
                .setOpenedNanos(lead.getFiringAt().getStateNanos());
        if (lead.hasCause() && !lead.getCause().getKind().equals(Cause.UNKNOWN)) {
            incident.setCause(TrackedCauses.of(lead.getCause()));
        }
        alerts.stream()
                .filter(member -> own && Mesh.leadId(member).equals(lead.getId()) && !member.hasClearSince())
                .min(Comparator.comparing(this::role))
                .ifPresent(first -> incident.setVictim(victim(first)));
        return plain(alert).setIncident(incident).setCulprit(culprit).build();
    }

    /** The newest requests tell sooner than the alert does that trouble is over. */
    private Measurement counted(AlertRecord alert, Optional<Episode> last) {
        long now = mesh.stateNanos();
        Optional<Symptom> counts = mesh.counts(alert);
        Trend trend = Stream.of(ServiceRule.values())
                .filter(rule -> rule.ruleName.equals(alert.getRule()))
                .map(rule -> mesh.monitor().trend(rule, alert.getKey()))
                .findFirst()
                .orElse(Trend.UNKNOWN);
        long onset = counts.map(each -> mesh.stateNanosOf(each.onsetUnixMillis()))
                .orElse(alert.getPendingAt().getStateNanos());
        long healthyNanos = Math.max(
                1_000_000 * trend.healthyMillisAfter(last.map(Episode::getShare).orElse(0.0)),
                alert.hasClearSince() && counts.isEmpty()
                        ? Math.max(1, now - alert.getClearSince().getStateNanos())
                        : 0);
        if (healthyNanos > 0 && (last.isPresent() || counts.isEmpty())) {
            return new Measurement(Health.HEALTHY, now - healthyNanos, healthyNanos, 0);
        }
        boolean fresh = last.stream()
                .allMatch(episode -> !episode.getEnded()
                        || now - 1_000_000 * trend.quietMillis()
                                > episode.getHealthyNanos() + TrackLimits.RECOVERY_NANOS);
        boolean failing = fresh
                && counts.filter(each -> each.ripe() || each.overLimit() || !alert.hasEpisode())
                        .isPresent();
        return new Measurement(failing ? Health.FAILING : Health.UNKNOWN, onset, 0, trend.share());
    }

    private Measurement stated(AlertRecord alert, Role role) {
        if (alert.hasClearSince()) {
            long since = alert.getClearSince().getStateNanos();
            return new Measurement(Health.HEALTHY, since, mesh.stateNanos() - since, 0);
        }
        return new Measurement(
                alert.hasUnjudgedSince() ? Health.UNKNOWN : Health.FAILING,
                role == Role.PROBE
                        ? probeOnsetNanos(alert)
                        : alert.getPendingAt().getStateNanos(),
                0,
                0);
    }

    /** An estimate must not reach back into an alert that has resolved, or its incident would seem to go on. */
    private long probeOnsetNanos(AlertRecord alert) {
        long estimate = alert.getPendingAt().getStateNanos() - PROBE_LAG_NANOS;
        return alert.hasEpisode()
                ? estimate
                : mesh.latestResolved(alert.getRule(), alert.getKey())
                        .map(earlier ->
                                Math.max(estimate, earlier.getResolvedAt().getStateNanos()))
                        .orElse(estimate);
    }

    private Outage.Analysis analysis(AlertRecord alert) {
        Optional<Diagnoses.Found> found = diagnoses.of(alert);
        return new Outage.Analysis(
                findings.hasExamined(alert),
                found.map(Diagnoses.Found::diagnosis),
                found.filter(Diagnoses.Found::culprit).isPresent(),
                findings.of(alert, CauseThresholds.SHARE_MIN).stream()
                        .map(cause -> cause.suspect().getIdentity())
                        .collect(Collectors.toSet()),
                awaitsDeploy(alert)
                        || (SymptomAlerts.isFlood(alert) && restated(alert).isPresent()));
    }

    /** Whether a symptom that has no incident yet waits for a workload's new container. */
    boolean awaitsDeploy(AlertRecord alert) {
        return !alert.getEpisode().hasIncident()
                && Replacements.excuses(findings.explanation(), SymptomAlerts.id(alert));
    }

    Optional<AlertRecord> restated(AlertRecord alert) {
        return alert.getEpisode().hasIncident() ? Optional.empty() : Restatements.originOf(alert, mesh);
    }

    /** An unsure analysis gets one more interval, because a few more requests often settle it. A flood is often noticed before its outage. */
    private long waitNanos(AlertRecord alert, Role role, Outage.Analysis analysis) {
        long interval = config.interval().toNanos();
        boolean examined = analysis.examined();
        return switch (role) {
            case SITE, SERVICE -> examined ? interval : waitNanos;
            case PROBE -> !examined ? BRIEF_WAIT_NANOS : isServedInMesh(alert) ? interval : 0;
            case ECHO ->
                (SymptomAlerts.isFlood(alert)
                                        ? analysis.diagnosis().isEmpty() || !symptoms.isEmpty()
                                        : analysis.diagnosis().isPresent())
                                || symptoms.stream()
                                        .anyMatch(symptom -> symptom.getKey().equals(victim(alert))
                                                && !symptom.getEpisode().hasIncident())
                        ? waitNanos
                        : 0;
            case COMPONENT ->
                analysis.diagnosis().isPresent() || (!examined && isWatched(alert)) ? BRIEF_WAIT_NANOS : 0;
        };
    }

    private boolean isServedInMesh(AlertRecord probe) {
        return probe.containsLabels("target")
                && findings.reach(probe).likely().stream().anyMatch(each -> each.is(Entity.Kind.INSTANCE));
    }

    /**
     * A time that the user has set for an alert to resolve holds for its episodes too, so that none outlasts its incident. The alerts of
     * components and rules have only one.
     */
    private long recoveryNanos(AlertRecord alert, Role role) {
        return switch (role) {
            case SITE, SERVICE -> config.holdForSet() ? config.holdFor().toNanos() : TrackLimits.RECOVERY_NANOS;
            case PROBE ->
                Math.max(
                        TrackLimits.RECOVERY_NANOS,
                        mesh.control()
                                .rules()
                                .getOrDefault(alert.getRule(), RuleRecord.getDefaultInstance())
                                .getKeepFiringForNanos());
            case ECHO, COMPONENT -> Long.MAX_VALUE;
        };
    }

    /** Whether the alert of a component starts an analysis. */
    boolean isWatched(AlertRecord alert) {
        return !alert.hasClearSince()
                && mesh.picture().wallUnixMillis() - alert.getPendingAt().getWallUnixMillis() < Inquiry.AGE_MILLIS_MAX
                && (SymptomAlerts.isFailedProgram(alert)
                        || (!symptoms.isEmpty()
                                && (alert.containsLabels("node") || alert.containsLabels("workload_kind"))));
    }
}
