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
import io.grpc.Context;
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
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Function;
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
    private final WorkerPool lookups;
    private final WorkerPool spanScans;
    private final WorkerPool logScans;
    private final ReadMemory memory;

    public QueryRoutes(
            Registry registry, WorkerPool lookups, WorkerPool spanScans, WorkerPool logScans, ReadMemory memory) {
        this.registry = registry;
        this.memory = memory;
        this.lookups = lookups;
        this.spanScans = spanScans;
        this.logScans = logScans;
    }

    public <Q extends Message, A extends Message> void add(
            String path, MethodDescriptor<Q, A> method, Function<Q, A> handler) {
        add(path, method, request -> ReadMemory.Lane.LOOKUP, handler);
    }

    public <Q extends Message, A extends Message> void addSpanScan(
            String path, MethodDescriptor<Q, A> method, Function<Q, A> handler) {
        add(path, method, request -> ReadMemory.Lane.SPAN_SCAN, handler);
    }

    public <Q extends Message, A extends Message> void addLogScan(
            String path, MethodDescriptor<Q, A> method, Function<Q, A> handler) {
        add(path, method, request -> ReadMemory.Lane.LOG_SCAN, handler);
    }

    public <Q extends Message, A extends Message> void add(
            String path, MethodDescriptor<Q, A> method, Function<Q, ReadMemory.Lane> lanes, Function<Q, A> handler) {
        registry.rpcs()
                .grpcOnly(
                        method,
                        Permission.READ,
                        compressed(
                                lanes.andThen(this::poolOf),
                                handler,
                                (request, send) -> memory.with(lanes.apply(request), budget -> {
                                    contextOf(lanes.apply(request)).run(send);
                                    return true;
                                })));
        registry.http()
                .add(
                        HttpMethod.GET,
                        JsonApi.PREFIX + "/" + path,
                        Permission.READ,
                        call -> serve(method, lanes, call, handler))
                .onEventLoop()
                .endsWithClient()
                .serves(Operation.json(method));
        registry.rpcs().reads().add(method, request -> submit(lanes.apply(request), budget -> handler.apply(request)));
    }

    private <Q extends Message, A extends Message> CompletableFuture<HttpReply> serve(
            MethodDescriptor<Q, A> method, Function<Q, ReadMemory.Lane> lanes, HttpCall call, Function<Q, A> handler) {
        Q request = QueryParameters.read(method.parseRequest(InputStream.nullInputStream()), call.parameters());
        return submit(lanes.apply(request), budget -> json(call, handler.apply(request), budget));
    }

    /** Serves a made-up call as the method's JSON route would, and drops the reply. Blocks, and throws {@link CallFailure}. */
    public <Q extends Message, A extends Message> void rehearse(
            MethodDescriptor<Q, A> method,
            ReadMemory.Lane lane,
            Map<String, String> parameters,
            Function<Q, A> handler) {
        try {
            serve(method, request -> lane, HttpCall.local(parameters), handler).join();
        } catch (CompletionException failed) {
            throw CallFailure.of(failed);
        }
    }

    /** A scan ends with its caller. A lookup may start work that others share, so it does not. */
    private static Context contextOf(ReadMemory.Lane lane) {
        return switch (lane) {
            case SPAN_SCAN, LOG_SCAN -> Context.current();
            case LOOKUP, RULE -> Context.ROOT;
        };
    }

    private WorkerPool poolOf(ReadMemory.Lane lane) {
        return switch (lane) {
            case SPAN_SCAN -> spanScans;
            case LOG_SCAN -> logScans;
            case LOOKUP, RULE -> lookups;
        };
    }

    /** Adds a GET route of another product's API. */
    public void addHttp(String path, ReadMemory.Lane lane, Function<HttpCall, HttpReply> endpoint) {
        registry.http()
                .add(HttpMethod.GET, path, Permission.READ, call -> submit(lane, budget -> endpoint.apply(call)))
                .endsWithClient();
    }

    /** Runs a query and builds its reply, within the limits on threads and memory. Does not block. */
    public <R> CompletableFuture<R> submit(ReadMemory.Lane lane, Function<ReadBudget, R> query) {
        Context caller = contextOf(lane);
        return poolOf(lane).submit(() -> {
            Context outer = caller.attach();
            try {
                return memory.with(lane, query);
            } finally {
                caller.detach(outer);
            }
        });
    }

    /** Runs a blocking handler on the request's pool and compresses its reply if the client accepts gzip. */
    public static <Q, A extends Message> ServerCallHandler<Q, A> compressed(
            Function<Q, WorkerPool> pools, Function<Q, A> handler) {
        return compressed(pools, handler, (request, send) -> send.run());
    }

    private static <Q, A extends Message> ServerCallHandler<Q, A> compressed(
            Function<Q, WorkerPool> pools, Function<Q, A> handler, BiConsumer<Q, Runnable> scope) {
        return ServerCalls.asyncUnaryCall((request, observer) -> {
            ServerCallStreamObserver<A> call = (ServerCallStreamObserver<A>) observer;
            call.setCompression("gzip");
            boolean accepted = pools.apply(request).tryExecute(Context.current().wrap(() -> {
                try {
                    if (!call.isCancelled()) {
                        scope.accept(request, () -> {
                            A reply = handler.apply(request);
                            call.setMessageCompression(reply.getSerializedSize() >= COMPRESS_FROM_BYTES);
                            call.onNext(reply);
                            call.onCompleted();
                        });
                    }
                } catch (RuntimeException thrown) {
                    CallFailure failure = CallFailure.of(thrown);
                    if (failure.kind() == CallFailure.Kind.INTERNAL && !call.isCancelled()) {
                        LOG.warn("Trace query failed", thrown);
                    }
                    call.onError(failure.toStatus().asRuntimeException());
                }
            }));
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
