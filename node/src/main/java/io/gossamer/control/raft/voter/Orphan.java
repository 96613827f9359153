package io.gossamer.control.raft.voter;

import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.GroupHeader;
import io.gossamer.control.raft.GroupKey;
import io.gossamer.control.raft.PeerCalls;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeProfile.RaftSeat;
import io.gossamer.proto.CheckVoteReply;
import io.gossamer.proto.CheckVoteRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether this node's Raft server still belongs to anybody: voted out while it was away, prepared and never
 * added, or left behind in an epoch that was given up. Only a leader's group with a quorum, or the own committed log, is
 * believed; a server that hears its leader never asks ({@link NewerEpoch} does).
 *
 * <p>And whether the group decides without it: nothing may get from this node to the leader, or its own disk may hang, while all others
 * go on.
 */
public final class Orphan {
    private static final Logger LOG = LoggerFactory.getLogger(Orphan.class);
    private static final long PREPARED_NANOS_MAX = 60_000_000_000L;
    /** In election timeouts: after so many without a leader it asks around, after so many it yields to a newer epoch. */
    private static final int ASK_TIMEOUTS = 2;

    private static final int YIELD_TIMEOUTS = 10;
    private static final long ASK_NANOS = 2_000_000_000L;

    /** One of three voters that were asked is enough: another one may be the leader that cannot be reached. */
    private static final long VOUCHED_NANOS = 3 * ASK_NANOS + ASK_NANOS / 2;

    private final ConsensusSetup setup;
    private final VoterSeat seat;
    private final PeerCalls peers;
    private final Executor control;
    private final VoteQuery query;
    private long checkedNanos = Long.MIN_VALUE;
    private Optional<Long> leaderlessSinceNanos = Optional.empty();
    private long askedNanos = Long.MIN_VALUE;
    private int turn;
    private volatile Optional<Long> vouchedNanos = Optional.empty();

    public Orphan(ConsensusSetup setup, VoterSeat seat, PeerCalls peers, VoteQuery query, Executor control) {
        this.query = query;
        this.setup = setup;
        this.seat = seat;
        this.peers = peers;
        this.control = control;
    }

    /** On the control thread, a few times a second. */
    public void check() throws IOException {
        if (seat.key().isEmpty()) {
            leaderlessSinceNanos = Optional.empty();
            return;
        }
        Optional<RatisDivision.Status> status = seat.status();
        if (status.isPresent() && isVotedOut(status.get())) {
            LOG.info("no longer a voter");
            seat.retire();
            return;
        }
        long now = setup.clock().monotonicNanos();
        boolean led = status.flatMap(RatisDivision.Status::leader).isPresent() && seat.isVoter();
        if (led) {
            leaderlessSinceNanos = Optional.empty();
            return;
        }
        if (leaderlessSinceNanos.isEmpty()) {
            leaderlessSinceNanos = Optional.of(now);
        }
        if (checkedNanos == Long.MIN_VALUE || now - checkedNanos >= ASK_NANOS / 2) {
            checkedNanos = now;
            askLeader();
        }
        // Time alone proves nothing: a leader that is down may have this node in its log.
        boolean prepared = status.isPresent() && !seat.wasVoter() && seat.upNanos() <= PREPARED_NANOS_MAX;
        boolean asked = askedNanos != Long.MIN_VALUE && now - askedNanos < ASK_NANOS;
        if (!prepared && now - leaderlessSinceNanos.get() > ASK_TIMEOUTS * electionNanos() && !asked) {
            askedNanos = now;
            askAnotherVoter();
        }
    }

    /** Has another voter just said that this node's group has a leader and a quorum? Any thread. */
    public boolean isVouchedFor() {
        return vouchedNanos
                .filter(at -> setup.clock().monotonicNanos() - at < VOUCHED_NANOS)
                .isPresent();
    }

    private long electionNanos() {
        return setup.config().electionTimeoutMax().toNanos();
    }

    /** By its own log, once the change is committed; what a new voter replays from before its time does not count. */
    private boolean isVotedOut(RatisDivision.Status status) {
        return seat.wasVoter()
                && !isInvited()
                && status.settled()
                && !status.voters().isEmpty()
                && !status.isVoter(seat.peerId());
    }

    /** A peer that is added again first replays its own removal. To retire then would take a vote that the leader already counts on. */
    private boolean isInvited() {
        return seat.wasInvitedSince(setup.clock().monotonicNanos() - PREPARED_NANOS_MAX);
    }

    private void askLeader() {
        long askedAtNanos = setup.clock().monotonicNanos();
        String asked = seat.peerId();
        query.ask(CheckVoteRequest.Intent.STAY)
                .thenAcceptAsync(
                        reply -> {
                            if (reply.getVote() == CheckVoteReply.Vote.RELEASED
                                    && asked.equals(seat.peerId())
                                    && !seat.wasInvitedSince(askedAtNanos)) {
                                released();
                            }
                        },
                        control);
    }

    /** The leader has confirmed that the group goes on without this node's vote. On the control thread. */
    public void released() {
        try {
            if (seat.key().isPresent()) {
                LOG.info("no longer a voter");
                seat.retire();
            }
        } catch (IOException disk) {
            LOG.error("Failed to archive the old Raft log: {}", disk.toString());
        }
    }

    private void askAnotherVoter() {
        List<NodeId> voters = new ArrayList<>();
        for (Member member : setup.membership().get().members()) {
            Optional<RaftSeat> other = member.profile().raftSeat();
            if (other.isPresent()
                    && member.state() == MemberState.ALIVE
                    && !member.id().equals(setup.self())) {
                voters.add(member.id());
            }
        }
        if (!voters.isEmpty()) {
            NodeId voter = voters.get(Math.floorMod(turn++, voters.size()));
            String asked = seat.peerId();
            peers.header(voter)
                    .thenAcceptAsync(
                            header -> {
                                if (asked.equals(seat.peerId())) {
                                    believe(header);
                                }
                            },
                            control);
        }
    }

    private void believe(GroupHeader header) {
        Optional<GroupKey> own = seat.key();
        if (own.isEmpty() || leaderlessSinceNanos.isEmpty() || !header.quorum()) {
            return;
        }
        GroupKey theirs = new GroupKey(own.get().meshId(), header.epoch());
        if (!theirs.groupId().equals(header.groupId())) {
            return;
        }
        long leaderlessNanos = setup.clock().monotonicNanos() - leaderlessSinceNanos.get();
        boolean isOwnGroup = theirs.equals(own.get());
        if (isOwnGroup && header.hasPeer(seat.peerId())) {
            vouchedNanos = Optional.of(setup.clock().monotonicNanos());
            return;
        }
        try {
            if (isOwnGroup && !isInvited()) {
                LOG.info("was removed from the voters while offline");
                seat.retire();
            } else if (theirs.epoch() > own.get().epoch() && leaderlessNanos > YIELD_TIMEOUTS * electionNanos()) {
                seat.yieldTo(theirs);
            }
        } catch (IOException disk) {
            LOG.error("Failed to archive the old Raft group: {}", disk.toString());
        }
    }
}
