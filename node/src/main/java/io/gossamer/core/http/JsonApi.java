package io.gossamer.core.http;

import com.google.protobuf.Message;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.http.message.QueryParameters;
import io.gossamer.core.http.stream.ReportClients;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.MeshJson;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.Rpc;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.model.Tally;
import io.netty.handler.codec.http.HttpMethod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Serves registered RPCs as JSON: reads by GET with query parameters, everything else by POST with a JSON body. */
public final class JsonApi {
    public static final String PREFIX = "/api/v1";

    /** The links of some seventy nodes that all measure each other. */
    static final int JSON_FROM_BYTES_MAX = 1024 * 1024;

    /** Less is on its way before it would be packed. */
    private static final int PACKED_FROM_BYTES = 16 * 1024;

    private JsonApi() {}

    /** Adds a route for each RPC that clients may call, and an index of all routes under the prefix. */
    public static void addRoutes(RpcRegistry rpcs, HttpRoutes routes, Tally tally) {
        for (Rpc<?, ?> rpc : rpcs.all()) {
            String path = PREFIX + "/" + rpc.path();
            boolean isRead = rpc.permission() == Permission.READ || rpc.permission() == Permission.PUBLIC;
            if (rpc instanceof Rpc.Unary<?, ?> unary && isRead) {
                routes.add(HttpMethod.GET, path, rpc.permission(), call -> get(rpcs, unary, call))
                        .serves(Operation.json(rpc.method()));
            } else if (rpc instanceof Rpc.Unary<?, ?> unary && rpc.permission() != Permission.PEER) {
                routes.addUnobserved(HttpMethod.POST, path, rpc.permission(), call -> post(unary, call))
                        .serves(Operation.json(rpc.method()));
            } else if (rpc instanceof Rpc.Streaming<?, ?> streaming && isRead) {
                routes.stream(path, rpc.permission(), new ReportClients<>(streaming, tally))
                        .serves(Operation.events(rpc.method()));
            }
        }
        String index = "{\"read\":[" + paths(routes, HttpMethod.GET) + "],\"change\":[" + paths(routes, HttpMethod.POST)
                + "]}";
        for (String path : List.of("/api", "/api/", PREFIX, PREFIX + "/")) {
            routes.get(path, Permission.READ, call -> HttpReply.json(index));
        }
    }

    private static String paths(HttpRoutes routes, HttpMethod method) {
        return routes.all().stream()
                .filter(route ->
                        route.method().equals(method) && route.pattern().startsWith(PREFIX))
                .map(route -> HttpReply.quoted(route.pattern()))
                .collect(Collectors.joining(","));
    }

    private static <Q extends Message> CompletableFuture<HttpReply> get(
            RpcRegistry rpcs, Rpc.Unary<Q, ?> rpc, HttpCall call) {
        Q request = QueryParameters.read(rpc.emptyRequest(), call.parameters());
        long bytesMin = rpcs.replyBytesMin(request);
        if (bytesMin > JSON_FROM_BYTES_MAX) {
            return CompletableFuture.completedFuture(tooLarge(call, "at least " + bytesMin / 1024));
        }
        return rpc.call(request, call.caller()).thenApply(reply -> json(call, reply));
    }

    private static <Q extends Message> CompletableFuture<HttpReply> post(Rpc.Unary<Q, ?> rpc, HttpCall call) {
        if (!call.isJson()) {
            return CompletableFuture.completedFuture(HttpReply.error(
                    415, "the body's content type is not application/json", "send: Content-Type: application/json"));
        }
        if (!call.parameters().isEmpty()) {
            throw CallFailure.invalid("a POST request takes no URL parameters", "put them into the JSON body");
        }
        Message.Builder builder = rpc.emptyRequest().newBuilderForType();
        String body = call.body();
        if (!body.isBlank()) {
            MeshJson.merge(body, builder);
        }
        @SuppressWarnings("unchecked") // built by the builder of the same type
        Q request = (Q) builder.build();
        return rpc.call(request, call.caller()).thenApply(reply -> json(call, reply));
    }

    /** JSON is made whole in memory, four times the message's own size and more: a large answer would end the daemon. */
    private static HttpReply json(HttpCall call, Message answer) {
        int bytes = answer.getSerializedSize();
        return bytes > JSON_FROM_BYTES_MAX
                ? tooLarge(call, String.valueOf(bytes / 1024))
                : packed(call, HttpReply.json(MeshJson.print(answer)));
    }

    private static HttpReply packed(HttpCall call, HttpReply plain) {
        return call.acceptsGzip() && plain.body().length > PACKED_FROM_BYTES ? plain.packed() : plain;
    }

    private static HttpReply tooLarge(HttpCall call, String kilobytes) {
        return call.failed(
                CallFailure.invalid(
                        "the response is too large for JSON (%s kB, the limit is %d)"
                                .formatted(kilobytes, JSON_FROM_BYTES_MAX / 1024),
                        "narrow it (links: from, to, bad_only; alerts: brief, id; targets: limit, offset, search), or use gRPC, as the command line does with -o json"));
    }
}
