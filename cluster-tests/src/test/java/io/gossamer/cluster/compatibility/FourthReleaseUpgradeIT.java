package io.gossamer.cluster.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import io.gossamer.bench.history.LocalHttp;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.PreviousRelease;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.AlertsRequest;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades a mesh of release 0.4. */
@Tag("extended")
class FourthReleaseUpgradeIT extends StoredAnswersUpgradeBase {
    private static final int WAIT_SECONDS = 90;
    private static final String RULES = """
            groups:
              - name: clock
                interval: 1s
                rules:
                  - {record: 'clock:seconds', expr: vector(time())}
                  - {alert: ClockRuns, expr: 'clock:seconds > 0'}
            """;

    private DaemonProcess node;
    private LocalHttp http;
    private long spansSent;

    FourthReleaseUpgradeIT() {
        super(PreviousRelease.V0_4);
    }

    @Test
    void whatTheReleaseStoredReadsTheSameInAMixedMesh() throws Exception {
        upgradeAndRollBackOneNode();
    }

    /** One node, so that no peer can supply what it fails to read from its disk. */
    @Test
    @Tag("soak")
    void seriesRulesJobsBaselinesAndLogPositionsCarryOver() throws Exception {
        Path log = Files.createFile(work.resolve("app.log"));
        node = mesh.add(
                "n1",
                List.of(),
                Map.of(
                        "tracing.alerts.interval",
                        "1s",
                        "host.logs.journal",
                        "never",
                        "host.logs.files",
                        "[{path: " + log + ", service: app}]"));
        http = new LocalHttp(node.port(4));
        start(released);
        oldCli(node, "config apply " + Files.writeString(work.resolve("rules.yaml"), RULES));
        post("/api/v1/jobs/backup/3?every=1h", "");
        Await.until("the release follows the log", WAIT_SECONDS, () -> {
            Files.writeString(log, "filler\n", APPEND);
            return http.get("/api/v1/logs?service=app").contains("filler");
        });
        Files.writeString(log, "line-before\n", APPEND);
        Cli.awaitOutput(node, "logs line-", "line-before");
        Await.until("the release has recorded for a while", WAIT_SECONDS, () -> {
            sendRequests("shop", 10);
            return !query("count_over_time(clock:seconds[1h]) > 10").isEmpty();
        });
        String past = "clock:seconds[1h] @ " + (Instant.now().getEpochSecond() - 5);
        JsonArray series = query(past);
        assertThat(series).hasSize(1);
        JsonElement jobs = http.json("/api/v1/jobs").get("jobs");
        assertThat(jobs.toString()).contains("backup", "failed", "every 1h");
        Await.until(
                "the rule and the job alert",
                WAIT_SECONDS,
                () -> firing("ClockRuns|job_failed").size() == 2);
        List<String> alerts =
                firing("ClockRuns|job_failed").stream().map(Alert::getId).toList();

        node.terminate();
        Files.writeString(log, "line-between\n", APPEND);
        start(launcher());
        long upgradedSeconds = Instant.now().getEpochSecond();
        Files.writeString(log, "line-after\n", APPEND);

        // This version sees only slow requests. It takes them as usual for a service that has no stored baseline.
        Await.until("the stored baseline makes the requests slow", WAIT_SECONDS, () -> {
            sendRequests("new", 900);
            sendRequests("shop", 900);
            return !firing("service_latency").isEmpty();
        });
        assertThat(firing("service_latency")).extracting(Alert::getSubject).containsExactly("shop");
        Await.until("the rule records again", WAIT_SECONDS, () -> !query("clock:seconds > " + upgradedSeconds)
                .isEmpty());
        assertThat(query(past)).isEqualTo(series);
        assertThat(query("clock:seconds[1h]")).as("the same series goes on").hasSize(1);
        assertThat(http.json("/api/v1/jobs").get("jobs")).isEqualTo(jobs);
        assertThat(firing("ClockRuns|job_failed")).extracting(Alert::getId).containsExactlyInAnyOrderElementsOf(alerts);
        Cli.awaitOutput(node, "logs line-", "line-after");
        assertThat(Cli.ok(node, "logs line- -o csv"))
                .containsOnlyOnce("line-before")
                .containsOnlyOnce("line-between");
    }

    private void start(Path version) throws IOException {
        node.useLauncher(version).start();
        Await.until("the daemon is ready", WAIT_SECONDS, () -> http.answers("/readyz"));
        Cli.awaitWrite(node);
    }

    private List<Alert> firing(String rules) {
        return node.api().alerts(AlertsRequest.getDefaultInstance()).getAlertsList().stream()
                .filter(alert ->
                        alert.getState() == AlertState.FIRING && alert.getRule().matches(rules))
                .toList();
    }

    private JsonArray query(String text) throws IOException, InterruptedException {
        return http.json("/prometheus/api/v1/query?query=" + URLEncoder.encode(text, UTF_8))
                .getAsJsonObject("data")
                .getAsJsonArray("result");
    }

    private void sendRequests(String service, long millis) {
        long now = System.currentTimeMillis() * 1_000_000;
        String spans = LongStream.range(0, 20)
                .mapToObj(n -> """
                        {"traceId":"%032x","spanId":"%1$016x","name":"buy","kind":2,"startTimeUnixNano":"%d","endTimeUnixNano":"%d"}""".formatted(++spansSent, now - millis * 1_000_000, now))
                .collect(Collectors.joining(","));
        post("/v1/traces", """
                {"resourceSpans":[{%s,"scopeSpans":[{"spans":[%s]}]}]}""".formatted(RESOURCE.replace("shop", service), spans));
    }

    private void post(String path, String json) {
        Await.until(
                path + " is accepted", WAIT_SECONDS, () -> http.post(path, json).statusCode() == 200);
    }
}
