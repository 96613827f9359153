package io.gossamer.cluster.compatibility;

import static io.gossamer.cluster.Cli.WAIT_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a mesh of the previous release one node at a time. What the release stored must read the same at every step, and after a rollback. */
@NullMarked
@Tag("soak")
class MixedMeshIT extends ReleaseUpgradeBase {

    /** Three nodes then hold more than the 50,000 spans above which statistics come from the stored summaries. */
    private static final int SPANS_PER_NODE = 18_000;

    private static final int SPANS_PER_REQUEST = 3_000;

    @TempDir
    Path work;

    private final Instant minute = Instant.now().truncatedTo(ChronoUnit.MINUTES).minusSeconds(180);
    private final ReleasedCli releasedCli = new ReleasedCli(PreviousRelease.V0_7);

    /** With optional TLS, the release dials Raft in plaintext and this version does not. */
    @Test
    void whatTheReleaseStoredReadsTheSame() throws Exception {
        List<DaemonProcess> nodes = startReleasedMesh(
                Map.of("network.secret", "the secret of the mixed mesh", "tls.peer.mode", "optional"));
        DaemonProcess n1 = nodes.get(0);
        Instant started = Instant.now();
        oldCli(n1, "config apply " + receivers("first"));
        for (DaemonProcess node : nodes) {
            sendSpans(node, nodes.indexOf(node));
            sendMetrics(node);
            sendLogs(node, "released");
        }
        endAnIncident(n1);
        Instant sampled = Instant.now().isAfter(started.plusSeconds(20)) ? Instant.now() : started.plusSeconds(20);
        Await.until(
                "the host samples are complete",
                WAIT_SECONDS,
                () -> Instant.now().isAfter(sampled.plusSeconds(15)));

        String range = " --since " + minute.minusSeconds(60) + " --until " + minute.plusSeconds(120);
        Map<String, String> stored = new LinkedHashMap<>();
        for (String query : List.of(
                "services -o csv",
                "metrics orders -o csv",
                "metrics wait -o csv",
                "logs d-77 -o csv",
                "traces --errors -o csv")) {
            stored.put(query + range, releasedCli.ok(n1, query + range));
        }
        for (DaemonProcess node : nodes) {
            String query = "host " + node.name() + " -o csv --step 10s --since " + started + " --until " + sampled;
            stored.put(query, releasedCli.ok(n1, query));
        }
        for (String query : List.of("incidents -o csv", "config show", "config history -o csv")) {
            stored.put(query, releasedCli.ok(n1, query));
        }
        assertThat(stored.values()).allMatch(answer -> answer.lines().count() > 1, "has rows");
        assertThat(oldCli(n1, "services -o json" + range)).contains("summarized", "" + 3 * SPANS_PER_NODE);
        ReleasedMetrics metrics = new ReleasedMetrics(exposition());

        for (DaemonProcess node : nodes) {
            restart(node, launcher());
            assertReadsTheSame(node, stored);
            assertReadsTheSame(nodes.get(2), stored);
            assertLogQlCovers(node, nodes);
            assertNewQueriesNameOlderHosts(node, nodes.subList(nodes.indexOf(node) + 1, nodes.size()));
        }
        assertThat(oldCli(n1, "services -o json" + range)).contains("summarized", "" + 3 * SPANS_PER_NODE);
        sendLogs(n1, "new");
        sendLiveSpan(n1);
        metrics.awaitAllIn(this::exposition);
        restart(n1, released);
        assertReadsTheSame(n1, stored);
        assertThat(oldCli(n1, "logs new-77")).contains("n1 new-77");

        Cli.ok(nodes.get(1), "config apply " + receivers("second"));
        Cli.awaitOutput(n1, "config show", "second");
    }

    /** Restarts may add incidents, so answers may have more lines than before. */
    private void assertReadsTheSame(DaemonProcess asked, Map<String, String> stored)
            throws ReflectiveOperationException {
        // A node that has just started answers from its own copy, while that still catches up with the Raft log.
        Cli.awaitOutput(asked, "config show", "first");
        for (Map.Entry<String, String> before : stored.entrySet()) {
            assertThat(rows(before.getKey(), releasedCli.ok(asked, before.getKey())))
                    .as("%s at %s", before.getKey(), asked.name())
                    .containsAll(rows(before.getKey(), before.getValue()));
        }
    }

    /**
     * An incident's {@code seenAt}, after its flags, is when the asked node saw it, which differs between nodes and boots. The failed
     * spans may open an incident, which each new leader describes again, so only its identity and its start must stay.
     */
    private static List<String> rows(String query, String answer) {
        return answer.lines()
                .map(row -> query.startsWith("incidents")
                        ? row.replaceAll("(,(?:true|false)),[\\d-]+T[\\d:.]+Z", "$1")
                                .replaceAll(
                                        "^(\\w+,(?:root_cause|service_errors),\\w+,shop),.*?(,[\\d-]+T[\\d:.]+Z),.*",
                                        "$1$2")
                        : row)
                .toList();
    }

    private String exposition() throws IOException {
        StringBuilder all = new StringBuilder();
        for (DaemonProcess node : mesh.daemons()) {
            all.append(Cli.program("curl", "-fsS", "--noproxy", "*", "http://127.0.0.1:" + node.port(4) + "/metrics"));
        }
        return all.toString();
    }

    Path receivers(String name) throws IOException {
        return Files.writeString(work.resolve(name + ".yaml"), """
                alerting:
                  route: {receiver: %s}
                  receivers: [{name: %1$s}]
                """.formatted(name));
    }

    private void endAnIncident(DaemonProcess node) {
        failTarget(node, "ended");
        Cli.ok(node, "target rm ended");
        Cli.awaitOutput(node, "incidents", "ended");
    }

    private void sendSpans(DaemonProcess node, int index) throws IOException {
        long start = minute.toEpochMilli() * 1_000_000;
        for (int first = 1; first <= SPANS_PER_NODE; first += SPANS_PER_REQUEST) {
            String spans = IntStream.range(first, first + SPANS_PER_REQUEST)
                    .mapToObj(n -> """
                            {"traceId":"%016x%016x","spanId":"%2$016x","name":"buy","kind":2,"startTimeUnixNano":"%d",
                            "endTimeUnixNano":"%d","status":{"code":%d}}""".formatted(
                                    index + 1,
                                    n * 0x9e3779b97f4a7c15L,
                                    start + n * 1_000_000L,
                                    start + (n + 1 + n % 50) * 1_000_000L,
                                    n % 10 == 0 ? 2 : 0))
                    .collect(Collectors.joining(","));
            post(node, "traces", """
                    {"resourceSpans":[{%s,"scopeSpans":[{"spans":[%s]}]}]}""".formatted(RESOURCE, spans));
        }
    }

    /** A daemon exports a service's metrics only after it has received one of its spans. */
    private void sendLiveSpan(DaemonProcess node) throws IOException {
        long now = System.currentTimeMillis() * 1_000_000;
        post(node, "traces", """
                {"resourceSpans":[{%s,"scopeSpans":[{"spans":[{"traceId":"%032x","spanId":"%2$016x","name":"buy","kind":2,
                "startTimeUnixNano":"%d","endTimeUnixNano":"%d"}]}]}]}""".formatted(RESOURCE, 1, now - 1_000_000, now));
    }

    /** More than fill a segment. */
    void sendLogs(DaemonProcess node, String word) throws IOException {
        String records = IntStream.range(0, 5_000)
                .mapToObj(n -> "{\"timeUnixNano\":\"%d\",\"body\":{\"stringValue\":\"%s %s-%d\"}}"
                        .formatted((minute.toEpochMilli() + n) * 1_000_000, node.name(), word, n))
                .collect(Collectors.joining(","));
        post(
                node,
                "logs",
                "{\"resourceLogs\":[{%s,\"scopeLogs\":[{\"logRecords\":[%s]}]}]}".formatted(RESOURCE, records));
    }

    private void assertLogQlCovers(DaemonProcess asked, List<DaemonProcess> nodes) {
        String found = Cli.ok(asked, "logs -q released-77");
        String counted = Cli.ok(asked, "logs --top node -o csv");
        for (DaemonProcess node : nodes) {

            assertThat(found).contains(node.name() + " released-77");
            assertThat(counted).contains(node.name() + ",5000");
        }
    }

    private static void assertNewQueriesNameOlderHosts(DaemonProcess asked, List<DaemonProcess> older) {
        for (String query : List.of("upcoming", "programs --since 1h", "databases", "queries")) {
            assertThat(Cli.at(asked, query).text().lines().filter(line -> line.startsWith("not reached: ")))
                    .as("%s at %s", query, asked.name())
                    .allMatch(line -> line.contains("it runs an older version"))
                    .map(line -> line.split(" ", -1)[2])
                    .containsExactlyInAnyOrderElementsOf(
                            older.stream().map(DaemonProcess::name).toList());
        }
    }

    private void sendMetrics(DaemonProcess node) throws IOException {
        long start = minute.toEpochMilli() * 1_000_000;
        for (int n = 1; n <= 3; n++) {
            String point = """
                    "attributes":[{"key":"shard","value":{"stringValue":"%s"}}],"startTimeUnixNano":"%d","timeUnixNano":"%d"
                    """.formatted(node.name(), start, start + n * 15_000_000_000L);
            post(node, "metrics", """
                    {"resourceMetrics":[{%s,"scopeMetrics":[{"metrics":[
                    {"name":"orders","sum":{"aggregationTemporality":2,"isMonotonic":true,"dataPoints":[{%s,"asInt":%d}]}},
                    {"name":"wait","histogram":{"aggregationTemporality":2,"dataPoints":[{%2$s,"count":%3$d,"sum":%d,
                    "explicitBounds":[10],"bucketCounts":[%3$d,0]}]}}]}]}]}""".formatted(RESOURCE, point, 30 * n, 120 * n));
        }
    }

    void post(DaemonProcess node, String signal, String json) throws IOException {
        Path body = Files.writeString(work.resolve("body.json"), json);
        String url = "http://127.0.0.1:" + node.port(4) + "/v1/" + signal;
        String reply = Cli.program(
                "curl",
                "-fsS",
                "--retry",
                "5",
                "--noproxy",
                "*",
                "-HContent-Type: application/json",
                "-d",
                "@" + body,
                url);
        assertThat(reply).doesNotContain("rejected", "curl:");
    }
}
