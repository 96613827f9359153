package io.gossamer.control.service;

import io.gossamer.control.Commands;
import io.gossamer.control.ControlView;
import io.gossamer.core.membership.ChangeOrders;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.membership.MemberMapper;
import io.gossamer.core.membership.MemberNames;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.membership.MembershipNode;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.Replies;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.ForgetRequest;
import io.gossamer.proto.LeaveRequest;
import io.gossamer.proto.MembersReply;
import io.gossamer.proto.MembersRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.PeerGrpc;
import io.gossamer.proto.SignedChange;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** RPCs that list members and change their replicated status: drain, forget and leave. */
final class MemberService {
    private final Clock clock;
    private final ReplicationModule replication;
    private final Decisions decisions;
    private final Supplier<CompletableFuture<ChangeReply>> leaveMesh;
    private final MembershipNode membership;
    private final MemberDirectory members;
    private final Fanout fanout;
    private final ChangeOrders orders;

    MemberService(
            Clock clock,
            MembershipModule module,
            ReplicationModule replication,
            Decisions decisions,
            Supplier<CompletableFuture<ChangeReply>> leaveMesh) {
        this.clock = clock;
        this.replication = replication;
        this.decisions = decisions;
        this.leaveMesh = leaveMesh;
        this.membership = module.node();
        this.members = module.directory();
        this.fanout = module.fanout();
        this.orders = module.orders();
    }

    void register(RpcRegistry rpcs) {
        rpcs.unary(MeshGrpc.getMembersMethod(), Permission.READ, (request, caller) -> members(request));
        rpcs.async(
                MeshGrpc.getDrainMethod(),
                Permission.OPERATE,
                (request, caller) -> drain(request.getNode(), request.getForSeconds()));
        rpcs.async(MeshGrpc.getForgetMethod(), Permission.ADMIN, (request, caller) -> forget(request));
        rpcs.async(MeshGrpc.getLeaveMethod(), Permission.ADMIN, (request, caller) -> leave(request));
    }

    MembersReply members(MembersRequest request) {
        return new MemberMapper(clock)
                .members(members.view(), replication.consensus().view(), drains(), request.getIncludeLeft());
    }

    /** Until when, by this node's wall clock, each drained member is drained. */
    private Map<NodeId, Long> drains() {
        ControlView control = replication.control().view();
        long stateNow = replication.stateNanosNow();
        long wallNow = clock.wallMillis();
        Map<NodeId, Long> until = new TreeMap<>();
        control.drains().forEach((node, drain) -> {
            long leftNanos = drain.getUntil().getStateNanos() - stateNow;
            if (leftNanos > 0) {
                until.put(node, wallNow + leftNanos / 1_000_000);
            }
        });
        return until;
    }

    /** Goes through the Raft log, so it also works for a node that is already down. */
    private CompletableFuture<ChangeReply> drain(String nameOrId, double seconds) {
        Decisions.checkSeconds(seconds, true);
        NodeRef node = members.resolveOrSelf(nameOrId);
        return decisions.drain(
                NodeId.parse(node.getId()),
                node.getName(),
                (long) Math.ceil(seconds * 1e9),
                members.ref(members.self()).getName());
    }

    /** Only a node itself can leave, so a request for another node is signed and forwarded. */
    private CompletableFuture<ChangeReply> leave(LeaveRequest request) {
        NodeRef target = members.resolveOrSelf(request.getNode());
        if (members.isSelf(target)) {
            return leaveMesh.get();
        }
        SignedChange order = orders.leave(NodeId.parse(target.getId()));
        return fanout.withTimeout(Duration.ofSeconds(25))
                .one(target, Fanout.call(PeerGrpc.getForwardChangeMethod(), order))
                .thenApply(done -> Replies.changed(done.getText()))
                .exceptionally(failure -> {
                    throw notReached(target, failure);
                });
    }

    CompletableFuture<ChangeReply> applyForwarded(SignedChange change) {
        return orders.obey(change, leaveMesh, seconds -> drain("", seconds));
    }

    private static CallFailure notReached(NodeRef target, Throwable failure) {
        CallFailure why = CallFailure.of(failure);
        return !Fanout.isSilence(failure)
                ? why
                : new CallFailure(
                        why.kind(),
                        target.getName() + " did not answer: " + why.getMessage(),
                        "if it is gone permanently: gossamer forget " + target.getName(),
                        why);
    }

    private static String named(String nameOrId) {
        if (nameOrId.isEmpty()) {
            throw CallFailure.invalid("no node was named", "give a name, an id or an id prefix");
        }
        return nameOrId;
    }

    private CompletableFuture<ChangeReply> forget(ForgetRequest request) {
        Optional<NodeRef> member = MemberNames.find(members.view(), named(request.getNode()), false)
                .map(found -> members.ref(found.id()));
        if (member.isEmpty()) {
            // A node that is no longer listed may still be known by its alert.
            return forget(GoneNode.of(replication.control().view(), request.getNode())
                    .orElseThrow(() -> CallFailure.noMember(request.getNode())));
        }
        if (members.isSelf(member.get())) {
            throw CallFailure.invalid("a node cannot forget itself", "to take it out of the mesh: gossamer leave");
        }
        return forget(NodeId.parse(member.get().getId()), request.getConfirmed());
    }

    /** @param confirmed a person says that it is gone for good, where this node hears nobody and so cannot tell */
    CompletableFuture<ChangeReply> forget(NodeId node, boolean confirmed) {
        MembershipView view = membership.view();
        Member member = view.member(node)
                .orElseThrow(() -> new IllegalArgumentException(node.shortText() + " is not a member"));
        whyNotForgotten(view, member, confirmed).ifPresent(why -> {
            throw new IllegalStateException(why);
        });
        String by = MemberMapper.ref(view, view.self()).getName();
        // Membership only once it is decided: without a quorum the node would lose its name and keep its alert.
        return decisions
                .decide(stamp -> Commands.forget(stamp, node, member.incarnation(), by))
                .thenApply(decided -> {
                    membership.change((machine, now) -> machine.forget(now, node));
                    return Replies.changed(member.name() + " is forgotten");
                });
    }

    /** Its alert ends by the decision alone: there is no member to let go of. */
    CompletableFuture<ChangeReply> forget(GoneNode gone) {
        MembershipView view = membership.view();
        String by = MemberMapper.ref(view, view.self()).getName();
        return membership
                .goneUpTo(gone.id())
                .thenCompose(
                        last -> decisions.decide(stamp -> Commands.forget(stamp, gone.id(), gone.departing(last), by)))
                .thenApply(decided -> Replies.changed(gone.name() + " is forgotten"));
    }

    /** A node that hears nobody holds all others for alive, and one that is only suspected may have died a second ago. */
    static Optional<String> whyNotForgotten(MembershipView view, Member member, boolean confirmed) {
        String name = member.name();
        if (!member.state().isCounted()) {
            return Optional.empty();
        }
        if (view.isolatedSinceNanos().isPresent() && !member.id().equals(view.self())) {
            return confirmed
                    ? Optional.empty()
                    : Optional.of("this node is isolated and cannot determine whether " + name
                            + " is gone: ask another node, or fix this node's network first. If " + name
                            + " is gone permanently and no other node is left: gossamer forget " + name + " --yes");
        }
        return Optional.of(
                member.state() == MemberState.SUSPECT
                        ? name + " is only suspected so far: try again in a few seconds"
                        : name + " is still responding: stop it first, or run `gossamer leave` on it");
    }
}
