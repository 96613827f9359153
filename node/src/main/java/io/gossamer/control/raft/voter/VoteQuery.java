package io.gossamer.control.raft.voter;

import com.google.protobuf.ByteString;
import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.PeerCalls;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.model.Member;
import io.gossamer.model.NodeId;
import io.gossamer.proto.CheckVoteReply;
import io.gossamer.proto.CheckVoteReply.Vote;
import io.gossamer.proto.CheckVoteRequest;
import io.gossamer.proto.CheckVoteRequest.Intent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Asks the leader about this node's vote. It calls every voter, because a removed voter is not told who leads. Thread-safe. */
@NullMarked
public final class VoteQuery {
    /** A voter that hangs must not hold up the next round. */
    private static final long ROUND_MILLIS = 1_000;

    private static final int ASKED_MAX = 16;

    private final ConsensusSetup setup;
    private final VoterSeat seat;
    private final PeerCalls peers;
    private final Function<CheckVoteRequest, CompletableFuture<CheckVoteReply>> local;

    /** {@code local} answers for this node, which may be the leader. */
    public VoteQuery(
            ConsensusSetup setup,
            VoterSeat seat,
            PeerCalls peers,
            Function<CheckVoteRequest, CompletableFuture<CheckVoteReply>> local) {
        this.setup = setup;
        this.seat = seat;
        this.peers = peers;
        this.local = local;
    }

    /** Completes with the leader's answer, or with {@code NOT_LEADER} if no leader answered. Never fails. */
    CompletableFuture<CheckVoteReply> ask(Intent intent) {
        CheckVoteRequest.Builder request = CheckVoteRequest.newBuilder()
                .setPeerId(seat.peerId())
                .setIntent(intent)
                .setTerm(seat.division().map(RatisDivision::term).orElse(0L));
        seat.key()
                .ifPresent(key ->
                        request.setGroupId(ByteString.copyFrom(key.groupId().bytes())));
        CompletableFuture<CheckVoteReply> answer = new CompletableFuture<>();
        CompletableFuture<?>[] calls = voters().map(voter -> call(voter, request.build())
                        .thenAccept(reply -> {
                            if (reply.getVote() != Vote.NOT_LEADER) {
                                answer.complete(reply);
                            }
                        }))
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(calls)
                .whenComplete((all, failure) -> answer.complete(CheckVoteReply.getDefaultInstance()));
        return answer.completeOnTimeout(CheckVoteReply.getDefaultInstance(), ROUND_MILLIS, TimeUnit.MILLISECONDS);
    }

    CompletableFuture<CheckVoteReply> call(NodeId voter, CheckVoteRequest request) {
        return voter.equals(setup.self()) ? local.apply(request) : peers.checkVote(voter, request);
    }

    private Stream<NodeId> voters() {
        Stream<NodeId> logged = seat.status().stream()
                .flatMap(status -> status.voters().stream())
                .flatMap(voter -> RaftHome.nodeOf(voter.id()).stream());
        Stream<NodeId> gossiped = setup.membership().get().members().stream()
                .filter(member -> member.state().isCounted()
                        && member.profile().raftSeat().isPresent())
                .map(Member::id);
        return Stream.concat(logged, gossiped).distinct().limit(ASKED_MAX);
    }
}
