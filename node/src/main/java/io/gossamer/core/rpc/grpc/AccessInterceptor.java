package io.gossamer.core.rpc.grpc;

import io.gossamer.core.rpc.AccessPolicy;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.Rpc;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Applies the access policy to every gRPC call before its request is read. */
final class AccessInterceptor implements ServerInterceptor {
    private final AccessPolicy policy;
    private final Map<String, Permission> permissions = new HashMap<>();

    AccessInterceptor(List<Rpc<?, ?>> rpcs, AccessPolicy policy) {
        this.policy = policy;
        rpcs.forEach(rpc -> permissions.put(rpc.method().getFullMethodName(), rpc.permission()));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Caller caller = new Caller(
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR),
                name -> Optional.ofNullable(headers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER))),
                Optional.ofNullable(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION)),
                Optional.empty());
        Permission needed = Objects.requireNonNull(
                permissions.get(call.getMethodDescriptor().getFullMethodName()));
        try {
            caller = policy.authorize(caller, needed);
        } catch (CallFailure denied) {
            call.close(denied.toStatus(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return Contexts.interceptCall(Context.current().withValue(Caller.CURRENT, caller), call, headers, next);
    }
}
