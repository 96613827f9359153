package io.gossamer.control.raft.voter;

import com.google.protobuf.ByteString;
import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.GroupHeader;
import io.gossamer.control.raft.PeerCalls;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.model.RaftView.Voter;
import io.gossamer.proto.CheckVoteReply.Vote;
import io.gossamer.proto.CheckVoteRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Finds out whether the quorum would outlast any one host. It asks the voters, since gossip takes seconds to notice a crash. Thread-safe. */
@NullMarked
public final class StopCheck {
    private static final long ANSWER_MILLIS = 1_500;

    private final ConsensusSetup setup;
    private final VoterSeat seat;
    private final PeerCalls peers;
    private final VoteQuery query;

    public StopCheck(ConsensusSetup setup, VoterSeat seat, PeerCalls peers, VoteQuery query) {
        this.setup = setup;
        this.seat = seat;
        this.peers = peers;
        this.query = query;
    }

    /** Completes with why no host should be stopped now, or empty. Never fails. */
    public CompletableFuture<Optional<String>> risk(RaftView raft) {
        Optional<Voter> leader = raft.voters().stream()
                .filter(voter -> raft.leader().equals(Optional.of(voter.node())))
                .findAny();
        if (leader.isEmpty() || raft.groupId().isEmpty()) {
            return CompletableFuture.completedFuture(Optional.of("there is no leader"));
        }
        Map<NodeId, CompletableFuture<Boolean>> ready = new TreeMap<>();
        raft.voters().forEach(voter -> ready.put(voter.node(), isReady(voter.node(), raft)));
        return CompletableFuture.allOf(ready.values().toArray(CompletableFuture<?>[]::new))
                .thenCompose(all -> isSettled(leader.get(), raft.groupId().get()))
                .thenApply(settled ->
                        shortage(ready).or(() -> settled ? Optional.empty() : Optional.of("the voters are changing")));
    }

    private Optional<String> shortage(Map<NodeId, CompletableFuture<Boolean>> ready) {
        List<String> missing = ready.entrySet().stream()
                .filter(voter -> !voter.getValue().join())
                .map(voter -> VoterNames.of(setup.membership().get(), voter.getKey()))
                .sorted()
                .toList();
        int voters = ready.size();
        int present = voters - missing.size();
        // A single voter hands its vote over when it stops.
        if (voters == 1 ? present == 1 : 2 * (present - 1) > voters) {
            return Optional.empty();
        }
        return Optional.of(
                missing.isEmpty()
                        ? "the voters are changing"
                        : "only " + present + " of " + voters + " voters are ready: start " + String.join(", ", missing)
                                + " or a new host, or `gossamer forget` a host that is gone");
    }

    private CompletableFuture<Boolean> isReady(NodeId voter, RaftView raft) {
        if (setup.membership()
                .get()
                .member(voter)
                .filter(member -> member.state() == MemberState.ALIVE)
                .isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Optional<GroupHeader>> header = voter.equals(setup.self())
                ? CompletableFuture.completedFuture(seat.header())
                : peers.header(voter).handle((said, failure) -> Optional.ofNullable(said));
        return header.thenApply(said -> said.filter(own -> own.quorum()
                                && own.term() == raft.term()
                                && own.voters().equals(raft.voters()))
                        .isPresent())
                .completeOnTimeout(false, ANSWER_MILLIS, TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Boolean> isSettled(Voter leader, NodeId group) {
        CheckVoteRequest request = CheckVoteRequest.newBuilder()
                .setGroupId(ByteString.copyFrom(group.bytes()))
                .setPeerId(leader.peerId())
                .build();
        return query.call(leader.node(), request)
                .handle((reply, failure) -> failure == null && reply.getVote() == Vote.KEPT)
                .completeOnTimeout(false, ANSWER_MILLIS, TimeUnit.MILLISECONDS);
    }
}
