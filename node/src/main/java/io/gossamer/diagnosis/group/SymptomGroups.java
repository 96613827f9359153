package io.gossamer.diagnosis.group;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.paging.PagingLimits;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.explain.Cause;
import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.explain.Phrases;
import io.gossamer.diagnosis.explain.rules.Mechanism;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.StateMoment;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceRule;
import io.gossamer.text.Severities;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.ServiceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides, for one evaluation, which incidents there are and which alerts belong to each. Symptoms that are connected and begin close
 * together are one incident, whether or not its cause is known. They become two only when a second cause is certain and hurts by itself.
 */
final class SymptomGroups {
    /** An unexplained symptom that begins this long after an incident is a new one. */
    static final long CLOSE_NANOS = PagingLimits.SAME_OUTAGE_NANOS;

    /** The alert of an incident takes an evaluation to open, and its symptoms another to be linked. */
    static final long OPENING_NANOS = Duration.ofSeconds(5).toNanos();

    private final Mesh mesh;
    private final Findings findings;
    private final ServiceAlertConfig config;
    private final long waitNanos;
    final List<AlertRecord> symptoms;
    final List<OpenIncident> incidents = new ArrayList<>();

    final Set<String> assigned = new HashSet<>();

    /** Each flood of errors that only follows from an outage, with the alert that leads that. */
    final Map<AlertRecord, AlertRecord> effects;

    /** @param wait the longest that a symptom waits for an analysis */
    SymptomGroups(Mesh mesh, Findings findings, ServiceAlertConfig config, Duration wait) {
        this.mesh = mesh;
        this.findings = findings;
        this.config = config;
        waitNanos = wait.toNanos();
        List<AlertRecord> open = SymptomAlerts.withSigns(mesh.control());
        effects = FloodAlerts.effects(open, mesh, findings);
        symptoms = open.stream()
                .filter(alert -> !FloodAlerts.isFlood(alert) || !effects.containsKey(alert))
                .filter(alert -> !WorkloadAlerts.awaitsReplacement(alert, findings))
                .filter(alert -> mesh.leadOf(alert).isPresent() || !mesh.isSecondOfItsName(alert))
                .filter(alert -> SymptomAlerts.isSymptom(alert)
                        || findings.explanation().components().containsKey(SymptomAlerts.service(alert))
                        || mesh.leadOf(alert).isPresent())
                .toList();

        List<Cause> analysed = findings.confident().stream()
                .filter(cause -> !explainedBy(cause).isEmpty() && !isOutdone(cause))
                .filter(cause -> !DaemonRestarts.hideTheCauseOf(cause, explainedBy(cause), mesh))
                .map(this::withKnownOnset)
                .toList();
        List<Cause> causes = Stream.concat(analysed.stream(), LinkCauses.of(symptoms, analysed, mesh).stream())
                .toList();
        // Causes that already have an incident go first, so that another one does not take it over.
        causes.stream()
                .sorted(Comparator.comparing(cause -> withIdentity(cause).isEmpty()))
                .forEach(cause -> addCause(cause, causes));
        symptoms.stream().filter(symptom -> !assigned.contains(symptom.getId())).forEach(this::keepInIncident);
        symptoms.stream().filter(symptom -> !assigned.contains(symptom.getId())).forEach(this::joinWitness);
        symptoms.stream()
                .filter(symptom -> !assigned.contains(symptom.getId()))
                .sorted(Comparator.comparing(symptom -> !hasWaited(symptom) || SymptomAlerts.isSign(symptom)))
                .forEach(this::joinOrOpen);
    }

    /** A rollout changes several programs at once. Timing alone is no second cause beside a reason for the same trouble. */
    private boolean isOutdone(Cause cause) {
        String changed = Mechanism.CHANGED.label();
        return cause.suspect().getMechanism().equals(changed)
                && findings.confident().stream()
                        .anyMatch(other -> !other.suspect().getMechanism().equals(changed)
                                && !explainedBy(other).isEmpty()
                                && findings.areConnected(other.service(), cause.service())
                                && Math.abs(Timestamps.toNanos(other.suspect().getOnset())
                                                - Timestamps.toNanos(
                                                        cause.suspect().getOnset()))
                                        <= CauseThresholds.SLACK_NANOS);
    }

    /** A site that outlived the first one by far has an outage of its own, whatever the analysis says. */
    private List<AlertRecord> explainedBy(Cause cause) {
        List<AlertRecord> blamed = blamedOn(cause);
        // The first site may have recovered already.
        List<AlertRecord> members = Stream.concat(
                        blamed.stream(),
                        blamed.stream()
                                .flatMap(symptom -> mesh.leadOf(symptom).stream())
                                .distinct()
                                .flatMap(lead -> mesh.linkedWith(lead).stream())
                                .filter(AlertRecord::hasClearSince))
                .toList();
        return blamed.stream()
                .filter(symptom -> !Victims.isLaterOutage(symptom, members, mesh))
                .toList();
    }

    private List<AlertRecord> blamedOn(Cause cause) {
        return symptoms.stream().filter(symptom -> blames(cause, symptom)).toList();
    }

    /** The alert that already stands for this cause, even if it is about to resolve. */
    private Optional<AlertRecord> withIdentity(Cause cause) {
        return mesh.control().open().values().stream()
                .filter(alert -> SymptomAlerts.isFiring(alert)
                        && alert.getCause().getIdentity().equals(cause.suspect().getIdentity())
                        && (alert.getRule().equals(CausePlan.RULE) || (canLead(alert) && !onlyRelays(alert)))
                        && !followsRollback(cause, alert))
                .findFirst();
    }

    /** A target or a rule that paged first is given its incident's cause. It may outlast that incident, and must not stand for the next. */
    private static boolean onlyRelays(AlertRecord alert) {
        return alert.containsLabels("target") || QueryAlerts.owns(alert.getKey());
    }

    /** The sample of a lasting fault moves on, and its onset with it. It must not seem to begin with an alert that comes later. */
    private Cause withKnownOnset(Cause cause) {
        return withIdentity(cause)
                .filter(alert -> !Updates.isLaterFault(cause.suspect(), alert.getCause()))
                .map(alert -> alert.getCause().getOnset())
                .filter(onset -> Timestamps.compare(onset, cause.suspect().getOnset()) < 0)
                .map(onset -> cause.with(Phrases.withOnset(cause.suspect(), onset)))
                .orElse(cause);
    }

    private void addCause(Cause cause, List<Cause> all) {
        List<AlertRecord> explained = explainedBy(cause);
        Optional<AlertRecord> lead = withIdentity(cause)
                .filter(known -> explained.stream()
                        .anyMatch(symptom -> mayMove(symptom, Optional.of(known))
                                && !Victims.isLaterOutage(symptom, mesh.linkedWith(known), mesh)))
                .or(() -> superseded(cause, explained))
                .or(() -> reporting(cause, explained));
        if (lead.isEmpty() && !isNews(cause, explained)) {
            return;
        }
        // Trouble that is too slight to fire does not revive an incident that is about to resolve.
        if (lead.filter(AlertRecord::hasClearSince).isPresent()
                && explained.stream().noneMatch(SymptomAlerts::isFiring)) {
            return;
        }
        OpenIncident incident = incident(lead);
        incident.cause = incident.cause.or(() -> Optional.of(cause));
        incident.services.add(cause.service());
        for (AlertRecord symptom : explained) {
            String id = SymptomAlerts.id(symptom);
            boolean main = all.stream()
                    .noneMatch(other -> other.share(id) > cause.share(id)
                            && withIdentity(other).isPresent());
            if (main && mayMove(symptom, lead)) {
                assign(symptom, incident);
            }
        }
    }

    /** A symptom stays with its incident until a newer one has opened. If it went back to an older one, its own would resolve too early. */
    private boolean mayMove(AlertRecord symptom, Optional<AlertRecord> next) {
        return mesh.leadOf(symptom)
                .map(own -> next.filter(other ->
                                !own.getRule().equals(CausePlan.RULE) || Mesh.BY_START.compare(other, own) >= 0)
                        .isPresent())
                .orElse(true);
    }

    /** The incident of the same symptoms whose explanation this one replaces. One that has only just opened has no symptoms yet. */
    private Optional<AlertRecord> superseded(Cause cause, List<AlertRecord> explained) {
        return Stream.concat(
                        explained.stream().flatMap(symptom -> mesh.leadOf(symptom).stream()),
                        opening(cause.service()).filter(lead -> symptoms.stream()
                                .noneMatch(symptom ->
                                        SymptomAlerts.service(symptom).equals(SymptomAlerts.service(lead))
                                                && Victims.isLaterOutage(symptom, explained, mesh))))
                .filter(lead -> !isUnrelated(lead, cause))
                .filter(lead -> lead.getRule().equals(CausePlan.RULE)
                        && (!lead.hasClearSince() || lead.getCause().getKind().equals(Cause.UNKNOWN))
                        && find(lead)
                                .filter(incident -> incident.cause.isPresent())
                                .isEmpty()
                        && ((isSameTrouble(lead.getCause(), cause.suspect()) && !followsRollback(cause, lead))
                                || isStuckBehind(cause, lead.getCause())
                                || (cause.mayFollow(lead.getCause()) && !lead.hasAcknowledged())
                                || explained.stream().noneMatch(symptom -> isNewFailure(symptom, lead))))
                .findFirst();
    }

    /** A symptom may be in an incident with which it has no calls in common, as after a wrong analysis. */
    private boolean isUnrelated(AlertRecord lead, Cause cause) {
        return !lead.containsLabels("target")
                && lead.getCause().getMechanism().isEmpty()
                && cause.suspect().getMechanism().isEmpty()
                && !lead.getCause().getKind().equals(Cause.UNKNOWN)
                && findings.areApart(SymptomAlerts.service(lead), cause.service());
    }

    /** The connected incidents that have only just opened, so that no symptom is linked to them yet. */
    private Stream<AlertRecord> opening(ServiceId service) {
        return mesh.control().open().values().stream()
                .filter(alert -> isOpening(alert) && findings.areConnected(SymptomAlerts.service(alert), service));
    }

    private boolean isOpening(AlertRecord alert) {
        return alert.getRule().equals(CausePlan.RULE)
                && SymptomAlerts.isFiring(alert)
                && mesh.stateNanos() - alert.getFiringAt().getStateNanos() <= OPENING_NANOS;
    }

    /** A failure that begins well after an explained incident, and has another cause, is not a better explanation of it. */
    private boolean isNewFailure(AlertRecord symptom, AlertRecord lead) {
        long dueNanos = mesh.stateNanos() - mesh.waitedNanos().applyAsLong(symptom.getId());
        return isFailureBesideSlowLink(symptom, lead)
                || (!symptom.getRule().equals(ServiceRule.LATENCY.ruleName)
                        && (SymptomAlerts.isSymptom(symptom)
                                || symptom.getRule().equals(Rules.TARGET_DOWN))
                        && !lead.getCause().getKind().equals(Cause.UNKNOWN)
                        && dueNanos - lead.getFiringAt().getStateNanos()
                                > config.window().toNanos());
    }

    /** Trouble that begins anew after the guilty release was replaced has another reason, even in the same operation. */
    private boolean followsRollback(Cause cause, AlertRecord lead) {
        CauseSuspect found = cause.suspect();
        return lead.getCause().getKind().equals(Cause.VERSION)
                && explainedBy(cause).stream().anyMatch(symptom -> isNewFailure(symptom, lead))
                && found.getChangesList().stream()
                        .anyMatch(change -> change.getKind().equals("deploy")
                                && Timestamps.toMillis(change.getAt())
                                        > lead.getFiringAt().getWallUnixMillis()
                                && Timestamps.toNanos(found.getOnset()) - Timestamps.toNanos(change.getAt())
                                        > CauseThresholds.SLACK_NANOS);
    }

    /** Two explanations may blame different triggers for one trouble. */
    static boolean isSameTrouble(CauseSuspect one, CauseSuspect other) {
        return one.getIdentity().equals(other.getIdentity())
                || (!one.getOperation().isEmpty() && one.getOperation().equals(other.getOperation()));
    }

    static boolean isStuckBehind(Cause cause, CauseSuspect earlier) {
        return cause.isStuckPool() && earlier.getKind().equals(Cause.DEPENDENCY);
    }

    /** A firing alert about the guilty host, program or link. One that has just resolved still stands for the symptoms that outlast it. */
    private Optional<AlertRecord> reporting(Cause cause, List<AlertRecord> explained) {
        Stream<AlertRecord> aftermath = explained.stream()
                .flatMap(symptom -> mesh.leadOf(symptom).stream())
                .filter(lead -> !lead.getRule().equals(CausePlan.RULE))
                // A fault that begins after that alert has resolved is a new one, also in the same place.
                .filter(lead -> !lead.hasResolvedAt()
                        || Timestamps.toMillis(cause.suspect().getOnset())
                                <= lead.getResolvedAt().getWallUnixMillis())
                .filter(lead -> mesh.reports(lead, cause)
                        || isAftermath(cause, lead)
                        || (lead.hasResolvedAt()
                                && lead.getCause()
                                        .getIdentity()
                                        .equals(cause.suspect().getIdentity()))
                        || cause.suspect().getNodesList().stream()
                                .anyMatch(node -> NetworkAlerts.isOutageOf(lead, node)));
        return Stream.concat(
                        related(cause).stream()
                                .filter(alert -> SymptomAlerts.isFiring(alert)
                                        && canLead(alert)
                                        && !WorkloadAlerts.isVictim(alert, cause)),
                        aftermath)
                .findFirst();
    }

    /** What a program said while its host or its server was down is no new fault. */
    static boolean isAftermath(Cause cause, AlertRecord lead) {
        StateMoment end = lead.hasClearSince() ? lead.getClearSince() : lead.getResolvedAt();
        return !cause.suspect().getMechanism().isEmpty()
                && Timestamps.toMillis(cause.suspect().getOnset()) < end.getWallUnixMillis();
    }

    /** The open alerts about the cause's host, program or link, oldest first. */
    List<AlertRecord> related(Cause cause) {
        return mesh.oldestFirst(alert -> mesh.reports(alert, cause));
    }

    private boolean canLead(AlertRecord alert) {
        return !SymptomAlerts.isMuted(alert) && Severities.isAtLeast(alert.getSeverity(), config.severity());
    }

    /** Beside a connected incident, a cause needs a second analysis and trouble of its own to page. */
    private boolean isNews(Cause cause, List<AlertRecord> explained) {
        boolean beside = explained.stream().anyMatch(symptom -> mesh.leadOf(symptom)
                        .filter(lead -> !lead.hasClearSince())
                        .isPresent())
                || incidents.stream().anyMatch(other -> isConnected(other, cause.service()));
        boolean early = explained.stream().allMatch(symptom -> FloodAlerts.isFlood(symptom) && !hasWaited(symptom));
        return explained.stream().anyMatch(SymptomAlerts::isDue)
                && !(early && wasRepaired(cause))
                && !explained.stream().allMatch(symptom -> mesh.leadOf(symptom)
                        .filter(lead -> retells(cause, lead) || outlastsEvidence(cause, symptom, lead))
                        .isPresent())
                && (!beside || (findings.isConfirmed(cause) && cause.alarming() && cause.ongoing()));
    }

    /** Whether the same cause has had an incident, which resolved after this onset. */
    private boolean wasRepaired(Cause cause) {
        CauseSuspect found = cause.suspect();
        return mesh.control().resolved().stream()
                .anyMatch(alert -> alert.getCause().getIdentity().equals(found.getIdentity())
                        && alert.getResolvedAt().getWallUnixMillis() > Timestamps.toMillis(found.getOnset()));
    }

    /** Sockets and logs do not count requests. What they show of a victim since the same onset is the same trouble under another name. */
    private static boolean retells(Cause cause, AlertRecord lead) {
        CauseSuspect told = lead.getCause();
        return !lead.hasClearSince()
                && !cause.suspect().getMechanism().isEmpty()
                && cause.suspect().getKind().equals(Cause.DEPENDENCY)
                && told.getAffectedServicesList().contains(cause.service().name())
                && Math.abs(Timestamps.toNanos(cause.suspect().getOnset()) - Timestamps.toNanos(told.getOnset()))
                        <= CauseThresholds.SLACK_NANOS;
    }

    /** Sockets and logs explain a symptom for some minutes only. Its spans then show the same trouble again, under another name. */
    private boolean outlastsEvidence(Cause cause, AlertRecord symptom, AlertRecord lead) {
        return !lead.hasClearSince()
                && !lead.hasResolvedAt()
                && !lead.getCause().getMechanism().isEmpty()
                && cause.suspect().getMechanism().isEmpty()
                && List.of(Cause.DEPENDENCY, Cause.SERVICE)
                        .contains(cause.suspect().getKind())
                && mesh.waitedNanos().applyAsLong(symptom.getId()) >= 1_000_000 * Inquiry.AGE_MILLIS_MAX;
    }

    private boolean isConnected(OpenIncident incident, ServiceId service) {
        return incident.services.stream().anyMatch(other -> findings.areConnected(other, service));
    }

    Optional<OpenIncident> find(AlertRecord lead) {
        return incidents.stream()
                .filter(incident -> incident.lead
                        .filter(known -> known.getId().equals(lead.getId()))
                        .isPresent())
                .findFirst();
    }

    private OpenIncident findOrNew(AlertRecord lead) {
        return find(lead).orElseGet(() -> new OpenIncident(Optional.of(lead)));
    }

    private OpenIncident incident(Optional<AlertRecord> lead) {
        return lead.flatMap(this::find).orElseGet(() -> {
            OpenIncident added = new OpenIncident(lead);
            incidents.add(added);
            return added;
        });
    }

    private void assign(AlertRecord symptom, OpenIncident incident) {
        if (incident.lead.stream().allMatch(lead -> FloodAlerts.mayJoin(symptom, lead, mesh))
                && assigned.add(symptom.getId())) {
            incident.add(symptom);
        }
    }

    /** A symptom that returns while its incident is about to resolve may be another fault, so it waits for the analysis first. */
    private void keepInIncident(AlertRecord symptom) {
        mesh.leadOf(symptom)
                .filter(lead -> !lead.getRule().equals(CausePlan.RULE)
                        || !lead.hasClearSince()
                        || (hasWaited(symptom)
                                && incidents.stream()
                                        .noneMatch(other -> isConnected(other, SymptomAlerts.service(symptom)))))
                .ifPresent(lead -> assign(symptom, incident(Optional.of(lead))));
    }

    private void joinWitness(AlertRecord symptom) {
        Witnesses.of(symptom, mesh, findings).stream()
                .filter(alert -> SymptomAlerts.isFiring(alert) && canLead(alert))
                .filter(alert -> !isLaterOutage(symptom, findOrNew(alert)))
                .findFirst()
                .ifPresent(lead -> assign(symptom, incident(Optional.of(lead))));
    }

    private void joinOrOpen(AlertRecord symptom) {
        if (SymptomAlerts.isMuted(symptom) && findings.confident().stream().anyMatch(cause -> blames(cause, symptom))) {
            return; // its own cause gets an incident when the silence ends
        }
        if (awaitsOwnIncident(symptom)) {
            return;
        }
        Optional<OpenIncident> connected = incidents.stream()
                .filter(incident -> isConnected(incident, SymptomAlerts.service(symptom)) && mayJoin(symptom, incident))
                .filter(incident -> incident.lead
                        .map(lead ->
                                (mesh.onsetNanos(symptom) - lead.getPendingAt().getStateNanos() < CLOSE_NANOS
                                                || incident.symptoms.stream()
                                                        .anyMatch(site -> Victims.isTargetOf(symptom, site)))
                                        && !lead.hasResolvedAt()
                                        && !isFailureBesideSlowLink(symptom, lead))
                        .orElse(true))
                .findFirst()
                .or(() -> opening(SymptomAlerts.service(symptom))
                        .filter(lead -> !isFailureBesideSlowLink(symptom, lead) && mayJoin(symptom, findOrNew(lead)))
                        .findFirst()
                        .map(lead -> incident(Optional.of(lead))));
        if (connected.isPresent()) {
            assign(symptom, connected.get());
        } else if (hasWaited(symptom) && SymptomAlerts.isSymptom(symptom)) {
            assign(symptom, incident(Optional.empty()));
        }
    }

    /** A second cause pages once the next analysis confirms it. Until then, its symptom must not raise or update the first one's incident. */
    private boolean awaitsOwnIncident(AlertRecord symptom) {
        return !hasLasted(symptom)
                && findings.confident().stream()
                        .anyMatch(cause -> blames(cause, symptom)
                                && cause.alarming()
                                && cause.ongoing()
                                && (!findings.isConfirmed(cause) || !SymptomAlerts.isFiring(symptom))
                                && withIdentity(cause).isEmpty());
    }

    /** Whether it has joined an incident whose cause does not explain it, and may still get its own. It must not be announced meanwhile. */
    boolean isAboutToLeave(AlertRecord symptom) {
        return !hasLasted(symptom)
                && mesh
                        .leadOf(symptom)
                        .map(lead -> lead.getCause().getIdentity())
                        .filter(identity -> !identity.isEmpty())
                        .stream()
                        .anyMatch(identity -> findings.confident().stream()
                                        .anyMatch(cause ->
                                                cause.suspect().getIdentity().equals(identity)
                                                        && !blames(cause, symptom))
                                && (!hasWaited(symptom)
                                        || findings.confident().stream()
                                                .anyMatch(cause -> blames(cause, symptom)
                                                        && cause.alarming()
                                                        && cause.ongoing())));
    }

    private static boolean blames(Cause cause, AlertRecord symptom) {
        return cause.share(SymptomAlerts.id(symptom)) >= CauseThresholds.SHARE_MIN;
    }

    /** Without a common cause, a flood of errors stands for no outage, and one site not for a later one. */
    private boolean mayJoin(AlertRecord symptom, OpenIncident incident) {
        return (incident.symptoms.isEmpty()
                        || FloodAlerts.isFlood(symptom)
                        || !incident.symptoms.stream().allMatch(FloodAlerts::isFlood))
                && !isLaterOutage(symptom, incident);
    }

    private boolean isLaterOutage(AlertRecord symptom, OpenIncident incident) {
        List<AlertRecord> members = new ArrayList<>(incident.symptoms);
        incident.lead.ifPresent(lead -> members.addAll(mesh.linkedWith(lead)));
        incident.cause.ifPresent(cause -> members.addAll(blamedOn(cause)));
        return Victims.isLaterOutage(symptom, members, mesh);
    }

    /** A link that only slows requests must not hide failures that nothing ties to it. */
    private static boolean isFailureBesideSlowLink(AlertRecord symptom, AlertRecord lead) {
        return symptom.getRule().equals(ServiceRule.ERRORS.ruleName)
                && !symptom.containsLabels(ServiceRule.CAUSE_LINK_LABEL)
                && (NetworkAlerts.isDelay(lead)
                        || (lead.getCause().getKind().equals(Cause.NETWORK)
                                && lead.getCause().getSymptom().equals("latency")));
    }

    /** Whether it has fired for two intervals without a break, or for as long as it may be held. */
    boolean hasLasted(AlertRecord symptom) {
        return mesh.waitedNanos().applyAsLong(symptom.getId())
                >= Math.min(waitNanos, 2 * config.interval().toNanos());
    }

    /**
     * An unsure analysis gets one more interval, because a few more traces often settle it. A flood waits in full, because it is often
     * noticed before the outage that causes it.
     */
    boolean hasWaited(AlertRecord symptom) {
        long waited = mesh.waitedNanos().applyAsLong(symptom.getId());
        return SymptomAlerts.isDue(symptom)
                && (waited >= waitNanos
                        || (findings.examined().contains(symptom.getId())
                                && !FloodAlerts.isFlood(symptom)
                                && waited >= config.interval().toNanos()));
    }
}
