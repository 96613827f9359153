package io.gossamer.cluster.compatibility;

import static io.gossamer.cluster.Cli.WAIT_SECONDS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a secured mesh of release 0.2 one node at a time, with everything that the release stores, then rolls one node back. */
@Tag("extended")
class SecondReleaseUpgradeIT extends ReleaseUpgradeBase {
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";

    @TempDir
    Path work;

    private final List<String> delivered = new CopyOnWriteArrayList<>();
    private volatile boolean receiverWorks;
    private HttpServer receiver;
    private String token;

    SecondReleaseUpgradeIT() {
        super(PreviousRelease.V0_2);
    }

    @AfterEach
    void stopReceiver() {
        if (receiver != null) {
            receiver.stop(0);
        }
    }

    @Test
    void everythingStoredSurvivesAndPluginsKeepRunning() throws Exception {
        List<DaemonProcess> nodes = startReleasedMesh();
        DaemonProcess n1 = nodes.get(0);
        token = oldCli(n1, "token create upgrade --role admin").strip();
        for (DaemonProcess node : nodes) {
            sendTelemetry(node, "before");
        }
        oldCli(n1, "traces pin " + TRACE);
        failTarget(n1, "ended");
        failTarget(n1, "ongoing");
        Cli.ok(n1, "target rm ended");
        Cli.awaitOutput(n1, "incidents", "ended");
        Instant minute = Instant.now().truncatedTo(ChronoUnit.MINUTES).plusSeconds(60);
        Await.until("a minute is rolled up", WAIT_SECONDS, () -> Instant.now().isAfter(minute.plusSeconds(25)));
        String rollupQuery = "export links --format csv --out - --step 1m --since " + minute.minusSeconds(3600)
                + " --until " + minute;
        List<String> rollups = sortedLines(oldCli(n1, rollupQuery));
        assertThat(rollups).hasSizeGreaterThan(6);
        Path backup = work.resolve("n1.backup");
        oldCli(n1, "backup --out " + backup);
        ReleasedMetrics metrics = new ReleasedMetrics(exposition());

        for (DaemonProcess node : nodes) {
            restart(node, launcher());
            Cli.awaitOutput(node, "logs -q logged", "logged before-" + node.name());
            for (DaemonProcess asked : nodes) {
                awaitTelemetry(asked);
            }
        }

        assertThat(Cli.ok(n1, "members")).contains("0.8.0").doesNotContain("SNAPSHOT");
        assertThat(sortedLines(oldCli(n1, rollupQuery))).isEqualTo(rollups);
        assertThat(oldCli(n1, "incidents -o json")).contains("ended", "ongoing");
        assertThat(oldCli(n1, "trace " + TRACE + " -o json")).contains("before-n3-processed");
        assertThat(oldCli(n1, "services -o json")).contains("shop");
        assertThat(Cli.ok(n1, "traces pins")).contains(TRACE);
        assertThat(Cli.ok(n1, "audit")).contains("create-token");

        assertThat(delivered).isEmpty();
        receiverWorks = true;
        Await.until("the notification that the release queued is sent", WAIT_SECONDS, () -> String.join("", delivered)
                .contains("ongoing"));
        assertPluginsRun(n1);
        metrics.awaitAllIn(this::exposition);

        restart(nodes.get(2), released);
        awaitTelemetry(nodes.get(2));
        assertBackupRestores(backup, rollupQuery, rollups);
    }

    private List<DaemonProcess> startReleasedMesh() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 16);
        receiver.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            boolean works = receiverWorks;
            if (works) {
                delivered.add(body);
            }
            exchange.sendResponseHeaders(works ? 204 : 503, -1);
            exchange.close();
        });
        receiver.start();
        Map<String, String> settings = Map.of(
                "network.secret", "the secret of the upgraded mesh",
                "api.authentication", "true",
                "tls.peer.mode", "required",
                "plugins.directory", ReleasedPlugins.build(work).toString(),
                "alerting.route", "{receiver: ops, group_wait: 0s, group_interval: 1s}",
                "alerting.receivers",
                        "[{name: ops, type: webhook, url: \"http://127.0.0.1:"
                                + receiver.getAddress().getPort() + "/\"}]");
        return startReleasedMesh(settings);
    }

    private void sendTelemetry(DaemonProcess node, String label) throws IOException {
        String name = label + "-" + node.name();
        long now = System.currentTimeMillis() * 1_000_000;
        String spanId = "%016x".formatted((long) name.hashCode());
        Await.until("the token reaches " + node, WAIT_SECONDS, () -> curl(node, "/api/v1/members")
                .contains("n1"));
        curl(node, "/v1/traces", "-d", """
                {"resourceSpans":[{%s,"scopeSpans":[{"spans":[{"traceId":"%s","spanId":"%s","name":"%s","kind":2,
                "startTimeUnixNano":"%d","endTimeUnixNano":"%d"}]}]}]}""".formatted(RESOURCE, TRACE, spanId, name, now - 1_000_000, now));
        curl(node, "/v1/logs", "-d", """
                {"resourceLogs":[{%s,"scopeLogs":[{"logRecords":[{"timeUnixNano":"%d","body":{"stringValue":"logged %s"}}]}]}]}""".formatted(RESOURCE, now, name));
        curl(node, "/v1/metrics", "-d", """
                {"resourceMetrics":[{%s,"scopeMetrics":[{"metrics":[{"name":"depth.%s","gauge":{"dataPoints":[{"timeUnixNano":"%d","asDouble":4217}]}}]}]}]}""".formatted(RESOURCE, node.name(), now));
    }

    /** Every node's data must be readable through {@code asked}, whichever versions the two run. */
    private void awaitTelemetry(DaemonProcess asked) throws IOException {
        for (DaemonProcess holder : mesh.daemons()) {
            Cli.awaitOutput(asked, "trace " + TRACE, "before-" + holder.name() + "-processed");
            Cli.awaitOutput(asked, "logs", "logged before-" + holder.name());
            Cli.awaitOutput(asked, "metrics depth." + holder.name() + " -o json", "4217");
        }
        Cli.awaitOutput(asked, "traces --service shop", TRACE);
        Cli.awaitOutput(asked, "services", "shop");
        assertThat(curl(asked, "/api/v1/members"))
                .as("the token is still valid")
                .contains("n1");
    }

    private void assertPluginsRun(DaemonProcess node) throws IOException {
        sendTelemetry(node, "after");
        Cli.awaitOutput(node, "trace " + TRACE, "after-n1-processed");
        assertThat(Cli.at(node, "alerts").text()).contains("first_release", "single_zone");
        failTarget(node, "afterwards");
        Await.until("both receivers are called", WAIT_SECONDS, () -> {
            String logs = mesh.daemons().stream().map(DaemonProcess::logText).collect(Collectors.joining());
            return List.of("first", "second").stream().allMatch(plugin -> logs.lines()
                    .anyMatch(line -> line.startsWith(plugin + " plug-in: firing") && line.contains("afterwards")));
        });
    }

    private void assertBackupRestores(Path backup, String rollupQuery, List<String> rollups) throws IOException {
        mesh.daemons().forEach(DaemonProcess::kill);
        DaemonProcess fresh = mesh.add("fresh", List.of(), Map.of()).start();
        Cli.awaitWrite(fresh);
        Cli.ok(fresh, "restore " + backup);
        assertThat(Cli.ok(fresh, "incidents")).contains("ended");
        assertThat(sortedLines(Cli.ok(fresh, rollupQuery)))
                .as("the rows that the saved node measured itself")
                .containsAll(
                        rollups.stream().filter(row -> row.contains(",60,n1,")).toList())
                .hasSizeGreaterThan(2);
    }

    private String exposition() throws IOException {
        StringBuilder all = new StringBuilder();
        for (DaemonProcess node : mesh.daemons()) {
            all.append(curl(node, "/metrics"));
        }
        return all.toString();
    }

    private String curl(DaemonProcess node, String path, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                "curl",
                "-sS",
                "--noproxy",
                "*",
                "--cacert",
                node.dataDir().resolve("security/ca.pem").toString(),
                "-HContent-Type: application/json",
                "-HAuthorization: Bearer " + token,
                "https://127.0.0.1:" + node.port(4) + path));
        words.addAll(List.of(options));
        return Cli.program(words.toArray(String[]::new));
    }

    private static List<String> sortedLines(String csv) {
        return csv.lines().filter(line -> line.contains(",")).sorted().toList();
    }
}
