package io.gossamer.alerting.state;

import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.StateMoment;

/** An alert whose moments were read from a clock that ended with its process or its host: all of them are now. The wall times stay. */
final class Redated {
    private Redated() {}

    static AlertRecord to(long nowNanos, AlertRecord alert) {
        AlertRecord.Builder dated = alert.toBuilder()
                .setPendingAt(at(nowNanos, alert.getPendingAt()))
                .setFiringAt(at(nowNanos, alert.getFiringAt()))
                .setDescribedAt(at(nowNanos, alert.getDescribedAt()))
                .clearClearSince()
                .clearUnjudgedSince();
        if (alert.hasResolvedAt()) {
            dated.setResolvedAt(at(nowNanos, alert.getResolvedAt()));
        }
        for (int i = 0; i < dated.getNotificationsCount(); i++) {
            NotificationRecord record = dated.getNotifications(i);
            dated.setNotifications(
                    i,
                    record.toBuilder()
                            .setQueuedAt(at(nowNanos, record.getQueuedAt()))
                            .setDoneAt(at(nowNanos, record.getDoneAt())));
        }
        return dated.build();
    }

    private static StateMoment at(long nowNanos, StateMoment moment) {
        return moment.toBuilder().setStateNanos(nowNanos).build();
    }
}
