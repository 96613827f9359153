package io.gossamer.alerting.dispatch;

import io.gossamer.alerting.route.ReceiverNames;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.text.Severities;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one alert for one receiver.
 *
 * @param firing the newest firing record
 * @param reported whether the receiver has been sent this alert
 * @param lastSentNanos when; {@link Long#MIN_VALUE} if never
 */
record OutboxEntry(
        AlertRecord alert,
        NotificationRecord firing,
        @Nullable NotificationRecord resolved,
        boolean reported,
        long lastSentNanos) {

    static List<OutboxEntry> all(Stream<AlertRecord> alerts, String receiver, ReceiverNames names) {
        return alerts.flatMap(alert -> of(alert, names.recordedAs(alert, receiver)).stream())
                .toList();
    }

    static Optional<OutboxEntry> of(AlertRecord alert, String receiver) {
        NotificationRecord firing = null;
        NotificationRecord resolved = null;
        boolean reported = false;
        long lastSent = Long.MIN_VALUE;
        for (NotificationRecord record : alert.getNotificationsList()) {
            if (!record.getReceiver().equals(receiver)) {
                continue;
            }
            if (record.getTransition().equals("firing")) {
                firing = record;
            } else {
                resolved = record;
            }
            boolean sent = record.getState() == NotificationState.NOTIFICATION_SENT;
            // The thread survives when the sent record itself has been trimmed.
            reported |= sent || !record.getThread().isEmpty();
            lastSent = sent ? Math.max(lastSent, record.getDoneAt().getStateNanos()) : lastSent;
        }
        return firing == null
                ? Optional.empty()
                : Optional.of(new OutboxEntry(alert, firing, resolved, reported, lastSent));
    }

    static boolean isQueued(@Nullable NotificationRecord record) {
        return record != null && record.getState() == NotificationState.NOTIFICATION_QUEUED;
    }

    /** The record to settle next: a resolution waits for its firing. */
    NotificationRecord next() {
        return isQueued(firing) || resolved == null ? firing : resolved;
    }

    /** Whether its newest message is the receiver's first critical one. */
    boolean hasRisen() {
        return alert.getNotificationsList().stream()
                .filter(record -> record.getReceiver().equals(firing.getReceiver())
                        && record.getSeverity().equals(Severities.CRITICAL))
                .findFirst()
                .filter(firing::equals)
                .isPresent();
    }

    /** The alert ended before the receiver heard of it. */
    boolean isOvertaken() {
        return hasEnded() && !reported && isQueued(firing);
    }

    /** A claimed record may already have been sent. */
    boolean isClaimed() {
        return next().getAttempts() > 0;
    }

    /** An attempt to send the next record has failed. */
    boolean hasFailed() {
        return !next().getError().isEmpty();
    }

    /** Whether the receiver should show the alert as firing. A message that was refused may have got through in part. */
    boolean isStated() {
        return isActive() || (firing.getState() == NotificationState.NOTIFICATION_FAILED && !hasEnded() && !isMuted());
    }

    /** Whether the resolution has been sent or given up. */
    boolean isResolutionAttempted() {
        return reported
                && resolved != null
                && !isQueued(next())
                && resolved.getState() != NotificationState.NOTIFICATION_SUPPRESSED;
    }

    boolean hasEnded() {
        return alert.getPhase() == AlertPhase.PHASE_RESOLVED;
    }

    boolean isMuted() {
        return !alert.getSilencedBy().isEmpty() || !alert.getInhibitedBy().isEmpty();
    }

    /** Whether the receiver currently believes that the alert fires. */
    boolean isActive() {
        return reported && (!hasEnded() || isQueued(resolved));
    }

    /** Each side of a partition reports its own alerts, so these never share a group. */
    String groupKey() {
        return alert.getLocal() || firing.getGroup().isEmpty() ? alert.getId() : firing.getGroup();
    }

    Duty duty() {
        return new Duty(alert, next());
    }
}
