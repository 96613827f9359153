package io.gossamer.cli;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossamer.calls.observer.ReportFiles;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.metrics.PrometheusClient;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallReport;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.telemetry.Fixtures;
import io.gossamer.topology.CallTotals;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two daemons, whose observers are played by report files. */
@NullMarked
@Tag("daemons")
class CallsMeshTest {
    @TempDir
    Path directory;

    private long sequence;

    private EmbeddedNode start(String name, Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(more);
        settings.put(
                "calls.directory",
                Files.createDirectories(directory.resolve(name + "-calls")).toString());
        settings.put("metrics.own_interval", "1s");
        return EmbeddedNode.start(directory, name, settings);
    }

    private void report(String node, CallReport.Row.Builder... rows) throws IOException {
        CallReport.Builder report = CallReport.newBuilder()
                .setVersion(ReportFiles.VERSION)
                .setStartedMillis(1)
                .setSequence(++sequence)
                .setAtMillis(System.currentTimeMillis())
                .setDurationMillis(2_000)
                .setWatchedShare(1);
        Stream.of(rows).forEach(report::addRows);
        new ReportFiles(directory.resolve(node + "-calls")).write(report.build());
    }

    private static CallReport.Row.Builder payments(int succeeded, int failed) {
        CallTotals totals = new CallTotals();
        totals.numbers().setProtocol("http").setOpened(1);
        totals.addSuccesses("POST /charge", succeeded);
        totals.addFailures(CallFailures.Kind.ERROR, "503", "bad password=hunter2hunter2", "POST /charge", failed);
        totals.latency().add(20_000, succeeded + failed);
        return CallReport.Row.newBuilder()
                .setClient("127.0.0.1")
                .setServer("192.0.2.7")
                .setPort(80)
                .setServerName("pay.example")
                .setCounts(totals.build());
    }

    private static RecordingTerminal run(EmbeddedNode node, String command) {
        RecordingTerminal run = new RecordingTerminal()
                .run(command, "--at", "127.0.0.1:" + node.ports().grpc());
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    private static List<RequestStats> services(EmbeddedNode node) {
        return TraceQueryGrpc.newBlockingStub(node.channel())
                .serviceStats(ServiceStatsRequest.getDefaultInstance())
                .getServicesList();
    }

    @Test
    void anyNodeAnswersForTheCallsOfBoth() throws Exception {
        try (EmbeddedNode first = start("n1", Map.of());
                EmbeddedNode second = start(
                        "n2",
                        Map.of("network.join", "127.0.0.1:" + first.ports().gossip()))) {
            await().untilAsserted(() -> assertThat(run(first, "calls").err())
                    .contains("not measured on n1, n2", "--set calls.observe=true"));
            assertThat(run(first, "calls").out()).startsWith("Calls are unknown");
            assertThat(directory.resolve("n1/series")).doesNotExist();

            report("n1", payments(30, 10));
            await().untilAsserted(() -> assertThat(run(second, "calls").out())
                    .containsPattern("n1 +pay.example +http +20.0 +25 %")
                    .contains("10 × error 503 for POST /charge: \"bad password=")
                    .doesNotContain("hunter2"));
            assertThat(run(second, "calls").err()).contains("not measured on n2.");

            report("n2", payments(59, 1));
            await().untilAsserted(() -> assertThat(services(first))
                    .extracting(
                            RequestStats::getService,
                            RequestStats::getCount,
                            RequestStats::getErrors,
                            RequestStats::getOutside)
                    .containsExactly(tuple("pay.example", 100L, 11L, true)));
            assertThat(Fixtures.send(Fixtures.to(first, "/api/v1/calls?program=n2&since=1m"))
                            .body())
                    .contains("pay.example")
                    .doesNotContain("\"n1\"");
            assertThat(Fixtures.send(Fixtures.to(
                                    first, "/api/v1/dependency-history?caller=other+programs+on+n2&callee=pay.example"))
                            .body())
                    .contains("bad password", "POST /charge")
                    .doesNotContain("hunter2");
            assertThat(Fixtures.send(Fixtures.to(first, "/api/v1/dependency-history?caller=n2"))
                            .statusCode())
                    .isEqualTo(400);
            assertThat(Fixtures.send(Fixtures.to(first, "/api/v1/calls?limit=1001"))
                            .statusCode())
                    .isEqualTo(400);

            PrometheusClient promQl = new PrometheusClient(second.ports().http());
            await().untilAsserted(() -> assertThat(promQl.values(
                            "sum by (outcome) (increase(gossamer_calls_total{callee='pay.example'}[5m] anchored))"))
                    .isEqualTo(Map.of("{outcome:success}", 89.0, "{outcome:error}", 11.0)));
            await().until(() ->
                    promQl.values("{__name__=~'gossamer_calls?_.*'}").isEmpty());
            assertThat(run(first, "calls").err()).contains("has stopped on n1, n2");
        }
    }

    @Test
    void theSeriesAnswerAfterARestart() throws Exception {
        try (EmbeddedNode node = start("n1", Map.of())) {
            PrometheusClient promQl = new PrometheusClient(node.ports().http());
            await().pollInterval(Duration.ofSeconds(1)).until(() -> {
                report("n1", payments(30, 10));
                return promQl.values("count_over_time(gossamer_calls_failed_total[1m]) > 5")
                                .size()
                        == 1;
            });
        }
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of())) {
            assertThat(run(node, "calls").out())
                    .containsPattern("n1 +pay.example +http +20.0 +25 %")
                    .containsPattern("\\d+0 × error\n");
        }
    }

    @Test
    void aTracedServiceIsOneRowWithTheFailuresOfItsProxy() throws Exception {
        Path log = Files.createFile(directory.resolve("access.log"));
        try (EmbeddedNode node = start("n1", Map.of("host.logs.files", "[{path: '" + log + "', service: shop}]"))) {
            for (int trace = 1; trace <= 3; trace++) {
                SpanRecord span = Fixtures.span(trace, 1, false);
                Fixtures.export(
                        node,
                        new SpanRecord(
                                span.origin(),
                                span.span().toBuilder()
                                        .setKind(Span.SpanKind.SPAN_KIND_SERVER)
                                        .build()));
            }
            String time = DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss Z", Locale.US)
                    .format(ZonedDateTime.now(ZoneOffset.UTC));
            Files.write(
                    log,
                    Stream.of(200, 200, 200, 502, 502)
                            .map(status ->
                                    "192.0.2.9 - - [" + time + "] \"GET / HTTP/1.1\" " + status + " 5 \"-\" \"curl\"")
                            .toList(),
                    StandardOpenOption.APPEND);
            await().untilAsserted(() -> assertThat(services(node))
                    .extracting(
                            RequestStats::getService,
                            RequestStats::getCount,
                            RequestStats::getErrors,
                            RequestStats::hasMeasuredBy)
                    .containsExactly(tuple("shop", 5L, 2L, false)));
        }
    }
}
