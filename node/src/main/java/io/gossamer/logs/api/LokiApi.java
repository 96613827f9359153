package io.gossamer.logs.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.http.BodyAdmission;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.http.stream.WebSocketFeeds;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.logs.logql.LogLimits;
import io.gossamer.logs.logql.SearchTranslator;
import io.gossamer.logs.query.LogQueries;
import io.gossamer.model.Tally;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.api.ApiJson;
import io.gossamer.promql.api.ApiParameters;
import io.gossamer.promql.api.QueryMessages;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.telemetry.query.QueryRoutes;
import io.gossamer.telemetry.query.ReadMemory;
import io.gossamer.time.Clock;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The read side of Loki's HTTP API. As there, an error is plain text. */
record LokiApi(LogQueries queries, QueryRoutes pool, Clock clock) {
    static final String PREFIX = "/loki/api/v1/";

    /** Clients choose their features by it. */
    private static final String LOKI_VERSION = "3.0.0";

    private static final List<String> UNSUPPORTED =
            List.of("patterns", "detected_labels", "index/volume_range", "format_query", "rules");

    void register(HttpRoutes routes, Tally tally) {
        LokiListings listings = new LokiListings(queries);
        add(routes, "query", this::instantQuery);
        add(routes, "query_range", this::rangeQuery);
        add(routes, "labels", listings::labels);
        add(routes, "label/{name}/values", listings::values);
        add(routes, "series", listings::series);
        add(routes, "index/stats", listings::stats);
        add(routes, "index/volume", listings::volume);
        add(routes, "detected_fields", listings::fields);
        add(routes, "detected_field/{name}/values", listings::fieldValues);
        routes.stream(PREFIX + "tail", Permission.READ, new WebSocketFeeds("tail", tally, this::tail));
        routes.get(
                PREFIX + "status/buildinfo",
                Permission.READ,
                call -> ApiJson.reply(200, json -> {
                    json.writeStringProperty("application", "Gossamer");
                    json.writeStringProperty("version", LOKI_VERSION);
                }));
        UNSUPPORTED.forEach(path -> routes.get(
                PREFIX + path, Permission.READ, call -> error(404, "the endpoint " + path + " is not supported")));
    }

    private void add(HttpRoutes routes, String path, Function<LokiRequest, HttpReply> endpoint) {
        for (HttpMethod method : List.of(HttpMethod.GET, HttpMethod.POST)) {
            routes.add(
                            method,
                            PREFIX + path,
                            Permission.READ,
                            call -> pool.submit(
                                            ReadMemory.Lane.LOG_SCAN,
                                            budget -> endpoint.apply(new LokiRequest(call, clock)))
                                    .exceptionally(thrown -> failed(call, thrown)))
                    .endsWithClient()
                    .admit(BodyAdmission.upTo(4 * LogLimits.LENGTH_MAX));
        }
    }

    static HttpReply failed(HttpCall call, Throwable thrown) {
        CallFailure failure = CallFailure.of(thrown);
        CallFailure shown =
                failure.getCause() instanceof QueryException refused ? QueryMessages.failure(refused) : failure;
        return error(call.failed(shown).status(), shown.sentence());
    }

    private static HttpReply error(int status, String text) {
        return new HttpReply(status, "text/plain; charset=utf-8", (text + "\n").getBytes(UTF_8), Map.of());
    }

    HttpReply rangeQuery(LokiRequest request) {
        return SearchTranslator.isLogQuery(request.query()) ? lines(request) : metric(request, request.steps());
    }

    private HttpReply instantQuery(LokiRequest request) {
        if (SearchTranslator.isLogQuery(request.query())) {
            throw CallFailure.invalid("a log query has no value at one instant", "use query_range");
        }
        return metric(request, Steps.instant(request.nanos("time").orElse(request.nowNanos()) / 1_000_000));
    }

    private HttpReply metric(LokiRequest request, Steps steps) {
        QueryResult result = queries.metric(request.query(), steps, false);
        List<String> warnings = new ArrayList<>(result.warnings());
        result.unreached().forEach((node, reason) -> warnings.add(LokiJson.missing(node, reason)));
        return ApiJson.success(
                json -> ApiJson.writeResult(json, result, Integer.MAX_VALUE, steps.start()), warnings, List.of());
    }

    private HttpReply lines(LokiRequest request) {
        if (!request.parameters().text("interval").orElse("0").matches("[0.]+s?")) {
            throw ApiParameters.invalid("interval", "it is not supported");
        }
        SearchLogsReply found = queries.collect(
                request.search(request.query(), Duration.ofHours(1))
                        .setOldestFirst(request.isForward())
                        .build(),
                request.count("limit", 100, LogLimits.LINES_MAX));
        return ApiJson.success(
                json -> {
                    json.writeStartObject();
                    json.writeStringProperty("resultType", "streams");
                    LokiJson.writeStreams(json, "result", found.getLogsList(), request.categorizesLabels());
                    json.writeEndObject();
                },
                LokiJson.warnings(found.getCoverage()),
                List.of());
    }

    private WebSocketFeeds.Feed tail(HttpCall call) {
        try {
            LokiTail tail = new LokiTail(queries, new LokiRequest(call, clock));
            return () -> pool.submit(ReadMemory.Lane.LOG_SCAN, budget -> tail.next());
        } catch (QueryException refused) {
            throw QueryMessages.failure(refused);
        }
    }
}
