package io.gossamer.detect;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.model.Member;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.StateMoment;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Who was not there a moment ago: what was measured of a node's links meanwhile says nothing of them. One thread. */
public final class LatelyGone {
    private final long rememberedNanos;
    private final TreeMap<NodeId, Long> lastGone = new TreeMap<>();
    private long recalledTerm = -1;

    public LatelyGone(Duration remembered) {
        this.rememberedNanos = remembered.toNanos();
    }

    /** To be called with each picture. */
    public void look(MeshPicture picture) {
        if (picture.raft().isLeader() && picture.raft().term() != recalledTerm) {
            recalledTerm = picture.raft().term();
            picture.control().open().values().forEach(alert -> recall(picture, alert));
            picture.control().resolved().forEach(alert -> recall(picture, alert));
        }
        for (Member member : picture.membership().members()) {
            if (!member.state().isCounted()) {
                lastGone.put(member.id(), picture.nowNanos());
            }
        }
        lastGone.values().removeIf(at -> picture.nowNanos() - at > rememberedNanos);
    }

    /** A new leader may have missed an outage, and never sees its own in the member list. */
    private void recall(MeshPicture picture, AlertRecord alert) {
        long age = nanosSinceEnd(picture, alert);
        if (!alert.hasFiringAt() || age > rememberedNanos) {
            return;
        }
        long endNanos = picture.nowNanos() - age;
        if (alert.getRule().equals(Rules.NODE_UNREACHABLE)) {
            lastGone.merge(NodeId.parse(alert.getKey()), endNanos, Math::max);
        } else if (alert.getRule().equals(Rules.PARTITION)) {
            picture.membership().members().stream()
                    .filter(member -> LostNodes.has(alert, member.id()))
                    .forEach(member -> lastGone.merge(member.id(), endNanos, Math::max));
        }
    }

    /** State time advances only with commands, and wall clocks can disagree, so the greater age counts. */
    private static long nanosSinceEnd(MeshPicture picture, AlertRecord alert) {
        if (!alert.hasClearSince() && !alert.hasResolvedAt()) {
            return 0;
        }
        StateMoment end = alert.hasClearSince() ? alert.getClearSince() : alert.getResolvedAt();
        return Math.max(
                picture.control().stateNanos() - end.getStateNanos(),
                TimeUnit.MILLISECONDS.toNanos(picture.wallUnixMillis() - end.getWallUnixMillis()));
    }

    /** At the last look, or before it within the time that is remembered. */
    public boolean has(NodeId node) {
        return lastGone.containsKey(node);
    }

    /** The same of a shorter time. */
    public boolean has(NodeId node, long nowNanos, long withinNanos) {
        Long at = lastGone.get(node);
        return at != null && nowNanos - at <= withinNanos;
    }
}
