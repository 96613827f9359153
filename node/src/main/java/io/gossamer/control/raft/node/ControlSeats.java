package io.gossamer.control.raft.node;

import io.gossamer.control.raft.founding.Founding;
import io.gossamer.control.raft.voter.Candidacy;
import io.gossamer.control.raft.voter.VoterManager;
import io.gossamer.proto.CheckVoteReply;
import io.gossamer.proto.CheckVoteRequest;
import io.gossamer.proto.PrepareVoterReply;
import io.gossamer.proto.PrepareVoterRequest;
import io.gossamer.proto.VoteFoundersReply;
import io.gossamer.proto.VoteFoundersRequest;
import java.util.concurrent.CompletableFuture;

/** What others ask of this node's seat, answered on the control thread like everything that changes it. */
record ControlSeats(ControlThread control, Candidacy candidacy, Founding founding, VoterManager voters)
        implements ConsensusService.Seats {
    @Override
    public CompletableFuture<PrepareVoterReply> prepare(PrepareVoterRequest request) {
        return control.ask(() -> candidacy.prepare(request));
    }

    @Override
    public CompletableFuture<VoteFoundersReply> vote(VoteFoundersRequest request) {
        return control.ask(() -> founding.answer(request));
    }

    @Override
    public CompletableFuture<CheckVoteReply> checkVote(CheckVoteRequest request) {
        return control.ask(() -> voters.answer(request));
    }
}
