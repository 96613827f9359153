package io.gossamer.tracing.query;

import io.gossamer.storage.trace.SpanGroup;
import io.gossamer.telemetry.spans.ServiceCalls.Edge;
import io.gossamer.text.Escape;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Bounds the number of dependencies, per caller first, so that one service's callees do not displace another's. Not thread-safe. */
final class EdgeLimit {
    private static final int CALLEES_MAX = 1_000;
    private static final int EDGES_MAX = 10_000;

    private final Set<Edge> edges = new HashSet<>();
    private final Map<String, Integer> callees = new HashMap<>();

    /** Returns the edge, or the one under which it is counted. */
    Edge admit(Edge edge) {
        if (edges.contains(edge)) {
            return edge;
        }
        if (edges.size() >= EDGES_MAX || callees.merge(edge.caller(), 1, Integer::sum) > CALLEES_MAX) {
            return new Edge(
                    callees.containsKey(edge.caller()) ? edge.caller() : SpanGroup.OTHER, SpanGroup.OTHER, false);
        }
        edges.add(edge);
        return edge;
    }

    static String warning(String caller) {
        return Escape.truncate(caller, 100) + " has too many dependencies; some are counted as " + SpanGroup.OTHER
                + ".";
    }
}
