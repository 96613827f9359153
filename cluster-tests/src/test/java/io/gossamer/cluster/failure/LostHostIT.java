package io.gossamer.cluster.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.gossamer.bench.metrics.CounterLoad;
import io.gossamer.bench.metrics.NodeClient;
import io.gossamer.bench.notify.HttpSink;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What remains of a daemon that is killed. */
class LostHostIT extends ClusterTest {
    /** The IPv4-mapped address reaches the exporter on loopback, but counts as a remote target. */
    private static final String CONFIG = """
            metrics:
              global: {scrape_interval: 2s, evaluation_interval: 2s}
              scrape_configs:
                - {job_name: own, static_configs: [{targets: ['127.0.0.1:PORT']}]}
                - {job_name: remote, static_configs: TARGETS}
            alerting:
              receivers: [{name: all, type: webhook, url: 'SINK/all'}, {name: pager, type: alertmanager, url: 'SINK/pager'}]
              route: {receiver: all, group_wait: 0s, routes: [{matchers: [severity=page], receiver: pager}]}
            """;

    private static final String RULES = """
            groups:
              - name: g
                rules:
                  - {record: targets, expr: 'sum(up{job="remote"})'}
                  - {alert: NoBackup, expr: 'increase(backups_total[1d]) == 0'}
                  - {alert: Down, expr: 'up{job="own"} == 0', labels: {severity: page}, annotations: {runbook_url: 'https://wiki.example/down'}}
            """;

    private volatile String page = "backups_total 0\nending 1\n";

    @TempDir
    Path directory;

    private List<NodeClient> start(int count, Map<String, String> settings) throws IOException {
        for (int i = 1; i <= count; i++) {
            mesh.add(
                            "n" + i,
                            mesh.daemons().stream()
                                    .map(DaemonProcess::gossipAddress)
                                    .toList(),
                            settings)
                    .start();
        }
        mesh.awaitComplete(180);
        mesh.awaitVoters(MeshProcesses.votersFor(count), 180);
        return running();
    }

    private List<NodeClient> running() {
        return mesh.running().stream().map(NodeClient::new).toList();
    }

    private void apply(NodeClient node, String yaml) throws IOException {
        Cli.ok(node.node(), "config apply " + Files.writeString(directory.resolve("mesh.yaml"), yaml));
    }

    private static void awaitSum(NodeClient node, String query, double expected) {
        Await.untilEmpty(
                query + " is " + expected,
                90,
                () -> Stream.of(node.sum(query)).filter(sum -> sum != expected).toList());
    }

    @Test
    @Tag("soak")
    void theLeadersEvidenceSurvivesAndNoRuleLies() throws Exception {
        HttpServer exporter = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        exporter.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(page.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        exporter.start();
        try (HttpSink sink = new HttpSink()) {
            start(3, Map.of());
            NodeClient victim = new NodeClient(mesh.leader().orElseThrow());
            String name = victim.node().name();
            String targets = IntStream.range(0, 24)
                    .mapToObj(i -> "{targets: ['[::ffff:127.0.0.1]:PORT'], labels: {instance: t" + i + "}}")
                    .toList()
                    .toString();
            apply(
                    victim,
                    CONFIG.replace("TARGETS", targets)
                            .replace("PORT", "" + exporter.getAddress().getPort())
                            .replace("SINK", sink.url()));
            awaitSum(victim, "count(backups_total)", 27);
            page = "backups_total 1\nending 1\n";
            awaitSum(victim, "backups_total", 27);
            apply(victim, RULES);
            victim.log(9, List.of("all is well"));
            victim.log(17, List.of("cannot allocate memory"));
            victim.http().post("/api/v1/add-change", "{\"summary\":\"deployed shop 2\",\"host\":\"" + name + "\"}");
            victim.awaitCopied(System.nanoTime());

            victim.node().kill();
            page = "backups_total 1\n";
            NodeClient survivor = running().get(0);
            assertThat(survivor.sum("backups_total")).as("before any verdict").isEqualTo(27);
            Await.until(
                    "both pages",
                    90,
                    () -> sink.alerts("/all", "firing").toString().contains("node_unreachable")
                            && !sink.accepted("/pager").isEmpty());

            assertThat(sink.alerts("/all", "firing").toString())
                    .contains(name + " stopped answering at", "cannot allocate memory", "deployed shop 2");
            assertThat(sink.alerts("/all", "firing"))
                    .anySatisfy(alert -> assertThat(alert.get("summary").getAsString())
                            .startsWith(name + " is unreachable: it stopped answering at")
                            .contains("its last error was \"cannot allocate memory\""));
            assertThat(sink.accepted("/pager").get(0).body())
                    .contains(
                            "\"instance\":\"" + name,
                            "\"severity\":\"page\"",
                            "\"runbook_url\":\"https://wiki.example/down\"");
            for (NodeClient node : running()) {
                assertThat(Cli.ok(node.node(), "host " + name)).contains("This is its copy on", "MEMORY");
                assertThat(Cli.ok(node.node(), "logs"))
                        .containsOnlyOnce("all is well")
                        .contains("cannot allocate memory", "Its copy has");
                assertThat(node.http()
                                .json("/api/v1/log-summary")
                                .get("records")
                                .getAsInt())
                        .isEqualTo(2);
                assertThat(node.http().get("/api/v1/programs?node=" + name)).contains("This is a copy");
                assertThat(Cli.ok(node.node(), "changes")).contains("deployed shop 2", "its copy was read");
                assertThat(node.query("count(gossamer_host_memory_used_ratio)").toString())
                        .contains("\"3\"", "its copy was read")
                        .doesNotContain("warnings");
            }
            awaitSum(survivor, "ending{job='remote'}", 0);

            victim.node().start();
            victim.awaitReady();
            awaitSum(survivor, "up{job='own'}", 3);
            awaitSum(survivor, "ending", 0);
            assertThat(survivor.sum("min_over_time(targets[1h])")).isEqualTo(24);
            assertThat(survivor.sum("count_over_time(ALERTS{alertname='NoBackup'}[1h])"))
                    .isZero();

            mesh.running().stream().filter(node -> node != survivor.node()).forEach(DaemonProcess::kill);
            page = "backups_total 2\n";
            awaitSum(survivor, "backups_total{job='remote'}", 48);
        } finally {
            exporter.stop(0);
        }
    }

    @Test
    @Tag("soak")
    void replacingAllFiveNodesLosesNoCopiedSample() throws Exception {
        List<NodeClient> originals = start(5, Map.of());
        long samples = 0;
        int series = 0;
        for (NodeClient old : originals) {
            for (NodeClient node : running()) {
                CounterLoad load = node.counters(series, 200, System.currentTimeMillis() - 3_600_000);
                load.send(40);
                samples += load.acknowledged();
                series += 200;
            }
            String name = old.node().name();
            old.log(17, List.of("last words of " + name));
            long sent = System.nanoTime();
            running().forEach(node -> node.awaitCopied(sent));

            old.node().kill();
            Await.until(
                    name + " is forgotten",
                    90,
                    () -> Cli.at(mesh.running().get(0), "forget " + name).code() == 0);
            assertThat(running().get(0).sum("sum(count_over_time(x_total[2h]))"))
                    .isEqualTo((double) samples);
            mesh.add("new-" + name, List.of(mesh.running().get(0).gossipAddress()), Map.of())
                    .start();
            mesh.awaitComplete(180);
            mesh.awaitVoters(5, 180);
            Await.until(
                    name + " is adopted",
                    60,
                    () -> mesh.running().stream()
                            .anyMatch(node -> node.logText().contains("Adopted the data of " + name)));
        }

        NodeClient last = running().get(4);
        assertThat(last.sum("sum(count_over_time(x_total[2h]))")).isEqualTo((double) samples);
        assertThat(last.sum("count(count_over_time(gossamer_host_memory_used_ratio{node=~'n.'}[1h]))"))
                .isEqualTo(5);
        String logs = Cli.ok(last.node(), "logs");
        originals.forEach(old ->
                assertThat(logs).containsOnlyOnce("last words of " + old.node().name()));
    }

    @Test
    @Tag("soak")
    void aNodeWithoutRoomAndAFullDiskArePassedOverAndSpansCanBeCopiedToo() throws Exception {
        NodeClient origin = new NodeClient(
                        mesh.add("origin", List.of(), Map.of("node.zone", "a", "mirror.everything", "true"))
                                .start())
                .awaitReady();
        List<String> seed = List.of(origin.node().gossipAddress());
        NodeClient roomless =
                new NodeClient(mesh.add("roomless", seed, Map.of("node.zone", "b", "mirror.disk_max", "0B"))
                        .start());
        // Its own stores still have room above their reserve, but copies have none.
        long reserve = (origin.node().dataDir().toFile().getUsableSpace() >> 20) - 256;
        NodeClient full = new NodeClient(
                mesh.add("full", seed, Map.of("node.zone", "b", "history.disk_free_min", reserve + "MiB"))
                        .start());
        Await.until("the refusal is shown", 120, () -> origin.copies().contains("full: its disk is nearly full"));
        NodeClient spare =
                new NodeClient(mesh.add("spare", seed, Map.of("node.zone", "a")).start());
        mesh.awaitComplete(180);
        mesh.awaitVoters(3, 180);
        List<NodeClient> senders = List.of(origin, roomless, full);
        for (NodeClient node : senders) {
            node.counters(100 * senders.indexOf(node), 100, System.currentTimeMillis() - 60_000)
                    .send(1);
        }
        origin.http()
                .post(
                        "/api/v2/spans",
                        "[{\"traceId\":\"00000000000000ab\",\"id\":\"00000000000000ab\",\"name\":\"checkout\",\"duration\":5,\"timestamp\":"
                                + System.currentTimeMillis() + "000,\"localEndpoint\":{\"serviceName\":\"shop\"}}]");
        origin.awaitCopied(System.nanoTime());
        assertThat(origin.copies()).startsWith("on spare");

        origin.node().kill();
        awaitSum(full, "count(x_total)", 300);
        Cli.awaitOutput(full.node(), "trace 00000000000000ab", "checkout");
        Await.until(
                "it is forgotten",
                90,
                () -> Cli.at(spare.node(), "forget origin").code() == 0);
        Cli.awaitOutput(roomless.node(), "trace 00000000000000ab", "checkout");
        awaitSum(roomless, "count(x_total)", 300);
    }

    @Test
    @Tag("soak")
    void aHostThatIsReplacedUnderItsNameKeepsItsLogsAndSamples() throws Exception {
        List<NodeClient> nodes = start(3, Map.of());
        NodeClient asked = nodes.get(0);
        NodeClient old = nodes.get(2);
        old.log(17, List.of("last words"));
        Cli.awaitOutput(old.node(), "host n3", "MEMORY");
        old.awaitCopied(System.nanoTime());

        old.node().kill();
        Cli.awaitOutput(asked.node(), "logs", "Its copy has");
        old.node().wipe();
        old.node().start();

        Await.until("the adoption", 90, () -> {
            assertThat(asked.http().get("/api/v1/logs")).contains("last words");
            return mesh.running().stream().anyMatch(node -> node.logText().contains("Adopted the data of n3"));
        });
        Cli.awaitOutput(asked.node(), "host n3", "an earlier host of this name");
    }
}
