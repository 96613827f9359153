package io.gossamer.bench.traces;

import com.google.protobuf.ByteString;
import io.gossamer.storage.trace.Attributes;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Seeded traces shaped like those of OpenTelemetry's Java agent: 20 resource and 10 span attributes. A trace passes through four of
 * eight services, which are spread over three nodes, and ends in a database call; 1% of traces fail.
 */
public final class AgentWorkload {
    static final int NODES = 3;
    static final int SPANS_PER_TRACE = 8;
    static final int TRACES_PER_ROUND = 192;
    static final int SPANS_PER_ROUND = SPANS_PER_TRACE * TRACES_PER_ROUND;

    private static final List<String> SERVICES =
            List.of("frontend", "checkout", "cart", "catalog", "payment", "shipping", "search", "accounts");
    private static final List<String> ROUTES =
            List.of("/api/orders/{id}", "/api/items/{id}", "/api/users/{id}", "/api/prices/{id}", "/api/stock/{id}");
    private static final List<Resource> RESOURCES = IntStream.range(0, SERVICES.size())
            .mapToObj(AgentWorkload::resource)
            .toList();
    private static final Duration LENGTH = Duration.ofMinutes(30);

    private final long startNanos;
    private final long nanosPerTrace;

    /** The rounds are spread over the last half hour. */
    AgentWorkload(int rounds) {
        this(
                (System.currentTimeMillis() - LENGTH.toMillis() - 60_000) * 1_000_000,
                LENGTH.toNanos() / ((long) rounds * TRACES_PER_ROUND));
    }

    private AgentWorkload(long startNanos, long nanosPerTrace) {
        this.startNanos = startNanos;
        this.nanosPerTrace = nanosPerTrace;
    }

    /** One OTLP request for each node, with some traces that began a second ago. */
    public static List<byte[]> recent(long firstTrace, int traces) {
        return new AgentWorkload((System.currentTimeMillis() - 1_000) * 1_000_000, 0).requests(firstTrace, traces);
    }

    /** One OTLP request for each node, of about 512 spans. */
    List<byte[]> round(long round) {
        return requests(round * TRACES_PER_ROUND, TRACES_PER_ROUND);
    }

    private List<byte[]> requests(long firstTrace, int traces) {
        List<ScopeSpans.Builder> byService = SERVICES.stream()
                .map(service -> ScopeSpans.newBuilder()
                        .setScope(InstrumentationScope.newBuilder()
                                .setName("io.opentelemetry.tomcat-10.0")
                                .setVersion("2.10.0-alpha")))
                .toList();
        for (int i = 0; i < traces; i++) {
            addTrace(firstTrace + i, byService);
        }
        return IntStream.range(0, NODES)
                .mapToObj(node -> {
                    ExportTraceServiceRequest.Builder request = ExportTraceServiceRequest.newBuilder();
                    for (int service = node; service < SERVICES.size(); service += NODES) {
                        request.addResourceSpans(ResourceSpans.newBuilder()
                                .setResource(RESOURCES.get(service))
                                .addScopeSpans(byService.get(service)));
                    }
                    return request.build().toByteArray();
                })
                .toList();
    }

    /** The {@code url.path} of a trace's first span, which hardly any other span has. */
    String entryPath(long trace) {
        List<ScopeSpans.Builder> byService =
                SERVICES.stream().map(service -> ScopeSpans.newBuilder()).toList();
        addTrace(trace, byService);
        return Attributes.text(byService.get(0).getSpans(0).getAttributesList(), "url.path");
    }

    private void addTrace(long trace, List<ScopeSpans.Builder> byService) {
        SplittableRandom random = new SplittableRandom(trace);
        ByteString traceId = Workload.traceId(trace).bytes();
        boolean failed = random.nextInt(100) == 0;
        long start = startNanos + trace * nanosPerTrace + random.nextInt(1_000_000);
        long duration = (long) (30e6 * Math.exp(0.6 * random.nextGaussian()));
        ByteString parent = ByteString.EMPTY;
        int service = 0;
        String route = ROUTES.get(random.nextInt(ROUTES.size()));
        String path = route.replace("{id}", Integer.toString(random.nextInt(10_000_000)));
        for (int depth = 0; depth < SPANS_PER_TRACE; depth++) {
            Span.Builder span = Span.newBuilder()
                    .setTraceId(traceId)
                    .setSpanId(ByteString.copyFrom(ByteBuffer.allocate(8)
                            .putLong(random.nextLong() | 1)
                            .array()))
                    .setParentSpanId(parent)
                    .setFlags(depth > 0 && depth % 2 == 0 ? 0x301 : 0x101)
                    .setStartTimeUnixNano(start)
                    .setEndTimeUnixNano(start + duration);
            boolean error = failed && depth >= SPANS_PER_TRACE - 3;
            if (error) {
                span.setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR));
            }
            ScopeSpans.Builder owner = byService.get(service);
            if (depth == SPANS_PER_TRACE - 1) {
                span.setKind(SpanKind.SPAN_KIND_CLIENT)
                        .setName("SELECT shop.orders")
                        .addAllAttributes(query());
            } else if (depth % 2 == 0) {
                span.setKind(SpanKind.SPAN_KIND_SERVER)
                        .setName("GET " + route)
                        .addAllAttributes(http(service, error))
                        .addAttributes(Attributes.of("http.route", route))
                        .addAttributes(Attributes.of("url.path", path))
                        .addAttributes(Attributes.of("network.peer.port", 32_768L + random.nextInt(28_000)));
            } else {
                service = 1 + (service + random.nextInt(3)) % (SERVICES.size() - 1);
                route = ROUTES.get(random.nextInt(ROUTES.size()));
                path = route.replace("{id}", Integer.toString(random.nextInt(10_000_000)));
                span.setKind(SpanKind.SPAN_KIND_CLIENT)
                        .setName("GET")
                        .addAllAttributes(http(service, error))
                        .addAttributes(Attributes.of("url.full", "http://" + SERVICES.get(service) + ":8080" + path))
                        .addAttributes(Attributes.of("network.peer.address", "192.0.2." + (service + 1)))
                        .addAttributes(Attributes.of("network.peer.port", 8080L));
            }
            int thread = random.nextInt(16);
            owner.addSpans(span.addAttributes(Attributes.of("thread.id", 40L + thread))
                    .addAttributes(Attributes.of("thread.name", "http-nio-8080-exec-" + thread)));
            parent = span.getSpanId();
            start += duration / 20;
            duration = duration * (70 + random.nextInt(20)) / 100;
        }
    }

    private static List<KeyValue> http(int server, boolean error) {
        return List.of(
                Attributes.of("http.request.method", "GET"),
                Attributes.of("http.response.status_code", error ? 500L : 200L),
                Attributes.of("server.address", SERVICES.get(server)),
                Attributes.of("server.port", 8080L),
                Attributes.of("network.protocol.version", "1.1"));
    }

    private static List<KeyValue> query() {
        return List.of(
                Attributes.of("db.system", "postgresql"),
                Attributes.of("db.name", "shop"),
                Attributes.of("db.user", "shop"),
                Attributes.of("db.operation", "SELECT"),
                Attributes.of("db.sql.table", "orders"),
                Attributes.of("db.statement", "SELECT id, total, state FROM orders WHERE id = ?"),
                Attributes.of("server.address", "db.internal"),
                Attributes.of("server.port", 5432L));
    }

    private static Resource resource(int service) {
        String name = SERVICES.get(service);
        return Resource.newBuilder()
                .addAllAttributes(List.of(
                        Attributes.of("service.name", name),
                        Attributes.of("service.namespace", "shop"),
                        Attributes.of("service.version", "1." + service + ".0"),
                        Attributes.of("service.instance.id", "5f0c1a52-7d0e-4b7a-9c55-00000000000" + service),
                        Attributes.of("deployment.environment.name", "production"),
                        Attributes.of("cloud.availability_zone", "zone-" + service % NODES),
                        Attributes.of(
                                "container.id",
                                Integer.toHexString(name.hashCode()).repeat(8)),
                        Attributes.of("host.arch", "amd64"),
                        Attributes.of("host.name", "n" + (1 + service % NODES)),
                        Attributes.of("os.type", "linux"),
                        Attributes.of("os.description", "Linux 6.1.0-18-amd64"),
                        Attributes.of("process.pid", 1000L + service),
                        Attributes.of(
                                "process.command_line",
                                "/opt/java/bin/java -javaagent:agent.jar -jar " + name + ".jar"),
                        Attributes.of("process.runtime.name", "OpenJDK Runtime Environment"),
                        Attributes.of("process.runtime.version", "21.0.5+11-LTS"),
                        Attributes.of("telemetry.distro.name", "opentelemetry-java-instrumentation"),
                        Attributes.of("telemetry.distro.version", "2.10.0"),
                        Attributes.of("telemetry.sdk.language", "java"),
                        Attributes.of("telemetry.sdk.name", "opentelemetry"),
                        Attributes.of("telemetry.sdk.version", "1.44.1")))
                .build();
    }
}
