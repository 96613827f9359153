package io.gossamer.metrics.query;

import io.gossamer.core.http.BodyAdmission;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.api.ApiJson;
import io.gossamer.promql.api.ApiParameters;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.PromQlListRequest;
import io.gossamer.time.Clock;
import io.netty.handler.codec.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** The query endpoints of Prometheus' HTTP API, under {@code /prometheus}. */
public final class PrometheusApi {
    private static final String PREFIX = "/prometheus/api/v1/";

    /** Clients choose features by this version, which is that of the query language. */
    private static final String PROMETHEUS_VERSION = "3.14.0";

    private static final int FORM_BYTES_MAX = 1 << 20;

    private final MeshQueries queries;
    private final Clock clock;

    private record Request(HttpCall call, ApiParameters parameters, LongSupplier remainingNanos) {}

    public PrometheusApi(MeshQueries queries, Clock clock) {
        this.queries = queries;
        this.clock = clock;
    }

    public void register(HttpRoutes routes) {
        for (HttpMethod method : List.of(HttpMethod.GET, HttpMethod.POST)) {
            add(routes, method, "query", this::instantQuery);
            add(routes, method, "query_range", this::rangeQuery);
            add(routes, method, "series", this::series);
            add(
                    routes,
                    method,
                    "labels",
                    request -> texts(request, listing(request, PromQlListRequest.Kind.KIND_LABEL_NAMES)));
        }
        add(
                routes,
                HttpMethod.GET,
                "label/{name...}/values",
                request -> texts(
                        request,
                        listing(request, PromQlListRequest.Kind.KIND_LABEL_VALUES)
                                .setName(unescape(request.call().variable("name")))));
        add(routes, HttpMethod.GET, "metadata", this::metadata);
        add(routes, HttpMethod.GET, "targets", this::targets);
        for (HttpMethod method : List.of(HttpMethod.GET, HttpMethod.POST)) {
            add(
                    routes,
                    method,
                    "query_exemplars",
                    request -> ApiJson.success(
                            json -> {
                                json.writeStartArray();
                                json.writeEndArray();
                            },
                            List.of(),
                            List.of("exemplars are not stored")));
        }
        routes.get(
                PREFIX + "status/buildinfo",
                Permission.READ,
                call -> ApiJson.success(
                        json -> ApiJson.writeObject(
                                json, List.of("application", "Gossamer", "version", PROMETHEUS_VERSION)),
                        List.of(),
                        List.of()));
    }

    private void add(HttpRoutes routes, HttpMethod method, String path, Function<Request, HttpReply> endpoint) {
        routes.add(
                        method,
                        PREFIX + path,
                        Permission.READ,
                        call -> CompletableFuture.completedFuture(call)
                                .thenApply(ApiParameters::new)
                                .thenApply(parameters -> new Request(
                                        call,
                                        parameters,
                                        queries.countDown(
                                                parameters.duration("timeout").orElse(Long.MAX_VALUE))))
                                .thenCompose(request -> queries.submit(() -> endpoint.apply(request)))
                                .exceptionally(failure -> failed(call, failure)))
                .admit(BodyAdmission.upTo(FORM_BYTES_MAX));
    }

    private static HttpReply failed(HttpCall call, Throwable thrown) {
        CallFailure failure = CallFailure.of(thrown);
        if (failure.getCause() instanceof QueryException refused) {
            return switch (refused.kind()) {
                case INVALID, UNSUPPORTED -> ApiJson.error(400, "bad_data", refused.getMessage());
                case EXECUTION, LIMIT -> ApiJson.error(422, "execution", refused.getMessage());
                case TIMEOUT -> ApiJson.error(503, "timeout", refused.getMessage());
            };
        }
        int status = call.failed(thrown).status();
        return ApiJson.error(status, status == 503 ? "unavailable" : "internal", failure.sentence());
    }

    private HttpReply instantQuery(Request request) {
        return query(request, Steps.instant(request.parameters().time("time").orElseGet(clock::wallMillis)));
    }

    private HttpReply rangeQuery(Request request) {
        ApiParameters parameters = request.parameters();
        return query(
                request,
                new Steps(
                        parameters.require("start", parameters::time),
                        parameters.require("end", parameters::time),
                        parameters.require("step", parameters::duration)));
    }

    private HttpReply query(Request request, Steps steps) {
        ApiParameters parameters = request.parameters();
        if (parameters
                .duration("lookback_delta")
                .filter(millis -> millis != 300_000)
                .isPresent()) {
            throw ApiParameters.invalid("lookback_delta", "only 5m is supported");
        }
        int limit = parameters.limit();
        QueryResult result = queries.query(parameters.text("query").orElse(""), steps, request.remainingNanos());
        List<String> warnings = warnings(result.unreached(), result.series().size() > limit);
        warnings.addAll(result.warnings());
        return ApiJson.success(
                json -> ApiJson.writeResult(json, result, limit, steps.start()), warnings, result.infos());
    }

    private static List<String> warnings(Map<String, String> unreached, boolean truncated) {
        List<String> warnings = new ArrayList<>();
        unreached.forEach((node, reason) -> warnings.add("the series of node " + node + " are missing: " + reason));
        if (truncated) {
            warnings.add("results truncated due to limit");
        }
        return warnings;
    }

    private static PromQlListRequest.Builder listing(Request request, PromQlListRequest.Kind kind) {
        return PromQlListRequest.newBuilder()
                .setKind(kind)
                .addAllSelectors(request.parameters().all("match[]"))
                .setFromMillis(request.parameters().time("start").orElse(0L))
                .setToMillis(request.parameters().time("end").orElse(Steps.MILLIS_MAX));
    }

    private HttpReply list(
            Request request, PromQlListRequest.Builder wanted, Function<List<List<String>>, ApiJson.Data> format) {
        int limit = request.parameters().limit();
        MeshQueries.Listing listing = queries.list(wanted, request.remainingNanos());
        List<List<String>> entries = listing.entries();
        return ApiJson.success(
                format.apply(entries.subList(0, Math.min(limit, entries.size()))),
                warnings(listing.unreached(), listing.truncated() || entries.size() > limit),
                List.of());
    }

    private HttpReply texts(Request request, PromQlListRequest.Builder wanted) {
        return list(
                request,
                wanted,
                entries -> json -> ApiJson.writeStrings(
                        json, entries.stream().map(entry -> entry.get(0)).toList()));
    }

    private HttpReply series(Request request) {
        if (request.parameters().all("match[]").isEmpty()) {
            throw ApiParameters.invalid("match[]", "it is missing");
        }
        return list(request, listing(request, PromQlListRequest.Kind.KIND_SERIES), entries -> json -> {
            json.writeStartArray();
            for (List<String> labels : entries) {
                ApiJson.writeObject(json, labels);
            }
            json.writeEndArray();
        });
    }

    private HttpReply metadata(Request request) {
        PromQlListRequest.Builder wanted = listing(request, PromQlListRequest.Kind.KIND_METADATA)
                .setName(request.parameters().text("metric").orElse(""));
        return list(request, wanted, entries -> json -> {
            json.writeStartObject();
            for (List<List<String>> metric : entries.stream()
                    .collect(Collectors.groupingBy(entry -> entry.get(0), TreeMap::new, Collectors.toList()))
                    .values()) {
                json.writeArrayPropertyStart(metric.get(0).get(0));
                for (List<String> entry : metric) {
                    ApiJson.writeObject(
                            json, List.of("type", entry.get(1), "unit", entry.get(2), "help", entry.get(3)));
                }
                json.writeEndArray();
            }
            json.writeEndObject();
        });
    }

    /** Targets that relabelling drops are not listed. */
    private HttpReply targets(Request request) {
        if (request.parameters()
                .text("state")
                .filter(state -> !List.of("active", "any").contains(state))
                .isPresent()) {
            throw ApiParameters.invalid("state", "only active targets are listed");
        }
        Optional<String> pool = request.parameters().text("scrapePool");
        List<String> fields = List.of("scrapePool", "node", "scrapeUrl", "health", "lastError", "lastScrape");
        return list(request, listing(request, PromQlListRequest.Kind.KIND_TARGETS), entries -> json -> {
            json.writeStartObject();
            json.writeArrayPropertyStart("activeTargets");
            for (List<String> entry : entries) {
                if (pool.isPresent() && !pool.get().equals(entry.get(0))) {
                    continue;
                }
                json.writeStartObject();
                for (int i = 0; i < fields.size(); i++) {
                    json.writeStringProperty(fields.get(i), entry.get(i));
                }
                json.writeNumberProperty("lastScrapeDuration", Double.parseDouble(entry.get(fields.size())));
                json.writeName("labels");
                ApiJson.writeObject(json, entry.subList(fields.size() + 1, entry.size()));
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    /** Undoes the escaping that clients use for a name such as {@code service.name} in a path: {@code U__service_2e_name}. */
    private static String unescape(String name) {
        if (!name.startsWith("U__")) {
            return name;
        }
        return java.util.regex.Pattern.compile("__|_(\\p{XDigit}{1,5})_")
                .matcher(name.substring(3))
                .replaceAll(escape -> java.util.regex.Matcher.quoteReplacement(
                        escape.group(1) == null ? "_" : Character.toString(Integer.parseInt(escape.group(1), 16))));
    }
}
