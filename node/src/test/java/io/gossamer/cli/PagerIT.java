package io.gossamer.cli;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.JsonFormat;
import com.sun.net.httpserver.HttpServer;
import io.gossamer.cli.command.Terminal;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.proto.AlertNotification;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two daemons, spans over OTLP, a webhook and the commands. With an interval of 1 s, time passes ten times as fast as by default. */
@Tag("extended")
class PagerIT {
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<AlertNotification> sent = new CopyOnWriteArrayList<>();
    private long ticks;
    private long traces;

    @Test
    void aQuietServicePagesTimersDoNotAndARemovedServiceIsRetired(@TempDir Path directory) throws Exception {
        HttpServer webhook = webhook();
        Map<String, String> settings = new HashMap<>(Map.of(
                "alerting.webhooks",
                "http://127.0.0.1:" + webhook.getAddress().getPort() + "/",
                "tracing.alerts.interval",
                "1s"));
        try (EmbeddedNode leader = EmbeddedNode.start(directory, "n1", settings)) {
            settings.put("network.join", "127.0.0.1:" + leader.ports().gossip());
            try (EmbeddedNode host = EmbeddedNode.start(directory, "n2", settings)) {
                sendUntil(host, false, () -> ticks >= 200);
                assertThat(sent).isEmpty();

                sendUntil(host, true, () -> sent.size() >= 2);
                assertThat(sent)
                        .extracting(page -> page.getLabelsOrThrow("service"))
                        .containsOnly("quiet", "removed");

                assertThat(run(leader, "alerts", "retire", "nobody")).contains("watches such a service: nobody");
                assertThat(run(leader, "alerts", "retire", "removed")).isEqualTo("Retired removed.\n");
                sendUntil(host, true, () -> run(leader, "alerts", "--all").contains("the service was retired"));
                sendUntil(
                        host,
                        true,
                        () -> run(host, "alerts", "review")
                                .matches("(?s).*removed \\(b\\) +service_absent +1 +1 +1 .*"));
                assertThat(run(host, "alerts", "review"))
                        .containsPattern("quiet \\(a\\) +service_errors +1 +1 +0 .*services.quiet.error_ratio")
                        .doesNotContain("timers");
                sendUntil(
                        host,
                        true,
                        () -> http.send(
                                        to(host, "/api/v1/report?since=1h").build(),
                                        HttpResponse.BodyHandlers.ofString())
                                .body()
                                .contains("tracing.alerts.services.quiet.error_ratio"));
            }
        } finally {
            webhook.stop(0);
        }
    }

    /** Each service has its own environment, so that their incidents stay apart. The quiet one has under nine requests in a window. */
    private void sendUntil(EmbeddedNode node, boolean broken, Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(100))
                .until(() -> {
                    List<SpanRecord> spans =
                            new ArrayList<>(List.of(span("timers", "c", SpanKind.SPAN_KIND_INTERNAL, true)));
                    if (ticks++ % 7 == 0) {
                        spans.add(span("quiet", "a", SpanKind.SPAN_KIND_SERVER, broken));
                        spans.add(span("timers", "c", SpanKind.SPAN_KIND_SERVER, false));
                    }
                    if (!broken) {
                        spans.add(span("removed", "b", SpanKind.SPAN_KIND_SERVER, false));
                    }
                    byte[] body = TracesData.newBuilder()
                            .addAllResourceSpans(Otlp.resourceSpans(spans))
                            .build()
                            .toByteArray();
                    HttpRequest request = to(node, "/v1/traces")
                            .header("content-type", "application/x-protobuf")
                            .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                            .build();
                    assertThat(http.send(request, HttpResponse.BodyHandlers.discarding())
                                    .statusCode())
                            .isEqualTo(200);
                    return condition.call();
                });
    }

    private SpanRecord span(String service, String environment, SpanKind kind, boolean failed) {
        long now = System.currentTimeMillis() * 1_000_000;
        Span.Builder span = Span.newBuilder()
                .setTraceId(new TraceId(1, ++traces).bytes())
                .setSpanId(ByteString.copyFromUtf8("12345678"))
                .setName("work")
                .setKind(kind)
                .setStartTimeUnixNano(now - 5_000_000)
                .setEndTimeUnixNano(now);
        span.getStatusBuilder().setCodeValue(failed ? 2 : 0);
        return new SpanRecord(
                new Origin(
                        Origin.of(service).resource().toBuilder()
                                .addAttributes(Attributes.of("deployment.environment.name", environment))
                                .build(),
                        "",
                        InstrumentationScope.getDefaultInstance(),
                        ""),
                span.build());
    }

    private static HttpRequest.Builder to(EmbeddedNode node, String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + node.ports().http() + path));
    }

    private static String run(EmbeddedNode node, String... words) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        Main.run(
                new Terminal(out, out, Map.of(), false, Instant::now),
                Stream.concat(
                                Stream.of(words),
                                Stream.of("--at=127.0.0.1:" + node.ports().grpc()))
                        .toArray(String[]::new));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private HttpServer webhook() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                AlertNotification.Builder page = AlertNotification.newBuilder();
                JsonFormat.parser()
                        .merge(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8), page);
                if (page.containsLabels("service")
                        && sent.stream()
                                .noneMatch(earlier -> earlier.getAlertId().equals(page.getAlertId()))) {
                    sent.add(page.build());
                }
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
        return server;
    }
}
