package io.gossamer.core.rpc;

import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.Unreached;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Calls other members with a deadline, and reports which did not answer and why. Thread-safe; never blocks. */
public final class Fanout {
    /** Calls in flight per {@link #each}. Below the channel limit, so that no channel in use is evicted. */
    static final int CONCURRENCY_MAX = 32;

    /** Calls in flight to the members of one relay group: all of them, so that silent ones cost one timeout in total. */
    static final int GROUP_CONCURRENCY_MAX = 128;

    /** Members are skipped once the calls that timed out add up to about this many rounds. Answered calls do not count. */
    static final int TIMEOUTS_MAX = 3;

    private final PeerChannels peers;
    private final Duration timeout;
    private final Tally tally;

    /** Starts one unary call on a stub made of these. */
    public interface Call<A> {
        void start(Channel channel, Deadline deadline, StreamObserver<A> answer);
    }

    /** What came of asking: an answer or none, and who was asked in vain. */
    public record Asked<A>(Optional<A> answer, Optional<NodeRef> by, List<Unreached> unreached) {}

    public Fanout(PeerChannels peers, Duration timeout, Tally tally) {
        this.peers = peers;
        this.timeout = timeout;
        this.tally = tally;
    }

    /** The replies of all members that answered, and the members that did not. */
    public record Gathered<A>(Map<NodeRef, A> replies, List<Unreached> unreached) {}

    /** A unary call of any service. */
    public static <Q, A> Call<A> call(MethodDescriptor<Q, A> method, Q request) {
        return (channel, deadline, answer) -> ClientCalls.asyncUnaryCall(
                channel.newCall(method, CallOptions.DEFAULT.withDeadline(deadline)), request, answer);
    }

    /** The same with a compressed request. */
    public static <Q, A> Call<A> compressed(MethodDescriptor<Q, A> method, Q request) {
        return (channel, deadline, answer) -> ClientCalls.asyncUnaryCall(
                channel.newCall(
                        method, CallOptions.DEFAULT.withDeadline(deadline).withCompression("gzip")),
                request,
                answer);
    }

    Duration timeout() {
        return timeout;
    }

    PeerChannels peers() {
        return peers;
    }

    /** The same fan-out with another timeout per call. */
    public Fanout withTimeout(Duration other) {
        return new Fanout(peers, other, tally);
    }

    /** Calls all of these members and collects their replies. */
    public <A> CompletableFuture<Gathered<A>> all(List<NodeRef> members, Call<A> call) {
        Map<NodeRef, A> replies = new LinkedHashMap<>();
        return each(members, member -> call, replies::put).thenApply(unreached -> new Gathered<>(replies, unreached));
    }

    /**
     * Calls all of these members and passes on each reply as it arrives. Completes with the members that did not answer.
     *
     * @param onReply called by one thread at a time; if it throws, that member counts as unreached
     */
    public <A> CompletableFuture<List<Unreached>> each(
            List<NodeRef> members, Function<NodeRef, Call<A>> calls, BiConsumer<NodeRef, A> onReply) {
        return each(members, calls, onReply, CONCURRENCY_MAX);
    }

    <A> CompletableFuture<List<Unreached>> each(
            List<NodeRef> members, Function<NodeRef, Call<A>> calls, BiConsumer<NodeRef, A> onReply, int concurrency) {
        Queue<NodeRef> waiting = new ConcurrentLinkedQueue<>(members);
        Queue<Unreached> unreached = new ConcurrentLinkedQueue<>();
        Object replyLock = new Object();
        AtomicInteger timeouts = new AtomicInteger();
        Function<NodeRef, CompletableFuture<Void>> callOne = member -> {
            CompletableFuture<A> reply =
                    timeouts.get() <= (TIMEOUTS_MAX - 1) * concurrency ? one(member, calls.apply(member)) : skip();
            return reply.thenAccept(answer -> {
                        synchronized (replyLock) {
                            onReply.accept(member, answer);
                        }
                    })
                    .exceptionally(failure -> {
                        if (CallFailure.of(failure).kind() == CallFailure.Kind.TIMEOUT) {
                            timeouts.incrementAndGet();
                        }
                        unreached.add(unreached(member, failure));
                        return null;
                    });
        };
        CompletableFuture<?>[] lanes = new CompletableFuture<?>[Math.min(concurrency, members.size())];
        Arrays.setAll(lanes, lane -> callInTurn(waiting, callOne));
        return CompletableFuture.allOf(lanes).thenApply(done -> List.copyOf(unreached));
    }

    private <A> CompletableFuture<A> skip() {
        tally.count("peer_calls_skipped");
        return CompletableFuture.failedFuture(
                new CallFailure(CallFailure.Kind.UNAVAILABLE, "skipped: too many other nodes timed out", ""));
    }

    /** Loops over calls that fail at once, so that thousands of them do not overflow the stack. */
    private static CompletableFuture<Void> callInTurn(
            Queue<NodeRef> waiting, Function<NodeRef, CompletableFuture<Void>> callOne) {
        for (NodeRef member = waiting.poll(); member != null; member = waiting.poll()) {
            CompletableFuture<Void> call = callOne.apply(member);
            if (!call.isDone()) {
                return call.thenCompose(done -> callInTurn(waiting, callOne));
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    /** One member; fails with {@link CallFailure}. */
    public <A> CompletableFuture<A> one(NodeRef peer, Call<A> call) {
        return one(peer, timeout.toNanos(), call);
    }

    private <A> CompletableFuture<A> one(NodeRef peer, long timeoutNanos, Call<A> call) {
        CompletableFuture<A> future = new CompletableFuture<>();
        Optional<Channel> channel = peers.channel(NodeId.parse(peer.getId()));
        if (channel.isEmpty()) {
            future.completeExceptionally(
                    new CallFailure(CallFailure.Kind.UNAVAILABLE, "its gRPC address is unknown", ""));
            return future;
        }
        tally.count("peer_calls");
        call.start(channel.get(), Deadline.after(timeoutNanos, TimeUnit.NANOSECONDS), new Completing<>(future));
        return future.whenComplete((answer, failure) -> {
            if (failure != null) {
                tally.count(
                        "peer_calls_failed",
                        CallFailure.of(failure).kind().name().toLowerCase(Locale.ROOT));
            }
        });
    }

    /** The first of these that answers, one after the other, all within the one timeout. */
    public <A> CompletableFuture<Asked<A>> anyOf(List<NodeRef> candidates, Call<A> call) {
        return next(candidates, System.nanoTime() + timeout.toNanos(), List.of(), call);
    }

    private <A> CompletableFuture<Asked<A>> next(
            List<NodeRef> candidates, long deadlineNanos, List<Unreached> unreached, Call<A> call) {
        long leftNanos = deadlineNanos - System.nanoTime();
        if (candidates.isEmpty() || leftNanos <= 0) {
            return CompletableFuture.completedFuture(new Asked<>(Optional.empty(), Optional.empty(), unreached));
        }
        NodeRef peer = candidates.get(0);
        List<NodeRef> others = candidates.subList(1, candidates.size());
        return one(peer, leftNanos / candidates.size(), call)
                .handle((answer, failure) -> {
                    if (failure == null) {
                        return CompletableFuture.completedFuture(
                                new Asked<>(Optional.of(answer), Optional.of(peer), unreached));
                    }
                    List<Unreached> longer = new ArrayList<>(unreached);
                    longer.add(unreached(peer, failure));
                    return next(others, deadlineNanos, longer, call);
                })
                .thenCompose(outcome -> outcome);
    }

    /** True for a failure of reaching the peer, not one that the peer answered with. */
    public static boolean isSilence(Throwable thrown) {
        CallFailure.Kind kind = CallFailure.of(thrown).kind();
        return kind == CallFailure.Kind.UNAVAILABLE
                || kind == CallFailure.Kind.TIMEOUT
                || kind == CallFailure.Kind.BUSY;
    }

    public Unreached unreached(NodeRef peer, Throwable thrown) {
        return Unreached.newBuilder()
                .setNode(peer)
                .setReason(reason(CallFailure.of(thrown)))
                .build();
    }

    String timeoutReason() {
        return "no answer within " + timeout.toMillis() + " ms";
    }

    private String reason(CallFailure failure) {
        return failure.kind() == CallFailure.Kind.TIMEOUT ? timeoutReason() : failure.getMessage();
    }

    /** What failed at another node, with its name: for a call that has nothing to say without it. */
    public CallFailure refused(NodeRef peer, Throwable thrown) {
        CallFailure failure = CallFailure.of(thrown);
        return new CallFailure(
                failure.kind(),
                peer.getName() + " could not be queried: " + reason(failure),
                "`gossamer members` shows whether it is alive",
                failure);
    }

    /** Turns a unary answer into a future. */
    private static final class Completing<A> implements StreamObserver<A> {
        private final CompletableFuture<A> future;

        Completing(CompletableFuture<A> future) {
            this.future = future;
        }

        @Override
        public void onNext(A answer) {
            future.complete(answer);
        }

        @Override
        public void onError(Throwable thrown) {
            future.completeExceptionally(thrown);
        }

        @Override
        public void onCompleted() {
            // does nothing after onNext; a unary call without an answer is a failure
            future.completeExceptionally(new CallFailure(CallFailure.Kind.INTERNAL, "ended without a response", ""));
        }
    }
}
