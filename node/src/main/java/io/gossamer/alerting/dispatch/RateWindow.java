package io.gossamer.alerting.dispatch;

import io.gossamer.notify.RateLimit;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Counts a receiver's recent messages from the times in its outbox records, so that a failover does not reset the limit. */
final class RateWindow {
    private final NavigableSet<Long> replicated = new TreeSet<>();
    private final NavigableSet<Long> local = new TreeSet<>();

    /** How many messages may be sent now. Records of one message share their time. */
    int remaining(RateLimit limit, List<OutboxEntry> entries, long stateNanos, long localNanos) {
        for (OutboxEntry entry : entries) {
            for (NotificationRecord record : entry.alert().getNotificationsList()) {
                if (record.getState() == NotificationState.NOTIFICATION_SENT
                        && record.getReceiver().equals(entry.firing().getReceiver())) {
                    (entry.alert().getLocal() ? local : replicated)
                            .add(record.getDoneAt().getStateNanos());
                }
            }
        }
        long period = limit.per().toNanos();
        // State time starts again when a node joins another Raft group.
        replicated.removeIf(sent -> sent <= stateNanos - period || sent > stateNanos + period);
        local.headSet(localNanos - period, true).clear();
        return limit.messages() - replicated.size() - local.size();
    }
}
