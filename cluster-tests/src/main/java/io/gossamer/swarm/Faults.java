package io.gossamer.swarm;

import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** What is wrong in the swarm's imaginary network. Thread-safe. */
@NullMarked
final class Faults {
    /** Of all packets, so that the leader never sees a mesh without any loss. */
    static final double BACKGROUND_LOSS = 0.0001;

    private final Set<NodeId> down = ConcurrentHashMap.newKeySet();
    private final Map<LinkId, Double> losses = new ConcurrentHashMap<>();
    private final Map<String, Delay> delays = new ConcurrentHashMap<>();

    record Delay(long roundTripNanos, long sinceUnixMillis) {
        static final Delay NONE = new Delay(0, 0);
    }

    void takeDown(NodeId member) {
        down.add(member);
    }

    boolean isDown(NodeId member) {
        return down.contains(member);
    }

    void lose(LinkId link, double ratio) {
        losses.put(link, ratio);
        losses.put(link.reversed(), ratio);
    }

    double loss(LinkId link) {
        return losses.getOrDefault(link, BACKGROUND_LOSS);
    }

    void delay(String zone, String other, Delay delay) {
        delays.put(zone + " " + other, delay);
        delays.put(other + " " + zone, delay);
    }

    Delay delay(String zone, String other) {
        return delays.isEmpty() ? Delay.NONE : delays.getOrDefault(zone + " " + other, Delay.NONE);
    }
}
