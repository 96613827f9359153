package io.gossamer.tracing.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import zipkin2.Call;
import zipkin2.DependencyLink;
import zipkin2.Span;
import zipkin2.codec.DependencyLinkBytesDecoder;
import zipkin2.codec.SpanBytesDecoder;
import zipkin2.codec.SpanBytesEncoder;
import zipkin2.storage.AutocompleteTags;
import zipkin2.storage.QueryRequest;
import zipkin2.storage.ServiceAndSpanNames;
import zipkin2.storage.SpanConsumer;
import zipkin2.storage.SpanStore;
import zipkin2.storage.StorageComponent;
import zipkin2.storage.Traces;

/** Zipkin's storage interface over running daemons' HTTP API. Consecutive spans go to different nodes, and so do consecutive queries. */
@SuppressWarnings("deprecation") // SpanStore's deprecated methods are abstract.
final class ZipkinHttpStorage extends StorageComponent
        implements SpanStore, Traces, ServiceAndSpanNames, AutocompleteTags {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final List<Integer> ports;
    private final AtomicInteger turn = new AtomicInteger();

    ZipkinHttpStorage(List<Integer> ports) {
        this.ports = ports;
    }

    private int nextPort() {
        return ports.get(turn.getAndIncrement() % ports.size());
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    /** Zipkin's calls do nothing until they are executed. */
    private static <T> Call<T> lazily(Supplier<T> work) {
        return Call.create("").map(unused -> work.get());
    }

    private Call<String> get(String path, Object... namesAndValues) {
        String query = IntStream.range(0, namesAndValues.length / 2)
                .filter(i -> namesAndValues[2 * i + 1] != null)
                .mapToObj(i -> namesAndValues[2 * i] + "="
                        + URLEncoder.encode(namesAndValues[2 * i + 1].toString(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return lazily(() -> {
            HttpResponse<String> response = send(HttpRequest.newBuilder(
                    URI.create("http://127.0.0.1:" + nextPort() + "/api/v2/" + path + "?" + query)));
            if (response.statusCode() == 404 && path.startsWith("trace/")) {
                return "[]";
            }
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            assertThat(response.headers().map()).doesNotContainKeys("gossamer-missing-nodes", "gossamer-warning");
            return response.body();
        });
    }

    private static List<Span> spans(String json) {
        return SpanBytesDecoder.JSON_V2.decodeList(json.getBytes(StandardCharsets.UTF_8));
    }

    private static List<List<Span>> traceList(String json) {
        return JsonParser.parseString(json).getAsJsonArray().asList().stream()
                .map(trace -> spans(trace.toString()))
                .toList();
    }

    private static List<String> strings(String json) {
        return JsonParser.parseString(json).getAsJsonArray().asList().stream()
                .map(name -> name.getAsString())
                .toList();
    }

    @Override
    public SpanConsumer spanConsumer() {
        return spans -> lazily(() -> {
            spans.stream().collect(Collectors.groupingBy(span -> nextPort())).forEach((port, part) -> {
                HttpResponse<String> response = send(HttpRequest.newBuilder(
                                URI.create("http://127.0.0.1:" + port + "/api/v2/spans"))
                        .header("content-type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(SpanBytesEncoder.JSON_V2.encodeList(part))));
                assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
            });
            return null;
        });
    }

    @Override
    public Call<List<List<Span>>> getTraces(QueryRequest query) {
        return get(
                        "traces",
                        "serviceName",
                        query.serviceName(),
                        "remoteServiceName",
                        query.remoteServiceName(),
                        "spanName",
                        query.spanName(),
                        "annotationQuery",
                        query.annotationQueryString(),
                        "minDuration",
                        query.minDuration(),
                        "maxDuration",
                        query.maxDuration(),
                        "endTs",
                        query.endTs(),
                        "lookback",
                        query.lookback(),
                        "limit",
                        query.limit())
                .map(ZipkinHttpStorage::traceList);
    }

    @Override
    public Call<List<List<Span>>> getTraces(Iterable<String> ids) {
        return get("traceMany", "traceIds", String.join(",", ids)).map(ZipkinHttpStorage::traceList);
    }

    @Override
    public Call<List<Span>> getTrace(String id) {
        return get("trace/" + id).map(ZipkinHttpStorage::spans);
    }

    @Override
    public Call<List<String>> getServiceNames() {
        return get("services").map(ZipkinHttpStorage::strings);
    }

    @Override
    public Call<List<String>> getRemoteServiceNames(String service) {
        return get("remoteServices", "serviceName", service).map(ZipkinHttpStorage::strings);
    }

    @Override
    public Call<List<String>> getSpanNames(String service) {
        return get("spans", "serviceName", service).map(ZipkinHttpStorage::strings);
    }

    @Override
    public Call<List<DependencyLink>> getDependencies(long endTs, long lookback) {
        // The interface rejects a bad range before the call is made; the daemon validates with the same builder.
        QueryRequest.newBuilder().endTs(endTs).lookback(lookback).limit(1).build();
        return get("dependencies", "endTs", endTs, "lookback", lookback)
                .map(json -> DependencyLinkBytesDecoder.JSON_V1.decodeList(json.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public Call<List<String>> getKeys() {
        return get("autocompleteKeys").map(ZipkinHttpStorage::strings);
    }

    @Override
    public Call<List<String>> getValues(String key) {
        return get("autocompleteValues", "key", key).map(ZipkinHttpStorage::strings);
    }

    @Override
    public SpanStore spanStore() {
        return this;
    }

    @Override
    public Traces traces() {
        return this;
    }

    @Override
    public ServiceAndSpanNames serviceAndSpanNames() {
        return this;
    }

    @Override
    public AutocompleteTags autocompleteTags() {
        return this;
    }

    StorageComponent.Builder builder() {
        return new StorageComponent.Builder() {
            @Override
            public StorageComponent.Builder strictTraceId(boolean strict) {
                assertThat(strict).isTrue();
                return this;
            }

            @Override
            public StorageComponent.Builder searchEnabled(boolean enabled) {
                assertThat(enabled).isTrue();
                return this;
            }

            @Override
            public StorageComponent build() {
                return ZipkinHttpStorage.this;
            }
        };
    }
}
