package io.gossamer.control.service;

import io.gossamer.control.raft.node.ConsensusNode;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.membership.MemberMapper;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.Replies;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.RaftRecoverRequest;
import io.gossamer.proto.RaftReply;
import io.gossamer.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** RPCs that show and repair the Raft group. */
final class RaftService {
    private final ConsensusNode consensus;
    private final MemberDirectory members;
    private final RaftMapper mapper;

    RaftService(ConsensusNode consensus, MemberDirectory members, Clock clock) {
        this.consensus = consensus;
        this.members = members;
        this.mapper = new RaftMapper(clock);
    }

    void register(RpcRegistry rpcs) {
        rpcs.unary(MeshGrpc.getRaftMethod(), Permission.READ, (request, caller) -> raft());
        rpcs.async(MeshGrpc.getRaftBootstrapMethod(), Permission.ADMIN, (request, caller) -> raftBootstrap());
        rpcs.async(MeshGrpc.getRaftRecoverMethod(), Permission.ADMIN, (request, caller) -> raftRecover(request));
    }

    RaftReply raft() {
        return mapper.reply(members.view(), consensus.view());
    }

    CompletableFuture<ChangeReply> raftBootstrap() {
        return consensus.bootstrap().thenApply(Replies::changed);
    }

    CompletableFuture<ChangeReply> raftRecover(RaftRecoverRequest request) {
        if (!request.getConfirmed()) {
            throw new IllegalArgumentException(
                    "recovery creates a new group without the voters listed as gone: confirm with --yes (confirmed)");
        }
        MembershipView view = members.view();
        List<NodeId> gone = new ArrayList<>();
        for (String name : request.getGoneList()) {
            gone.add(voter(view, consensus.view().voters(), name).orElseThrow(() -> CallFailure.noMember(name)));
        }
        return consensus.recover(gone).thenApply(Replies::changed);
    }

    /** A voter that was forgotten has no name any more, and would keep the group from being recovered for ever. */
    static Optional<NodeId> voter(MembershipView view, List<RaftView.Voter> voters, String nameOrId) {
        Optional<NodeId> member = MemberMapper.resolve(view, nameOrId).map(found -> NodeId.parse(found.getId()));
        if (member.isPresent() || nameOrId.length() < MemberDirectory.ID_LENGTH_MIN) {
            return member;
        }
        List<NodeId> byPrefix = voters.stream()
                .map(RaftView.Voter::node)
                .filter(id -> id.toString().startsWith(nameOrId))
                .toList();
        return byPrefix.size() == 1 ? Optional.of(byPrefix.get(0)) : Optional.empty();
    }
}
