package io.gossamer.history;

import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.network.links.WindowReporter;
import io.gossamer.storage.archive.HistoryArchive;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses which of other nodes' links a voter keeps: at most {@value #LINKS_MAX}, shared equally between the members. A link keeps
 * its place until it has been silent for an hour, so that its history has no holes. Thread-safe.
 */
final class ReplicaSelector {
    static final int LINKS_MAX = WindowReporter.REPLICATED_LINKS;
    private static final long IDLE_MILLIS = 3_600_000;

    /** When each kept link was last seen, by origin, in order of admission. */
    private final Map<NodeId, Map<NodeId, Long>> kept = new HashMap<>();

    private long sweptMillis;
    private int size;

    synchronized List<LinkSummary> select(NodeId origin, List<LinkSummary> window, int members, long nowMillis) {
        int share = Math.max(1, LINKS_MAX / Math.max(1, members - 1));
        if (Math.abs(nowMillis - sweptMillis) > 60_000) {
            sweep(share, nowMillis);
        }
        Map<NodeId, Long> links = kept.computeIfAbsent(origin, absent -> new LinkedHashMap<>());
        List<LinkSummary> candidates = new ArrayList<>(window);
        if (links.size() < share) {
            // Links with the oldest state first: they are permanent neighbours, not ones measured in turns.
            candidates.sort(Comparator.comparingLong(LinkSummary::stateSinceUnixMillis));
        }
        List<LinkSummary> selected = new ArrayList<>();
        for (LinkSummary summary : candidates) {
            boolean hasPlace = links.containsKey(summary.link().to()) || (links.size() < share && size < LINKS_MAX);
            if (hasPlace
                    && summary.link().from().equals(origin)
                    && Math.abs(summary.window().startUnixMillis() - nowMillis) < HistoryArchive.REPLICA_SKEW_MILLIS) {
                size += links.put(summary.link().to(), nowMillis) == null ? 1 : 0;
                selected.add(summary);
            }
        }
        return selected;
    }

    private void sweep(int share, long nowMillis) {
        for (Map<NodeId, Long> links : kept.values()) {
            links.values().removeIf(seen -> Math.abs(nowMillis - seen) > IDLE_MILLIS);
            links.keySet().stream().skip(share).toList().forEach(links::remove);
        }
        kept.values().removeIf(Map::isEmpty);
        size = kept.values().stream().mapToInt(Map::size).sum();
        sweptMillis = nowMillis;
    }
}
