package io.gossamer.aggregate.link;

import io.gossamer.model.Arrivals;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What one boot of one node has reported: a track per link that came in full, and the newest table of its healthy links. */
@NullMarked
final class OriginRow {
    /** A table further behind than batches overtake each other comes from a clock that was set back. */
    private static final int OVERTAKEN_WINDOWS_MAX = 2;

    private final NodeId origin;
    private final long epoch;
    private final TreeMap<NodeId, LinkTrack> tracks = new TreeMap<>();
    private HealthyLinks healthy = HealthyLinks.NONE;
    private long healthyArrivedNanos;
    private @Nullable OriginLinks evidence;
    private long evidenceNanos;
    private long evidenceValidNanos;

    enum Outcome {
        ACCEPTED,
        DUPLICATE,
        NO_ROOM
    }

    OriginRow(NodeId origin, long epoch) {
        this.origin = origin;
        this.epoch = epoch;
    }

    long epoch() {
        return epoch;
    }

    Outcome accept(LinkSummary summary, boolean replay, long nowNanos) {
        NodeId peer = summary.link().to();
        LinkTrack track = tracks.get(peer);
        if (track == null) {
            int index = healthy.indexOf(peer);
            if (index >= 0 && (replay || isOvertaken(summary.window()))) {
                return Outcome.DUPLICATE;
            }
            if (tracks.size() >= LinkMatrix.LINKS_PER_ORIGIN_MAX) {
                // a node that measures as many as it may has stopped measuring others
                tracks.values().removeIf(old -> old.ageNanos(nowNanos) > LinkMatrix.FRESH_NANOS);
            }
            if (tracks.size() >= LinkMatrix.LINKS_PER_ORIGIN_MAX) {
                return Outcome.NO_ROOM;
            }
            track = new LinkTrack(summary.link());
            tracks.put(peer, track);
            // The healthy windows count towards the loss ratio, as if they had come in full.
            boolean follows =
                    summary.window().startUnixMillis() > healthy.window().startUnixMillis();
            for (int age = index >= 0 && follows ? healthy.windows(index) - 1 : -1; age >= 0; age--) {
                track.accept(healthy.summary(origin, epoch, index, age), false, healthyArrivedNanos);
            }
        }
        evidence = null;
        return track.accept(summary, replay, nowNanos) ? Outcome.ACCEPTED : Outcome.DUPLICATE;
    }

    void accept(HealthyLinks newer, long nowNanos) {
        if (!isOvertaken(newer.window())) {
            tracks.entrySet()
                    .removeIf(link -> newer.indexOf(link.getKey()) >= 0
                            && !link.getValue().isAheadOf(newer.window(), OVERTAKEN_WINDOWS_MAX));
            healthy = newer;
            healthyArrivedNanos = nowNanos;
            evidence = null;
        }
    }

    private boolean isOvertaken(LinkSummary.Window window) {
        long behind = healthy.window().startUnixMillis() - window.startUnixMillis();
        return healthy.window().lengthMillis() > 0
                && behind >= 0
                && behind <= (long) OVERTAKEN_WINDOWS_MAX * window.lengthMillis();
    }

    void arrived(NodeId peer, Arrivals arrivals, int received) {
        LinkTrack track = tracks.get(peer);
        if (track != null) {
            track.arrived(arrivals, received);
            evidence = null;
        }
    }

    LinkSummary completed(LinkSummary summary) {
        LinkTrack track = tracks.get(summary.link().to());
        return track == null ? summary : track.completed(summary);
    }

    Cell cell(NodeId peer, long nowNanos) {
        LinkTrack track = tracks.get(peer);
        if (track != null) {
            return track.cell(epoch, nowNanos, LinkMatrix.FRESH_NANOS);
        }
        int index = healthy.indexOf(peer);
        if (index < 0) {
            return new Cell.Unknown();
        }
        long[] packed = new long[PackedSummary.LONGS];
        PackedSummary.write(healthy.summary(origin, epoch, index, 0), packed, 0);
        NewestWindow latest = new NewestWindow(new LinkId(origin, peer), epoch, packed);
        long age = Math.max(0, nowNanos - healthyArrivedNanos);
        return age <= LinkMatrix.FRESH_NANOS ? new Cell.Fresh(latest, age) : new Cell.Stale(latest, age);
    }

    void forEach(long nowNanos, BiConsumer<LinkId, Cell> consumer) {
        OriginLinks links = evidence(nowNanos);
        for (int i = 0; i < links.size(); i++) {
            NodeId peer = links.peer(i);
            consumer.accept(new LinkId(origin, peer), cell(peer, nowNanos));
        }
    }

    /** The same object as before, until something arrives or goes stale. */
    OriginLinks evidence(long nowNanos) {
        long age = nowNanos - evidenceNanos;
        if (evidence == null || age < 0 || age > evidenceValidNanos) {
            evidenceNanos = nowNanos;
            evidenceValidNanos = freshFor(nowNanos - healthyArrivedNanos);
            List<LinkEvidence> detailed = new ArrayList<>(tracks.size());
            for (LinkTrack track : tracks.values()) {
                detailed.add(track.evidence(nowNanos, LinkMatrix.FRESH_NANOS));
                evidenceValidNanos = Math.min(evidenceValidNanos, freshFor(track.ageNanos(nowNanos)));
            }
            boolean fresh = nowNanos - healthyArrivedNanos <= LinkMatrix.FRESH_NANOS;
            evidence = new OriginLinks(origin, detailed, healthy, healthyArrivedNanos, fresh);
        }
        return evidence;
    }

    private static long freshFor(long ageNanos) {
        return ageNanos > LinkMatrix.FRESH_NANOS ? Long.MAX_VALUE : LinkMatrix.FRESH_NANOS - Math.max(0, ageNanos);
    }

    /** Drops the links that fell silent, and returns whether none is left. */
    boolean expire(long nowNanos) {
        tracks.values().removeIf(track -> track.isEmpty() || track.ageNanos(nowNanos) > LinkMatrix.FORGET_NANOS);
        if (nowNanos - healthyArrivedNanos > LinkMatrix.FORGET_NANOS) {
            healthy = HealthyLinks.NONE;
        }
        evidence = null;
        return size() == 0;
    }

    void forget(NodeId peer) {
        if (tracks.remove(peer) != null) {
            evidence = null;
        }
    }

    int size() {
        return tracks.size() + healthy.size();
    }
}
