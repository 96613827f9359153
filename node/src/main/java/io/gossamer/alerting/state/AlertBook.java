package io.gossamer.alerting.state;

import io.gossamer.alerting.mute.Inhibition;
import io.gossamer.alerting.mute.Silences;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.rule.AlertRule;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Lapses;
import io.gossamer.detect.LostNodes;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.detect.node.TelemetryDroppedDetector;
import io.gossamer.model.Finding;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.EvidenceRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.StateMoment;
import io.gossamer.text.Severities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The machine of an alert. It reads the replicated state, and returns the changes that a leader should propose.
 *
 * <pre>
 *             detected                ripe for `for`, not muted links         cleared for `keep_firing_for`
 *  (inactive) ────────► pending ─────────────────────────────────► firing ─────────────────────────────────► resolved
 *                          │ cleared, or blind for a minute           │ blind: stays as it is. A link of which nothing
 *                          ▼                                          │ was heard for ten minutes lapses, and a path after
 *                      (inactive)                                     ▼ an hour, if {@link Lapses} allows it; a node never does.
 * </pre>
 *
 * No memory of its own: every timer is a moment in the record, so a new leader goes on where the old one stopped.
 */
final class AlertBook {
    static final long PENDING_BLIND_NANOS = Duration.ofMinutes(1).toNanos();
    static final long LINK_BLIND_NANOS = Duration.ofMinutes(10).toNanos();

    /** What many paths have in common, and how large or special packets fare, is measured seldom. */
    static final long PATH_BLIND_NANOS = Duration.ofHours(1).toNanos();

    /** Summary and evidence of an alert are renewed at most so often: their numbers change every second. */
    static final long DESCRIBE_NANOS = Duration.ofMinutes(1).toNanos();

    /** The first figures of an incident rest on few requests, and a short one would otherwise keep them until its resolution. */
    private static final long YOUNG_DESCRIBE_NANOS = Duration.ofSeconds(15).toNanos();

    /** What was found out beside is news, and is told sooner. */
    static final long KNOWN_NANOS = Duration.ofSeconds(5).toNanos();

    /**
     * Of alerts about single links no more are opened once so many alerts are open, and none fires while so many notifications wait: one bad
     * way among many can make a thousand of them, and those about nodes must still have room.
     */
    static final int OPEN_WITH_LINKS_MAX = 800;

    static final int QUEUED_WITH_LINKS_MAX = 500;

    private static final int FEW = 100;

    private final AlertRules rules;
    private final Outbox outbox;
    private ControlLimits limits = ControlLimits.SHIPPED;
    private CausePlan plan = CausePlan.NONE;
    private final AtomicLong notOpened = new AtomicLong();
    private Set<String> withoutRoom = Set.of();

    AlertBook(AlertRules rules, Outbox outbox) {
        this.rules = rules;
        this.outbox = outbox;
    }

    /** Problems that found no room, each counted once while it lasts. */
    long notOpened() {
        return notOpened.get();
    }

    /** Sets the limits under which the next changes will be applied. */
    void useLimits(ControlLimits applied) {
        limits = applied;
    }

    /** Sets the causes for the next step. */
    void useCauses(CausePlan next) {
        plan = next;
    }

    /**
     * @param judge of an open alert's (rule, key) that is not detected
     * @param relations of any (rule, key), as the detectors state them
     */
    List<AlertChange> step(
            ControlView view,
            List<Detection> detections,
            BiFunction<String, String, Verdict> judge,
            BiFunction<String, String, Optional<Relation>> relations,
            StateMoment now) {
        outbox.prepare(view, limits.outboxMax());
        outbox.prepareInhibition(view, (rule, key) -> inhibitor(relations.apply(rule, key)), now);
        IncidentRecords incidents = new IncidentRecords(plan, view, now);
        PagingRound round = new PagingRound(incidents, outbox, true);
        Map<String, Detection> detected = new LinkedHashMap<>();
        detections.forEach(detection -> detected.put(
                trouble(detection.finding().kind(), detection.finding().key()), detection));
        List<AlertChange> changes = new ArrayList<>();
        int linksMayFire = linksMayFire(view);
        int open = view.open().size();
        for (AlertRecord before : view.open().values()) {
            String trouble = trouble(before.getRule(), before.getKey());
            if (plan.reopened().contains(CausePlan.trouble(before))) {
                // Its successor opens below, and has waited for long enough.
                detected.computeIfPresent(trouble, (same, detection) -> detection.lasted(Long.MAX_VALUE));
                round.add(replaced(before, now), List.of(before.getCauseId()), List.of());
                open--;
                continue;
            }
            Detection detection = detected.remove(trouble);
            Optional<Relation> relation = relations.apply(before.getRule(), before.getKey());
            Optional<AlertRecord> after = detection == null
                    ? withoutDetection(view, before, judge.apply(before.getRule(), before.getKey()), now)
                    : Optional.of(withDetection(before, detection, inhibitor(relation), linksMayFire > 0, incidents));
            linksMayFire -= after.filter(alert -> isNewlyFiring(before, alert)).isPresent() ? 1 : 0;
            if (after.isPresent()) {
                relate(after.get(), Optional.ofNullable(detection), relation, incidents, round);
            } else {
                changes.add(AlertChange.newBuilder()
                        .setExpectedRevision(before.getRevision())
                        .setAfter(before)
                        .setDrop(true)
                        .build());
            }
        }
        Set<String> refused = new HashSet<>();
        for (Detection detection : detected.values()) {
            Finding finding = detection.finding();
            Optional<Relation> relation = relations.apply(finding.kind(), finding.key());
            String inhibitor = inhibitor(relation);
            boolean isLink = Inhibition.isLinkRule(finding.kind());
            boolean hasRoom = open < OPEN_WITH_LINKS_MAX + limits.alertsMax() - ControlLimits.SHIPPED.alertsMax();
            boolean mayFlood =
                    (finding.labels().containsKey(DetectorRegistry.SOURCE_LABEL) || QueryAlerts.owns(finding.key()))
                            && !finding.kind().equals(Routing.RECEIVER_FAILING);
            if (isLink ? inhibitor.isEmpty() && hasRoom : hasRoom || !mayFlood) {
                if (open++ >= limits.alertsMax()) {
                    refused.add(trouble(finding.kind(), finding.key())); // by the replicated state
                }
                AlertRecord opened =
                        withDetection(open(view, finding, now), detection, inhibitor, linksMayFire > 0, incidents);
                linksMayFire -= opened.getPhase() == AlertPhase.PHASE_FIRING ? 1 : 0;
                relate(opened, Optional.of(detection), relation, incidents, round);
            } else if (inhibitor.isEmpty()) {
                refused.add(trouble(finding.kind(), finding.key()));
            }
        }
        notOpened.addAndGet(refused.stream()
                .filter(trouble -> !withoutRoom.contains(trouble))
                .count());
        withoutRoom = refused;
        for (AlertRecord after : round.decide()) {
            if (!after.equals(view.open().get(after.getId()))) {
                changes.add(AlertChange.newBuilder()
                        .setExpectedRevision(after.getRevision())
                        .setAfter(after.toBuilder().setRevision(after.getRevision() + 1))
                        .build());
            }
        }
        return changes;
    }

    private static String inhibitor(Optional<Relation> relation) {
        return relation.map(Relation::inhibitor).orElse("");
    }

    private int linksMayFire(ControlView view) {
        if (view.open().size() < FEW) {
            return FEW; // nearly always
        }
        long queued = Stream.concat(view.open().values().stream(), view.resolved().stream())
                .flatMap(alert -> alert.getNotificationsList().stream())
                .filter(notification -> notification.getState() == NotificationState.NOTIFICATION_QUEUED)
                .count();
        long room = (long) QUEUED_WITH_LINKS_MAX * limits.outboxMax() / ControlLimits.SHIPPED.outboxMax();
        return Math.toIntExact((room - queued) / Math.max(1, outbox.receivers()));
    }

    private static boolean isNewlyFiring(AlertRecord before, AlertRecord after) {
        return before.getPhase() == AlertPhase.PHASE_PENDING && after.getPhase() == AlertPhase.PHASE_FIRING;
    }

    private AlertRecord open(ControlView view, Finding finding, StateMoment now) {
        return AlertRecord.newBuilder()
                .setId(AlertIds.of(finding.kind(), finding.key(), now.getStateNanos()))
                .setRule(finding.kind())
                .setKey(finding.key())
                .setPhase(AlertPhase.PHASE_PENDING)
                .setPendingAt(now)
                .setFlapping(Flapping.isFlapping(view, finding.kind(), finding.key(), now.getStateNanos()))
                .build();
    }

    private AlertRecord withDetection(
            AlertRecord before,
            Detection detection,
            String inhibitor,
            boolean linksMayFire,
            IncidentRecords incidents) {
        StateMoment now = incidents.now();
        Map<String, String> labels = detection.finding().labels();
        AlertRule rule = rules.rule(before.getRule(), before.getKey(), labels);
        AlertRule severityOf =
                before.getRule().equals(Rules.MANY_ALERTS) ? rules.rule(before.getKey(), "", labels) : rule;
        AlertRecord.Builder after = before.toBuilder().clearClearSince().clearUnjudgedSince();
        if (before.getRule().equals(CausePlan.RULE)) {
            Lapses.unconfirmedSince(incidents.view(), before, now).ifPresent(after::setUnjudgedSince);
        }
        incidents.setSeverity(
                after, Severities.max(severityOf.severity(), detection.details().getSeverity()));
        long pendingNanos = now.getStateNanos() - before.getPendingAt().getStateNanos();
        boolean held = Math.max(pendingNanos, detection.lastedNanos())
                >= rule.holdFor().toNanos();
        boolean waits = Inhibition.isLinkRule(before.getRule()) && (!inhibitor.isEmpty() || !linksMayFire);
        boolean fires = before.getPhase() == AlertPhase.PHASE_PENDING && detection.ripe() && held && !waits;
        if (fires) {
            after.setPhase(AlertPhase.PHASE_FIRING).setFiringAt(now);
        }
        boolean grown = LostNodes.put(after, detection.lostNodes());
        if (grown) {
            after.setGrownAt(now);
        }
        if (QueryAlerts.owns(before.getKey())) {
            rules.queries()
                    .flatMap(source -> source.sources(before.getKey()))
                    .ifPresentOrElse(after::setSources, after::clearSources);
        }
        describe(after, detection, fires || (grown && before.getLocal()) || incidents.needsNewText(before), now);
        return after.build();
    }

    private static void describe(AlertRecord.Builder alert, Detection detection, boolean fires, StateMoment now) {
        Finding finding = detection.finding();
        String subject = ControlLimits.shortened(finding.subject());
        String summary = ControlLimits.shortened(finding.summary());
        boolean renamed =
                !alert.getSubject().equals(subject) || !alert.getLabelsMap().equals(finding.labels());
        boolean news = !detection.known().isEmpty()
                && !summary.equals(alert.getSummary())
                && !alert.getSummary().endsWith(detection.known());
        boolean old = news
                ? now.getStateNanos() - alert.getDescribedAt().getStateNanos() >= KNOWN_NANOS
                : isDescriptionOld(alert, now);
        if (!renamed && !fires && !old && alert.hasDescribedAt()) {
            return;
        }
        List<EvidenceRecord> evidence = EvidenceRecords.of(finding, now);
        boolean changed = !alert.getSummary().equals(summary)
                || !EvidenceRecords.sameStatements(alert.getEvidenceList(), evidence);
        if (!fires
                && alert.hasFiringAt()
                && alert.getRule().equals(Rules.TELEMETRY_DROPPED)
                && TelemetryDroppedDetector.hasWorsened(alert.getSummary(), summary)) {
            alert.setGrownAt(now);
        }
        if (renamed || changed || !alert.hasDescribedAt()) {
            alert.setSubject(subject)
                    .setSummary(summary)
                    .clearLabels()
                    .putAllLabels(finding.labels())
                    .clearEvidence()
                    .addAllEvidence(evidence)
                    .setDescribedAt(now);
            if (!detection.details().equals(alert.getDetails())) {
                alert.setDetails(detection.details());
            }
        }
    }

    static boolean isDescriptionOld(AlertRecord.Builder alert, StateMoment now) {
        boolean young =
                alert.hasCause() && now.getStateNanos() - alert.getFiringAt().getStateNanos() < DESCRIBE_NANOS;
        return now.getStateNanos() - alert.getDescribedAt().getStateNanos()
                >= (young ? YOUNG_DESCRIBE_NANOS : DESCRIBE_NANOS);
    }

    /** Empty: a pending alert goes without a trace. */
    private Optional<AlertRecord> withoutDetection(
            ControlView view, AlertRecord before, Verdict verdict, StateMoment now) {
        boolean pending = before.getPhase() == AlertPhase.PHASE_PENDING;
        if (verdict instanceof Verdict.Cleared cleared) {
            return pending ? Optional.empty() : Optional.of(cleared(before, cleared, now));
        }
        if (verdict instanceof Verdict.Unrecovered ended) {
            return Optional.of(resolved(before.toBuilder().setLapsed(true), ended.reason(), now));
        }
        AlertRecord.Builder after = before.toBuilder().clearClearSince();
        if (!before.hasUnjudgedSince()) {
            after.setUnjudgedSince(now);
        }
        long blindNanos = now.getStateNanos() - after.getUnjudgedSince().getStateNanos();
        if (pending) {
            return blindNanos >= PENDING_BLIND_NANOS || verdict instanceof Verdict.Lapsed
                    ? Optional.empty()
                    : Optional.of(after.build());
        }
        boolean forgetful = Inhibition.isLinkRule(before.getRule()) && blindNanos >= LINK_BLIND_NANOS
                || Rules.OF_PATHS.contains(before.getRule()) && blindNanos >= PATH_BLIND_NANOS;
        Optional<String> lapse = Lapses.closedBy(view, before)
                .map(person -> "closed by " + person)
                .or(() -> verdict instanceof Verdict.Lapsed lapsed ? Optional.of(lapsed.reason()) : Optional.empty())
                .or(() -> forgetful ? Optional.of("no longer measured") : Optional.empty());
        return Optional.of(
                lapse.isPresent() && Lapses.isAllowed(view, before)
                        ? resolved(after.setLapsed(true), lapse.get(), now)
                        : after.build());
    }

    private AlertRecord cleared(AlertRecord before, Verdict.Cleared cleared, StateMoment now) {
        AlertRecord.Builder after = before.toBuilder().clearUnjudgedSince();
        long sinceNanos = Math.max(0, now.getStateNanos() - cleared.clearForNanos());
        if (!before.hasClearSince() || sinceNanos < before.getClearSince().getStateNanos()) {
            after.setClearSince(now.toBuilder()
                    .setStateNanos(sinceNanos)
                    .setWallUnixMillis(now.getWallUnixMillis() - cleared.clearForNanos() / 1_000_000));
        }
        boolean flapping = before.getFlapping()
                || (before.getRule().equals(CausePlan.RULE)
                        && before.getEpisode().getIncident().getFlapping());
        long keepNanos = flapping
                ? Flapping.KEEP_NANOS
                : rules.rule(before.getRule(), before.getKey(), Map.of())
                        .keepFiringFor()
                        .toNanos();
        long clearNanos = now.getStateNanos() - after.getClearSince().getStateNanos();
        return cleared.forGood() || clearNanos >= keepNanos ? resolved(after, cleared.reason(), now) : after.build();
    }

    private static AlertRecord replaced(AlertRecord before, StateMoment now) {
        boolean recovered = before.getEpisode().getEnded();
        return resolved(
                before.toBuilder().setLapsed(!recovered),
                recovered ? "it recovered, and has failed anew" : "the trouble goes on as a new incident",
                now);
    }

    private static AlertRecord resolved(AlertRecord.Builder alert, String reason, StateMoment now) {
        return alert.setPhase(AlertPhase.PHASE_RESOLVED)
                .setResolvedAt(now)
                .setResolveReason(reason)
                .build();
    }

    /** Records who mutes and who explains an alert, and hands it to the decision on paging. */
    private void relate(
            AlertRecord alert,
            Optional<Detection> detection,
            Optional<Relation> stated,
            IncidentRecords incidents,
            PagingRound round) {
        List<Relation> relations = Stream.concat(
                        plan.relations().getOrDefault(CausePlan.trouble(alert), List.of()).stream(), stated.stream())
                .toList();
        AlertRecord before = incidents.view().open().getOrDefault(alert.getId(), alert);
        AlertRecord.Builder after = incidents.withEpisode(alert);
        after.setSilencedBy(Silences.silencedBy(
                        incidents.view(),
                        after.build(),
                        detection,
                        incidents.now().getStateNanos()))
                .setInhibitedBy(Stream.concat(stated.stream(), relations.stream())
                        .map(Relation::inhibitor)
                        .filter(inhibitor -> !inhibitor.isEmpty())
                        .findFirst()
                        .orElseGet(() -> outbox.inhibitedBy(alert)));
        List<String> causes = incidents.link(after, before, relations);
        incidents.diagnose(after, before);
        round.add(after.build(), causes, relations);
    }

    private static String trouble(String rule, String key) {
        return rule + "\n" + key;
    }
}
