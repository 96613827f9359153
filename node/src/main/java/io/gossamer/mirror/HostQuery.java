package io.gossamer.mirror;

import com.google.protobuf.Message;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.Unreached;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** A question that each node answers about its own host. Releases without host monitoring are not asked. Thread-safe; never blocks. */
public final class HostQuery<Q extends Message, A extends Message> {
    private final MembershipModule membership;
    private final MethodDescriptor<Q, A> method;
    private final RelayedQuery<Q, A> relayed;
    private final Function<Q, CompletableFuture<A>> local;

    private volatile CopyReads.Query<Q, A> copies =
            (node, request) -> CompletableFuture.completedFuture(Optional.empty());

    /** The replies in no particular order, and the nodes that gave none. */
    public record Replies<A>(List<A> replies, List<Unreached> unreached) {}

    private interface Gathering<A> {
        CompletableFuture<List<Unreached>> start(List<NodeRef> peers, BiConsumer<List<NodeRef>, A> onReply);
    }

    /** @param local answers for this node */
    public HostQuery(
            MembershipModule membership, MethodDescriptor<Q, A> method, Function<Q, CompletableFuture<A>> local) {
        this.membership = membership;
        this.method = method;
        this.local = local;
        relayed = membership.relays().declare(method);
    }

    /** Serves this node's answers to other members. */
    public void register(RpcRegistry rpcs) {
        rpcs.async(method, Permission.PEER, (request, caller) -> local.apply(request));
    }

    /** Lets a copy answer for a node that does not. Among several nodes it stays unreached, since it may know more than its copy. */
    public void fallBackOn(CopyReads.Query<Q, A> query) {
        copies = query;
    }

    /** Asks this node and all others. */
    public CompletableFuture<Replies<A>> askAll(Q request) {
        return ask(everyNode(), request);
    }

    /** The same for a question that may take longer than {@code api.fanout_timeout}. */
    public CompletableFuture<Replies<A>> askAll(Q request, Duration timeout) {
        return ask(everyNode(), request, timeout);
    }

    private List<NodeRef> everyNode() {
        MemberDirectory members = membership.directory();
        List<NodeRef> nodes = new ArrayList<>(members.others());
        nodes.add(members.ref(members.self()));
        return nodes;
    }

    /** Asks these nodes. One that is known to be down is reported as unreached at once. */
    public CompletableFuture<Replies<A>> ask(List<NodeRef> nodes, Q request) {
        return ask(nodes, request, (peers, onReply) -> relayed.gather(peers, request, onReply));
    }

    /** The same for a question that may take longer than {@code api.fanout_timeout}. */
    public CompletableFuture<Replies<A>> ask(List<NodeRef> nodes, Q request, Duration timeout) {
        return ask(nodes, request, (peers, onReply) -> relayed.gather(peers, request, timeout, onReply));
    }

    private CompletableFuture<Replies<A>> ask(List<NodeRef> nodes, Q request, Gathering<A> gathering) {
        MemberDirectory members = membership.directory();
        MembershipView view = members.view();
        Queue<A> replies = new ConcurrentLinkedQueue<>();
        Queue<Unreached> unreached = new ConcurrentLinkedQueue<>();
        List<NodeRef> peers = new ArrayList<>();

        CompletableFuture<?> own = CompletableFuture.completedFuture(true);
        for (NodeRef node : nodes) {
            Member member = view.member(NodeId.parse(node.getId())).orElse(null);
            if (members.isSelf(node)) {
                own = local.apply(request)
                        .handle((reply, failure) -> failure == null
                                ? replies.add(reply)
                                : unreached.add(membership.fanout().unreached(node, failure)));
            } else if (member == null) {
                unreached.add(Unreached.newBuilder()
                        .setNode(node)
                        .setReason("it is not a member")
                        .build());
            } else if (member.state().isCounted()) {
                peers.add(node);
            } else {
                unreached.add(Unreached.newBuilder()
                        .setNode(node)
                        .setReason("it is " + member.state().name().toLowerCase(Locale.ROOT))
                        .build());
            }
        }
        return gathering
                .start(peers, (from, reply) -> replies.add(reply))
                .thenCombine(own, (silent, done) -> unreached.addAll(silent))
                .thenCompose(done -> CompletableFuture.allOf(List.copyOf(unreached).stream()
                        .map(missing -> copies.ask(missing.getNode().getId(), request)
                                .thenAccept(copied -> copied.ifPresent(reply -> {
                                    replies.add(reply);
                                    unreached.remove(missing);
                                    if (nodes.size() > 1) {
                                        unreached.add(missing.toBuilder()
                                                .setReason(missing.getReason() + "; its copy was read")
                                                .build());
                                    }
                                })))
                        .toArray(CompletableFuture<?>[]::new)))
                .thenApply(done -> new Replies<>(List.copyOf(replies), List.copyOf(unreached)));
    }
}
