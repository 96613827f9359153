package io.gossamer.core.rpc.grpc;

import com.google.protobuf.Message;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Rpc;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns registered RPCs into gRPC service definitions. */
final class GrpcServices {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcServices.class);

    private GrpcServices() {}

    /** Groups the RPCs by service; methods of one service may come from several modules. */
    static List<ServerServiceDefinition> of(List<Rpc<?, ?>> rpcs, Executor executor) {
        Map<String, List<Rpc<?, ?>>> byService = new LinkedHashMap<>();
        for (Rpc<?, ?> rpc : rpcs) {
            byService
                    .computeIfAbsent(rpc.method().getServiceName(), name -> new ArrayList<>())
                    .add(rpc);
        }
        List<ServerServiceDefinition> services = new ArrayList<>();
        byService.forEach((name, methods) -> {
            // A generated method's schema also describes its service, which is what reflection needs.
            ServiceDescriptor.Builder descriptor = ServiceDescriptor.newBuilder(name)
                    .setSchemaDescriptor(methods.get(0).method().getSchemaDescriptor());
            methods.forEach(rpc -> descriptor.addMethod(rpc.method()));
            ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor.build());
            methods.forEach(rpc -> service.addMethod(bind(rpc, executor)));
            services.add(service.build());
        });
        return services;
    }

    private static ServerMethodDefinition<?, ?> bind(Rpc<?, ?> rpc, Executor executor) {
        if (rpc instanceof Rpc.Unary<?, ?> unary) {
            return unary(unary);
        }
        if (rpc instanceof Rpc.Streaming<?, ?> streaming) {
            return streaming(streaming, executor);
        }
        return direct((Rpc.GrpcOnly<?, ?>) rpc);
    }

    private static <Q extends Message, A extends Message> ServerMethodDefinition<Q, A> unary(Rpc.Unary<Q, A> rpc) {
        return ServerMethodDefinition.create(rpc.method(), ServerCalls.asyncUnaryCall((request, observer) -> {
            rpc.call(request, Caller.CURRENT.get()).whenComplete((reply, failure) -> {
                if (failure == null) {
                    observer.onNext(reply);
                    observer.onCompleted();
                } else {
                    observer.onError(logged(rpc, failure).toStatus().asRuntimeException());
                }
            });
        }));
    }

    private static <Q extends Message, A extends Message> ServerMethodDefinition<Q, A> streaming(
            Rpc.Streaming<Q, A> rpc, Executor executor) {
        return ServerMethodDefinition.create(rpc.method(), ServerCalls.asyncServerStreamingCall((request, observer) -> {
            GrpcReader<A> reader = new GrpcReader<>((ServerCallStreamObserver<A>) observer);
            try {
                rpc.handler().open(request, Caller.CURRENT.get(), reader, executor);
            } catch (RuntimeException e) {
                reader.fail(logged(rpc, e));
            }
        }));
    }

    private static <Q, A> ServerMethodDefinition<Q, A> direct(Rpc.GrpcOnly<Q, A> rpc) {
        return ServerMethodDefinition.create(rpc.method(), rpc.handler());
    }

    private static CallFailure logged(Rpc<?, ?> rpc, Throwable thrown) {
        CallFailure failure = CallFailure.of(thrown);
        if (failure.kind() == CallFailure.Kind.INTERNAL) {
            LOG.warn("{} failed", rpc.method().getFullMethodName(), thrown);
        }
        return failure;
    }
}
