package io.gossamer.core.rpc.grpc;

import io.gossamer.model.Tally;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the calls under way and rejects those over the limit. */
final class CallGate implements ServerInterceptor {

    private final int callsMax;
    private final Tally tally;
    private final AtomicInteger calls = new AtomicInteger();

    CallGate(int callsMax, Tally tally) {
        this.callsMax = callsMax;
        this.tally = tally;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (calls.incrementAndGet() > callsMax) {
            calls.decrementAndGet();
            tally.count("calls_refused", "too_many");
            call.close(
                    Status.RESOURCE_EXHAUSTED.withDescription(
                            callsMax + " calls are in progress on this node; try again, or ask another node"),
                    new Metadata());
            return new ServerCall.Listener<>() {};
        }
        tally.count("calls");

        try {
            return new Counted<>(next.startCall(call, headers));
        } catch (RuntimeException neverStarted) {
            calls.decrementAndGet();
            throw neverStarted;
        }
    }

    /** Gives the place back once, whichever way the call ends. */
    private final class Counted<Q> extends SimpleForwardingServerCallListener<Q> {
        private final AtomicBoolean ended = new AtomicBoolean();

        Counted(ServerCall.Listener<Q> delegate) {
            super(delegate);
        }

        @Override
        public void onComplete() {
            end();
            super.onComplete();
        }

        @Override
        public void onCancel() {
            end();
            super.onCancel();
        }

        private void end() {
            if (ended.compareAndSet(false, true)) {
                calls.decrementAndGet();
            }
        }
    }
}
