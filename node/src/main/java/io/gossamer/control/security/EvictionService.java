package io.gossamer.control.security;

import com.google.protobuf.ByteString;
import io.gossamer.control.Commands;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.EvictReply;
import io.gossamer.proto.EvictRequest;
import io.gossamer.proto.EvictionRecord;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.SecurityChange;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Bans a node's identity from gossip, Raft and peer calls, whether or not the node cooperates. */
final class EvictionService {
    private final Set<NodeId> departuresProposed = ConcurrentHashMap.newKeySet();
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final NodeSecurity security;
    private final SecurityLog log;

    EvictionService(
            MembershipModule membership, ReplicationModule replication, NodeSecurity security, SecurityLog log) {
        this.membership = membership;
        this.replication = replication;
        this.security = security;
        this.log = log;
    }

    CompletableFuture<EvictReply> evict(EvictRequest request, Caller caller) {
        MeshAccessPolicy.requireCredential(caller);
        security.requireEnforcedTls();
        if (request.getNode().isBlank()) {
            throw CallFailure.invalid("no node was named", "give a name or an ID");
        }
        MemberDirectory members = membership.directory();
        NodeRef target = request.getNode().matches("[0-9a-f]{32}")
                ? members.ref(NodeId.parse(request.getNode()))
                : members.resolve(request.getNode());
        if (members.isSelf(target)) {
            throw CallFailure.invalid("a node cannot evict itself", "run the command on another node");
        }
        NodeId node = NodeId.parse(target.getId());
        List<NodeId> voters = replication.consensus().view().voterNodes();
        long remaining = membership.node().alive().stream()
                .filter(other -> voters.contains(other) && !other.equals(node))
                .count();
        if (voters.contains(node) && 2 * remaining <= voters.size()) {
            throw new CallFailure(
                    CallFailure.Kind.CONFLICT,
                    "evicting " + target.getName() + " would leave Raft without a quorum",
                    "add or start other nodes first; `gossamer raft` lists the voters");
        }
        EvictionRecord eviction = EvictionRecord.newBuilder()
                .setNode(ByteString.copyFrom(node.bytes()))
                .setName(target.getName())
                .setSecretFingerprint(security.fingerprint())
                .build();
        return log.decide(SecurityChange.newBuilder().setEvict(eviction)).handle((state, failure) -> {
            // Evicting the leader can cut the connection that would have carried its reply.
            if (failure != null && !security.transport.isEvicted(node)) {
                throw CallFailure.of(failure);
            }
            return EvictReply.newBuilder()
                    .setId(target.getId())
                    .setName(target.getName())
                    .build();
        });
    }

    /** Runs repeatedly, because a member that has not seen the eviction yet can gossip the node back in. */
    void enforce() {
        MembershipView view = membership.view();
        for (NodeId node : security.replica.evicted()) {
            if (node.equals(view.self())) {
                continue;
            }
            membership.channels().abort(node);
            if (view.member(node).isPresent()) {
                membership.node().change((swim, now) -> swim.forget(now, node));
            }
            if (replication.consensus().view().isLeader()
                    && !replication.control().view().departures().containsKey(node)
                    && departuresProposed.add(node)) {
                replication
                        .decisions()
                        .decide(stamp -> Commands.forget(stamp, node, Long.MAX_VALUE, "eviction"))
                        .whenComplete((state, failure) -> {
                            if (failure != null) {
                                departuresProposed.remove(node);
                            }
                        });
            }
        }
    }
}
