package io.gossamer.cli.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The HTTP requests of {@link TrainAgentVerb}: one trace, one line of a log, and the queries that people make first. Their replies do not matter. */
@NullMarked
final class TrainingRequests {
    private static final TraceId TRACE = new TraceId(1, 1);
    private static final int TIMEOUT_MILLIS = 60_000;

    private static final List<String> QUERIES = List.of(
            "/metrics",
            "/readyz",
            "/api/v1/status",
            "/api/v1/overview",
            "/api/v1/trace?trace_id=" + TRACE,
            "/api/v1/traces?attributes=url.path%3D/",
            "/api/v1/services",
            "/api/v1/dependencies",
            "/api/v1/logs",
            "/api/v1/logs?query=cart",
            "/api/v1/log-summary",
            loki("{job=`cart`} |~ `\\bcart\\b` |= `empty` | logfmt"),
            loki("sum by (msg) (count_over_time({job=`cart`} | json | drop __error__ [1m]))"),
            traceQl("{ status = error }"),
            traceQl("{} | quantile_over_time(duration, 0.99) by(span.url.path)"));

    private TrainingRequests() {}

    private static String traceQl(String query) {
        return "/api/v1/traceql?q=" + URLEncoder.encode(query, UTF_8);
    }

    private static String loki(String query) {
        return "/loki/api/v1/query_range?query=" + URLEncoder.encode(query, UTF_8);
    }

    static void send(int port) throws IOException {
        List<SpanRecord> spans = List.of(
                span("web", Span.SpanKind.SPAN_KIND_CLIENT, 1), span("cart", Span.SpanKind.SPAN_KIND_SERVER, 2));
        post(
                port,
                "/v1/traces",
                "application/x-protobuf",
                ExportTraceServiceRequest.newBuilder()
                        .addAllResourceSpans(Otlp.resourceSpans(spans))
                        .build()
                        .toByteArray());
        String line = "{\"streams\":[{\"stream\":{\"job\":\"cart\"},\"values\":[[\""
                + (System.currentTimeMillis() - 60_000) + "000000\",\"level=info msg=empty cart=1\"]]}]}";
        post(port, "/loki/api/v1/push", "application/json", line.getBytes(UTF_8));
        for (String query : QUERIES) {
            finish(open(port, query));
        }
    }

    private static void post(int port, String path, String type, byte[] content) throws IOException {
        HttpURLConnection post = open(port, path);
        post.setDoOutput(true);
        post.setRequestProperty("Content-Type", type);
        try (OutputStream body = post.getOutputStream()) {
            body.write(content);
        }
        finish(post);
    }

    private static SpanRecord span(String service, Span.SpanKind kind, long id) {
        long start = (System.currentTimeMillis() - 1_000) * 1_000_000;
        return new SpanRecord(
                Origin.of(service),
                Span.newBuilder()
                        .setTraceId(TRACE.bytes())
                        .setSpanId(Ids.toBytes(id))
                        .setParentSpanId(Ids.toBytes(id - 1))
                        .setName("GET /")
                        .setKind(kind)
                        .setStartTimeUnixNano(start)
                        .setEndTimeUnixNano(start + 1_000_000)
                        .setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR))
                        .addAttributes(Attributes.of("url.path", "/"))
                        .build());
    }

    private static HttpURLConnection open(int port, String path) throws IOException {
        HttpURLConnection http = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
        http.setReadTimeout(TIMEOUT_MILLIS);
        return http;
    }

    private static void finish(HttpURLConnection http) throws IOException {
        http.getResponseCode();
        http.disconnect();
    }
}
