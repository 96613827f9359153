package io.gossamer.network.targets;

import com.google.protobuf.CodedOutputStream;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.TargetLimits;
import io.gossamer.control.raft.CommandLog;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.ApplyTargetsReply;
import io.gossamer.proto.TargetChanges;
import io.gossamer.proto.TargetRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The difference between a declared target list and the replicated one.
 *
 * @param many whether the resulting list exceeds the limits of a command without {@code many_targets}
 */
record TargetPlan(ApplyTargetsReply summary, List<TargetRecord> put, boolean many) {
    /** Leaves room for one more target of the largest size below the limit of a Raft command. */
    private static final int BATCH_BYTES = CommandLog.COMMAND_BYTES_MAX - 2 * TargetLimits.EXTENDED_BYTES_MAX;

    /** Throws {@link CallFailure} if a name is repeated or the resulting list would be too large. */
    static TargetPlan of(Map<String, TargetRecord> current, List<TargetRecord> wanted, boolean prune) {
        ApplyTargetsReply.Builder summary = ApplyTargetsReply.newBuilder();
        Map<String, TargetRecord> after = new TreeMap<>();
        List<TargetRecord> put = new ArrayList<>();
        for (TargetRecord target : wanted) {
            String name = target.getName();
            if (after.put(name, target) != null) {
                throw CallFailure.invalid("two targets are named '" + name + "'", "give each a unique name");
            }
            if (isIn(current, target)) {
                summary.addUnchanged(name);
                continue;
            }
            put.add(target);
            if (current.containsKey(name)) {
                summary.addUpdated(name);
            } else {
                summary.addCreated(name);
            }
        }
        if (prune) {
            current.keySet().stream().filter(name -> !after.containsKey(name)).forEach(summary::addRemoved);
        } else {
            current.forEach(after::putIfAbsent);
        }
        checkSize(after.values());
        return new TargetPlan(
                summary.build(),
                put,
                after.size() > ControlLimits.SHIPPED.targetsMax()
                        || bytes(after.values()) > TargetLimits.TOTAL_BYTES_MAX);
    }

    /** Commands in order, removals first to make room. Most lists fit in one, which is applied atomically. */
    List<TargetChanges> batches() {
        List<TargetChanges> batches = new ArrayList<>();
        TargetChanges.Builder batch = TargetChanges.newBuilder();
        int bytes = 0;
        for (int i = 0; i < summary.getRemovedCount() + put.size(); i++) {
            if (i < summary.getRemovedCount()) {
                bytes += CodedOutputStream.computeStringSize(1, summary.getRemoved(i));
                batch.addRemove(summary.getRemoved(i));
            } else {
                TargetRecord target = put.get(i - summary.getRemovedCount());
                bytes += CodedOutputStream.computeMessageSize(2, target);
                batch.addPut(target);
            }
            if (bytes > BATCH_BYTES) {
                batches.add(batch.build());
                batch.clear();
                bytes = 0;
            }
        }
        if (batch.getPutCount() + batch.getRemoveCount() > 0) {
            batches.add(batch.build());
        }
        return batches;
    }

    /** Whether the list has this definition, whoever added it and when. */
    static boolean isIn(Map<String, TargetRecord> targets, TargetRecord target) {
        TargetRecord known = targets.get(target.getName());
        return known != null
                && known.toBuilder().clearAt().setBy(target.getBy()).build().equals(target);
    }

    private static int bytes(Collection<TargetRecord> targets) {
        return targets.stream().mapToInt(TargetLimits::bytes).sum();
    }

    private static void checkSize(Collection<TargetRecord> targets) {
        int bytes = bytes(targets);
        if (targets.size() > TargetLimits.MANY_TARGETS_MAX || bytes > TargetLimits.MANY_TOTAL_BYTES_MAX) {
            throw new CallFailure(
                    CallFailure.Kind.BUSY,
                    "the list would have " + targets.size() + " targets in " + bytes + " bytes; the limits are "
                            + TargetLimits.MANY_TARGETS_MAX + " targets and " + TargetLimits.MANY_TOTAL_BYTES_MAX
                            + " bytes",
                    "remove some with `gossamer target rm`");
        }
    }
}
