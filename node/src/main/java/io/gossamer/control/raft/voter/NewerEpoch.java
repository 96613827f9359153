package io.gossamer.control.raft.voter;

import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.GroupHeader;
import io.gossamer.control.raft.GroupKey;
import io.gossamer.control.raft.PeerCalls;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives this node's group up once a newer epoch has replaced it, also while the old one has a leader: the voters that were
 * given up can be most of them, and would lead themselves for ever when they return together.
 *
 * <p>Gossip only makes it ask. What counts is what the newer group's own voters answer, twice in a row: the leader and most
 * of its voters must say that it leads them. So a healthy group outlasts a claim that is false or out of date.
 */
public final class NewerEpoch {
    private static final Logger LOG = LoggerFactory.getLogger(NewerEpoch.class);
    /** Longer than an answer may take, so that no two rounds overlap. */
    private static final long ASK_NANOS = 4_000_000_000L;

    private static final int ROUNDS = 2;
    private static final int ASKED_MAX = 16;

    private final ConsensusSetup setup;
    private final VoterSeat seat;
    private final PeerCalls peers;
    private final Tally tally;
    private final Executor control;
    private Optional<Long> askedNanos = Optional.empty();
    private Optional<GroupKey> proven = Optional.empty();
    private int rounds;

    public NewerEpoch(ConsensusSetup setup, VoterSeat seat, PeerCalls peers, Tally tally, Executor control) {
        this.setup = setup;
        this.seat = seat;
        this.peers = peers;
        this.tally = tally;
        this.control = control;
    }

    /** On the control thread, a few times a second. */
    public void check() {
        Optional<GroupKey> own = seat.key();
        long now = setup.clock().monotonicNanos();
        if (own.isEmpty() || askedNanos.filter(at -> now - at < ASK_NANOS).isPresent()) {
            return;
        }
        List<NodeId> claimants = claimants(own.get());
        if (claimants.isEmpty()) {
            proven = Optional.empty();
            return;
        }
        askedNanos = Optional.of(now);
        tally.count("newer_epochs_asked");
        Map<NodeId, CompletableFuture<GroupHeader>> replies = new HashMap<>();
        claimants.forEach(node -> replies.put(node, peers.header(node)));
        CompletableFuture.allOf(replies.values().toArray(CompletableFuture[]::new))
                .whenCompleteAsync((all, failure) -> conclude(own.get(), replies), control);
    }

    private List<NodeId> claimants(GroupKey own) {
        return setup.membership().get().members().stream()
                .filter(member -> member.state() == MemberState.ALIVE
                        && !member.id().equals(setup.self())
                        && GroupKey.seatEpoch(member, own.meshId()) > own.epoch())
                .map(Member::id)
                .limit(ASKED_MAX)
                .toList();
    }

    private void conclude(GroupKey own, Map<NodeId, CompletableFuture<GroupHeader>> replies) {
        Map<NodeId, GroupHeader> said = new HashMap<>();
        replies.forEach((node, reply) -> {
            try {
                said.put(node, reply.join());
            } catch (CompletionException silent) {
                LOG.debug("{} did not confirm a newer epoch", node.shortText(), silent);
            }
        });
        Optional<GroupKey> before = proven;
        proven = provenBy(own, said);
        rounds = proven.isPresent() && proven.equals(before) ? rounds + 1 : 1;
        if (proven.isEmpty() || rounds < ROUNDS || !seat.key().equals(Optional.of(own))) {
            return;
        }
        try {
            seat.yieldTo(proven.get());
        } catch (IOException disk) {
            LOG.error("Failed to archive the old Raft group: {}", disk.toString());
        }
    }

    /** The newest group of the same mesh of which the leader and most voters say that it leads them. */
    static Optional<GroupKey> provenBy(GroupKey own, Map<NodeId, GroupHeader> said) {
        Optional<GroupKey> newest = Optional.empty();
        for (Map.Entry<NodeId, GroupHeader> word : said.entrySet()) {
            GroupHeader leader = word.getValue();
            GroupKey theirs = new GroupKey(own.meshId(), leader.epoch());
            boolean leads = leader.leader().equals(Optional.of(word.getKey()))
                    && theirs.groupId().equals(leader.groupId());
            long agreeing = leader.voters().stream()
                    .map(voter -> Optional.ofNullable(said.get(voter.node())))
                    .filter(answer ->
                            answer.filter(header -> isLedAlike(header, leader)).isPresent())
                    .count();
            if (leads
                    && 2 * agreeing > leader.voters().size()
                    && theirs.epoch() > newest.orElse(own).epoch()) {
                newest = Optional.of(theirs);
            }
        }
        return newest;
    }

    private static boolean isLedAlike(GroupHeader voter, GroupHeader leader) {
        return voter.quorum()
                && voter.groupId().equals(leader.groupId())
                && voter.leader().equals(leader.leader());
    }
}
