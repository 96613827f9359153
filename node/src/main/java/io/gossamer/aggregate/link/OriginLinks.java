package io.gossamer.aggregate.link;

import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The evidence on one node's links at one moment, ordered by peer. Snapshots share it until the node reports again. Immutable. */
@NullMarked
final class OriginLinks {
    private final NodeId origin;
    private final List<LinkEvidence> detailed;
    private final HealthyLinks healthy;
    private final long healthyArrivedNanos;
    private final boolean healthyFresh;

    /** Per link, its index in {@link #detailed}, or the complement of its index in {@link #healthy}. */
    private final short[] order;

    /** @param detailed ordered by peer; a link in here hides the same one in {@code healthy} */
    OriginLinks(
            NodeId origin,
            List<LinkEvidence> detailed,
            HealthyLinks healthy,
            long healthyArrivedNanos,
            boolean healthyFresh) {
        this.origin = origin;
        this.detailed = detailed;
        this.healthy = healthy;
        this.healthyArrivedNanos = healthyArrivedNanos;
        this.healthyFresh = healthyFresh;
        short[] merged = new short[detailed.size() + healthy.size()];
        int size = 0;
        for (int d = 0, h = 0; d < detailed.size() || h < healthy.size(); ) {
            int sign = d == detailed.size()
                    ? 1
                    : h == healthy.size() ? -1 : detailed.get(d).link().to().compareTo(healthy.peer(h));
            merged[size++] = (short) (sign <= 0 ? d : ~h);
            d += sign <= 0 ? 1 : 0;
            h += sign >= 0 ? 1 : 0;
        }
        this.order = size == merged.length ? merged : java.util.Arrays.copyOf(merged, size);
    }

    NodeId origin() {
        return origin;
    }

    List<LinkEvidence> detailed() {
        return detailed;
    }

    int size() {
        return order.length;
    }

    NodeId peer(int index) {
        int at = order[index];
        return at >= 0 ? detailed.get(at).link().to() : healthy.peer(~at);
    }

    /** A healthy link whose node has fallen silent is unknown, like any other. */
    LinkEvidence get(int index) {
        int at = order[index];
        if (at >= 0) {
            return detailed.get(at);
        }
        return healthyFresh
                ? healthy.evidence(origin, ~at, healthyArrivedNanos)
                : LinkEvidence.none(new LinkId(origin, healthy.peer(~at)));
    }

    @Nullable
    LinkEvidence find(NodeId peer) {
        int low = 0;
        int high = order.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int sign = peer(middle).compareTo(peer);
            if (sign == 0) {
                return get(middle);
            }
            if (sign < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return null;
    }
}
