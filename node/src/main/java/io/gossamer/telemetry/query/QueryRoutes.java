package io.gossamer.telemetry.query;

import com.google.protobuf.Message;
import io.gossamer.core.http.JsonApi;
import io.gossamer.core.http.Operation;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.http.message.QueryParameters;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.MeshJson;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.WorkerPool;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers query RPCs for gRPC and JSON. A large trace exceeds the generic JSON route's size limit, so these replies are compressed
 * while they are printed.
 */
public final class QueryRoutes {
    public static final String JSON = "application/json; charset=utf-8";

    private static final Logger LOG = LoggerFactory.getLogger(QueryRoutes.class);
    private static final int COMPRESS_FROM_BYTES = 1_024;

    private final Registry registry;
    private final WorkerPool pool;
    private final ReadMemory memory;

    public QueryRoutes(Registry registry, WorkerPool pool, ReadMemory memory) {
        this.registry = registry;
        this.memory = memory;
        this.pool = pool;
    }

    public <Q extends Message, A extends Message> void add(
            String path, MethodDescriptor<Q, A> method, Function<Q, A> handler) {
        registry.rpcs()
                .grpcOnly(
                        method,
                        Permission.READ,
                        compressed(
                                request -> pool,
                                handler,
                                send -> memory.with(budget -> {
                                    send.run();
                                    return true;
                                })));
        registry.http()
                .add(
                        HttpMethod.GET,
                        JsonApi.PREFIX + "/" + path,
                        Permission.READ,
                        call -> pool.submit(() -> {
                            Q request = QueryParameters.read(
                                    method.parseRequest(InputStream.nullInputStream()), call.parameters());
                            return memory.with(budget -> json(call, handler.apply(request), budget));
                        }))
                .onEventLoop()
                .serves(Operation.json(method));
    }

    /** Runs a query and builds its reply, within the limits on threads and memory. Does not block. */
    public <R> CompletableFuture<R> submit(Supplier<R> query) {
        return pool.submit(() -> memory.with(budget -> query.get()));
    }

    /** Runs a blocking handler on the request's pool and compresses its reply if the client accepts gzip. */
    public static <Q, A extends Message> ServerCallHandler<Q, A> compressed(
            Function<Q, WorkerPool> pools, Function<Q, A> handler) {
        return compressed(pools, handler, Runnable::run);
    }

    private static <Q, A extends Message> ServerCallHandler<Q, A> compressed(
            Function<Q, WorkerPool> pools, Function<Q, A> handler, Executor scope) {
        return ServerCalls.asyncUnaryCall((request, observer) -> {
            ServerCallStreamObserver<A> call = (ServerCallStreamObserver<A>) observer;
            call.setCompression("gzip");
            boolean accepted = pools.apply(request).tryExecute(() -> {
                try {
                    if (!call.isCancelled()) {
                        scope.execute(() -> {
                            A reply = handler.apply(request);
                            call.setMessageCompression(reply.getSerializedSize() >= COMPRESS_FROM_BYTES);
                            call.onNext(reply);
                            call.onCompleted();
                        });
                    }
                } catch (RuntimeException thrown) {
                    CallFailure failure = CallFailure.of(thrown);
                    if (failure.kind() == CallFailure.Kind.INTERNAL) {
                        LOG.warn("Trace query failed", thrown);
                    }
                    call.onError(failure.toStatus().asRuntimeException());
                }
            });
            if (!accepted) {
                call.onError(new CallFailure(CallFailure.Kind.BUSY, "too many trace queries are waiting", "try again")
                        .toStatus()
                        .asRuntimeException());
            }
        });
    }

    private static HttpReply json(HttpCall call, Message reply, ReadBudget budget) {
        boolean gzip = call.acceptsGzip() && reply.getSerializedSize() >= COMPRESS_FROM_BYTES;
        ChargedBuffer body = new ChargedBuffer(budget);
        try (OutputStream out = gzip ? new GZIPOutputStream(body) : body) {
            MeshJson.write(reply, out);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return new HttpReply(
                200,
                JSON,
                body.toByteArray(),
                gzip ? Map.of("content-encoding", "gzip", "vary", "accept-encoding") : Map.of());
    }
}
