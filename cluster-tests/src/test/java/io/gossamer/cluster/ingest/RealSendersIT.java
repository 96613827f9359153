package io.gossamer.cluster.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import brave.Tracing;
import io.gossamer.bench.traces.TraceServer;
import io.gossamer.bench.traces.TracingTools;
import io.gossamer.bench.traces.Workload;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.cluster.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import zipkin2.Span;
import zipkin2.reporter.BytesMessageSender;
import zipkin2.reporter.Encoding;
import zipkin2.reporter.brave.AsyncZipkinSpanHandler;
import zipkin2.reporter.urlconnection.URLConnectionSender;

/** Unmodified tracing libraries send to a daemon that has no tracing configuration. */
@Tag("extended")
class RealSendersIT {
    private static final String NODE_PROGRAM = """
            const { NodeSDK, api } = require('@opentelemetry/sdk-node');
            const sdk = new NodeSDK();
            sdk.start();
            const tracer = api.trace.getTracer('test');
            tracer.startActiveSpan('outer', outer => {
              tracer.startSpan('inner', { attributes: { items: 3 } }).end();
              console.log('traceparent=00-' + outer.spanContext().traceId);
              outer.end();
            });
            sdk.shutdown();
            """;

    private static MeshProcesses mesh;
    private static DaemonProcess daemon;
    private static TraceServer server;

    @BeforeAll
    static void start() throws Exception {
        mesh = new MeshProcesses(ClusterTest.launcher(), Files.createTempDirectory("gossamer-test"));
        daemon = mesh.add("n1", List.of(), Map.of()).start();
        server = TraceServer.of(daemon);
        // Opens the store, which on a busy machine can outlast an SDK's shutdown timeout.
        server.send(new Workload().proto3(0));
    }

    @AfterAll
    static void stop() throws Exception {
        mesh.close();
    }

    /** Runs a program and returns the trace id that it printed. */
    private static String run(String service, String protocol, String compression, String... command) throws Exception {
        Command.Outcome outcome = Command.run(
                Map.of(
                        "PATH",
                        System.getenv("PATH"),
                        "NODE_PATH",
                        TracingTools.NODE_MODULES.toString(),
                        "OTEL_SERVICE_NAME",
                        service,
                        "OTEL_NODE_RESOURCE_DETECTORS",
                        "env,process",
                        "OTEL_EXPORTER_OTLP_PROTOCOL",
                        protocol,
                        "OTEL_EXPORTER_OTLP_COMPRESSION",
                        compression,
                        "OTEL_EXPORTER_OTLP_TIMEOUT",
                        "60000",
                        "OTEL_EXPORTER_OTLP_ENDPOINT",
                        "http://127.0.0.1:" + daemon.port(protocol.equals("grpc") ? 3 : 4)),
                300,
                List.of(command));
        Matcher trace = Pattern.compile("traceparent=00-(\\w{32})").matcher(outcome.text());
        assertThat(outcome.code() == 0 && trace.find()).as(outcome.text()).isTrue();
        return trace.group(1);
    }

    @ParameterizedTest
    @CsvSource({"java-http,http/protobuf,none", "java-grpc,grpc,gzip"})
    void javaAgentSendsSpansLogsAndMetrics(String service, String protocol, String compression) throws Exception {
        Needs.that(Files.exists(TracingTools.JAVA_AGENT), "cluster-tests/tracing-tools has been run");
        String classes = Path.of(PlainApplication.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString();
        String trace = run(
                service,
                protocol,
                compression,
                TracingTools.JAVA,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dotel.metric.export.interval=500",
                "-javaagent:" + TracingTools.JAVA_AGENT,
                "-cp",
                classes,
                PlainApplication.class.getName());

        List<Span> spans = server.trace(trace);
        assertThat(spans)
                .allMatch(span -> span.localServiceName().equals(service))
                .extracting(Span::kind)
                .containsExactlyInAnyOrder(Span.Kind.CLIENT, Span.Kind.SERVER);
        assertThat(spans.toString()).contains("password=REDACTED").doesNotContain("hunter2");
        assertThat(server.get("/api/v1/logs?trace_id=" + trace)).contains("stock is low");
        assertThat(server.get("/api/v1/app-metrics?service=" + service))
                .contains("jvm.memory.used", "http.client.request.duration");
    }

    @ParameterizedTest
    @CsvSource({"http/json,gzip", "http/protobuf,none", "grpc,none"})
    void nodeSdkSendsSpans(String protocol, String compression) throws Exception {
        Needs.that(Files.exists(TracingTools.NODE_MODULES), "cluster-tests/tracing-tools has been run");
        List<Span> spans = server.trace(run("node", protocol, compression, "node", "-e", NODE_PROGRAM));
        assertThat(spans)
                .extracting(span -> span.localServiceName() + " " + span.name() + " "
                        + span.tags().get("items"))
                .containsExactlyInAnyOrder("node outer null", "node inner 3");
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "PROTO3"})
    void braveSendsSharedSpans(Encoding encoding) throws Exception {
        try (BytesMessageSender sender = URLConnectionSender.newBuilder()
                        .endpoint(server.url() + "/api/v2/spans")
                        .encoding(encoding)
                        .build();
                AsyncZipkinSpanHandler handler = AsyncZipkinSpanHandler.newBuilder(sender)
                        .messageTimeout(0, TimeUnit.SECONDS)
                        .build();
                Tracing tracing = Tracing.newBuilder()
                        .localServiceName("brave")
                        .addSpanHandler(handler)
                        .build()) {
            brave.Span client = tracing.tracer()
                    .newTrace()
                    .kind(brave.Span.Kind.CLIENT)
                    .name("get")
                    .start();
            tracing.tracer()
                    .joinSpan(client.context())
                    .kind(brave.Span.Kind.SERVER)
                    .start()
                    .error(new IOException("boom"))
                    .finish();
            client.finish();
            handler.flush();
            assertThat(server.trace(client.context().traceIdString()))
                    .extracting(span -> span.kind() + " " + span.shared() + " " + span.tags())
                    .containsExactlyInAnyOrder("CLIENT null {}", "SERVER true {error=boom}");
        }
    }
}
