package io.gossamer.alerting.state;

import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.AlertRecordOrBuilder;
import io.gossamer.proto.LateFailure;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.StateMoment;
import io.gossamer.text.Escape;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Records in an incident's alert what has begun to fail since it was sent, and tells when that calls for an update. */
@NullMarked
public final class LateFailureUpdates {
    /** Leaves room in the alert's record. Further failures are sent as alerts of their own. */
    private static final int FAILURES_MAX = 48;

    private static final int TEXT_LENGTH_MAX = 120;

    private LateFailureUpdates() {}

    static boolean canAnnounce(AlertRecordOrBuilder lead) {
        return !lead.hasResolvedAt()
                && !lead.hasClearSince()
                && lead.getSilencedBy().isEmpty()
                && lead.getInhibitedBy().isEmpty()
                && lead.getLateFailuresCount() < FAILURES_MAX;
    }

    static void add(AlertRecord.Builder lead, List<LateFailure> failures, StateMoment now) {
        for (LateFailure failure : failures) {
            if (canAnnounce(lead) && !contains(lead.getLateFailuresList(), failure.getAlertId())) {
                lead.addLateFailures(failure.toBuilder()
                        .setText(Escape.truncate(failure.getText(), TEXT_LENGTH_MAX))
                        .setAddedStateNanos(now.getStateNanos()));
            }
        }
    }

    static boolean contains(List<LateFailure> failures, String alertId) {
        return failures.stream().anyMatch(failure -> failure.getAlertId().equals(alertId));
    }

    /** Whether a failure came too late for the last message. Unlike other updates, this one does not wait longer after many messages. */
    static boolean isDue(AlertRecordOrBuilder lead, NotificationRecord last, StateMoment now) {
        return last.getState() != NotificationState.NOTIFICATION_QUEUED
                && now.getStateNanos() - last.getQueuedAt().getStateNanos() >= Outbox.GROWTH_NANOS
                && !since(lead, last.getQueuedAt().getStateNanos()).isEmpty();
    }

    /** The failures that the receiver of this message has not been sent yet. */
    public static List<String> news(AlertRecord lead, NotificationRecord message) {
        return message.getSequence() == 1
                ? List.of()
                : since(
                        lead,
                        lead.getNotificationsList().stream()
                                .filter(each -> each.getReceiver().equals(message.getReceiver())
                                        && each.getSequence() < message.getSequence()
                                        && each.getState() == NotificationState.NOTIFICATION_SENT)
                                .mapToLong(each -> each.getQueuedAt().getStateNanos())
                                .max()
                                .orElse(0));
    }

    private static List<String> since(AlertRecordOrBuilder lead, long stateNanos) {
        return lead.getLateFailuresList().stream()
                .filter(failure -> failure.getAddedStateNanos() > stateNanos)
                .map(LateFailure::getText)
                .toList();
    }
}
