package io.gossamer.diagnosis.incident;

import io.gossamer.alerting.paging.Announcements;
import io.gossamer.alerting.paging.Paging;
import io.gossamer.alerting.paging.PagingLimits;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.alerting.paging.Victim;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.track.Outage.Role;
import io.gossamer.diagnosis.track.Track;
import io.gossamer.inventory.HostRule;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.Episode;
import io.gossamer.proto.TrackedIncident;
import io.gossamer.services.Impact;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceRule;
import io.gossamer.services.Symptom;
import io.gossamer.text.Severities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tracks the incidents of one evaluation, gives each the alert that speaks for it, and relates the others to that. It does not decide what is sent. */
final class IncidentPlan {
    private static final Relation ANALYSIS = new Relation.Awaits("an analysis of its cause");

    /** The end of rare failures takes longer to prove than that of the trouble which made an incident severe. */
    private static final Relation REST = new Relation.Awaits("the end of the milder trouble that remains", true);

    /** By key. */
    final Map<String, Detection> detections = new TreeMap<>();

    /** The open alerts, each with its new episode. */
    final List<AlertRecord> alerts = new ArrayList<>();

    private final Mesh mesh;
    private final Findings findings;
    private final ServiceAlertConfig config;
    private final Duration wait;
    private final Outages outages;

    // The keys of these are troubles.
    private final Map<String, List<Relation>> relations = new HashMap<>();
    private final Map<String, Victim> victims = new HashMap<>();
    private final Map<String, CauseSuspect> diagnoses = new HashMap<>();
    private final Map<String, String> severities = new HashMap<>();
    private final Map<String, Episode> episodes = new HashMap<>();
    private final Set<String> reopened = new HashSet<>();

    /** @param wait the longest that a symptom waits for an analysis */
    IncidentPlan(Mesh mesh, Findings findings, ServiceAlertConfig config, Duration wait) {
        this.mesh = mesh;
        this.findings = findings;
        this.config = config;
        this.wait = wait;
        outages = new Outages(mesh, findings, config, wait);
        Track.Result tracked =
                Track.step(outages.read(), mesh.stateNanos(), mesh.picture().wallUnixMillis());
        for (AlertRecord alert : outages.alerts) {
            Episode episode = tracked.episodes().getOrDefault(alert.getId(), alert.getEpisode());
            Role role = outages.role(alert);
            // Most alerts of components and rules are in no incident, and their records need no further write.
            boolean kept = alert.hasEpisode() || episode.hasIncident() || (role != Role.COMPONENT && role != Role.ECHO);
            alerts.add(kept ? alert.toBuilder().setEpisode(episode).build() : alert);
            if (kept) {
                episodes.put(CausePlan.trouble(alert), episode);
            }
            if (role != Role.COMPONENT && role != Role.ECHO && isNewTo(alert, episode)) {
                reopened.add(CausePlan.trouble(alert));
            }
        }
        alerts.stream()
                .filter(alert -> alert.getEpisode().hasIncident())
                .collect(Collectors.groupingBy(
                        alert -> alert.getEpisode().getIncident().getKey()))
                .forEach((key, members) -> speakFor(new Group(
                        members.get(0).getEpisode().getIncident(),
                        members,
                        tracked.ongoing().contains(key))));
        alerts.forEach(alert -> relate(alert, tracked.waiting().contains(alert.getId())));
    }

    /** Whether an alert that has been sent by itself now reports other trouble. Only a new alert wakes its receivers for that. */
    private static boolean isNewTo(AlertRecord alert, Episode next) {
        Episode last = alert.getEpisode();
        return alert.hasEpisode()
                && !next.hasFormer()
                && (next.getNoticedUnixMillis() != last.getNoticedUnixMillis()
                        || !next.getLeft().equals(last.getLeft()))
                && alert.getNotificationsList().stream()
                        .anyMatch(message -> !message.getReceiver().equals(Paging.LOG));
    }

    /** An incident keeps its first opinion, so a new leader does not ask again. */
    void addOpinions(Advisor advisor) {
        diagnoses.replaceAll((trouble, suspect) -> Optional.ofNullable(episodes.get(trouble))
                .filter(episode -> episode.hasIncident() && !suspect.getPage().hasOpinion())
                .flatMap(episode -> advisor.opinion(episode.getIncident().getKey(), suspect))
                .map(opinion -> suspect.toBuilder()
                        .setPage(suspect.getPage().toBuilder().setOpinion(opinion))
                        .build())
                .orElse(suspect));
    }

    /** What to analyse next. An episode that has ended, or only echoes an incident, would make a new fault look like the old one. */
    Analyst.Request request() {
        List<AlertRecord> current = alerts.stream()
                .filter(alert -> !alert.getEpisode().getEnded()
                        && !(alert.hasClearSince()
                                && (alert.getEpisode().hasIncident() || !SymptomAlerts.isSymptom(alert))))
                .filter(alert -> !SymptomAlerts.isFlood(alert) || !isEcho(alert))
                .map(alert -> SymptomAlerts.sinceItsEpisode(alert, mesh::stateNanosOf))
                .toList();
        List<AlertRecord> watched = current.stream()
                .filter(alert -> outages.role(alert) == Role.COMPONENT && outages.isWatched(alert))
                .toList();
        return new Analyst.Request(
                current.stream()
                        .filter(alert -> SymptomAlerts.isSymptom(alert) || SymptomAlerts.isSign(alert))
                        .toList(),
                watched.stream().filter(SymptomAlerts::isFailedProgram).toList(),
                watched.stream()
                        .filter(alert -> !SymptomAlerts.isFailedProgram(alert))
                        .toList());
    }

    private boolean isEcho(AlertRecord flood) {
        TrackedIncident incident = flood.getEpisode().getIncident();
        return flood.getEpisode().hasIncident()
                ? !incident.getVictim().equals(flood.getKey())
                : outages.restated(flood).isPresent();
    }

    /** The alert about the culprit speaks if it can when the page is due. Otherwise a {@code root_cause} alert does. */
    private void speakFor(Group group) {
        TrackedIncident state = group.state();
        Optional<AlertRecord> own = mesh.incidentAlert(state.getKey()).filter(group::mayBeLedBy);
        Optional<AlertRecord> lead = mesh.control().alert(state.getLeadId());
        Optional<AlertRecord> culprit = !state.getLeadId().isEmpty()
                        && lead.stream().allMatch(group::mayBeLedBy)
                ? lead
                : group.members().stream()
                        .filter(alert -> own.isEmpty() && alert.getEpisode().getCulprit() && canLead(alert))
                        .min(Comparator.comparing(alert -> !Mesh.leadId(alert).isEmpty()));
        if (culprit.isPresent()) {
            lead(group, culprit.get());
            return;
        }
        Optional<AlertRecord> open = own.filter(alert -> !alert.hasResolvedAt());
        boolean hasVictims = group.spokenFor().stream()
                .anyMatch(alert -> !alert.getEpisode().getCulprit() || SymptomAlerts.isSign(alert));
        boolean due = group.ongoing() || (state.getBrief() && own.isEmpty());
        if (due && (open.isPresent() || hasVictims)) {
            detect(group, open);
        } else {
            own.ifPresent(alert -> link(group, alert));
            // Its speaker is chosen in the evaluation after one of them has become due.
            group.members().stream()
                    .filter(member -> open.isEmpty() && !Paging.isDue(member))
                    .forEach(member -> add(member, ANALYSIS));
        }
    }

    private boolean canLead(AlertRecord alert) {
        return Paging.isDue(alert) && Severities.isAtLeast(alert.getSeverity(), config.severity());
    }

    private void lead(Group group, AlertRecord lead) {
        TrackedIncident state =
                group.state().toBuilder().setLeadId(lead.getId()).build();
        group.members()
                .forEach(member -> episodes.put(
                        CausePlan.trouble(member),
                        member.getEpisode().toBuilder().setIncident(state).build()));
        link(group, lead);
        if (!lead.hasResolvedAt() && !lead.hasClearSince()) {
            describer(group, Optional.of(lead))
                    .explained()
                    .ifPresent(suspect -> diagnoses.put(
                            CausePlan.trouble(lead), Incidents.onLostHost(lead.getRule(), lead.getSubject(), suspect)));
            severities.put(CausePlan.trouble(lead), Severities.max(lead.getSeverity(), severity(group, 0)));
        }
    }

    private IncidentDescription describer(Group group, Optional<AlertRecord> lead) {
        return new IncidentDescription(
                group, lead, outages.diagnoses.explanationOf(group.state().getCause()), mesh, findings, config);
    }

    private void detect(Group group, Optional<AlertRecord> open) {
        TrackedIncident state = group.state();
        String trouble = CausePlan.trouble(CausePlan.RULE, state.getKey());
        IncidentDescription description = describer(group, open);
        CauseSuspect suspect = description.whole();
        double loss = outages.diagnoses
                .explanationOf(state.getCause())
                .map(Cause::loss)
                .orElse(0.0);
        String severity = severity(group, open.isPresent() || state.getBrief() ? 0 : loss);
        detections.put(
                state.getKey(),
                new Detection(
                        IncidentText.finding(
                                state.getKey(),
                                suspect,
                                description.labels(),
                                open,
                                mesh.picture().self()),
                        true));
        diagnoses.put(trouble, suspect);
        severities.put(
                trouble,
                open.map(alert -> Severities.max(alert.getSeverity(), severity)).orElse(severity));
        episodes.put(trouble, Episode.newBuilder().setIncident(state).build());
        culpritsLeftBehind(group)
                .forEach(culprit -> add(
                        culprit,
                        open.<Relation>map(alert -> new Relation.ExplainedBy(alert.getId()))
                                .orElse(ANALYSIS)));
        if (open.isPresent()) {
            if (!Severities.isAtLeast(severity(group, loss), open.get().getSeverity())) {
                relationsOf(trouble).add(REST);
            }
            link(group, open.get());
            mesh.control().alert(Mesh.leadId(open.get())).ifPresent(earlier -> relay(earlier, state, suspect));
            return;
        }
        group.members().forEach(member -> add(member, ANALYSIS));
        group.members().stream()
                .filter(member -> hasPaged(member, severity))
                .findFirst()
                .ifPresent(earlier -> {
                    relationsOf(trouble).add(new Relation.ExplainedBy(earlier.getId()));
                    relay(earlier, state, suspect);
                });
    }

    /** The victims of a fault that has become much worse have a new incident. Whatever speaks for them names its culprit too. */
    private Stream<AlertRecord> culpritsLeftBehind(Group group) {
        return alerts.stream().filter(alert -> {
            TrackedIncident earlier = alert.getEpisode().getIncident();
            return alert.getEpisode().getCulprit()
                    && earlier.getCause()
                            .getCulprit()
                            .equals(group.state().getCause().getCulprit())
                    && !earlier.getKey().equals(group.state().getKey())
                    && group.members().stream()
                            .anyMatch(member -> member.getEpisode().getLeft().equals(earlier.getKey()));
        });
    }

    /** An alert that has paged before its incident opens stays on top of it, so that its receivers get the cause as an update. */
    private boolean hasPaged(AlertRecord alert, String severity) {
        Episode episode = alert.getEpisode();
        return Paging.isDue(alert)
                && !reopened.contains(CausePlan.trouble(alert))
                && episode.getLeft().isEmpty()
                && Severities.isAtLeast(alert.getSeverity(), severity)
                && alert.getNotificationsList().stream()
                        .filter(message -> !message.getReceiver().equals(Paging.LOG))
                        .mapToLong(message -> message.getQueuedAt().getStateNanos())
                        .min()
                        .stream()
                        .anyMatch(nanos -> nanos >= episode.getOnsetNanos()
                                && mesh.stateNanos() - nanos < PagingLimits.SAME_OUTAGE_NANOS);
    }

    private void relay(AlertRecord earlier, TrackedIncident state, CauseSuspect suspect) {
        if (state.hasCause()) {
            diagnoses.put(CausePlan.trouble(earlier), suspect);
        }
    }

    /** The highest of its alerts' severities, and of what an analysis says that users lose. Trouble that is over wakes nobody. */
    private String severity(Group group, double loss) {
        String highest = group.spokenFor().stream()
                .filter(alert -> group.state().getBrief() || !alert.getEpisode().hasHealthyNanos())
                .filter(alert -> !mayBeChance(alert, group))
                .map(alert -> mesh.severity(alert, config))
                .reduce(Impact.severity(loss, false, config), Severities::max);
        return group.state().getBrief() && !group.state().getRecurring() && highest.equals(Severities.CRITICAL)
                ? "warning"
                : highest;
    }

    /** While a part of the requests fails, a few probes in a row fail by chance. That must not raise a warning that has been sent. */
    private boolean mayBeChance(AlertRecord probe, Group group) {
        return probe.containsLabels("target")
                && probe.getEpisode().getDueNanos() > group.state().getOpenedNanos()
                && mesh.stateNanos() - probe.getEpisode().getDueNanos()
                        < 2 * config.interval().toNanos()
                && group.members().stream()
                        .anyMatch(other -> other.getRule().equals(ServiceRule.ERRORS.ruleName) && Paging.isDue(other));
    }

    private void link(Group group, AlertRecord lead) {
        for (AlertRecord member : group.members()) {
            if (mayBeChance(member, group) && !Severities.isAtLeast(lead.getSeverity(), member.getSeverity())) {
                add(member, new Relation.Awaits("further probes"));
            }
            if (!member.getId().equals(lead.getId()) && !member.getId().equals(lead.getCauseId())) {
                add(
                        member,
                        Group.failsAfter(member, lead, member.getPendingAt().getStateNanos())
                                ? ANALYSIS
                                : new Relation.ExplainedBy(lead.getId()));
            }
            victim(member, group, lead).ifPresent(victim -> victims.put(CausePlan.trouble(member), victim));
        }
    }

    /** A message names whom users would miss, and whatever the diagnosis does not pass through. Other effects are only on the incident's page. */
    private Optional<Victim> victim(AlertRecord alert, Group group, AlertRecord lead) {
        String name = SymptomAlerts.service(alert).name();
        // The next episode of a flapping victim is no news.
        long onset = group.state().getVictim().equals(outages.victim(alert))
                ? group.state().getOnsetNanos()
                : alert.getEpisode().getOnsetNanos();
        Optional<Symptom> counts = group.members().stream()
                .filter(other -> other.getKey().equals(alert.getKey()) && SymptomAlerts.isSymptom(other))
                .sorted(Comparator.comparing(other -> !other.getRule().equals(ServiceRule.ERRORS.ruleName)))
                .flatMap(other -> mesh.counts(other).stream())
                .findFirst();
        boolean hasSite = group.members().stream()
                .anyMatch(other -> Paging.isDue(other)
                        && SymptomAlerts.isSymptom(other)
                        && (mesh.isSite(other) || mesh.counts(other).isEmpty())
                        && (outages.victim(other).equals(outages.victim(alert))
                                || Math.abs(onset - other.getEpisode().getOnsetNanos())
                                        <= PagingLimits.SITES_TOGETHER_NANOS));
        Victim loser =
                new Victim(name, counts.map(Phrases::loss).orElse(alert.getSubject() + " is failing"), onset, true);
        return switch (outages.role(alert)) {
            case SITE -> Optional.of(loser);
            case PROBE -> Optional.of(loser).filter(any -> alert.getRule().equals(Rules.TARGET_DOWN) && !hasSite);
            case SERVICE ->
                Optional.of(loser)
                        .filter(any -> counts.filter(each -> each.entry() && each.rule() != ServiceRule.ABSENT)
                                        .isPresent()
                                && !(SymptomAlerts.isOfCalls(alert) && (hasSite || group.hasOnTrail(name))));
            case ECHO ->
                Optional.of(new Victim(
                                "log of " + name,
                                Phrases.shorten(alert.getSummary(), Announcements.TEXT_LENGTH_MAX),
                                onset,
                                false))
                        .filter(any -> SymptomAlerts.isFlood(alert) && isOffTrail(alert, group, lead));
            case COMPONENT ->
                Optional.of(Victim.of(alert))
                        .filter(any -> isUnmentionedShortage(alert, lead) || reportsAnotherCause(alert, group));
        };
    }

    private boolean isOffTrail(AlertRecord flood, Group group, AlertRecord lead) {
        String program = SymptomAlerts.service(flood).name();
        boolean blamed = group.state().getCause().getName().equals(program);
        return !lead.hasClearSince()
                && (blamed
                        ? !lead.getRule().equals(CausePlan.RULE)
                                && !program.equals(lead.getLabelsOrDefault("program", ""))
                        : lead.getCause().getChainList().stream()
                                        .noneMatch(step -> step.getTo()
                                                .equals(SymptomAlerts.entity(flood)
                                                        .label()))
                                && group.members().stream()
                                        .filter(other -> !other.getId().equals(flood.getId()))
                                        .noneMatch(other ->
                                                outages.victim(other).equals(outages.victim(flood))
                                                        || findings.reach(other).leadsTo(findings.reach(flood))
                                                        || findings.reach(flood).sure().stream()
                                                                .anyMatch(callee -> callee.name()
                                                                        .equals(group.state()
                                                                                .getCause()
                                                                                .getName()))));
    }

    private boolean reportsAnotherCause(AlertRecord alert, Group group) {
        return outages.diagnoses
                .of(alert)
                .filter(found -> found.culprit()
                        && !found.diagnosis()
                                .cause()
                                .getCulprit()
                                .equals(group.state().getCause().getCulprit()))
                .isPresent();
    }

    /** A host's shortage may hurt more than the program of the cause. The victim of an OOM kill has an alert of its own. */
    private static boolean isUnmentionedShortage(AlertRecord alert, AlertRecord lead) {
        return alert.getRule().startsWith("host_")
                && !alert.getRule().equals(HostRule.HOST_OOM_KILL.label())
                && lead.getRule().equals(CausePlan.RULE)
                && lead.getCause().getKind().equals(Cause.PROGRAM)
                && !lead.getEpisode()
                        .getIncident()
                        .getCause()
                        .getName()
                        .equals(alert.getLabelsOrDefault("program", ""));
    }

    /** The only hold that incidents ask for, and the links that need no incident. */
    private void relate(AlertRecord alert, boolean waiting) {
        Optional<AlertRecord> origin = outages.restated(alert);
        origin.ifPresent(lead -> add(alert, new Relation.ExplainedBy(lead.getId())));
        if (origin.isEmpty() && (waiting || Restatements.awaitsTarget(alert, mesh))) {
            add(alert, outages.awaitsDeploy(alert) ? new Relation.Awaits("the end of a deploy") : ANALYSIS);
        }
        Restatements.firstReplica(alert, mesh).ifPresent(first -> {
            add(alert, new Relation.ExplainedBy(first.getId()));
            // The cause of an incident stands for all replicas that are alike.
            boolean alike = Restatements.areAlike(alert, first);
            if (!alike
                    || mesh.incidentAlert(first.getEpisode().getIncident().getKey())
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

    /** Some of the evaluation's detections have no alert yet, and may fire at once. They can be tracked only from the next one on. */
    CausePlan finish(List<Detection> all) {
        boolean othersExist = mesh.control().open().size() + all.size() > 1;
        all.stream()
                .map(Detection::finding)
                .filter(finding ->
                        mesh.control().open(finding.kind(), finding.key()).isEmpty())
                .map(finding -> AlertRecord.newBuilder()
                        .setRule(finding.kind())
                        .setKey(finding.key())
                        .putAllLabels(finding.labels())
                        .build())
                .filter(alert ->
                        !List.of(CausePlan.RULE, Rules.PARTITION, Rules.ALONE).contains(alert.getRule()))
                .filter(alert ->
                        othersExist || outages.role(alert) != Role.COMPONENT || SymptomAlerts.isFailedProgram(alert))
                .forEach(alert -> add(alert, ANALYSIS));
        return new CausePlan(wait, relations, victims, diagnoses, severities, episodes, reopened);
    }

    private List<Relation> relationsOf(String trouble) {
        return relations.computeIfAbsent(trouble, first -> new ArrayList<>());
    }

    private void add(AlertRecord alert, Relation relation) {
        relationsOf(CausePlan.trouble(alert)).add(relation);
    }
}
