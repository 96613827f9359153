package io.gossamer.detect;

import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;

/**
 * The nodes whose silence an alert speaks for, as its record keeps them: four bytes each, which are a part of a hash, so that half of a large
 * mesh fits.
 */
public final class LostNodes {
    private static final int KEPT_MAX = 1_000;

    private LostNodes() {}

    /** Did a node come to those that the record had? */
    public static boolean put(AlertRecord.Builder alert, Collection<NodeId> lost) {
        List<Integer> now = lost.stream().map(LostNodes::end).limit(KEPT_MAX).toList();
        if (alert.getLostList().equals(now)) {
            return false;
        }
        boolean grown = !new HashSet<>(alert.getLostList()).containsAll(now);
        alert.clearLost().addAllLost(now);
        return grown;
    }

    /** Stands for a target among the lost, so that an alert which lists targets is sent again when another one fails. */
    public static NodeId ofTarget(String name) {
        return new NodeId(0, name.hashCode());
    }

    /** Does the alert speak for this one? */
    public static boolean has(AlertRecord alert, NodeId node) {
        return alert.getLostList().contains(end(node));
    }

    private static int end(NodeId node) {
        return (int) node.low();
    }
}
