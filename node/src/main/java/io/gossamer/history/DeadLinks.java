package io.gossamer.history;

import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.ProbeCounts;
import io.gossamer.storage.archive.TieredHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Continues the history of links to dead members. Those are no longer probed, so a crash or partition would otherwise count as
 * downtime only for its first seconds. The rows are down and have no probes. Thread-safe.
 */
final class DeadLinks {
    private static final int WINDOW_MILLIS = TieredHistory.WINDOW_MILLIS;
    /** After a longer pause or clock step this node cannot vouch for the time between. */
    private static final long GAP_MILLIS_MAX = 60_000;

    private final long epoch;
    private final int fullMeshMax;
    /** Where the stored history of each peer's link ends. */
    private final Map<NodeId, Long> endMillis = new ConcurrentHashMap<>();
    /** Of the links whose stored history ends in an outage. */
    private final Map<NodeId, Long> downSinceMillis = new ConcurrentHashMap<>();

    DeadLinks(long epoch, int fullMeshMax) {
        this.epoch = epoch;
        this.fullMeshMax = fullMeshMax;
    }

    /**
     * Returns the rows to store for a measured window. A link that was down stays so until it is measured as something else, which covers
     * the last windows before a dead member returned. Never blocks.
     */
    List<LinkSummary> onMeasured(List<LinkSummary> window) {
        List<LinkSummary> rows = new ArrayList<>();
        for (LinkSummary row : window) {
            NodeId peer = row.link().to();
            long start = row.window().startUnixMillis();
            Long end = endMillis.put(peer, row.window().endUnixMillis());
            Long since = row.state() == LinkState.DOWN
                    ? downSinceMillis.put(peer, row.stateSinceUnixMillis())
                    : downSinceMillis.remove(peer);
            if (end == null || since == null || start - end > GAP_MILLIS_MAX) {
                rows.add(row);
                continue;
            }
            for (long gap = end; gap + WINDOW_MILLIS <= start; gap += WINDOW_MILLIS) {
                rows.add(down(row.link(), new LinkSummary.Window(gap, WINDOW_MILLIS), since));
            }
            rows.add(
                    row.state() == LinkState.UNKNOWN && !row.selfImpaired()
                            ? down(row.link(), row.window(), since)
                            : row);
        }
        return rows;
    }

    /** The rows that have become due. They lag by one window, which leaves time for a last measured one. One thread calls this. */
    List<LinkSummary> due(MembershipView view, long nowNanos, long nowMillis) {
        List<LinkSummary> rows = new ArrayList<>();
        long current = nowMillis / WINDOW_MILLIS * WINDOW_MILLIS;
        for (Member peer : view.members()) {
            if (peer.state() != MemberState.DEAD
                    || !(endMillis.containsKey(peer.id()) || view.members().size() <= fullMeshMax)) {
                continue;
            }
            long start = endMillis.getOrDefault(peer.id(), current);
            start = Math.abs(nowMillis - start) > GAP_MILLIS_MAX ? current : start;
            long deadSince = Math.max(0, nowMillis - (nowNanos - peer.stateSinceNanos()) / 1_000_000);
            for (; start + 2 * WINDOW_MILLIS <= nowMillis; start += WINDOW_MILLIS) {
                rows.add(down(
                        new LinkId(view.self(), peer.id()), new LinkSummary.Window(start, WINDOW_MILLIS), deadSince));
            }
            downSinceMillis.putIfAbsent(peer.id(), deadSince);
            endMillis.put(peer.id(), start);
        }
        endMillis.values().removeIf(end -> Math.abs(nowMillis - end) > GAP_MILLIS_MAX);
        downSinceMillis.keySet().retainAll(endMillis.keySet());
        return rows;
    }

    private LinkSummary down(LinkId link, LinkSummary.Window window, long sinceMillis) {
        return new LinkSummary(
                link,
                epoch,
                window,
                new ProbeCounts(0, 0, 0, OptionalInt.empty(), OptionalInt.empty(), 0, 0, 0),
                Optional.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                LinkState.DOWN,
                sinceMillis,
                false,
                false);
    }
}
