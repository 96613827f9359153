package io.gossamer.telemetry.keep;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.gossamer.storage.trace.TraceId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Which nodes own a trace's directory entry, and how notices reach them. Nodes that know the same members compute the same answers. Immutable. */
public final class Placement {
    private static final Hasher64 HASHER = Hashing.komihash5_0();
    private static final int POINTS_PER_NODE = 8;

    private final List<String> nodes;
    private final NavigableMap<Long, String> ring = new TreeMap<>();

    public Placement(Collection<String> nodeIds) {
        nodes = nodeIds.stream().sorted().toList();
        for (String node : nodes) {
            for (int point = 0; point < POINTS_PER_NODE; point++) {
                ring.put(HASHER.hashCharsToLong(node + "/" + point), node);
            }
        }
    }

    public List<String> nodes() {
        return nodes;
    }

    /** The two nodes that follow the trace on a consistent-hash ring. */
    public List<String> owners(TraceId trace) {
        List<String> owners = new ArrayList<>(2);
        long position = HASHER.hashLongLongToLong(trace.high(), trace.low());
        while (owners.size() < Math.min(2, nodes.size())) {
            Map.Entry<Long, String> next = Objects.requireNonNullElseGet(ring.higherEntry(position), ring::firstEntry);
            position = next.getKey();
            if (!owners.contains(next.getValue())) {
                owners.add(next.getValue());
            }
        }
        return owners;
    }

    /**
     * With the nodes in a square, a notice moves along its row and then its column, so a node talks to about 2√N others instead of all.
     * If the corner is to be avoided, the next node of that column stands in, so that failures do not add connections.
     */
    String nextHop(String from, String to, Set<String> avoided) {
        int width = (int) Math.ceil(Math.sqrt(nodes.size()));
        int source = Collections.binarySearch(nodes, from);
        int target = Collections.binarySearch(nodes, to);
        if (source < 0 || target < 0) {
            return to;
        }
        int column = target % width;
        if (source % width == column) {
            return to;
        }
        int rows = (nodes.size() - column + width - 1) / width;
        for (int step = 0; step < rows; step++) {
            String hop = nodes.get((source / width + step) % rows * width + column);
            if (!avoided.contains(hop)) {
                return hop;
            }
        }
        return to;
    }
}
