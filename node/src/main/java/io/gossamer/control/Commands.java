package io.gossamer.control;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.gossamer.control.raft.CommandLog;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AcknowledgeAlert;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertChanges;
import io.gossamer.proto.Command;
import io.gossamer.proto.DepartureRecord;
import io.gossamer.proto.DrainRecord;
import io.gossamer.proto.ExpireSilenceAction;
import io.gossamer.proto.LogDeletionRecord;
import io.gossamer.proto.NoteRecord;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.NotificationOutcomes;
import io.gossamer.proto.RemoveTargetAction;
import io.gossamer.proto.RuleRecord;
import io.gossamer.proto.RuleSet;
import io.gossamer.proto.SilenceRecord;
import io.gossamer.proto.StateStamp;
import io.gossamer.proto.TargetChanges;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.Tick;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the commands of {@link ControlState}: one method a kind. Every one may be proposed again when the answer was lost.
 * Propose {@code command.toByteArray()}.
 */
public final class Commands {
    /** Half of what a command may be: the frames around its messages are small beside the other half. */
    private static final int PART_BYTES_MAX = CommandLog.COMMAND_BYTES_MAX / 2;

    private Commands() {}

    public static Command tick(StateStamp stamp) {
        return stamped(stamp).setTick(Tick.getDefaultInstance()).build();
    }

    public static Command alerts(StateStamp stamp, List<AlertChange> changes) {
        return stamped(stamp)
                .setAlerts(AlertChanges.newBuilder().addAllChanges(changes).setExtendedLimits(true))
                .build();
    }

    /** As many commands as it takes: the log refuses one that is too large, again and again. */
    public static List<Command> alertsInParts(StateStamp stamp, List<AlertChange> changes) {
        return parts(changes).stream().map(part -> alerts(stamp, part)).toList();
    }

    private static <M extends MessageLite> List<List<M>> parts(List<M> messages) {
        List<List<M>> parts = new ArrayList<>();
        long bytes = 0;
        for (M message : messages) {
            if (parts.isEmpty() || bytes + message.getSerializedSize() > PART_BYTES_MAX) {
                parts.add(new ArrayList<>());
                bytes = 0;
            }
            parts.get(parts.size() - 1).add(message);
            bytes += message.getSerializedSize();
        }
        return parts;
    }

    public static Command acknowledge(StateStamp stamp, String alertId, String by, String comment) {
        return stamped(stamp)
                .setAcknowledge(AcknowledgeAlert.newBuilder()
                        .setAlertId(alertId)
                        .setBy(by)
                        .setComment(comment))
                .build();
    }

    /** The note's id must be new, so that asking twice adds one note. */
    public static Command addNote(StateStamp stamp, NoteRecord note) {
        return stamped(stamp).setAddNote(note).build();
    }

    public static Command deleteLogs(StateStamp stamp, LogDeletionRecord deletion) {
        return stamped(stamp).setDeleteLogs(deletion).build();
    }

    /** Its id must be new: made by the caller, so that asking twice adds one silence. */
    public static Command addSilence(StateStamp stamp, SilenceRecord silence) {
        return stamped(stamp).setAddSilence(silence).build();
    }

    public static Command expireSilence(StateStamp stamp, String id) {
        return stamped(stamp)
                .setExpireSilence(ExpireSilenceAction.newBuilder().setId(id))
                .build();
    }

    /** {@code forNanos} 0 ends a drain. */
    public static Command drain(StateStamp stamp, NodeId node, long forNanos, String by) {
        return stamped(stamp)
                .setDrain(DrainRecord.newBuilder()
                        .setNode(ByteString.copyFrom(node.bytes()))
                        .setForNanos(forNanos)
                        .setBy(by))
                .build();
    }

    /** An operator says that a node will not come back. */
    public static Command forget(StateStamp stamp, NodeId node, long incarnation, String by) {
        return departure(stamp, node, incarnation, "forgotten", by);
    }

    /** A node said for itself that it leaves. */
    public static Command left(StateStamp stamp, NodeId node, long incarnation) {
        return departure(stamp, node, incarnation, "left", "");
    }

    private static Command departure(StateStamp stamp, NodeId node, long incarnation, String reason, String by) {
        return stamped(stamp)
                .setDeparture(DepartureRecord.newBuilder()
                        .setNode(ByteString.copyFrom(node.bytes()))
                        .setIncarnation(incarnation)
                        .setReason(reason)
                        .setBy(by))
                .build();
    }

    /** One of a name that is taken changes nothing. */
    public static Command addTarget(StateStamp stamp, TargetRecord target) {
        return stamped(stamp).setAddTarget(target).build();
    }

    public static Command changeTargets(StateStamp stamp, TargetChanges changes) {
        return stamped(stamp).setChangeTargets(changes).build();
    }

    public static Command removeTarget(StateStamp stamp, String name, String by) {
        return stamped(stamp)
                .setRemoveTarget(RemoveTargetAction.newBuilder().setName(name).setBy(by))
                .build();
    }

    /** What the leader evaluates, and the names of those to whom it sends. */
    public static Command rules(StateStamp stamp, List<RuleRecord> rules, List<String> receivers) {
        return stamped(stamp)
                .setRules(RuleSet.newBuilder().addAllRules(rules).addAllReceivers(receivers))
                .build();
    }

    public static Command notified(StateStamp stamp, List<NotificationOutcome> outcomes) {
        return stamped(stamp)
                .setNotified(NotificationOutcomes.newBuilder().addAllOutcomes(outcomes))
                .build();
    }

    /** As many commands as it takes. */
    public static List<Command> notifiedInParts(StateStamp stamp, List<NotificationOutcome> outcomes) {
        return parts(outcomes).stream().map(part -> notified(stamp, part)).toList();
    }

    private static Command.Builder stamped(StateStamp stamp) {
        return Command.newBuilder().setVersion(ControlState.VERSION).setStamp(stamp);
    }
}
