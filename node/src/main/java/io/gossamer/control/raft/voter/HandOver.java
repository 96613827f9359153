package io.gossamer.control.raft.voter;

import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives leadership to the follower that is heard most recently on Raft and alive by membership. */
public final class HandOver {
    private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);
    private static final long TRANSFER_MILLIS = 3_000;

    private final ConsensusSetup setup;
    private final VoterSeat seat;
    private final Executor work;
    private final Tally tally;

    public HandOver(ConsensusSetup setup, VoterSeat seat, Executor work, Tally tally) {
        this.setup = setup;
        this.seat = seat;
        this.work = work;
        this.tally = tally;
    }

    /**
     * Completes with whether another leads now; at once with false on a node that does not lead, leads alone, or has no fit follower.
     *
     * @param isFit may it lead?
     */
    public CompletableFuture<Boolean> run(String reason, Predicate<NodeId> isFit) {
        Optional<RatisDivision> division = seat.division().filter(RatisDivision::isLeader);
        Optional<String> successor = division.flatMap(leading -> bestFollower(leading, isFit));
        if (successor.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        LOG.info(
                "Transferring leadership to {}: {}",
                VoterNames.of(setup.membership().get(), successor.get()),
                reason);
        tally.count("leaderships_handed_over");
        return CompletableFuture.supplyAsync(() -> division.get().transferLeadership(successor, TRANSFER_MILLIS), work)
                .thenCompose(transfer -> transfer)
                .orTimeout(TRANSFER_MILLIS + 500, TimeUnit.MILLISECONDS)
                .handle((done, failure) -> failure == null);
    }

    /** On a follower whose leader is about to hand over. Followers are not connected to each other, which would hold up the election. */
    void prepare(NodeId departing) {
        seat.division()
                .filter(division -> !division.isLeader()
                        && division.leader().flatMap(RaftHome::nodeOf).equals(Optional.of(departing)))
                .ifPresent(division -> {
                    Thread connecting = new Thread(
                            () -> division.status().voters().stream()
                                    .filter(voter -> !voter.id().equals(seat.peerId()))
                                    .forEach(voter -> division.connect(voter.id())),
                            "raft-connect");
                    connecting.setDaemon(true);
                    connecting.start();
                });
    }

    private Optional<String> bestFollower(RatisDivision division, Predicate<NodeId> isFit) {
        RatisDivision.Status status = division.status();
        long freshMillis = setup.config().electionTimeoutMax().toMillis();
        return status.followerSilentMillis().entrySet().stream()
                .filter(follower -> status.isVoter(follower.getKey()) && follower.getValue() < freshMillis)
                .filter(follower -> RaftHome.nodeOf(follower.getKey())
                        .filter(isFit)
                        .flatMap(node -> setup.membership().get().member(node))
                        .map(member -> member.state() == MemberState.ALIVE)
                        .orElse(false))
                .min(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey);
    }

    boolean hasSuccessor(RatisDivision division, Predicate<NodeId> isFit) {
        return bestFollower(division, isFit).isPresent();
    }
}
