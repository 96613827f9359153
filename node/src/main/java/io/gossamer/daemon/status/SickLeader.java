package io.gossamer.daemon.status;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.model.StorageHealth;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * When a leader should hand over because something is wrong with its own host, and to whom. Pure; one thread.
 *
 * <p>Leaving a full disk for another full disk helps nobody: a mesh whose disks are all full would change its leader for ever.
 */
final class SickLeader {
    static final long AGAIN_NANOS = 60_000_000_000L;
    /** A process that starts is late by nature; what counts is lateness that lasts. */
    static final long SETTLED_NANOS = 120_000_000_000L;
    /** A firewall that blocks its datagrams leaves Raft as it is: a leader that hears nobody would explain everything by that. */
    static final long DEAF_NANOS = 5_000_000_000L;
    /** With two voters there is nobody to hand over to who could do without this one. */
    private static final int VOTERS_MIN = 3;

    private final long startedNanos;
    private Optional<Long> handedOverNanos = Optional.empty();

    /** @param isFit who of the voters may lead instead */
    record HandingOver(String reason, Predicate<NodeId> isFit) {}

    /** @param startedNanos when this process began, monotonic */
    SickLeader(long startedNanos) {
        this.startedNanos = startedNanos;
    }

    /** Once a second. What is returned is to be done: for a minute nothing more is. */
    Optional<HandingOver> look(MeshPicture picture, StorageHealth own, boolean isLate) {
        boolean lately = handedOverNanos
                .filter(at -> picture.nowNanos() - at < AGAIN_NANOS)
                .isPresent();
        if (!picture.raft().isLeader() || lately || picture.raft().voters().size() < VOTERS_MIN) {
            return Optional.empty();
        }
        NodeId self = picture.membership().self();
        Optional<HandingOver> due = sickness(picture, own, isLate)
                .filter(sick -> picture.raft().voters().stream()
                        .map(RaftView.Voter::node)
                        .anyMatch(node -> !node.equals(self)
                                && isThere(picture, node)
                                && sick.isFit().test(node)));
        due.ifPresent(sick -> handedOverNanos = Optional.of(picture.nowNanos()));
        return due;
    }

    /** Who hears nobody suspects everybody, and may still reach them by Raft. */
    private static boolean isThere(MeshPicture picture, NodeId node) {
        boolean hearsNobody = picture.membership().isolatedSinceNanos().isPresent();
        return picture.membership()
                .member(node)
                .filter(member -> hearsNobody ? member.state().isCounted() : member.state() == MemberState.ALIVE)
                .isPresent();
    }

    private Optional<HandingOver> sickness(MeshPicture picture, StorageHealth own, boolean isLate) {
        if (!own.isWritable()) {
            // who says nothing of its disk is taken for well
            Predicate<NodeId> hasSpace =
                    node -> Optional.ofNullable(picture.storage().get(node))
                            .map(StorageHealth::isWritable)
                            .orElse(true);
            return Optional.of(new HandingOver("its disk is full or cannot be written", hasSpace));
        }
        if (isLate && picture.nowNanos() - startedNanos > SETTLED_NANOS) {
            return Optional.of(new HandingOver("it is overloaded", node -> true));
        }
        return picture.membership()
                .isolatedSinceNanos()
                .filter(since -> picture.nowNanos() - since >= DEAF_NANOS)
                .map(since -> new HandingOver("it is isolated", node -> true));
    }
}
