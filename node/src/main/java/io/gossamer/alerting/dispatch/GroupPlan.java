package io.gossamer.alerting.dispatch;

import io.gossamer.alerting.route.Grouping;
import io.gossamer.alerting.route.Route;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.config.RuleNames;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationState;
import java.util.ArrayList;
import java.util.List;

/**
 * What is due in one group now. It follows from the outbox alone, so a new leader continues with the same timers and batches.
 *
 * @param due to be sent in one message
 * @param obsolete to be settled without a message
 */
record GroupPlan(String key, List<OutboxEntry> entries, List<OutboxEntry> due, List<OutboxEntry> obsolete) {

    /** {@code nowNanos} is on the clock of the entries' records. */
    static GroupPlan of(String key, List<OutboxEntry> entries, Route route, long nowNanos, long unixMillis) {
        boolean muteTime = route.isMuted(unixMillis);
        List<OutboxEntry> waiting = new ArrayList<>();
        List<OutboxEntry> obsolete = new ArrayList<>();
        for (OutboxEntry entry : entries) {
            if (!OutboxEntry.isQueued(entry.next())) {
                continue;
            }
            if (isObsolete(entry, muteTime)) {
                obsolete.add(entry);
            } else if (!muteTime && (entry.hasEnded() || !entry.isMuted())) {
                waiting.add(entry);
            }
        }
        List<OutboxEntry> claimed =
                waiting.stream().filter(OutboxEntry::isClaimed).toList();
        // A message that has failed may fail for ever because of what it says, so newer alerts get a message of their
        // own.
        List<OutboxEntry> untried =
                claimed.stream().filter(entry -> !entry.hasFailed()).toList();
        waiting.removeIf(OutboxEntry::isClaimed);
        if (!untried.isEmpty() || waiting.isEmpty()) {
            return new GroupPlan(key, entries, untried.isEmpty() ? claimed : untried, obsolete);
        }
        long oldest = waiting.stream()
                .mapToLong(entry -> entry.next().getQueuedAt().getStateNanos())
                .min()
                .orElseThrow();
        boolean isNew = entries.stream().noneMatch(OutboxEntry::isActive);
        long dueNanos = isNew
                ? oldest + route.grouping().groupWait().toNanos()
                : nextInterval(entries, oldest, route.grouping().groupInterval().toNanos());
        if (nowNanos < dueNanos && nowNanos < promptNanos(waiting, route.grouping())) {
            return new GroupPlan(key, entries, claimed, obsolete);
        }
        if (isNew
                && waiting.stream()
                        .allMatch(entry -> entry.hasEnded()
                                && OutboxEntry.isQueued(entry.firing())
                                && entry.alert().getResolvedAt().getStateNanos() < dueNanos
                                && !entry.alert().getLocal())) {
            obsolete.addAll(waiting);
            waiting.clear();
        }
        return new GroupPlan(key, entries, waiting, obsolete);
    }

    /** When the first page of an outage is due, or its first critical one. Neither waits for the interval because another has just been sent. */
    private static long promptNanos(List<OutboxEntry> waiting, Grouping grouping) {
        return waiting.stream()
                .filter(entry -> grouping.prompt()
                        && !entry.hasEnded()
                        && (entry.next().getSequence() == 1 || entry.hasRisen())
                        && isOutage(entry.alert()))
                .mapToLong(entry -> entry.next().getQueuedAt().getStateNanos()
                        + grouping.groupWait().toNanos())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private static boolean isOutage(AlertRecord alert) {
        return alert.getRule().equals(CausePlan.RULE)
                || (RuleNames.OF_HOSTS.contains(alert.getRule())
                        && alert.getSeverity().equals("critical"));
    }

    private static boolean isObsolete(OutboxEntry entry, boolean muteTime) {
        if (!OutboxEntry.isQueued(entry.firing())) {
            // A failed message may have reached some recipients, so its resolution is still sent.
            return !entry.reported() && entry.firing().getState() == NotificationState.NOTIFICATION_SUPPRESSED;
        }
        // Without a resolution to send, the only message would be a firing that is no longer true.
        return entry.hasEnded()
                && (entry.reported()
                        || entry.resolved() == null
                        || (!entry.isClaimed() && (muteTime || entry.isMuted())));
    }

    /** The first multiple of the interval after the group's last message that is not before {@code queuedNanos}. */
    private static long nextInterval(List<OutboxEntry> entries, long queuedNanos, long intervalNanos) {
        long lastSent =
                entries.stream().mapToLong(OutboxEntry::lastSentNanos).max().orElseThrow();
        if (intervalNanos == 0 || lastSent == Long.MIN_VALUE) {
            return queuedNanos;
        }
        return lastSent + intervalNanos * Math.max(1, (queuedNanos - lastSent + intervalNanos - 1) / intervalNanos);
    }

    GroupPlan limitedTo(int alertsMax) {
        return due.size() <= alertsMax ? this : new GroupPlan(key, entries, due.subList(0, alertsMax), obsolete);
    }

    boolean isLocal() {
        return entries.get(0).alert().getLocal();
    }

    boolean isCritical() {
        return due.stream()
                .anyMatch(entry ->
                        !entry.hasEnded() && entry.alert().getSeverity().equals("critical"));
    }
}
