package io.gossamer.cluster.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.gossamer.bench.history.LocalHttp;
import io.gossamer.bench.history.PrometheusProcess;
import io.gossamer.bench.metrics.CounterLoad;
import io.gossamer.bench.metrics.NodeClient;
import io.gossamer.bench.metrics.StoreGateway;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Children;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.FreePorts;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class RemoteWriteIT extends ClusterTest {
    private final LocalHttp victoria = new LocalHttp(FreePorts.block());
    private Process store;

    @TempDir
    Path directory;

    private void startStore() throws IOException {
        store = Children.ofOurs(new ProcessBuilder(
                        "victoria-metrics",
                        "-storageDataPath=" + directory.resolve("data"),
                        "-httpListenAddr=127.0.0.1:" + victoria.port(),
                        "-http.maxGracefulShutdownDuration=2s")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start());
        Await.until("VictoriaMetrics is ready", 60, () -> victoria.answers("/health"));
    }

    private void startPrometheus(String address, String... options) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                "prometheus",
                "--config.file=" + Files.writeString(directory.resolve("empty.yml"), "{}"),
                "--storage.tsdb.path=" + directory.resolve("data"),
                "--web.listen-address=" + address,
                "--web.enable-remote-write-receiver");
        builder.command().addAll(List.of(options));
        store = Children.ofOurs(builder.redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start());
    }

    @AfterEach
    void stopStore() {
        if (store != null) {
            store.destroy();
            store.onExit().join();
        }
    }

    private List<Double> stored() throws Exception {
        victoria.get("/internal/force_flush");
        return victoria.get("/api/v1/export?match=" + URLEncoder.encode("x_total{site=\"eu\"}", StandardCharsets.UTF_8))
                .lines()
                .flatMap(line ->
                        JsonParser.parseString(line).getAsJsonObject().getAsJsonArray("values").asList().stream())
                .map(JsonElement::getAsDouble)
                .toList();
    }

    @Test
    void victoriaMetricsGetsEverySampleAcrossARestartOfEachSide() throws Exception {
        Cli.need("victoria-metrics");
        startStore();
        NodeClient node = new NodeClient(mesh.add("n1", List.of(), Map.of()).start()).awaitReady();
        Cli.awaitWrite(node.node());
        Cli.ok(
                node.node(),
                "config apply " + Files.writeString(directory.resolve("mesh.yaml"), """
                metrics:
                  global: {external_labels: {site: eu}}
                  remote_write:
                    - url: http://127.0.0.1:%d/api/v1/write
                      write_relabel_configs: [{source_labels: [path], regex: /item/0, action: drop}]
                """.formatted(victoria.port())));
        CounterLoad load = node.counters(0, 101, System.currentTimeMillis() - 3_600_000);
        load.send(40);
        Await.until("the first samples", 60, () -> stored().size() == 4_000);

        stopStore();
        load.send(40);
        Cli.awaitOutput(node.node(), "status", "samples wait on disk");
        node.node().terminate();
        node.node().start();
        node.awaitReady();
        load.send(40);
        node.node().kill();
        startStore();
        node.node().start();

        Await.until("all samples", 60, () -> stored().size() == 12_000);
        assertThat(stored().stream().mapToDouble(value -> value).sum())
                .isCloseTo(node.awaitReady().sum("sum(sum_over_time(x_total[2h]))"), within(0.01));
    }

    /** Prometheus rejects a request with a sample that is out of order, and so also most that are repeated. */
    @Test
    @Tag("soak")
    void concurrentRequestsShareConnectionsAndStayInOrderAcrossRetriesAndACrash() throws Exception {
        Cli.need("prometheus");
        try (PrometheusProcess prometheus = new PrometheusProcess(directory, "{}");
                StoreGateway gateway = new StoreGateway(prometheus.http().port())) {
            NodeClient node = new NodeClient(
                            mesh.add("n1", List.of(), Map.of("metrics.remote_write", gateway.destination()))
                                    .start())
                    .awaitReady();
            CounterLoad load = node.counters(0, 3_000, System.currentTimeMillis() - 1_800_000);
            load.send(1);
            Cli.awaitOutput(node.node(), "status", "samples wait on disk");
            for (int round = 0; round < 10; round++) {
                load.send(1);
            }

            // The crash finds a batch that is neither full nor wholly delivered, with newer samples behind it.
            AtomicInteger requests = new AtomicInteger();
            gateway.setGate(newConnection -> requests.incrementAndGet() <= 8);
            Await.until("the batch is retried", 60, () -> requests.get() > 17);
            for (int round = 0; round < 90; round++) {
                load.send(1);
            }
            node.node().kill();

            int connectionsBefore = gateway.connections();
            CountDownLatch together = new CountDownLatch(8);
            requests.set(0);
            gateway.setGate(newConnection -> {
                int number = requests.incrementAndGet();
                together.countDown();
                together.await();
                // Later requests overtake earlier ones.
                TimeUnit.MILLISECONDS.sleep(number % 5 == 0 ? 100 : 0);
                return number % 60 != 0;
            });
            node.node().start();

            Await.until(
                    "all samples",
                    90,
                    () -> prometheus.query("sum(count_over_time(x_total[1h]))").contains((double) load.acknowledged()));
            assertThat(gateway.rejected()).isZero();
            assertThat(requests.get()).isGreaterThan(140);
            assertThat(gateway.connections() - connectionsBefore).isBetween(8, 32);
        }
    }

    /** Over TLS, Prometheus speaks HTTP/2. */
    @Test
    void connectionsWithTlsAreReusedToo() throws Exception {
        Cli.need("prometheus");
        Cli.need("openssl");
        String request = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=store -keyout key -out cert";
        Cli.program("sh", "-c", "cd \"$0\" && " + request, directory.toString());
        Path web =
                Files.writeString(directory.resolve("web.yml"), "tls_server_config: {cert_file: cert, key_file: key}");
        String address = "127.0.0.1:" + FreePorts.block();
        startPrometheus(address, "--web.config.file=" + web);
        String destination =
                "[{url: 'https://" + address + "/api/v1/write', tls_config: {insecure_skip_verify: true}}]";
        NodeClient node = new NodeClient(mesh.add("n1", List.of(), Map.of("metrics.remote_write", destination))
                        .start())
                .awaitReady();

        node.counters(0, 3_000, System.currentTimeMillis() - 1_800_000).send(100);

        Await.until("150 requests", 60, () -> node.exported("gossamer_remote_write_samples") >= 300_000);
        assertThat(Cli.program("curl", "-fsSk", "--noproxy", "*", "https://" + address + "/metrics")
                        .lines())
                .filteredOn(line -> line.startsWith("net_conntrack_listener_conn_accepted_total"))
                .singleElement()
                .satisfies(line -> assertThat(Integer.parseInt(line.replaceFirst(".* ", "")))
                        .isBetween(2, 33));
    }

    @Test
    void prometheusGetsALostNodesBacklogExceptWhatIsOutOfOrder() throws Exception {
        Cli.need("prometheus");
        LocalHttp prometheus = new LocalHttp(FreePorts.block());
        NodeClient stays = new NodeClient(mesh.add("n1", List.of(), Map.of("mirror.adopt_after", "5s"))
                        .start())
                .awaitReady();
        NodeClient lost = new NodeClient(mesh.add("n2", List.of(stays.node().gossipAddress()), Map.of())
                        .start())
                .awaitReady();
        Cli.awaitWrite(stays.node());
        Cli.ok(
                stays.node(),
                "config apply " + Files.writeString(directory.resolve("mesh.yaml"), """
                metrics:
                  remote_write:
                    - url: http://127.0.0.1:%d/api/v1/write
                      write_relabel_configs: [{source_labels: [__name__], regex: x_total, action: keep}]
                """.formatted(prometheus.port())));
        long start = System.currentTimeMillis() - 600_000;
        lost.counters(995, 10, start).send(10);
        Cli.awaitOutput(lost.node(), "status", "samples wait on disk");
        lost.node().terminate();

        startPrometheus("127.0.0.1:" + prometheus.port());
        String count = "/api/v1/query?query=sum(count_over_time(x_total%5B1h%5D))";
        Await.until(
                "the backlog",
                90,
                () -> prometheus.answers("/-/ready") && prometheus.get(count).contains("\"100\""));

        // Five of these series are new. Two samples of each of the others are older than the backlog's last.
        stays.counters(1_000, 10, start + 7 * CounterLoad.INTERVAL_MILLIS + 1_000)
                .send(4);
        Await.until(
                "the samples without a conflict",
                30,
                () -> prometheus.get(count).contains("\"130\""));
        assertThat(Cli.at(stays.node(), "status").text())
                .contains(prometheus.port() + ": 10 samples were rejected", "out_of_order_time_window");
    }
}
