package io.gossamer.core.rpc;

import com.google.protobuf.Message;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The table of RPCs behind both the gRPC server and the JSON API. Filled on the starting thread, before the servers are built.
 *
 * <p>Handlers run on a small shared pool. One that may wait for a disk hands over to its own executor.
 */
public final class RpcRegistry {
    private final Map<String, Rpc<?, ?>> rpcs = new LinkedHashMap<>();
    private final List<ToLongFunction<Message>> sizeEstimates = new ArrayList<>();

    private final LocalReads reads = new LocalReads();

    private ChangeObserver changes = (rpc, request, caller, failure) -> {};

    /** Sees each finished call that needs a changing permission, before its reply is sent. Must not block. */
    public interface ChangeObserver {
        void onChange(Rpc<?, ?> rpc, Message request, Caller caller, @Nullable Throwable failure);
    }

    /** Sets the observer of all changing RPCs, including those registered earlier. */
    public void observeChanges(ChangeObserver observer) {
        changes = observer;
    }

    /** Registers a handler that replies at once. */
    public <Q extends Message, A extends Message> void unary(
            MethodDescriptor<Q, A> method, Permission permission, BiFunction<Q, Caller, A> handler) {
        async(
                method,
                permission,
                (request, caller) -> CompletableFuture.completedFuture(handler.apply(request, caller)));
    }

    /** Registers a handler that replies later. */
    public <Q extends Message, A extends Message> void async(
            MethodDescriptor<Q, A> method, Permission permission, BiFunction<Q, Caller, CompletableFuture<A>> handler) {
        Rpc.Unary<Q, A> rpc = new Rpc.Unary<>(method, permission, handler);
        add(permission.isChange() ? observed(rpc) : rpc);
        if (permission == Permission.READ) {
            reads.add(method, request -> rpc.call(request, Caller.of(null, null)));
        }
    }

    public LocalReads reads() {
        return reads;
    }

    private <Q extends Message, A extends Message> Rpc.Unary<Q, A> observed(Rpc.Unary<Q, A> rpc) {
        return new Rpc.Unary<>(rpc.method(), rpc.permission(), (request, caller) -> {
            Q signed = Authorship.signed(request, caller);
            return rpc.call(signed, caller)
                    .whenComplete((reply, failure) -> changes.onChange(rpc, signed, caller, failure));
        });
    }

    /** Registers a handler that streams replies. */
    public <Q extends Message, A extends Message> void streaming(
            MethodDescriptor<Q, A> method, Permission permission, Rpc.StreamHandler<Q, A> handler) {
        add(new Rpc.Streaming<>(method, permission, handler));
    }

    /** Registers a method for gRPC only. The handler finds its caller in {@link Caller#CURRENT}. */
    public <Q, A> void grpcOnly(MethodDescriptor<Q, A> method, Permission permission, ServerCallHandler<Q, A> handler) {
        add(new Rpc.GrpcOnly<>(method, permission, handler));
    }

    /** Registers every method of a service for gRPC only. */
    public void grpcOnly(BindableService service, Permission permission) {
        service.bindService().getMethods().forEach(method -> grpcOnly(method, permission));
    }

    private <Q, A> void grpcOnly(ServerMethodDefinition<Q, A> method, Permission permission) {
        grpcOnly(method.getMethodDescriptor(), permission, method.getServerCallHandler());
    }

    private void add(Rpc<?, ?> rpc) {
        String name = rpc.method().getFullMethodName();
        if (rpcs.putIfAbsent(name, rpc) != null) {
            throw new IllegalStateException("RPC " + name + " is registered twice");
        }
    }

    /** Adds a lower bound on the reply size for a request, so that the JSON API can reject it without building the reply. */
    public void estimateReplyBytes(ToLongFunction<Message> estimate) {
        sizeEstimates.add(estimate);
    }

    /** The smallest possible reply to this request, or 0 if unknown. */
    public long replyBytesMin(Message request) {
        return sizeEstimates.stream()
                .mapToLong(estimate -> estimate.applyAsLong(request))
                .max()
                .orElse(0);
    }

    /** All RPCs, in order of registration. */
    public List<Rpc<?, ?>> all() {
        return List.copyOf(rpcs.values());
    }
}
