package io.gossamer.core.rpc.grpc;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Ends open calls with UNAVAILABLE at shutdown, which clients retry. gRPC itself would reset them, which reads as CANCELLED. */
final class OpenCalls implements ServerInterceptor {
    private final Set<OpenCall<?, ?>> open = ConcurrentHashMap.newKeySet();

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        OpenCall<Q, A> tracked = new OpenCall<>(call);
        ServerCall.Listener<Q> handler = next.startCall(tracked, headers);
        open.add(tracked);
        return new SimpleForwardingServerCallListener<>(handler) {
            @Override
            public void onComplete() {
                open.remove(tracked);
                if (tracked.aborted) {
                    super.onCancel();
                } else {
                    super.onComplete();
                }
            }

            @Override
            public void onCancel() {
                open.remove(tracked);
                super.onCancel();
            }
        };
    }

    void abortStreams() {
        open.stream()
                .filter(call -> !call.getMethodDescriptor().getType().serverSendsOneMessage())
                .forEach(OpenCall::abort);
    }

    void abortAll() {
        open.forEach(OpenCall::abort);
    }

    /** Serializes the handler's writes with the abort, and drops those that come after it. */
    private static final class OpenCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private volatile boolean aborted;
        private boolean closed;

        OpenCall(ServerCall<Q, A> call) {
            super(call);
        }

        synchronized void abort() {
            if (!closed) {
                aborted = true;
                close(
                        Status.UNAVAILABLE.withDescription("this node is shutting down; ask another node"),
                        new Metadata());
            }
        }

        @Override
        public synchronized void sendHeaders(Metadata headers) {
            if (!aborted) {
                super.sendHeaders(headers);
            }
        }

        @Override
        public synchronized void sendMessage(A message) {
            if (!aborted) {
                super.sendMessage(message);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (!closed) {
                closed = true;
                super.close(status, trailers);
            }
        }
    }
}
