package io.gossamer.alerting.dispatch;

import io.gossamer.model.NodeId;
import io.gossamer.notify.NotifyDriver;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.EvidenceRecord;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import org.jspecify.annotations.NullUnmarked;

/** One queued notification: which alert, to whom, of what. */
@NullUnmarked
public record Duty(AlertRecord alert, NotificationRecord record) {
    /** The same on every node and for as long as it is queued. */
    String key() {
        return record.getReceiver() + "\n" + Notifications.key(alert, record);
    }

    /** For routed receivers: each piece of evidence names the node that reported it. */
    public AlertNotification notification(NotifyDriver.Sender sender) {
        AlertRecord.Builder named = alert.toBuilder();
        for (EvidenceRecord.Builder evidence : named.getEvidenceBuilderList()) {
            String reporter = evidence.getReporter().size() == NodeId.BYTES
                    ? sender.names().apply(NodeId.of(evidence.getReporter().toByteArray()))
                    : "";
            if (!reporter.isEmpty() && !evidence.getStatement().startsWith(reporter + " ")) {
                evidence.setStatement(reporter + ": " + evidence.getStatement());
            }
        }
        return Notifications.of(named.build(), record, sender.cluster(), sender.nodeName());
    }

    public NotificationOutcome outcome(NotificationState state, int attempts, String error) {
        return NotificationOutcome.newBuilder()
                .setAlertId(alert.getId())
                .setReceiver(record.getReceiver())
                .setTransition(record.getTransition())
                .setSequence(record.getSequence())
                .setState(state)
                .setAttempts(attempts)
                .setError(error)
                .build();
    }
}
