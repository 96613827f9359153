package io.gossamer.core.rpc;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Lets a module run the queries that any reader may send. Filled on the starting thread. */
@NullMarked
public final class LocalReads {
    private final Map<String, Function<?, ?>> handlers = new HashMap<>();

    public <Q extends Message, A extends Message> void add(
            MethodDescriptor<Q, A> method, Function<Q, CompletableFuture<A>> handler) {
        handlers.put(method.getFullMethodName(), handler);
    }

    /** Any failure is that of the future. */
    public <Q extends Message, A extends Message> CompletableFuture<A> ask(MethodDescriptor<Q, A> method, Q request) {
        @SuppressWarnings("unchecked") // it was added with the same method
        Function<Q, CompletableFuture<A>> handler =
                (Function<Q, CompletableFuture<A>>) handlers.get(method.getFullMethodName());
        return handler == null
                ? CompletableFuture.failedFuture(new IllegalStateException(method.getFullMethodName() + " is no query"))
                : CompletableFuture.completedFuture(request).thenCompose(handler);
    }
}
