package io.gossamer.alerting.state;

import io.gossamer.alerting.route.Routing;
import io.gossamer.control.ControlView;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.StateMoment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Queues notifications for receivers that the leader lacks. The leader still decides what fires, and queues the resolutions. */
@NullMarked
public final class DeputyOutbox {

    private DeputyOutbox() {}

    /** Only alerts that the leader has notified its own receivers of, the log at least, are passed on. */
    public static List<AlertChange> changes(
            ControlView view, List<Receiver> webhooks, Duration repeatAfter, Routing routing, StateMoment now) {
        Outbox outbox = new Outbox(webhooks, repeatAfter, routing);
        outbox.prepare(view);
        List<AlertChange> changes = new ArrayList<>();
        for (AlertRecord alert : view.open().values()) {
            if (alert.getNotificationsCount() > 0
                    && alert.getInhibitedBy().isEmpty()
                    && alert.getSilencedBy().isEmpty()) {
                AlertRecord.Builder after = alert.toBuilder();
                outbox.oweFiring(after, now);
                AlertRecord cause = view.open().get(alert.getCauseId());
                for (int i = after.getNotificationsCount() - 1;
                        cause != null && i >= alert.getNotificationsCount();
                        i--) {
                    NotificationRecord added = after.getNotifications(i);
                    if (added.getSequence() == 1 && CauseLinks.covers(cause, after, added.getReceiver(), now)) {
                        after.removeNotifications(i);
                    }
                }
                if (after.getNotificationsCount() > alert.getNotificationsCount()) {
                    changes.add(AlertChange.newBuilder()
                            .setExpectedRevision(alert.getRevision())
                            .setAfter(after)
                            .build());
                }
            }
        }
        return changes;
    }
}
