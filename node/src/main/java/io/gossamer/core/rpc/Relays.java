package io.gossamer.core.rpc;

import com.google.protobuf.Message;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.RelayFrame;
import io.gossamer.proto.RelayGrpc;
import io.gossamer.proto.RelayRequest;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The current {@link RelayPlan}, and the RPCs that this node asks and serves through relays. Thread-safe. */
@NullMarked
public final class Relays {
    private final Supplier<MembershipView> views;
    private final int directMax;
    private final Fanout fanout;
    private final Tally tally;
    private final Map<String, RelayedQuery<?, ?>> queries = new ConcurrentHashMap<>();
    private RelayPlan plan = RelayPlan.DIRECT;
    private long plannedVersion = -1;

    /** @param directMax the largest mesh without relays, and the most members that a query calls directly */
    public Relays(Supplier<MembershipView> views, int directMax, Fanout fanout, Tally tally) {
        this.views = views;
        this.directMax = directMax;
        this.fanout = fanout;
        this.tally = tally;
    }

    /** The plan for the current membership. */
    public synchronized RelayPlan plan() {
        MembershipView view = views.get();
        if (view.version() != plannedVersion) {
            plan = RelayPlan.of(view, directMax);
            plannedVersion = view.version();
        }
        return plan;
    }

    /** Whether the mesh has more members than {@code scale.direct_max}. Cheaper than {@link #plan}. */
    public boolean isLargeMesh() {
        return views.get().members().size() > directMax;
    }

    /** Declares a unary RPC as relayable. It must be safe to repeat, and must not depend on its caller. Call it on every node before the servers start. */
    public <Q extends Message, A extends Message> RelayedQuery<Q, A> declare(MethodDescriptor<Q, A> method) {
        return add(method, null);
    }

    /**
     * As {@link #declare(MethodDescriptor)}, where relays also merge their members' replies.
     *
     * @param merge turns a request and two or more replies into one reply; it may return null to pass them on unmerged
     */
    public <Q extends Message, A extends Message> RelayedQuery<Q, A> declare(
            MethodDescriptor<Q, A> method, BiFunction<Q, List<A>, @Nullable A> merge) {
        return add(method, merge);
    }

    private <Q extends Message, A extends Message> RelayedQuery<Q, A> add(
            MethodDescriptor<Q, A> method, @Nullable BiFunction<Q, List<A>, @Nullable A> merge) {
        RelayedQuery<Q, A> query = new RelayedQuery<>(this, method, merge);
        if (queries.putIfAbsent(method.getFullMethodName(), query) != null) {
            throw new IllegalStateException(method.getFullMethodName() + " is declared as relayable twice");
        }
        return query;
    }

    public void register(RpcRegistry rpcs) {
        rpcs.grpcOnly(
                RelayGrpc.getRelayQueryMethod(), Permission.PEER, ServerCalls.asyncServerStreamingCall(this::serve));
    }

    private void serve(RelayRequest request, StreamObserver<RelayFrame> out) {
        try {
            RelayedQuery<?, ?> query = queries.get(request.getMethod());
            if (query == null) {
                throw new CallFailure(CallFailure.Kind.NOT_FOUND, "this node does not relay that method", "");
            }
            tally.count("queries_relayed");
            RelayResponder.start(query, request, fanout, (ServerCallStreamObserver<RelayFrame>) out);
        } catch (RuntimeException refused) {
            out.onError(CallFailure.of(refused).toStatus().asRuntimeException());
        }
    }

    /** The relays through which this node calls a voter. */
    List<NodeId> uplinks(NodeId voter) {
        MembershipView view = views.get();
        return view.member(view.self()).map(self -> plan().uplinks(self, voter)).orElse(List.of());
    }

    int directMax() {
        return directMax;
    }

    Fanout fanout() {
        return fanout;
    }

    Tally tally() {
        return tally;
    }
}
