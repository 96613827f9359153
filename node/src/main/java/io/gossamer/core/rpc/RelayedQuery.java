package io.gossamer.core.rpc;

import com.google.protobuf.Message;
import io.gossamer.model.NodeId;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.Unreached;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An RPC between one member and many, which passes through relays in a large mesh. Thread-safe; never blocks. */
@NullMarked
public final class RelayedQuery<Q extends Message, A extends Message> {
    private final Relays relays;
    private final MethodDescriptor<Q, A> method;
    private final @Nullable BiFunction<Q, List<A>, @Nullable A> merge;

    RelayedQuery(Relays relays, MethodDescriptor<Q, A> method, @Nullable BiFunction<Q, List<A>, @Nullable A> merge) {
        this.relays = relays;
        this.method = method;
        this.merge = merge;
    }

    /** As {@link #gather(List, Message, Duration, BiConsumer)}, with {@code api.fanout_timeout}. */
    public CompletableFuture<List<Unreached>> gather(
            List<NodeRef> members, Q request, BiConsumer<List<NodeRef>, A> onReply) {
        return gather(members, request, relays.fanout().timeout(), onReply);
    }

    /**
     * Asks all of these members. Each appears exactly once, in a call of {@code onReply} or in the result, even if relays fail.
     *
     * @param timeout for each member
     * @param onReply takes a reply and the members that it stands for: one, unless a relay merged them. It is called by one thread at a
     *     time. If it throws, those members count as unreached.
     * @return the members that did not answer
     */
    public CompletableFuture<List<Unreached>> gather(
            List<NodeRef> members, Q request, Duration timeout, BiConsumer<List<NodeRef>, A> onReply) {
        RelayPlan plan = members.size() <= relays.directMax() ? RelayPlan.DIRECT : relays.plan();
        return new RelayedCall<>(relays.fanout().withTimeout(timeout), method, request, onReply, relays.tally())
                .start(plan, members);
    }

    /**
     * Calls one voter and discards its reply. In a large mesh the call passes through this node's relay, so that a voter which every
     * member calls needs no connection to each.
     *
     * @return the voter, if it did not answer
     */
    public CompletableFuture<List<Unreached>> sendToVoter(NodeRef voter, Q request) {
        return new RelayedCall<>(relays.fanout(), method, request, (from, reply) -> {}, relays.tally())
                .start(relays.uplinks(NodeId.parse(voter.getId())), voter);
    }

    MethodDescriptor<Q, A> method() {
        return method;
    }

    boolean merges() {
        return merge != null;
    }

    /** Null if the replies are to be passed on as they are. */
    @Nullable
    A merge(Q request, List<A> replies) {
        return merge == null || replies.size() < 2 ? null : merge.apply(request, replies);
    }
}
