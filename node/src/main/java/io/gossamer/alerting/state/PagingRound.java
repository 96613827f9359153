package io.gossamer.alerting.state;

import io.gossamer.alerting.paging.Announcements;
import io.gossamer.alerting.paging.Outcome;
import io.gossamer.alerting.paging.Paging;
import io.gossamer.alerting.paging.PagingLimits;
import io.gossamer.alerting.paging.RelatedAlerts;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.alerting.paging.Victim;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.LateFailure;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.PagingDecision;
import io.gossamer.proto.StateMoment;
import io.gossamer.text.Severities;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Applies {@link Paging} to all alerts of one evaluation: it records each decision, and has the outbox queue what is to be sent. */
@NullMarked
final class PagingRound implements Paging.Context {
    private static final Relation.Awaits NEXT_EVALUATION = new Relation.Awaits("the next evaluation");

    /** @param alert as it is after this evaluation, but before paging */
    private record Entry(AlertRecord alert, List<String> causes, Optional<Relation.Awaits> awaited) {}

    private final IncidentRecords incidents;
    private final Outbox outbox;
    private final StateMoment now;
    private final boolean leader;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, Map<String, Boolean>> receivers = new HashMap<>();
    private boolean waiting;

    /** @param leader false for a deputy, which only queues messages, and leaves the records of decisions to the leader */
    PagingRound(IncidentRecords incidents, Outbox outbox, boolean leader) {
        this.incidents = incidents;
        this.outbox = outbox;
        this.leader = leader;
        now = incidents.now();
    }

    /** Adds an alert with the ids of those that explain it. */
    void add(AlertRecord alert, List<String> causes, List<Relation> relations) {
        AlertRecord before = incidents.view().open().getOrDefault(alert.getId(), alert);
        // The incidents have seen the alert as it was. Its cause may have to rise with it, or be replaced.
        boolean wasLinked =
                !before.getCauseId().isEmpty() && !before.getCauseId().equals(before.getInhibitedBy());
        boolean outlasted = causes.stream()
                .flatMap(id -> incidents.view().alert(id).stream())
                .anyMatch(cause -> isCurrent(cause, before) && !isCurrent(cause, alert));
        boolean changed = causes.isEmpty()
                ? wasLinked
                : outlasted
                        || !Paging.isDue(before)
                        || !Severities.isAtLeast(before.getSeverity(), alert.getSeverity());
        Optional<Relation.Awaits> awaited = relations.stream()
                .flatMap(each -> each instanceof Relation.Awaits awaits ? Stream.of(awaits) : Stream.empty())
                .findFirst()
                .or(() -> Optional.of(NEXT_EVALUATION).filter(next -> changed));
        waiting |= awaited.isPresent();
        entries.put(alert.getId(), new Entry(alert, causes, awaited));
    }

    /** The alerts that were added, in that order, with their decisions and their new notifications. */
    List<AlertRecord> decide() {
        Map<String, AlertRecord.Builder> results = new LinkedHashMap<>();
        entries.forEach((id, entry) -> results.put(id, entry.alert().toBuilder()));
        Paging paging = new Paging(related(), this, now.getStateNanos());
        Map<String, Map<String, Outcome>> outcomes = new HashMap<>();
        results.forEach((id, result) -> {
            AlertRecord alert = entry(id).alert();
            if (Paging.isDue(alert)) {
                outcomes.put(id, decide(paging, alert));
            }
            if (leader) {
                Announcements.noteOwnVictims(result);
            }
        });
        if (leader) {
            outcomes.forEach((id, own) -> announce(entry(id).alert(), own, results));
            results.values().stream()
                    .filter(Paging::isDue)
                    .forEach(result -> Announcements.noteRecoveries(result, this::hasRecovered, now.getStateNanos()));
        }
        results.forEach((id, result) -> {
            Map<String, Outcome> own = outcomes.get(id);
            if (own != null) {
                outbox.oweFiring(result, receiver -> own.get(receiver) instanceof Outcome.Send, now);
            } else if (result.hasResolvedAt()) {
                outbox.oweResolved(result, now);
            }
            // An alert that has cleared keeps its decisions, so that its deadline does not move if it returns.
            if (leader && (own != null || Paging.isMuted(result))) {
                record(result, own == null ? Map.of() : own);
            }
        });
        return results.values().stream().map(AlertRecord.Builder::build).toList();
    }

    private Entry entry(String id) {
        return Objects.requireNonNull(entries.get(id));
    }

    /** An alert that has just resolved still belongs to its incident, for which it may have spoken. */
    private RelatedAlerts related() {
        RelatedAlerts related = new RelatedAlerts();
        for (Entry entry : entries.values()) {
            entry.causes().forEach(id -> find(id).ifPresent(cause -> related.link(entry.alert(), cause)));
        }
        Set<String> causes = entries.values().stream()
                .flatMap(entry -> entry.causes().stream())
                .collect(Collectors.toSet());
        if (!causes.isEmpty()) {
            incidents.view().resolved().stream()
                    .filter(ended -> !ended.getCauseId().equals(ended.getInhibitedBy())
                            && (entries.containsKey(ended.getCauseId())
                                    || causes.contains(ended.getCauseId())
                                    || causes.contains(ended.getId())))
                    .forEach(ended -> find(ended.getCauseId()).ifPresent(cause -> related.link(ended, cause)));
        }
        return related;
    }

    private Optional<AlertRecord> find(String id) {
        return Optional.ofNullable(entries.get(id))
                .map(Entry::alert)
                .or(() -> incidents.view().alert(id));
    }

    private Map<String, Outcome> decide(Paging paging, AlertRecord alert) {
        Map<String, Outcome> outcomes = new LinkedHashMap<>();
        receiversOf(alert).keySet().forEach(receiver -> outcomes.put(receiver, paging.decide(alert, receiver)));
        for (String receiver : outbox.escalations(alert, outcomes, now)) {
            receiversOf(alert).put(receiver, true);
            outcomes.put(receiver, paging.decide(alert, receiver));
        }
        return outcomes;
    }

    private void announce(AlertRecord alert, Map<String, Outcome> outcomes, Map<String, AlertRecord.Builder> results) {
        for (Outcome outcome : outcomes.values()) {
            if (outcome instanceof Outcome.Held held && held.speaker().isPresent()) {
                Outcome.Speaker speaker = held.speaker().get();
                AlertRecord.Builder record = Objects.requireNonNull(results.get(speaker.alertId()));
                Announcements.add(record, alert.getId(), speaker.victim(), now.getStateNanos());
                if (record.getDescribedAt().equals(now)) {
                    Announcements.refresh(record, speaker.victim());
                }
            }
        }
    }

    /** An alert that has only cleared may be flapping. A site may have several alerts, of which only the first has an entry. */
    private boolean hasRecovered(LateFailure failure) {
        return find(failure.getAlertId()).map(AlertRecord::hasResolvedAt).orElse(true)
                && entries.values().stream()
                        .map(Entry::alert)
                        .filter(alert -> !alert.hasResolvedAt())
                        .flatMap(alert -> victim(alert).stream())
                        .noneMatch(victim -> victim.name().equals(failure.getVictim()));
    }

    private void record(AlertRecord.Builder alert, Map<String, Outcome> outcomes) {
        List<PagingDecision> decisions = new ArrayList<>();
        outcomes.forEach((receiver, outcome) -> {
            PagingDecision.Builder decision = PagingDecision.newBuilder().setReceiver(receiver);
            if (outcome instanceof Outcome.Held held) {
                decision.setOutcome(PagingDecision.Outcome.HELD)
                        .setReason(held.what())
                        .setUntil(deadline(alert.getDecisionsList(), receiver));
            } else if (outcome instanceof Outcome.Covered covered) {
                decision.setOutcome(PagingDecision.Outcome.COVERED)
                        .setReason(covered.by().getId());
            } else if (outcome instanceof Outcome.Muted) {
                decision.setOutcome(PagingDecision.Outcome.MUTED);
            } else {
                return;
            }
            decisions.add(decision.build());
        });
        alert.clearDecisions().addAllDecisions(decisions);
    }

    /** The first hold sets it, and it is replicated, so neither another reason nor a new leader moves it. */
    private StateMoment deadline(List<PagingDecision> earlier, String receiver) {
        long holdNanos = PagingLimits.holdNanos(incidents.plan().causeWait());
        return earlier.stream()
                .filter(decision -> decision.getReceiver().equals(receiver) && decision.hasUntil())
                .map(PagingDecision::getUntil)
                .findFirst()
                .orElseGet(() -> StateMoment.newBuilder()
                        .setStateNanos(now.getStateNanos() + holdNanos)
                        .setWallUnixMillis(now.getWallUnixMillis() + holdNanos / 1_000_000)
                        .build());
    }

    private Map<String, Boolean> receiversOf(AlertRecord alert) {
        return receivers.computeIfAbsent(alert.getId(), first -> outbox.receiversOf(alert, now));
    }

    @Override
    public long deadlineNanos(AlertRecord alert, String receiver) {
        return leader
                ? deadline(alert.getDecisionsList(), receiver).getStateNanos()
                : alert.getFiringAt().getStateNanos()
                        + PagingLimits.holdNanos(incidents.plan().causeWait());
    }

    @Override
    public Optional<Relation.Awaits> awaited(AlertRecord alert) {
        // An alert that others have waited for can be related to them only once it is open.
        boolean expected = waiting
                && !incidents.view().open().containsKey(alert.getId())
                && !alert.getRule().equals(CausePlan.RULE);
        return entry(alert.getId())
                .awaited()
                .or(() -> Optional.of(NEXT_EVALUATION).filter(next -> expected));
    }

    @Override
    public Optional<Victim> victim(AlertRecord alert) {
        return Optional.ofNullable(incidents.plan().victims().get(CausePlan.trouble(alert)));
    }

    @Override
    public boolean isCurrent(AlertRecord cause, AlertRecord alert) {
        return incidents.isCurrent(cause, alert);
    }

    @Override
    public boolean isRouted(AlertRecord alert, String receiver) {
        return receiversOf(alert).getOrDefault(receiver, false);
    }

    @Override
    public List<NotificationRecord> messages(AlertRecord alert, String receiver) {
        return outbox.messages(alert, receiver);
    }
}
