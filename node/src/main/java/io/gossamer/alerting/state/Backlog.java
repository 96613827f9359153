package io.gossamer.alerting.state;

import io.gossamer.control.ControlView;
import io.gossamer.proto.AlertRecordOrBuilder;
import io.gossamer.proto.NotificationState;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps room in the outbox for critical alerts, because a full outbox drops its oldest message whatever that is. Lesser alerts wait
 * while their receiver has used up its share. One thread.
 */
@NullMarked
final class Backlog {
    private final Map<String, Integer> queued = new HashMap<>();
    private int share = Integer.MAX_VALUE;

    /** Called once before the alerts of an evaluation. The shares add up to a third, and their resolutions may take another. */
    void prepare(ControlView view, int outboxMax, int receivers) {
        share = Math.max(1, outboxMax / 3 / Math.max(1, receivers));
        queued.clear();
        Stream.concat(view.open().values().stream(), view.resolved().stream())
                .flatMap(alert -> alert.getNotificationsList().stream())
                .filter(record -> record.getState() == NotificationState.NOTIFICATION_QUEUED)
                .forEach(record -> add(record.getReceiver()));
    }

    boolean admits(AlertRecordOrBuilder alert, String receiver) {
        return alert.getSeverity().equals("critical") || queued.getOrDefault(receiver, 0) < share;
    }

    void add(String receiver) {
        queued.merge(receiver, 1, Integer::sum);
    }
}
