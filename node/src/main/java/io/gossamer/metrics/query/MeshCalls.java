package io.gossamer.metrics.query;

import com.google.protobuf.Message;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.proto.NodeRef;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The calls of one query to other nodes, with one deadline and one memory budget. Confined to the query's thread. */
final class MeshCalls {
    /** Calls in flight. Fewer than there are peer channels, so that none in use is evicted. */
    private static final int LANES = 32;

    private final MembershipModule membership;
    private final LongSupplier remainingNanos;
    private final AtomicLong bytesLeft;
    private final List<CompletableFuture<?>> lanes =
            new ArrayList<>(Collections.nCopies(LANES, CompletableFuture.completedFuture(true)));
    private int calls;

    MeshCalls(MembershipModule membership, LongSupplier remainingNanos, long bytesMax) {
        this.membership = membership;
        this.remainingNanos = remainingNanos;
        bytesLeft = new AtomicLong(bytesMax);
    }

    /** All other members that may hold series, including those that are down. */
    List<Member> others() {
        return membership.view().members().stream()
                .filter(member -> member.state() != MemberState.LEFT
                        && !member.id().equals(membership.directory().self()))
                .toList();
    }

    NodeRef ref(Member member) {
        return membership.directory().ref(member.id());
    }

    /** How long a node may work. The call waits a little longer, and a silent node still leaves time to answer without it. */
    int workMillis() {
        return (int) Math.max(1, remainingNanos.getAsLong() / 1_000_000 * 2 / 3);
    }

    /** The request is made when the call starts, from {@link #workMillis}. */
    <Q, A extends Message> CompletableFuture<A> call(
            Member member, MethodDescriptor<Q, A> method, IntFunction<Q> request) {

        int lane = calls++ % LANES;
        CompletableFuture<A> reply = lanes.get(lane)
                .thenCompose(previous -> {
                    int millis = workMillis();
                    CompletableFuture<A> sent = membership
                            .fanout()
                            .withTimeout(Duration.ofMillis(millis + millis / 8L))
                            .one(ref(member), Fanout.call(method, request.apply(millis)))
                            .copy();
                    LostCalls.watch(
                            membership,
                            sent,
                            () -> Stream.of(ref(member)),
                            () -> sent.completeExceptionally(
                                    new CallFailure(CallFailure.Kind.UNAVAILABLE, "it stopped answering", "")));
                    return sent;
                })
                .handle((answer, failure) -> {
                    if (failure != null) {
                        throw CallFailure.of(failure);
                    }
                    if (bytesLeft.addAndGet(-answer.getSerializedSize()) < 0) {
                        throw new QueryException(
                                QueryException.Kind.LIMIT,
                                "the replies of the nodes are too large; aggregate the query or select fewer series");
                    }
                    return answer;
                });
        lanes.set(lane, reply.handle((answer, failure) -> true));
        return reply;
    }
}
