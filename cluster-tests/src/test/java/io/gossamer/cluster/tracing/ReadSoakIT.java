package io.gossamer.cluster.tracing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.traces.TraceServer;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.proto.Event;
import io.gossamer.proto.EventsRequest;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.trace.v1.Span;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every read route at once, on both nodes of a mesh in the shipped heap, against the most expansive data that ingest admits. */
@Tag("soak")
class ReadSoakIT {
    private static final int READERS = 10;
    private static final int TRACES = 8;

    private final long now = System.currentTimeMillis() * 1_000_000;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, Map<Integer, Integer>> statuses = new ConcurrentSkipListMap<>();
    private TraceServer server;

    @Test
    void theDaemonsLiveAndRaiseNoAlert(@TempDir Path directory) throws Exception {
        try (MeshProcesses mesh = new MeshProcesses(ClusterTest.launcher(), directory)) {
            DaemonProcess holder = mesh.add("n1", List.of(), Map.of()).start();
            DaemonProcess other =
                    mesh.add("n2", List.of(holder.gossipAddress()), Map.of()).start();
            mesh.awaitComplete(180);
            server = TraceServer.of(holder);
            sendSpans();
            sendLogsAndMetrics();

            List<String> routes = routes();
            AtomicInteger next = new AtomicInteger();
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.getLong("soak.seconds", 300));
            ExecutorService readers = Executors.newFixedThreadPool(READERS);
            try {
                Callable<Boolean> read = () -> {
                    for (int i = next.getAndIncrement();
                            i < 2 * routes.size() || System.nanoTime() < end;
                            i = next.getAndIncrement()) {
                        get(i % 2 == 0 ? holder : other, routes.get(i / 2 % routes.size()));
                    }
                    return true;
                };
                for (Future<Boolean> reader : readers.invokeAll(Collections.nCopies(READERS, read))) {
                    holder.checkRuns();
                    other.checkRuns();
                    reader.get();
                }
            } finally {
                readers.shutdownNow();
                statuses.forEach((route, counts) -> System.out.println(counts + " " + route));
            }

            // 400 is a read beyond its budget, 503 one that waited too long for its turn, and 504 one that ran too
            // long.
            statuses.forEach(
                    (route, counts) -> assertThat(counts.keySet()).as(route).isSubsetOf(200, 400, 503, 504));
            assertThat(count(200) + count(400)).as("reads answered").isGreaterThan(2 * (count(503) + count(504)));
            assertThat(server.get("/api/v1/traces?service=classpath")).contains("\"spans\":30000");
            List<Event> alerts = new ArrayList<>();
            holder.api()
                    .events(EventsRequest.newBuilder()
                            .setBacklog(1000)
                            .setKindPrefix("alert.firing")
                            .build())
                    .forEachRemaining(alerts::add);
            assertThat(alerts).isEmpty();
        }
    }

    private int count(int status) {
        return statuses.values().stream()
                .mapToInt(counts -> counts.getOrDefault(status, 0))
                .sum();
    }

    private void get(DaemonProcess node, String route) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port(4) + route))
                .timeout(Duration.ofMinutes(3))
                .build();
        HttpResponse<String> reply = http.send(
                request,
                head -> head.statusCode() == 404
                        ? HttpResponse.BodySubscribers.ofString(StandardCharsets.UTF_8)
                        : HttpResponse.BodySubscribers.replacing(""));
        // A trace's holder that is too busy to answer must be named.
        int status = reply.body().contains("did not answer: n1") ? 503 : reply.statusCode();
        statuses.computeIfAbsent(route, absent -> new ConcurrentSkipListMap<>()).merge(status, 1, Integer::sum);
    }

    private static List<String> routes() {
        List<String> routes = new ArrayList<>();
        for (int trace = 1; trace <= TRACES; trace++) {
            for (String prefix : List.of(
                    "/api/v1/trace?trace_id=",
                    "/api/v2/trace/",
                    "/tempo/api/v2/traces/",
                    "/api/v1/linked-traces?trace_id=")) {
                routes.add(prefix + trace);
            }
        }
        Stream.of(
                        "traces?limit=1000",
                        "traces?errors=true",
                        "service-names",
                        "services",
                        "services?service=names",
                        "dependencies",
                        "link-impact",
                        "logs?limit=1000",
                        "app-metrics",
                        "app-metrics?name=wide",
                        "traceql-fields",
                        "traceql-values?field=name",
                        "ingest-status",
                        "root-cause",
                        "export/spans.parquet")
                .forEach(path -> routes.add("/api/v1/" + path));
        Stream.of(
                        "traces?limit=10",
                        "traceMany?traceIds=1,2,3,4,5",
                        "services",
                        "spans?serviceName=names",
                        "dependencies")
                .forEach(path -> routes.add("/api/v2/" + path));
        Stream.of(
                        "{} | select(.k1)",
                        "{} | quantile_over_time(duration, .9) by(name)",
                        "{} | compare({status=error})",
                        "{} >> {} | rate()")
                .forEach(query -> routes.add(
                        "/api/v1/traceql?limit=1000&spans_per_set=1000&q=" + URLEncoder.encode(query, UTF_8)));
        Stream.of("search?q=%7B%7D", "v2/search/tags", "metrics/query_range?q=%7B%7D%7Crate()")
                .forEach(path -> routes.add("/tempo/api/" + path));
        Collections.shuffle(routes, new Random(1));
        return routes;
    }

    private static List<KeyValue> attributes(int count, String value) {
        return IntStream.range(0, count)
                .mapToObj(i -> Attributes.of("k" + i, value))
                .toList();
    }

    private static Origin origin(String service, List<KeyValue> attributes) {
        Origin plain = Origin.of(service);
        return new Origin(
                plain.resource().toBuilder().addAllAttributes(attributes).build(), "", plain.scope(), "");
    }

    private static AnyValue nestedArrays() {
        AnyValue inner = AnyValue.newBuilder()
                .setArrayValue(
                        ArrayValue.newBuilder().addAllValues(Collections.nCopies(2_000, AnyValue.getDefaultInstance())))
                .build();
        return AnyValue.newBuilder()
                .setArrayValue(ArrayValue.newBuilder().addAllValues(Collections.nCopies(49, inner)))
                .build();
    }

    private void sendSpans() throws Exception {
        send(1, origin("classpath", attributes(1, "x".repeat(25_000))), 30_000, 10_000, span -> {});
        send(2, origin("wide-resource", attributes(2_000, "v")), 20_000, 10_000, span -> {});
        send(3, Origin.of("many"), 300_000, 20_000, span -> {});
        List<Span.Event> events = Collections.nCopies(2_048, Span.Event.getDefaultInstance());
        send(4, Origin.of("events"), 2_000, 200, span -> span.addAllEvents(events));
        List<KeyValue> tiny = attributes(2_000, "");
        send(5, Origin.of("attributes"), 1_000, 100, span -> span.addAllAttributes(tiny));
        List<KeyValue> escapes = attributes(45, "\1".repeat(65_000));
        send(6, Origin.of("escapes"), 8, 2, span -> span.addAllAttributes(escapes));
        KeyValue nested = Attributes.of("nested", nestedArrays());
        send(7, Origin.of("arrays"), 40, 5, span -> span.addAttributes(nested));
        send(
                8,
                Origin.of("names"),
                20_000,
                2_000,
                span -> span.setName("界".repeat(1_000) + Ids.toLong(span.getSpanId())));
    }

    private void send(int trace, Origin origin, int count, int batch, Consumer<Span.Builder> fill) throws Exception {
        for (int first = 1; first <= count; first += batch) {
            List<SpanRecord> spans = new ArrayList<>();
            for (int id = first; id < first + batch; id++) {
                Span.Builder span = Span.newBuilder()
                        .setTraceId(new TraceId(0, trace).bytes())
                        .setSpanId(Ids.toBytes(id))
                        .setParentSpanId(Ids.toBytes(id / 2))
                        .setName("op")
                        .setStartTimeUnixNano(now + id)
                        .setEndTimeUnixNano(now + 1_000_000);
                span.getStatusBuilder().setCodeValue(id == count ? 2 : 0);
                fill.accept(span);
                spans.add(new SpanRecord(origin, span.build()));
            }
            post(
                    "/v1/traces",
                    ExportTraceServiceRequest.newBuilder()
                            .addAllResourceSpans(Otlp.resourceSpans(spans))
                            .build()
                            .toByteArray());
        }
    }

    private void sendLogsAndMetrics() throws Exception {
        Origin wide = origin("wide-resource", attributes(2_000, "v"));
        List<LogEntry> logs = IntStream.range(0, 5_000)
                .mapToObj(i -> {
                    LogRecord.Builder log =
                            LogRecord.newBuilder().setTimeUnixNano(now + i).setTraceId(new TraceId(0, 2).bytes());
                    return new LogEntry(wide, (i % 1_000 == 0 ? log.setBody(nestedArrays()) : log).build());
                })
                .toList();
        post(
                "/v1/logs",
                ExportLogsServiceRequest.newBuilder()
                        .addAllResourceLogs(Otlp.resourceLogs(logs))
                        .build()
                        .toByteArray());

        HistogramDataPoint.Builder point =
                HistogramDataPoint.newBuilder().setCount(3_001).addBucketCounts(1);
        IntStream.range(0, 3_000)
                .forEach(bound -> point.addExplicitBounds(bound).addBucketCounts(1));
        List<KeyValue> labels = attributes(600, "");
        for (int batch = 0; batch < 10; batch++) {
            ExportMetricsServiceRequest.Builder request = ExportMetricsServiceRequest.newBuilder();
            var scope = request.addResourceMetricsBuilder()
                    .setResource(Origin.of("metrics").resource())
                    .addScopeMetricsBuilder();
            var histogram = scope.addMetricsBuilder()
                    .setName("wide")
                    .getHistogramBuilder()
                    .setAggregationTemporalityValue(1);
            for (int i = 0; i < 30; i++) {
                histogram.addDataPoints(point.setTimeUnixNano(now - (batch * 30L + i) * 10_000_000_000L));
            }
            for (int i = 0; i < 500; i++) {
                scope.addMetricsBuilder()
                        .setName("m" + batch + "." + i)
                        .setDescription("d".repeat(1_000))
                        .getGaugeBuilder()
                        .addDataPointsBuilder()
                        .setTimeUnixNano(now)
                        .setAsInt(1)
                        .addAllAttributes(labels);
            }
            post("/v1/metrics", request.build().toByteArray());
        }
    }

    private void post(String path, byte[] body) throws Exception {
        assertThat(server.post(path, "soak", body)).as(path).isEqualTo(200);
    }
}
