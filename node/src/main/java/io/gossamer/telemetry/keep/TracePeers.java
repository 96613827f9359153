package io.gossamer.telemetry.keep;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.Unreached;
import io.grpc.MethodDescriptor;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The other nodes that can store traces, and compressed calls to them. Thread-safe. */
public final class TracePeers {
    private final MembershipModule membership;

    public TracePeers(MembershipModule membership) {
        this.membership = membership;
    }

    Member self() {
        return membership.view().member(membership.directory().self()).orElseThrow();
    }

    /** Reachable or not. */
    List<Member> others() {
        NodeId self = membership.directory().self();
        return membership.view().members().stream()
                .filter(member -> !member.id().equals(self) && member.state() != MemberState.LEFT)
                .toList();
    }

    <Q, A> CompletableFuture<A> call(String nodeId, MethodDescriptor<Q, A> method, Q request) {
        return membership.fanout().one(ref(nodeId), Fanout.compressed(method, request));
    }

    /** Calls nodes with bounded concurrency, and completes with those that failed. */
    <Q, A> CompletableFuture<List<Unreached>> callEach(
            Collection<String> nodeIds,
            MethodDescriptor<Q, A> method,
            Function<String, Q> requests,
            BiConsumer<String, A> onReply) {
        return membership
                .fanout()
                .each(
                        nodeIds.stream().map(this::ref).toList(),
                        node -> Fanout.compressed(method, requests.apply(node.getId())),
                        (node, reply) -> onReply.accept(node.getId(), reply));
    }

    /** Calls all other nodes, and completes with the reason for each name that failed. */
    <Q, A> CompletableFuture<Map<String, String>> broadcast(
            MethodDescriptor<Q, A> method, Q request, Consumer<A> onReply) {
        return callEach(
                        others().stream().map(member -> member.id().toString()).toList(),
                        method,
                        node -> request,
                        (node, reply) -> onReply.accept(reply))
                .thenApply(failed -> failed.stream()
                        .collect(Collectors.toMap(
                                each -> each.getNode().getName(), Unreached::getReason, (first, second) -> first)));
    }

    private NodeRef ref(String nodeId) {
        return membership.directory().ref(NodeId.parse(nodeId));
    }
}
