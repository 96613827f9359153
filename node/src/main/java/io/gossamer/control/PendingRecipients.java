package io.gossamer.control;

import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.NotificationRecord;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The recipients that a settled notification has not reached yet. */
@NullMarked
public final class PendingRecipients {

    /** A notification is retried for this long. */
    public static final long GIVE_UP_NANOS = Duration.ofHours(6).toNanos();

    private PendingRecipients() {}

    public static boolean anyIn(AlertRecord alert) {
        return alert.getNotificationsList().stream().anyMatch(record -> record.getPendingCount() > 0);
    }

    /** The error described the pending recipients, so it goes with the last of them unless that one was given up. */
    public static NotificationRecord without(NotificationRecord record, NotificationOutcome outcome) {
        List<Integer> rest = record.getPendingList().stream()
                .filter(id -> id != outcome.getNoLongerPending())
                .toList();
        NotificationRecord.Builder after = record.toBuilder().clearPending().addAllPending(rest);
        if (rest.size() < record.getPendingCount()
                && (rest.isEmpty() || !outcome.getError().isEmpty())) {
            after.setError(ControlLimits.shortened(outcome.getError()));
        }
        return after.build();
    }
}
