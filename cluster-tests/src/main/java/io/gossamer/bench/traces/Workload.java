package io.gossamer.bench.traces;

import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.codec.ZipkinMapper;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import zipkin2.Endpoint;
import zipkin2.Span;
import zipkin2.codec.SpanBytesEncoder;

/** Seeded traces of eight client and server spans. Each span has eight tags, three of them of high cardinality; 1% of traces fail. */
public final class Workload {
    public static final int SPANS_PER_TRACE = 8;
    public static final int TRACES_PER_BATCH = 64;
    public static final int SPANS_PER_BATCH = SPANS_PER_TRACE * TRACES_PER_BATCH;

    private static final List<String> SERVICES =
            List.of("frontend", "checkout", "cart", "catalog", "payment", "shipping", "search", "accounts");
    private static final List<String> ROUTES =
            List.of("/api/orders", "/api/items", "/api/users", "/api/prices", "/api/stock");
    private static final List<Endpoint> ENDPOINTS = IntStream.range(0, SERVICES.size())
            .mapToObj(i -> Endpoint.newBuilder()
                    .serviceName(SERVICES.get(i))
                    .ip("192.0.2." + (i + 1))
                    .port(8080)
                    .build())
            .toList();

    private final long startMicros =
            (System.currentTimeMillis() - Duration.ofHours(2).toMillis()) * 1000;

    public static TraceId traceId(long trace) {
        SplittableRandom random = new SplittableRandom(~trace);
        return new TraceId(random.nextLong(), random.nextLong());
    }

    /** The traces from {@code batch * TRACES_PER_BATCH} on. */
    public List<Span> batch(long batch) {
        List<Span> spans = new ArrayList<>();
        for (int i = 0; i < TRACES_PER_BATCH; i++) {
            addTrace(batch * TRACES_PER_BATCH + i, spans);
        }
        return spans;
    }

    public byte[] proto3(long batch) {
        return SpanBytesEncoder.PROTO3.encodeList(batch(batch));
    }

    public ExportTraceServiceRequest otlp(long batch) {
        return ExportTraceServiceRequest.newBuilder()
                .addAllResourceSpans(Otlp.resourceSpans(ZipkinMapper.fromZipkin(batch(batch))))
                .build();
    }

    private void addTrace(long trace, List<Span> spans) {
        SplittableRandom random = new SplittableRandom(trace);
        TraceId id = traceId(trace);
        String user = "user-" + random.nextInt(1_000_000);
        long start = startMicros + trace * 5000 + random.nextInt(5000);
        long duration = 10_000L + random.nextInt(90_000);
        long parent = 0;
        int caller = 0;
        for (int call = 0; call < SPANS_PER_TRACE / 2; call++) {
            int callee = (caller + 1 + random.nextInt(3)) % SERVICES.size();
            String route = ROUTES.get(random.nextInt(ROUTES.size()));
            String url = "http://" + SERVICES.get(callee) + ":8080" + route + "/" + random.nextInt(10_000_000);
            boolean failed = call == 3 && random.nextInt(100) == 0;
            for (boolean client : List.of(true, false)) {
                long spanId = random.nextLong() | 1;
                Span.Builder span = Span.newBuilder()
                        .traceId(id.high(), id.low())
                        .id(spanId)
                        .parentId(parent)
                        .name("get " + route + "/{id}")
                        .kind(client ? Span.Kind.CLIENT : Span.Kind.SERVER)
                        .timestamp(start)
                        .duration(duration)
                        .localEndpoint(ENDPOINTS.get(client ? caller : callee))
                        .remoteEndpoint(ENDPOINTS.get(client ? callee : caller))
                        .putTag("http.method", "GET")
                        .putTag("http.route", route + "/{id}")
                        .putTag("http.url", url)
                        .putTag("http.status_code", failed ? "500" : "200")
                        .putTag("user.id", user)
                        .putTag("net.sock.port", Integer.toString(32_768 + random.nextInt(28_000)))
                        .putTag("thread.name", "worker-" + random.nextInt(16))
                        .putTag("deployment.environment", "production");
                spans.add((failed ? span.putTag("error", "500") : span).build());
                parent = spanId;
                start += random.nextInt(500);
                duration -= 500 + random.nextInt(500);
            }
            caller = callee;
        }
    }
}
