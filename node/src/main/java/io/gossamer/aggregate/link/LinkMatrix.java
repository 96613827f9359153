package io.gossamer.aggregate.link;

import io.gossamer.model.Arrivals;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Every link's recent summaries (T1) at one voter, by who measured. A link that is reported in full takes about 500 bytes, and one in a
 * table of {@link HealthyLinks} about 60.
 *
 * <p>A summary is named by (origin, epoch, window start): a second one of that name is counted as a duplicate and changes
 * nothing; one of an older boot of the origin is refused; a newer boot starts its row anew. Any thread may call.
 */
public final class LinkMatrix {
    /** More than the membership holds. */
    public static final int ORIGINS_MAX = 32_768;

    public static final int LINKS_PER_ORIGIN_MAX = LinkSummary.LINKS_MAX;

    /** Two windows and a half since the last one came: after that a cell is stale. */
    public static final long FRESH_NANOS = Duration.ofSeconds(25).toNanos();

    /** A link silent for so long is forgotten: it is no longer probed, or its node is gone. */
    public static final long FORGET_NANOS = Duration.ofHours(1).toNanos();

    private final Tally tally;
    private final TreeMap<NodeId, OriginRow> origins = new TreeMap<>();

    /** The same rows: each batch looks up the origins of dozens of arrivals. */
    private final Map<NodeId, OriginRow> index = new HashMap<>();

    /** What became of a batch. Refused ones are counted in the tally and are not to be sent again. */
    public record Accepted(int accepted, int duplicate, int refused) {}

    public LinkMatrix(Tally tally) {
        this.tally = tally;
    }

    /** {@code replay}: from the origin's spool; kept for the eye, no evidence. */
    public synchronized Accepted accept(
            NodeId origin, long epoch, List<LinkSummary> summaries, boolean replay, long nowNanos) {
        OriginRow row = rowFor(origin, epoch);
        int accepted = 0;
        int duplicate = 0;
        int refused = 0;
        for (LinkSummary summary : summaries) {
            if (row == null || !summary.link().from().equals(origin) || summary.epoch() != epoch) {
                refused++;
                tally.count("summaries_refused", row == null ? "epoch_or_room" : "origin_mismatch");
                continue;
            }
            switch (row.accept(summary, replay, nowNanos)) {
                case ACCEPTED -> accepted++;
                case DUPLICATE -> duplicate++;
                case NO_ROOM -> {
                    refused++;
                    tally.count("summaries_refused", "links_per_origin");
                }
            }
        }
        tally.add("summaries_accepted", replay ? "replay" : "live", accepted);
        tally.add("summaries_duplicate", "", duplicate);
        return new Accepted(accepted, duplicate, refused);
    }

    /** Replaces an origin's healthy links. Call it after {@link #accept} has taken the other links of the same window. */
    public synchronized void acceptHealthy(NodeId origin, long epoch, HealthyLinks healthy, long nowNanos) {
        OriginRow row = rowFor(origin, epoch);
        if (row != null) {
            row.accept(healthy, nowNanos);
            tally.add("summaries_accepted", "healthy", healthy.size());
        }
    }

    /** What the far end of links counted; of links that nobody measures, or not yet, it says nothing. */
    public synchronized void arrived(NodeId at, Arrivals arrivals) {
        for (Arrivals.OfPeer peer : arrivals.peers()) {
            OriginRow row = index.get(peer.from());
            if (row != null) {
                row.arrived(at, arrivals, peer.received());
            }
        }
    }

    /** The same window, with what the far end's count adds to it. */
    public synchronized LinkSummary completed(LinkSummary summary) {
        OriginRow row = index.get(summary.link().from());
        return row == null ? summary : row.completed(summary);
    }

    /** Null when the epoch is an older boot's, or there is no room for one more origin. */
    private OriginRow rowFor(NodeId origin, long epoch) {
        OriginRow row = index.get(origin);
        if (row != null && row.epoch() == epoch) {
            return row;
        }
        if (row == null && origins.size() >= ORIGINS_MAX) {
            tally.count("origins_refused");
            return null;
        }
        if (row != null && Long.compareUnsigned(epoch, row.epoch()) < 0) {
            return null;
        }
        OriginRow fresh = new OriginRow(origin, epoch);
        origins.put(origin, fresh);
        index.put(origin, fresh);
        return fresh;
    }

    public synchronized Cell cell(LinkId link, long nowNanos) {
        OriginRow row = index.get(link.from());
        return row == null ? new Cell.Unknown() : row.cell(link.to(), nowNanos);
    }

    /** Who measured the links that are known, ordered. */
    public synchronized List<NodeId> origins() {
        return List.copyOf(origins.keySet());
    }

    /** One origin's links with their cells, ordered; the consumer must be quick and must not call back. */
    public synchronized void forEachOf(NodeId origin, long nowNanos, BiConsumer<LinkId, Cell> consumer) {
        OriginRow row = index.get(origin);
        if (row != null) {
            row.forEach(nowNanos, consumer);
        }
    }

    /** What detectors judge, ordered by link. */
    public synchronized List<LinkEvidence> evidence(long nowNanos) {
        List<OriginLinks> rows = new ArrayList<>(origins.size());
        for (OriginRow row : origins.values()) {
            if (row.size() > 0) {
                rows.add(row.evidence(nowNanos));
            }
        }
        return new LinkSnapshot(rows);
    }

    /** To be called now and then: drops links that fell silent. */
    public synchronized void expire(long nowNanos) {
        origins.values().removeIf(row -> row.expire(nowNanos));
        index.keySet().retainAll(origins.keySet());
    }

    /** A node left or was forgotten: neither its measurements nor those of it are wanted any more. */
    public synchronized void forget(NodeId node) {
        origins.remove(node);
        index.remove(node);
        origins.values().forEach(row -> row.forget(node));
    }

    public synchronized int links() {
        int links = 0;
        for (OriginRow row : origins.values()) {
            links += row.size();
        }
        return links;
    }
}
