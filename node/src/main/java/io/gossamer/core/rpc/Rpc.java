package io.gossamer.core.rpc;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import java.io.InputStream;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/** A registered method: its descriptor, the permission it needs and its handler. */
public sealed interface Rpc<Q, A> {
    MethodDescriptor<Q, A> method();

    Permission permission();

    /** The last segment of the JSON route: {@code AddSilence} becomes {@code add-silence}. */
    default String path() {
        return Objects.requireNonNull(method().getBareMethodName())
                .replaceAll("(?<=[a-z])(?=[A-Z])", "-")
                .toLowerCase(Locale.ROOT);
    }

    /** The request with no field set. */
    default Q emptyRequest() {
        return method().parseRequest(InputStream.nullInputStream());
    }

    /** A method with one reply. */
    record Unary<Q extends Message, A extends Message>(
            MethodDescriptor<Q, A> method, Permission permission, BiFunction<Q, Caller, CompletableFuture<A>> handler)
            implements Rpc<Q, A> {
        /** Runs the handler. Anything it throws is returned as a failed future. */
        public CompletableFuture<A> call(Q request, Caller caller) {
            try {
                return handler.apply(request, caller);
            } catch (RuntimeException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
    }

    /** A method with a stream of replies, served over HTTP as Server-Sent Events. */
    record Streaming<Q extends Message, A extends Message>(
            MethodDescriptor<Q, A> method, Permission permission, StreamHandler<Q, A> handler) implements Rpc<Q, A> {}

    /** A method implemented directly against gRPC. It has no JSON route. */
    record GrpcOnly<Q, A>(MethodDescriptor<Q, A> method, Permission permission, ServerCallHandler<Q, A> handler)
            implements Rpc<Q, A> {}

    /** Starts a stream of replies, or throws {@link CallFailure} before sending any. */
    interface StreamHandler<Q, A> {
        /** @param executor on which to send; it never rejects a task */
        void open(Q request, Caller caller, StreamReader<? super A> reader, Executor executor);
    }
}
