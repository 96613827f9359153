package io.gossamer.aggregate;

import io.gossamer.model.LinkState;
import io.gossamer.model.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * One origin's own row of bands (T0) as gossip carried it: the state of each link that it measures, and whom it hears.
 *
 * @param ageNanos since this version came, by the receiver's monotonic clock
 * @param outbound state of origin → peer at the origin
 * @param heard is anything of the peer's own probing reaching the origin? A peer that is absent is not expected to probe it.
 * @param deaf peers that it hears and that do not answer it
 * @param down the peers whose state in {@code outbound} is DOWN
 */
public record BandRow(
        NodeId origin,
        long ageNanos,
        SortedMap<NodeId, LinkState> outbound,
        SortedMap<NodeId, Boolean> heard,
        SortedSet<NodeId> deaf,
        List<NodeId> down) {
    public BandRow {
        down = List.copyOf(down);
        outbound = Collections.unmodifiableSortedMap(outbound);
        heard = Collections.unmodifiableSortedMap(heard);
        deaf = Collections.unmodifiableSortedSet(deaf);
    }

    public BandRow(
            NodeId origin, long ageNanos, SortedMap<NodeId, LinkState> outbound, SortedMap<NodeId, Boolean> heard) {
        this(origin, ageNanos, outbound, heard, Collections.emptySortedSet());
    }

    public BandRow(
            NodeId origin,
            long ageNanos,
            SortedMap<NodeId, LinkState> outbound,
            SortedMap<NodeId, Boolean> heard,
            SortedSet<NodeId> deaf) {
        this(origin, ageNanos, outbound, heard, deaf, downOf(outbound));
    }

    static List<NodeId> downOf(SortedMap<NodeId, LinkState> outbound) {
        return List.copyOf(outbound.keySet().stream()
                .filter(peer -> outbound.get(peer) == LinkState.DOWN)
                .toList());
    }
}
