package io.gossamer.metrics.rules;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cli.Main;
import io.gossamer.cli.command.Terminal;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.metrics.PrometheusClient;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.QueryRulesGrpc;
import io.gossamer.proto.RemoteWriteSeries;
import io.gossamer.proto.ServiceObjectivesRequest;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules over real spans, logs and the counters that come from spans. */
@Tag("daemons")
class RulesModuleTest {
    private static final String RULES = """
            groups:
            - name: shop
              rules:
              - alert: Failing
                traceql: '{ status = error } | count_over_time() by(resource.service.name, name)'
                labels: {severity: page}
              - alert: Panics
                logs: {severity: error, text: PANIC, attributes: 'code>499'}
                expr: result == 2
                annotations: {summary: '{{ $value }} panics of {{ $labels.service }}', runbook_url: 'http://wiki/panic'}
              - alert: Unavailable
                logql: 'sum by (code) (count_over_time({service_name="shop"} |= "panic" | code > 500 [5m])) > 0'
              - {record: broken, expr: 'label_replace(vector(1), "a", "1", "", "") or label_replace(vector(1), "a", "2", "", "")', labels: {a: x}}
            metrics:
              global: {evaluation_interval: 1s, external_labels: {site: eu}}
              objectives: [{service: shop, target: 99%}]
            """;

    @TempDir
    Path directory;

    private EmbeddedNode node;

    @AfterEach
    void close() {
        node.close();
    }

    private String cli(String... words) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        Main.run(
                new Terminal(out, out, Map.of(), false, Instant::now),
                Stream.concat(
                                Stream.of(words),
                                Stream.of(
                                        "--timeout",
                                        "60s",
                                        "--at",
                                        "127.0.0.1:" + node.ports().grpc()))
                        .toArray(String[]::new));
        return text.toString(StandardCharsets.UTF_8);
    }

    private void send(String signal, String records) throws Exception {
        String body =
                """
                {"resourceKIND": [{"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "shop"}}]}, "scopeKIND": [{%s}]}]}
                """.replace("KIND", signal.equals("logs") ? "Logs" : "Spans").formatted(records);
        assertThat(new PrometheusClient(node.ports().http())
                        .post("/v1/" + signal, "application/json", body.getBytes(StandardCharsets.UTF_8))
                        .statusCode())
                .isEqualTo(200);
    }

    private Map<String, Alert> alerts() {
        return node.mesh().alerts(AlertsRequest.getDefaultInstance()).getAlertsList().stream()
                .collect(Collectors.toMap(Alert::getRule, alert -> alert, (first, second) -> first));
    }

    @Test
    void spansLogsAndObjectivesBecomeAlerts() throws Exception {
        node = EmbeddedNode.start(directory, "n1", Map.of("metrics.own_interval", "1s"));
        PrometheusClient api = new PrometheusClient(node.ports().http());
        String file = Files.writeString(directory.resolve("rules.yml"), RULES).toString();
        long now = (System.currentTimeMillis() - 1_000) * 1_000_000;
        send(
                "traces",
                IntStream.rangeClosed(1, 100)
                        .mapToObj(i -> """
                        {"traceId": "%032x", "spanId": "%016x", "name": "pay", "kind": 2, "startTimeUnixNano": "%d", "endTimeUnixNano": "%d", "status": {"code": %d}}
                        """.formatted(i, i, now, now + 1_000, i <= 40 ? 2 : 0))
                        .collect(Collectors.joining(",", "\"spans\": [", "]")));
        send(
                "logs",
                Stream.of(404, 500, 503)
                        .map(code -> """
                        {"timeUnixNano": "%d", "severityNumber": 17, "body": {"stringValue": "a panic"}, "attributes": [{"key": "code", "value": {"intValue": "%d"}}]}
                        """.formatted(now, code))
                        .collect(Collectors.joining(",", "\"logRecords\": [", "]")));
        assertThat(cli("rules", "test", file, "--since", "3s", "--rule", "Panics"))
                .contains("2 panics of shop", "to the end", "Rules tested: 1.");
        assertThat(cli("config", "apply", file)).contains("Applied version 1");

        await().untilAsserted(() -> assertThat(alerts())
                .containsKeys("Failing", "Panics", "Unavailable", "objective_burn", "rule_failing"));
        assertThat(alerts().get("Failing").getSeverity()).isEqualTo("critical");
        assertThat(alerts().get("Failing").getLabelsMap())
                .containsAllEntriesOf(Map.of(
                        "service", "shop", "name", "pay", "rule_group", "shop", "rule_severity", "page", "site", "eu"));
        assertThat(alerts().get("Unavailable").getLabelsMap()).containsEntry("code", "503");
        assertThat(alerts().get("Panics").getEvidenceList())
                .extracting(evidence -> evidence.getStatement())
                .contains("runbook_url: http://wiki/panic", "Series: result{node=\"n1\", service=\"shop\"} = 2");
        assertThat(alerts().get("objective_burn").getSummary())
                .isEqualTo("shop is spending its error budget 40.0 times as fast as it may (99% of requests succeed)");
        assertThat(cli("rules")).contains("node_unreachable", "1 firing", "broken is failing: two series are both");
        assertThat(api.get("rules", "type", "alert").body())
                .contains("\"state\":\"firing\"")
                .doesNotContain("broken");
        assertThat(api.get("alerts").body()).contains("\"summary\":\"2 panics of shop\"");
        assertThat(api.values("count(ALERTS{alertstate='firing', service='shop'})"))
                .containsValue(3.0);
        // The first samples of a series are extrapolated far, so two of its queries may disagree by one sample.
        await().untilAsserted(() -> assertThat(QueryRulesGrpc.newBlockingStub(node.channel())
                        .serviceObjectives(ServiceObjectivesRequest.getDefaultInstance())
                        .getObjectives(0)
                        .getBudgetLeftRatio())
                .isBetween(-39.01, -38.99));
        Path report = directory.resolve("report.html");
        // A report ends with the last whole window.
        await().untilAsserted(() -> {
            Files.deleteIfExists(report);
            String reported = cli("report", "--since", "1h", "--out", report.toString());
            assertThat(report).as(reported).content().contains("99% of requests succeed", "-3,900.0%");
        });

        assertThat(cli("alerts", "silence", "rule=Panics", "instance!=db", "--for", "1h"))
                .contains("no open alert has a label 'instance'");
        await().until(() -> alerts().get("Panics").getSilenced());
        cli("config", "unset", "rule_groups", "objectives");
        await().untilAsserted(() ->
                assertThat(alerts()).doesNotContainKeys("Failing", "Panics", "objective_burn", "rule_failing"));
    }

    @Test
    void aFloodLeavesRoomForOtherAlertsAndIsReported() throws Exception {
        node = EmbeddedNode.start(
                directory,
                "n1",
                Map.of("metrics.rule_groups", "[{name: g, interval: 1s, rules: [{alert: Deep, expr: depth}]}]"));
        long now = System.currentTimeMillis();
        new PrometheusClient(node.ports().http())
                .write(IntStream.range(0, 130)
                        .mapToObj(i -> PrometheusClient.series(
                                        "__name__", "depth", "instance", "n1:" + i, "text", "x".repeat(10_000))
                                .addSamples(PrometheusClient.sample(now, 1))
                                .build())
                        .toArray(RemoteWriteSeries[]::new));
        await().untilAsserted(() -> assertThat(cli("rules")).contains("130 firing", "30 firing alerts are not sent"));
        cli("drain", "n1", "--for", "1h");
        await().untilAsserted(() -> assertThat(
                        node.mesh().alerts(AlertsRequest.getDefaultInstance()).getAlertsList())
                .filteredOn(alert -> alert.getRule().equals("Deep"))
                .hasSize(100)
                .allMatch(Alert::getSilenced));
    }
}
