package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import io.gossamer.bench.history.PrometheusProcess;
import io.gossamer.bench.metrics.CounterLoad;
import io.gossamer.bench.metrics.NodeClient;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades a mesh of release 0.5. */
@NullMarked
@Tag("extended")
class FifthReleaseUpgradeIT extends StoredAnswersUpgradeBase {
    /** More than fill a segment, which then gets its seek points. */
    private static final int SPANS = 5_000;

    /** The spans of a trace lie further apart than the seek points do. */
    private static final int TRACES = 100;

    private static final String SAMPLES = "sum(count_over_time(x_total[1h]))";

    private final int storePort = FreePorts.block();

    FifthReleaseUpgradeIT() {
        super(PreviousRelease.V0_5);
    }

    @Test
    @Tag("soak")
    void whatTheReleaseStoredReadsTheSameInAMixedMesh() throws Exception {
        upgradeAndRollBackOneNode();
    }

    /** Only the upgraded node runs at the end, so no peer can supply what it fails to read from its disk. */
    @Test
    void copiesWordFiltersSeekPointsAndUnsentSamplesOpenWhole() throws Exception {
        Cli.need("prometheus");
        NodeClient holder = startReleased("holder", "1GiB");
        NodeClient copied = startReleased("copied", "0B");
        NodeClient adopted = startReleased("adopted", "0B");
        awaitMesh();
        long startMillis = System.currentTimeMillis() - 1_800_000;
        CounterLoad own = holder.counters(0, 1_000, startMillis);
        own.send(30);
        copied.counters(1_000, 100, startMillis).send(30);
        adopted.counters(2_000, 200, startMillis).send(30);
        sendLogs(holder.node(), "own");
        sendLogs(copied.node(), "far");
        sendInterleavedTraces(holder.node());
        Cli.awaitOutput(adopted.node(), "status", "samples wait on disk");
        Cli.awaitOutput(copied.node(), "status", "samples wait on disk");
        long sentNanos = System.nanoTime();
        copied.awaitCopied(sentNanos);
        adopted.awaitCopied(sentNanos);
        Cli.ok(adopted.node(), "leave");
        awaitAdoption(holder, "adopted");
        assertThat(holder.node().dataDir().resolve("unsent")).isNotEmptyDirectory();
        own.send(30);
        List<JsonElement> series = series(holder);
        List<String> traces = traces(holder);
        assertThat(traces).allMatch(trace -> trace.split("order-", -1).length == SPANS / TRACES + 1);

        copied.node().kill();
        holder.node().terminate();
        holder.node().addVariable("GOSSAMER_MIRROR__ADOPT_AFTER", "5s");
        holder.node().useLauncher(launcher()).start();
        try (PrometheusProcess store = new PrometheusProcess(work, "{}", storePort)) {
            awaitAdoption(holder, "copied");
            assertThat(Cli.ok(holder.node(), "host copied")).contains("MEMORY");
            assertThat(series(holder)).hasSize(1_300).containsExactlyInAnyOrderElementsOf(series);
            assertThat(traces(holder)).isEqualTo(traces);
            String lines = holder.http()
                    .get("/loki/api/v1/query_range?limit=5000&query="
                            + URLEncoder.encode("{service_name=`shop`} |= `far`", StandardCharsets.UTF_8));
            assertThat(lines.split("copied far-", -1).length - 1).isEqualTo(5_000);
            assertThat(Cli.ok(holder.node(), "logs -q own --top node -o csv")).contains("holder,5000");
            for (int line = 0; line < 5_000; line += 499) {
                assertThat(Cli.ok(holder.node(), "logs -q " + line))
                        .contains("holder own-" + line, "copied far-" + line);
            }
            Await.until("the own and the adopted samples are sent", 60, () -> store.query(SAMPLES)
                    .equals(List.of(69_000.0)));
            assertThat(holder.exported("gossamer_remote_write_rejected_samples"))
                    .isZero();
        }
    }

    @Test
    @Tag("soak")
    void aBackupOfTheReleaseIsRestoredWithoutDeletedLines() throws Exception {
        Path log = Files.createFile(work.resolve("shop.log"));
        Path backup = work.resolve("n1.backup");
        DaemonProcess node = mesh.add("n1", List.of(), Map.of("host.logs.files", "[{path: " + log + "}]"))
                .useLauncher(released)
                .start();
        Await.until(
                "the release follows the log",
                60,
                () -> Files.exists(node.dataDir().resolve("log-positions")));
        Files.write(
                log,
                List.of(
                        "{\"msg\":\"declined\",\"card\":\"4111-1\"}",
                        "msg=declined card=4111-2",
                        "{\"msg\":\"paid\",\"status\":200}",
                        "msg=shipped status=200"));
        Cli.awaitOutput(node, "logs", "shipped");
        oldCli(node, "backup --traces --out " + backup);
        node.kill();
        node.wipe();
        node.useLauncher(launcher()).start();
        Cli.awaitWrite(node);

        Cli.ok(node, "restore " + backup);
        assertThat(Cli.ok(node, "logs --top card")).contains("4111-1", "4111-2");
        assertThat(Cli.ok(node, "logs delete declined --yes")).contains("Deleted 2 lines");
        // After a restart, the store no longer takes the deleted lines for duplicates.
        node.terminate();
        Cli.awaitWrite(node.start());
        Cli.ok(node, "restore " + backup);
        assertThat(Cli.ok(node, "logs -o json")).contains("paid", "shipped").doesNotContain("4111-");
        assertThat(Cli.ok(node, "logs --top status -o csv")).contains("200,2");
    }

    private static void awaitAdoption(NodeClient holder, String origin) {
        Await.until(
                origin + " is adopted", 60, () -> holder.node().logText().contains("Adopted the data of " + origin));
    }

    private NodeClient startReleased(String name, String roomForCopies) throws IOException {
        String destination = "[{url: 'http://127.0.0.1:" + storePort + "/api/v1/write',"
                + " write_relabel_configs: [{source_labels: [__name__], regex: x_total, action: keep}]}]";
        List<String> seeds =
                mesh.daemons().stream().map(DaemonProcess::gossipAddress).toList();
        return new NodeClient(
                mesh.add(name, seeds, Map.of("mirror.disk_max", roomForCopies, "metrics.remote_write", destination))
                        .useLauncher(released)
                        .start());
    }

    private void sendInterleavedTraces(DaemonProcess node) throws IOException {
        long nanos = (System.currentTimeMillis() - 10_000) * 1_000_000;
        String spans = IntStream.rangeClosed(1, SPANS)
                .mapToObj(n -> """
                        {"traceId":"%032x","spanId":"%016x","name":"buy","startTimeUnixNano":"%d","endTimeUnixNano":"%3$d",
                        "attributes":[{"key":"item","value":{"stringValue":"order-%2$d"}}]}""".formatted(1 + n % TRACES, n, nanos + n * 1_000L))
                .collect(Collectors.joining(","));
        post(node, "traces", """
                {"resourceSpans":[{%s,"scopeSpans":[{"spans":[%s]}]}]}""".formatted(RESOURCE, spans));
    }

    private static List<JsonElement> series(NodeClient node) throws IOException, InterruptedException {
        return node.query("x_total[1h]")
                .getAsJsonObject("data")
                .getAsJsonArray("result")
                .asList();
    }

    private static List<String> traces(NodeClient node) throws IOException, InterruptedException {
        List<String> traces = new ArrayList<>();
        for (int id = 1; id <= TRACES; id++) {
            traces.add(node.http().get("/api/v2/trace/%032x".formatted(id)));
        }
        return traces;
    }
}
