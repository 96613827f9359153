package io.gossamer.network.probe;

import io.gossamer.model.NodeId;
import io.gossamer.network.probe.reflector.SessionIds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Members that the plan leaves out, a few at a time and each for ten minutes, in random order and nobody twice before all had their turn.
 * So in time a node has measured the way to every other one: a firewall's rule about two hosts, or a bad path between them, shows in no
 * other link.
 *
 * <p>Whoever is not well stays until it is, or the alert about it would end for no reason; beyond {@value #KEPT_TIMES} times as many as are
 * measured at a time the first goes.
 */
final class Rotation {
    static final long EACH_NANOS = 600_000_000_000L;
    static final int KEPT_TIMES = 2;

    private final int count;
    private final RandomGenerator random;
    private final Map<NodeId, Long> sinceNanos = new LinkedHashMap<>();

    /** Each round has an order of its own. Who had its turn is told by this place in it: a set of them would hold a large mesh. */
    private long orderOfRound;

    private long reached = Long.MIN_VALUE;

    /** @param count how many at a time */
    Rotation(int count, RandomGenerator random) {
        this.count = count;
        this.random = random;
        this.orderOfRound = random.nextLong();
    }

    /** Whom to measure now. */
    Set<NodeId> next(long nowNanos, List<NodeId> leftOut, Predicate<NodeId> isWell) {
        Set<NodeId> there = new HashSet<>(leftOut);
        sinceNanos.keySet().retainAll(there);
        List<NodeId> past = sinceNanos.entrySet().stream()
                .filter(guest -> nowNanos - guest.getValue() >= EACH_NANOS)
                .map(Map.Entry::getKey)
                .toList();
        List<NodeId> kept =
                new ArrayList<>(past.stream().filter(isWell.negate()).toList());
        if (kept.size() > KEPT_TIMES * count) {
            kept.subList(0, kept.size() - KEPT_TIMES * count).clear();
        }
        for (NodeId guest : past) {
            if (!kept.contains(guest)) {
                sinceNanos.remove(guest);
            }
        }
        invite(nowNanos, leftOut, count + kept.size() - sinceNanos.size());
        return new HashSet<>(sinceNanos.keySet());
    }

    private void invite(long nowNanos, List<NodeId> leftOut, int wanted) {
        if (wanted <= 0) {
            return;
        }
        List<NodeId> candidates = candidates(leftOut);
        if (candidates.isEmpty()) {
            orderOfRound = random.nextLong();
            reached = Long.MIN_VALUE;
            candidates = candidates(leftOut);
        }
        for (NodeId guest : candidates.subList(0, Math.min(wanted, candidates.size()))) {
            sinceNanos.put(guest, nowNanos);
            reached = place(guest);
        }
    }

    /** Who is yet to come in this round, in its order. */
    private List<NodeId> candidates(List<NodeId> leftOut) {
        return leftOut.stream()
                .filter(node -> place(node) > reached && !sinceNanos.containsKey(node))
                .sorted(Comparator.comparingLong(this::place))
                .toList();
    }

    private long place(NodeId node) {
        return SessionIds.mix(node.high() ^ SessionIds.mix(node.low() ^ orderOfRound));
    }
}
