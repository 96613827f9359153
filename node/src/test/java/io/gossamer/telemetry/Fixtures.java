package io.gossamer.telemetry;

import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;

/** Spans and requests for tests of embedded nodes. */
public final class Fixtures {
    static final String JSON = "application/json";
    static final String PROTOBUF = "application/x-protobuf";
    public static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Fixtures() {}

    public static SpanRecord span(long trace, long id, boolean error) {
        long start = System.currentTimeMillis() * 1_000_000;
        return new SpanRecord(
                Origin.of("shop"),
                Span.newBuilder()
                        .setTraceId(new TraceId(0, trace).bytes())
                        .setSpanId(Ids.toBytes(id))
                        .setName("op")
                        .setStartTimeUnixNano(start)
                        .setEndTimeUnixNano(start + 1000)
                        .setStatus(Status.newBuilder().setCodeValue(error ? 2 : 0))
                        .build());
    }

    static ExportTraceServiceRequest request(SpanRecord... spans) {
        return ExportTraceServiceRequest.newBuilder()
                .addAllResourceSpans(Otlp.resourceSpans(List.of(spans)))
                .build();
    }

    public static ExportTraceServiceResponse export(EmbeddedNode node, SpanRecord... spans) {
        return TraceServiceGrpc.newBlockingStub(node.channel())
                .withCompression("gzip")
                .withDeadlineAfter(60, TimeUnit.SECONDS)
                .export(request(spans));
    }

    public static HttpRequest.Builder to(EmbeddedNode node, String path) {
        return HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + node.ports().http() + path))
                .timeout(Duration.ofSeconds(60));
    }

    public static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** A chunked request, as Node.js sends. */
    static HttpRequest.Builder post(EmbeddedNode node, String path, String type, byte[] body) {
        return to(node, path)
                .header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)));
    }

    static List<SpanRecord> stored(EmbeddedNode node, Tier tier, long trace) throws Exception {
        Optional<TraceStore> store = node.module(TelemetryModule.class).store();
        return store.isEmpty()
                ? List.of()
                : Otlp.only(SpanRecord.class, store.get().records(tier, List.of(new TraceId(0, trace)), false));
    }

    static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }
}
