package io.gossamer.tracing.api;

import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.codec.ZipkinMapper;
import io.gossamer.telemetry.query.HeapSize;
import io.gossamer.telemetry.query.QueryRoutes;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.query.ReadMemory;
import io.gossamer.telemetry.query.TraceIdParser;
import io.gossamer.text.Escape;
import io.gossamer.tracing.query.AssembledTrace;
import io.gossamer.tracing.query.SearchConditions;
import io.gossamer.tracing.query.TraceFetcher;
import io.gossamer.tracing.query.TraceQueries;
import io.gossamer.tracing.query.TraceSearch;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zipkin2.DependencyLink;
import zipkin2.codec.DependencyLinkBytesEncoder;
import zipkin2.storage.QueryRequest;

/**
 * Zipkin's v2 query API. Names are in lower case and times are as recorded. Zipkin's bodies have no place for partial results, so response
 * headers report them.
 */
final class ZipkinApi {
    private static final long LOOKBACK_MILLIS = Duration.ofDays(1).toMillis();
    private static final int TRACES_MAX = 10_000;

    private static final int AUTOCOMPLETE_TRACES = 500;

    private final TraceQueries queries;
    private final LongSupplier wallMillis;
    private final Supplier<List<String>> autocompleteKeys;

    ZipkinApi(TraceQueries queries, LongSupplier wallMillis, Supplier<List<String>> autocompleteKeys) {
        this.queries = queries;
        this.wallMillis = wallMillis;
        this.autocompleteKeys = autocompleteKeys;
    }

    void register(HttpRoutes routes, QueryRoutes reads) {
        Map<String, BiFunction<QueryRun, HttpCall, byte[]>> endpoints = new LinkedHashMap<>();
        endpoints.put(
                "services",
                (run, call) -> names(queries.services().names(run, "").getServicesList()));
        endpoints.put(
                "spans",
                (run, call) -> names(queries.services()
                        .names(run, required(call, "serviceName"))
                        .getOperationsList()));
        endpoints.put(
                "remoteServices",
                (run, call) -> names(queries.services()
                        .names(run, required(call, "serviceName"))
                        .getRemoteServicesList()));
        endpoints.put("traces", this::traces);
        endpoints.put("trace/{id}", ZipkinApi::trace);
        endpoints.put("traceMany", ZipkinApi::traceMany);
        endpoints.put("dependencies", this::dependencies);
        endpoints.put("autocompleteKeys", (run, call) -> strings(autocompleteKeys.get().stream()));
        endpoints.put("autocompleteValues", this::autocompleteValues);
        for (String prefix : List.of("/api/v2/", "/zipkin/api/v2/")) {
            endpoints.forEach((path, endpoint) -> reads.addHttp(
                    prefix + path,
                    path.equals("traces") ? ReadMemory.Lane.SPAN_SCAN : ReadMemory.Lane.LOOKUP,
                    call -> queries.run(
                            run -> reply(call, QueryRoutes.JSON, endpoint.apply(run, call), run.coverage()))));
        }
        routes.get(
                "/zipkin/config.json",
                Permission.READ,
                call -> HttpReply.json(
                        "{\"queryLimit\":10,\"defaultLookback\":900000,\"searchEnabled\":true,\"dependency\":{\"enabled\":true}}"));
    }

    /** Adds headers for what the body leaves out, and compresses it. */
    static HttpReply reply(HttpCall call, String type, byte[] body, QueryCoverage coverage) {
        Map<String, String> headers = new HashMap<>();
        if (coverage.getMissingCount() > 0) {
            headers.put(
                    "gossamer-missing-nodes",
                    coverage.getMissingList().stream()
                            .limit(50)
                            .map(missing -> URLEncoder.encode(missing.getNode(), StandardCharsets.UTF_8))
                            .collect(Collectors.joining(",")));
        }
        if (coverage.getWarningsCount() > 0) {
            headers.put("gossamer-warning", warningHeader(coverage));
        }
        if (call.acceptsGzip() && body.length > 16 << 10) {
            HttpReply packed = new HttpReply(200, type, body, Map.of()).packed();
            headers.putAll(packed.headers());
            return new HttpReply(200, type, packed.body(), headers);
        }
        return new HttpReply(200, type, body, headers);
    }

    private static byte[] trace(QueryRun run, HttpCall call) {
        TraceId id = TraceIdParser.parse(call.variable("id"));
        return new ZipkinTraces(run).whole(TraceFetcher.one(run, id).orElseThrow(() -> TraceQueries.notFound(run, id)));
    }

    private static byte[] traceMany(QueryRun run, HttpCall call) {
        List<TraceId> ids = Stream.of(required(call, "traceIds").split(","))
                .map(TraceIdParser::parse)
                .distinct()
                .toList();
        List<byte[]> encoded = new ArrayList<>();
        ZipkinTraces json = new ZipkinTraces(run);
        TraceFetcher.many(run, ids, traces -> traces.forEach(trace -> encoded.add(json.whole(trace))));
        return array(encoded);
    }

    private byte[] traces(QueryRun run, HttpCall call) {
        QueryRequest query = parse(call);
        // Zipkin rounds to microseconds, so the index is asked for a little more and Zipkin's own predicate decides.
        SearchTracesRequest search = SearchTracesRequest.newBuilder()
                .setService(Objects.requireNonNullElse(query.serviceName(), ""))
                .setOperation(Objects.requireNonNullElse(query.spanName(), ""))
                .setRemoteService(Objects.requireNonNullElse(query.remoteServiceName(), ""))
                .setMinDurationSeconds(query.minDuration() == null ? 0 : (query.minDuration() - 1.0) / 1e6)
                .setMaxDurationSeconds(query.maxDuration() == null ? 0 : (query.maxDuration() + 1.0) / 1e6)
                .build();
        Map<String, String> indexed = new HashMap<>(query.annotationQuery());
        // These tags are derived from OTLP's status and scope, not stored as attributes.
        indexed.replace("error", "");
        // Arrays and maps are indexed under another text than their JSON.
        indexed.replaceAll((key, value) -> value.startsWith("[") || value.startsWith("{") ? "" : value);
        indexed.keySet().removeIf(key -> key.startsWith("otel."));
        ZipkinTraces json = new ZipkinTraces(run);
        return array(TraceSearch.page(
                        run, SearchConditions.of(search, indexed), range(query), query.limit(), "", traces -> {
                            Map<TraceId, byte[]> matching = new HashMap<>();
                            for (AssembledTrace trace : traces) {
                                json.searchResult(trace, query::test)
                                        .ifPresent(bytes -> matching.put(trace.id(), bytes));
                            }
                            return matching;
                        })
                .traces());
    }

    private byte[] dependencies(QueryRun run, HttpCall call) {
        Map<List<String>, DependencyLink> links = new LinkedHashMap<>();
        for (ServiceDependency edge : queries.services().exactDependencies(run, range(parse(call)))) {
            if (!edge.getMessaging()) {
                DependencyLink link = DependencyLink.newBuilder()
                        .parent(edge.getCaller())
                        .child(edge.getCallee())
                        .callCount(edge.getCalls())
                        .errorCount(edge.getErrors())
                        .build();
                links.merge(
                        List.of(link.parent(), link.child()),
                        link,
                        (a, b) -> a.toBuilder()
                                .callCount(a.callCount() + b.callCount())
                                .errorCount(a.errorCount() + b.errorCount())
                                .build());
            }
        }
        return DependencyLinkBytesEncoder.JSON_V1.encodeList(List.copyOf(links.values()));
    }

    /** The values that a configured key has in the newest traces. */
    private byte[] autocompleteValues(QueryRun run, HttpCall call) {
        String key = required(call, "key");
        if (!autocompleteKeys.get().contains(key)) {
            return array(List.of());
        }
        Function<AssembledTrace, List<String>> values = trace -> trace.records().stream()
                .map(ZipkinMapper::toZipkin)
                .flatMap(span -> Stream.ofNullable(span.tags().get(key)))
                .distinct()
                .map(value -> {
                    run.memory().charge(4 * HeapSize.of(value));
                    return value;
                })
                .toList();
        TraceSearch.Results<List<String>> found = TraceSearch.page(
                run,
                SearchConditions.of(SearchTracesRequest.getDefaultInstance(), Map.of(key, "")),
                TimeRange.ALL,
                AUTOCOMPLETE_TRACES,
                "",
                traces -> traces.stream().collect(Collectors.toMap(AssembledTrace::id, values)));
        return strings(found.traces().stream().flatMap(List::stream));
    }

    private QueryRequest parse(HttpCall call) {
        long limit = number(call, "limit").orElse(10L);
        if (limit < 1 || limit > TRACES_MAX) {
            throw CallFailure.invalid("limit must be from 1 to " + TRACES_MAX, "move endTs back to read older traces");
        }
        try {
            return QueryRequest.newBuilder()
                    .serviceName(call.parameter("serviceName").orElse(null))
                    .remoteServiceName(call.parameter("remoteServiceName").orElse(null))
                    .spanName(call.parameter("spanName").orElse(null))
                    .parseAnnotationQuery(call.parameter("annotationQuery").orElse(null))
                    .minDuration(number(call, "minDuration").orElse(null))
                    .maxDuration(number(call, "maxDuration").orElse(null))
                    .endTs(number(call, "endTs").orElseGet(wallMillis::getAsLong))
                    .lookback(number(call, "lookback").orElse(LOOKBACK_MILLIS))
                    .limit((int) limit)
                    .build();
        } catch (IllegalArgumentException wrong) {
            throw CallFailure.invalid(
                    "invalid query: " + wrong.getMessage(),
                    "endTs and lookback are in milliseconds, durations in microseconds");
        }
    }

    private static TimeRange range(QueryRequest query) {
        return TimeRange.ofMillis(query.endTs() - query.lookback(), Math.min(query.endTs(), Long.MAX_VALUE - 1) + 1);
    }

    private static Optional<Long> number(HttpCall call, String name) {
        try {
            return call.parameter(name).filter(text -> !text.isEmpty()).map(Long::parseLong);
        } catch (NumberFormatException malformed) {
            throw CallFailure.invalid(name + " must be a whole number", "leave out units");
        }
    }

    private static String required(HttpCall call, String name) {
        return call.parameter(name)
                .filter(text -> !text.isEmpty())
                .orElseThrow(() -> CallFailure.invalid(name + " is required", "add it as a URL parameter"));
    }

    private static byte[] names(List<String> names) {
        return strings(names.stream().map(name -> name.toLowerCase(Locale.ROOT)));
    }

    private static byte[] strings(Stream<String> texts) {
        return texts.distinct()
                .sorted()
                .map(HttpReply::quoted)
                .collect(Collectors.joining(",", "[", "]"))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] array(List<byte[]> elements) {
        ByteBuffer json = ByteBuffer.allocate(Math.max(
                        2,
                        1
                                + elements.stream()
                                        .mapToInt(element -> element.length + 1)
                                        .sum()))
                .put((byte) '[');
        elements.forEach(element -> json.put(element).put((byte) ','));
        return json.put(json.limit() - 1, (byte) ']').array();
    }

    static String warningHeader(QueryCoverage coverage) {
        return Escape.truncate(String.join(" ", coverage.getWarningsList()), 2_000)
                .replaceAll("[^ -~]", "?");
    }
}
