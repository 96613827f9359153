package io.gossamer.control.raft.voter;

import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.ratis.RatisDivision;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Restarts this node's Raft server when another voter has got a new address, since Ratis dials the old one for as long as it runs. All
 * voters hear of it within a second, so they take turns, the leader last and after it has handed over: were all to restart at once,
 * one host's new address would leave the mesh without a leader. On the control thread.
 */
public final class MovedVoters {
    /** A restart takes a second or two. */
    private static final long TURN_NANOS = 5_000_000_000L;

    private final ConsensusSetup setup;
    private final VoterSeat seat;
    private final HandOver handOver;
    private Optional<Long> sinceNanos = Optional.empty();
    private Optional<CompletableFuture<Boolean>> handingOver = Optional.empty();

    public MovedVoters(ConsensusSetup setup, VoterSeat seat, HandOver handOver) {
        this.setup = setup;
        this.seat = seat;
        this.handOver = handOver;
    }

    /** To be called about once a second. */
    public void check() {
        long now = setup.clock().monotonicNanos();
        if (!seat.isOutOfDate(now)) {
            sinceNanos = Optional.empty();
            handingOver = Optional.empty();
            return;
        }
        long since = sinceNanos.orElse(now);
        sinceNanos = Optional.of(since);
        if (now - since < turn() * TURN_NANOS) {
            return;
        }
        boolean leads = seat.division().filter(RatisDivision::isLeader).isPresent();
        if (leads && handingOver.isEmpty()) {
            handingOver = Optional.of(handOver.run("another voter has a new address", node -> true));
        }
        if (!leads || handingOver.get().isDone()) {
            seat.restart();
        }
    }

    /** Without a quorum there is nothing to spare, and the new address may be what brings it back. */
    private int turn() {
        Optional<RatisDivision.Status> status = seat.status();
        if (status.isEmpty() || seat.header().filter(header -> header.quorum()).isEmpty()) {
            return 0;
        }
        List<String> ids = status.get().voters().stream()
                .map(RatisDivision.Peer::id)
                .sorted()
                .toList();
        return seat.division().filter(RatisDivision::isLeader).isPresent() ? ids.size() : ids.indexOf(seat.peerId());
    }
}
