package io.gossamer.core.rpc;

import com.google.protobuf.Message;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.RelayFrame;
import io.gossamer.proto.RelayGrpc;
import io.gossamer.proto.RelayRequest;
import io.gossamer.proto.Unreached;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * The asking node's side of one {@link RelayedQuery}. Each group goes to its first relay. Members that a relay fails to account for go
 * to the next one, and in the end are called directly.
 */
@NullMarked
final class RelayedCall<Q extends Message, A extends Message> {
    /** A relay that misses this many heartbeats in a row is bypassed. */
    private static final int MISSED_HEARTBEATS_MAX = 4;

    /** Fewer members of a group are not worth a relay. */
    private static final int RELAYED_MEMBERS_MIN = 3;

    private final Fanout fanout;
    private final MethodDescriptor<Q, A> method;
    private final Q request;
    private final BiConsumer<List<NodeRef>, A> onReply;
    private final Tally tally;

    /** Guarded by this, as are the calls of {@link #onReply}. */
    private final List<Unreached> unreached = new ArrayList<>();

    RelayedCall(
            Fanout fanout,
            MethodDescriptor<Q, A> method,
            Q request,
            BiConsumer<List<NodeRef>, A> onReply,
            Tally tally) {
        this.fanout = fanout;
        this.method = method;
        this.request = request;
        this.onReply = onReply;
        this.tally = tally;
    }

    CompletableFuture<List<Unreached>> start(RelayPlan plan, List<NodeRef> members) {
        List<NodeRef> direct = new ArrayList<>();
        Map<RelayPlan.Group, List<NodeRef>> groups = new LinkedHashMap<>();
        for (NodeRef member : members) {
            plan.groupOf(NodeId.parse(member.getId()))
                    .filter(group -> !group.relays().isEmpty())
                    .map(group -> groups.computeIfAbsent(group, unseen -> new ArrayList<>()))
                    .orElse(direct)
                    .add(member);
        }
        List<CompletableFuture<Void>> parts = new ArrayList<>();
        parts.add(callDirectly(direct, plan.isDirect() ? Fanout.CONCURRENCY_MAX : Fanout.GROUP_CONCURRENCY_MAX));
        groups.forEach((group, inGroup) -> parts.add(callThrough(group.relays(), inGroup, RELAYED_MEMBERS_MIN)));
        return CompletableFuture.allOf(parts.toArray(new CompletableFuture<?>[0]))
                .thenApply(done -> result());
    }

    /** Calls one member through the first of these relays that works. */
    CompletableFuture<List<Unreached>> start(List<NodeId> relays, NodeRef member) {
        return callThrough(relays, List.of(member), 1).thenApply(done -> result());
    }

    private synchronized List<Unreached> result() {
        return List.copyOf(unreached);
    }

    private CompletableFuture<Void> callDirectly(List<NodeRef> members, int concurrency) {
        Fanout.Call<A> call = Fanout.call(method, request);
        return fanout.each(members, member -> call, (member, reply) -> deliver(List.of(member), reply), concurrency)
                .thenAccept(this::addUnreached);
    }

    private CompletableFuture<Void> callThrough(List<NodeId> relays, List<NodeRef> members, int relayedMin) {
        if (relays.isEmpty() || members.size() < relayedMin) {
            return callDirectly(members, Fanout.GROUP_CONCURRENCY_MAX);
        }
        List<NodeId> others = relays.subList(1, relays.size());
        Optional<Channel> channel = fanout.peers().channel(relays.get(0));
        if (channel.isEmpty()) {
            return callThrough(others, members, relayedMin);
        }
        Map<String, NodeRef> pending = new LinkedHashMap<>();
        members.forEach(member -> pending.put(member.getId(), member));
        // A relay has no channel to itself, so its own part is asked for separately.
        NodeRef relay = pending.remove(relays.get(0).toString());
        return CompletableFuture.allOf(
                callDirectly(relay == null ? List.of() : List.of(relay), 1),
                new Attempt(channel.get(), pending, others.isEmpty()).run().thenCompose(left -> {
                    if (!left.isEmpty()) {
                        tally.count("relays_bypassed", "query");
                    }
                    return callThrough(others, left, relayedMin);
                }));
    }

    private synchronized void deliver(List<NodeRef> members, A reply) {
        try {
            onReply.accept(members, reply);
        } catch (RuntimeException failure) {
            members.forEach(member -> unreached.add(fanout.unreached(member, failure)));
        }
    }

    private synchronized void addUnreached(List<Unreached> members) {
        unreached.addAll(members);
    }

    /** One call of one relay. */
    private final class Attempt implements StreamObserver<RelayFrame> {
        private final Map<String, NodeRef> pending;
        private final ClientCall<RelayRequest, RelayFrame> call;
        private final CompletableFuture<List<NodeRef>> left = new CompletableFuture<>();

        private final boolean isLast;
        private final int size;

        private int missedHeartbeats;
        private boolean ended;

        Attempt(Channel channel, Map<String, NodeRef> pending, boolean isLast) {
            this.pending = pending;
            this.isLast = isLast;
            this.size = pending.size();
            long deadlineMillis = (Fanout.TIMEOUTS_MAX + 1) * fanout.timeout().toMillis();
            this.call = channel.newCall(
                    RelayGrpc.getRelayQueryMethod(),
                    CallOptions.DEFAULT.withDeadlineAfter(deadlineMillis, TimeUnit.MILLISECONDS));
        }

        /** Completes with the members that the relay did not account for. */
        CompletableFuture<List<NodeRef>> run() {
            tally.count("peer_calls");
            ClientCalls.asyncServerStreamingCall(
                    call,
                    RelayRequest.newBuilder()
                            .setMethod(method.getFullMethodName())
                            .setRequest(request.toByteString())
                            .addAllMembers(pending.values())
                            .setTimeoutMillis(Math.toIntExact(fanout.timeout().toMillis()))
                            .build(),
                    this);
            // The check queues behind the frames, so a pause of this node does not count against the relay.
            Future<?> watchdog = fanout.peers()
                    .timer()
                    .scheduleWithFixedDelay(
                            () -> fanout.peers().executor().execute(this::checkHeartbeat),
                            RelayResponder.HEARTBEAT_MILLIS,
                            RelayResponder.HEARTBEAT_MILLIS,
                            TimeUnit.MILLISECONDS);
            return left.whenComplete((members, never) -> watchdog.cancel(false));
        }

        private void checkHeartbeat() {
            boolean silent;
            synchronized (this) {
                silent = !ended && ++missedHeartbeats == MISSED_HEARTBEATS_MAX;
            }
            if (silent) {
                call.cancel("the relay is silent", null);
            }
        }

        @Override
        public synchronized void onNext(RelayFrame frame) {
            missedHeartbeats = 0;
            if (frame.getAnsweredCount() > 0) {
                A reply = method.parseResponse(frame.getReply().newInput());
                List<String> ids = frame.getAnsweredList().stream().distinct().toList();
                if (!pending.keySet().containsAll(ids)) {
                    throw new IllegalStateException("the relay answered for a member that it was not asked about");
                }
                deliver(ids.stream().map(pending::remove).toList(), reply);
            }
            // The relay itself may be stopping or cut off, so the next one tries again. A few timeouts are not worth
            // another wait.
            boolean few = 2 * frame.getUnreachedCount() <= size;
            addUnreached(frame.getUnreachedList().stream()
                    .filter(member -> isLast || (few && member.getReason().equals(fanout.timeoutReason())))
                    .filter(member -> pending.remove(member.getNode().getId()) != null)
                    .toList());
        }

        @Override
        public void onError(Throwable failure) {
            onCompleted();
        }

        @Override
        public void onCompleted() {
            List<NodeRef> members;
            synchronized (this) {
                ended = true;
                members = List.copyOf(pending.values());
            }
            left.complete(members);
        }
    }
}
