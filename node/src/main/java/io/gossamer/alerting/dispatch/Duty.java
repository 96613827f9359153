package io.gossamer.alerting.dispatch;

import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.control.PendingRecipients;
import io.gossamer.detect.locate.Cause;
import io.gossamer.model.NodeId;
import io.gossamer.notify.NotifyDriver;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.EvidenceRecord;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import java.util.List;
import org.jspecify.annotations.NullUnmarked;

/** One queued notification: which alert, to whom, of what. */
@NullUnmarked
public record Duty(AlertRecord alert, NotificationRecord record) {
    boolean isTooOld(Dispatcher.Moment now) {
        return now.nanosFor(alert) - record.getQueuedAt().getStateNanos() > PendingRecipients.GIVE_UP_NANOS;
    }

    /** For routed receivers: each piece of evidence names the node that reported it. The leader that explains an incident, judges a workload or ranks suspects is no witness. */
    public AlertNotification notification(NotifyDriver.Sender sender) {
        AlertRecord.Builder named = alert.toBuilder();
        for (EvidenceRecord.Builder evidence : named.getEvidenceBuilderList()) {
            String reporter = evidence.getReporter().size() == NodeId.BYTES
                            && !alert.getRule().equals(CausePlan.RULE)
                            && !alert.containsLabels("workload_kind")
                            && !evidence.getStatement().startsWith(Cause.RANK_PREFIX)
                    ? nameOf(sender, NodeId.of(evidence.getReporter().toByteArray()))
                    : "";
            if (!reporter.isEmpty()
                    && !List.of(evidence.getStatement().split("[ ,]")).contains(reporter)) {
                evidence.setStatement(reporter + ": " + evidence.getStatement());
            }
        }
        return Notifications.of(named.build(), record, sender.cluster(), sender.nodeName());
    }

    /** Empty for a node that was replaced or forgotten, of which only the id is left. */
    private static String nameOf(NotifyDriver.Sender sender, NodeId node) {
        String name = sender.names().apply(node);
        return name.equals(node.shortText()) ? "" : name;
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
