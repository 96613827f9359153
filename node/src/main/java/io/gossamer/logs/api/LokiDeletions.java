package io.gossamer.logs.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.logs.logql.LogPipeline;
import io.gossamer.promql.api.ApiParameters;
import io.gossamer.proto.DeleteLogsReply;
import io.gossamer.proto.DeleteLogsRequest;
import io.gossamer.proto.ListLogDeletionsReply;
import io.gossamer.telemetry.query.QueryRoutes;
import io.gossamer.time.Clock;
import io.netty.handler.codec.http.HttpMethod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Loki's route for deleting lines. A deletion begins at once, so it cannot be cancelled. */
public record LokiDeletions(
        BiFunction<DeleteLogsRequest, Caller, CompletableFuture<DeleteLogsReply>> deleter,
        Supplier<CompletableFuture<ListLogDeletionsReply>> lister,
        Clock clock) {
    private static final String PATH = LokiApi.PREFIX + "delete";

    public void register(HttpRoutes routes) {
        for (HttpMethod method : List.of(HttpMethod.POST, HttpMethod.PUT)) {
            routes.add(
                    method,
                    PATH,
                    Permission.ADMIN,
                    call -> CompletableFuture.completedFuture(call)
                            .thenCompose(this::delete)
                            .exceptionally(thrown -> LokiApi.failed(call, thrown)));
        }
        routes.add(HttpMethod.GET, PATH, Permission.READ, call -> lister.get().thenApply(LokiDeletions::list));
    }

    private CompletableFuture<HttpReply> delete(HttpCall call) {
        // A form on any site can send this request, and no client of Loki is a browser.
        if (call.origin().isPresent()) {
            throw new CallFailure(
                    CallFailure.Kind.FORBIDDEN, "a browser cannot use this route", "use `gossamer logs delete`");
        }
        LokiRequest request = new LokiRequest(call, clock);
        DeleteLogsRequest.Builder deletion = DeleteLogsRequest.newBuilder()
                .setQuery(LogPipeline.parse(request.query()).toString())
                .setSince(Timestamps.fromNanos(
                        time(request, "start").orElseThrow(() -> ApiParameters.invalid("start", "it is missing"))))
                .setConfirmed(true);
        time(request, "end").ifPresent(end -> deletion.setUntil(Timestamps.fromNanos(end + 1)));
        return deleter.apply(deletion.build(), call.caller())
                .thenApply(reply -> new HttpReply(204, "text/plain", new byte[0], Map.of()));
    }

    /**
     * A query reads a number in another unit, or with a digit missing, as a time long ago, and an empty time as none. Here that would
     * delete more than was meant.
     */
    private static Optional<Long> time(LokiRequest request, String name) {
        if (request.parameters().all(name).stream()
                .anyMatch(text -> text.matches("|0\\d++(\\.\\d*)?|\\d{2,9}(\\.\\d*)?|\\d{11,18}"))) {
            throw ApiParameters.invalid(name, "expected Unix seconds with ten digits, or an RFC 3339 time");
        }
        return request.nanos(name);
    }

    private static HttpReply list(ListLogDeletionsReply reply) {
        String json = reply.getDeletionsList().stream()
                .map(each ->
                        "{\"request_id\":%s,\"start_time\":%s,\"end_time\":%s,\"query\":\"***\",\"status\":\"%s\",\"created_at\":%s}"
                                .formatted(
                                        HttpReply.quoted(each.getId()),
                                        each.getSince().getSeconds(),
                                        each.getUntil().getSeconds(),
                                        each.getErasingNodesCount() + reply.getUnreachedNodesCount() == 0
                                                ? "processed"
                                                : "received",
                                        each.getCreatedAt().getSeconds()))
                .collect(Collectors.joining(",", "[", "]"));
        return new HttpReply(200, QueryRoutes.JSON, json.getBytes(UTF_8), Map.of());
    }
}
