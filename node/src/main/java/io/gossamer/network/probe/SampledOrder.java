package io.gossamer.network.probe;

import io.gossamer.model.NodeId;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A node's preferred observers in a large zone, found without ranking the whole zone. Each is the best-ranked of a few neighbours at a
 * hashed point on the ring of ids, so a member that comes or goes changes only the choices near it. An observer may appear twice.
 */
@NullMarked
final class SampledOrder extends AbstractList<NodeId> {
    /** Far more than a node needs, even where many observers have no place left. */
    static final int SIZE = 256;

    /** Evens out the load, which would otherwise follow the gaps between ids. */
    private static final int NEIGHBOURS = 16;

    private final NodeId node;
    private final List<NodeId> ring;
    private final List<NodeId> drawn = new ArrayList<>();

    /** @param ring the zone's nodes, ordered */
    SampledOrder(NodeId node, List<NodeId> ring) {
        this.node = node;
        this.ring = ring;
    }

    @Override
    public NodeId get(int index) {
        while (drawn.size() <= index) {
            drawn.add(draw(drawn.size()));
        }
        return drawn.get(index);
    }

    private NodeId draw(int number) {
        long point = ProbePlan.rank(node, new NodeId(number, number));
        int found = Collections.binarySearch(ring, new NodeId(point, 0));
        int first = found >= 0 ? found : -found - 1;
        NodeId best = ring.get(first % ring.size());
        long bestRank = ProbePlan.rank(node, best);
        for (int step = 1; step < NEIGHBOURS; step++) {
            NodeId candidate = ring.get((first + step) % ring.size());
            long rank = ProbePlan.rank(node, candidate);
            if (rank < bestRank) {
                best = candidate;
                bestRank = rank;
            }
        }
        return best;
    }

    @Override
    public int size() {
        return SIZE;
    }
}
