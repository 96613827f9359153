package io.gossamer.metrics.scrape;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.gossamer.cli.Main;
import io.gossamer.cli.command.Terminal;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.metrics.PrometheusClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class ScraperTest {
    private final Map<String, EmbeddedNode> nodes = new TreeMap<>();
    private HttpServer exporter;

    @TempDir
    Path directory;

    /** Its page is over 1 MiB. Under {@code /private} it needs the user u with the password p. */
    @BeforeEach
    void startExporter() throws IOException {
        byte[] page = ("# padding\n".repeat(120_000) + "queue_depth 7\n").getBytes(StandardCharsets.UTF_8);
        exporter = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        exporter.createContext("/", exchange -> {
            boolean allowed = !exchange.getRequestURI().getPath().equals("/private")
                    || "Basic dTpw".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            boolean gzip = "gzip".equals(exchange.getRequestHeaders().getFirst("Accept-Encoding"));
            exchange.getResponseHeaders().add("Content-Encoding", gzip ? "gzip" : "identity");
            exchange.sendResponseHeaders(allowed ? 200 : 401, 0);
            try (OutputStream out =
                    gzip ? new GZIPOutputStream(exchange.getResponseBody()) : exchange.getResponseBody()) {
                out.write(page);
            }
        });
        exporter.start();
    }

    @AfterEach
    void close() {
        nodes.values().stream()
                .map(node -> CompletableFuture.runAsync(node::close))
                .toList()
                .forEach(CompletableFuture::join);
        exporter.stop(0);
    }

    private PrometheusClient api(String node) {
        return new PrometheusClient(nodes.get(node).ports().http());
    }

    private String apply(String yaml) throws IOException {
        Path file = Files.writeString(
                directory.resolve("mesh.yaml"),
                yaml.replace("PORT", "" + exporter.getAddress().getPort()));
        return config("apply", file.toString());
    }

    private String config(String... words) {
        return run("config", words);
    }

    private String run(String command, String... words) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(List.of(words));
        all.addAll(List.of(
                "--timeout",
                "60s",
                "--at",
                "127.0.0.1:" + nodes.get("n1").ports().grpc()));
        Main.run(new Terminal(out, out, Map.of(), false, Instant::now), all.toArray(String[]::new));
        return text.toString(StandardCharsets.UTF_8);
    }

    /** Has a certificate for exporter.example, and wants the token s3cret. */
    private static HttpsServer secureExporter(Path files) throws Exception {
        Path keys = files.resolve("keys.p12");
        String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool") + " -genkeypair -keyalg EC -alias a"
                + " -dname CN=exporter -ext san=dns:exporter.example -storepass secret -keystore " + keys;
        assertThat(new ProcessBuilder(keytool.split(" ")).start().waitFor()).isZero();
        KeyStore store = KeyStore.getInstance(keys.toFile(), "secret".toCharArray());
        Files.writeString(
                files.resolve("ca.pem"),
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(store.getCertificate("a").getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
        KeyManagerFactory identity = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        identity.init(store, "secret".toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(identity.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", exchange -> {
            boolean allowed =
                    "Bearer s3cret".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(allowed ? 200 : 401, 0);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write("queue_depth 9\n".getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        return server;
    }

    @Test
    void inlineCredentialsWorkOverTlsAndAreNeverShown() throws Exception {
        Path files = Files.createDirectory(directory.resolve("files"));
        nodes.put("n1", EmbeddedNode.start(directory, "n1", Map.of("config.files_dir", files.toString())));
        HttpsServer secure = secureExporter(files);
        try {
            String applied = apply("""
                    metrics:
                      global: {scrape_interval: 1s, evaluation_interval: 15s, external_labels: {monitor: example}}
                      scrape_configs:
                        - job_name: basic
                          metrics_path: /private
                          basic_auth: {username: u, password: p}
                          static_configs: [{targets: ['127.0.0.1:PORT']}]
                        - {job_name: named, bearer_token: s3cret, tls_config: {ca_file: ca.pem, server_name: exporter.example}, SECURE}
                        - {job_name: unchecked, authorization: {credentials: s3cret}, tls_config: {insecure_skip_verify: true}, SECURE}
                        - {job_name: wrong-name, bearer_token: s3cret, tls_config: {ca_file: ca.pem}, SECURE}
                        - {job_name: untrusted, bearer_token: s3cret, tls_config: {server_name: exporter.example}, SECURE}
                    """.replace(
                            "SECURE",
                            "scheme: https, static_configs: [{targets: ['127.0.0.1:"
                                    + secure.getAddress().getPort() + "']}]"));
            await().untilAsserted(() -> assertThat(api("n1").values("sum by (job) (up{job!='gossamer'})"))
                    .as(applied)
                    .isEqualTo(Map.of(
                            "{job:basic}",
                            1.0,
                            "{job:named}",
                            1.0,
                            "{job:unchecked}",
                            1.0,
                            "{job:wrong-name}",
                            0.0,
                            "{job:untrusted}",
                            0.0)));

            String shown = config("show");
            assertThat(shown).contains("username: u", "********").doesNotContain("password: p");
            assertThat(applied
                            + shown
                            + config("show", "-o", "json")
                            + api("n1").get("targets").body())
                    .doesNotContain("s3cret");
            assertThat(apply(shown.replace("/private", "/other"))).contains("basic.basic_auth", "must be given again");
            assertThat(apply(shown.replace("job_name: basic", "job_name: renamed")))
                    .doesNotContain("mask");
            await().untilAsserted(() ->
                    assertThat(api("n1").values("queue_depth{job='renamed'}")).hasSize(1));
        } finally {
            secure.stop(0);
        }
    }

    @Test
    void responsesBeyondTheBudgetAreSkippedAndTheirTargetsAreNotDown() throws Exception {
        // Each response stops after 15 MiB until the test lets it go on, so the fourth does not fit.
        CompletableFuture<Void> proceed = new CompletableFuture<>();
        byte[] page = ("#" + "x".repeat(1_022) + "\n").repeat(15 << 10).getBytes(StandardCharsets.UTF_8);
        ExecutorService threads = Executors.newCachedThreadPool();
        HttpServer slow = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        slow.setExecutor(threads);
        slow.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(page);
                out.flush();
                proceed.join();
            }
        });
        slow.start();
        try {
            EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of());
            nodes.put("n1", node);
            String groups = IntStream.range(0, 5)
                    .mapToObj(i ->
                            "{targets: ['127.0.0.1:" + slow.getAddress().getPort() + "'], labels: {copy: c" + i + "}}")
                    .collect(Collectors.joining(","));
            apply("metrics: {scrape_configs: [{job_name: big, scrape_interval: 5s, static_configs: [" + groups
                    + "]}]}");
            await().untilAsserted(() ->
                    assertThat(api("n1").get("targets").body()).contains("\"unknown\"", "skipped, because"));
            proceed.complete(null);
            assertThat(node.registry().limits().reached(System.nanoTime()))
                    .anyMatch(limit -> limit.contains("scrapes skipped"));
        } finally {
            proceed.complete(null);
            slow.stop(0);
            threads.shutdown();
        }
    }

    @Test
    void eachNodeScrapesItsOwnProgramsAndARemoteTargetMovesWhenItsNodeDies() throws Exception {
        nodes.put("n1", EmbeddedNode.start(directory, "n1", Map.of()));
        nodes.put("n2", nodes.get("n1").add(directory, "n2"));
        nodes.put("n3", nodes.get("n1").add(directory, "n3"));
        // The IPv4-mapped address reaches the exporter on loopback, but is not one of the names that mean "this node".
        String applied = apply("""
                metrics:
                  scrape_configs:
                    - job_name: own
                      nodes: node=n1,n2
                      scrape_interval: 1s
                      static_configs: [{targets: ['127.0.0.1:PORT']}]
                    - job_name: shared
                      nodes: node=n2,n3
                      scrape_interval: 1s
                      static_configs: [{targets: ['[::ffff:127.0.0.1]:PORT'], labels: {instance: db}}]
                """);

        await().untilAsserted(() -> assertThat(api("n1").values("sum by (job) (queue_depth)"))
                .as(applied)
                .isEqualTo(Map.of("{job:own}", 14.0, "{job:shared}", 7.0)));
        List<String> holders = new ArrayList<>();
        await().untilAsserted(() -> {
            holders.clear();
            java.util.regex.Pattern.compile("\"scrapePool\":\"shared\",\"node\":\"(n.)\"")
                    .matcher(api("n1").get("targets").body())
                    .results()
                    .forEach(match -> holders.add(match.group(1)));
            assertThat(holders).hasSize(1);
        });
        nodes.remove(holders.get(0)).close();
        long died = Instant.now().getEpochSecond();

        await().untilAsserted(() -> assertThat(api("n1").values("timestamp(queue_depth{job='shared'}) > " + (died + 1)))
                .hasSize(1));
    }

    @Test
    void targetsAndCredentialsComeFromFilesInTheirDirectory() throws Exception {
        Path files = Files.createDirectory(directory.resolve("files"));
        Files.writeString(files.resolve("password"), "wrong\n");
        Files.writeString(directory.resolve("outside"), "p\n");
        Files.writeString(
                files.resolve("a.json"),
                "[\n\t{\"targets\": [\"localhost:" + exporter.getAddress().getPort()
                        + "\"], \"labels\": {\"env\": \"prod\"}}\n]");
        EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of("config.files_dir", files.toString()));
        nodes.put("n1", node);
        PrometheusClient api = api("n1");
        apply("""
                metrics:
                  scrape_configs:
                    - job_name: files
                      scrape_interval: 1s
                      metrics_path: /private
                      basic_auth: {username: u, password_file: password}
                      file_sd_configs: [{files: ['*.json']}]
                    - job_name: outside
                      scrape_interval: 1s
                      metrics_path: /private
                      basic_auth: {username: u, password_file: ../outside}
                      static_configs: [{targets: ['127.0.0.1:PORT']}]
                """);

        await().untilAsserted(() ->
                assertThat(api.get("targets").body()).contains("HTTP status 401", "must be inside config.files_dir"));
        assertThat(api.values("up{job!='gossamer'}").values()).containsExactly(0.0, 0.0);

        Files.writeString(files.resolve("password"), "p\n");
        await().untilAsserted(() -> assertThat(api.values("sum by (job, env) (queue_depth)"))
                .isEqualTo(Map.of("{env:prod,job:files}", 7.0)));

        Files.writeString(files.resolve("a.json"), "[{");
        await().untilAsserted(() ->
                assertThat(node.registry().problems()).anyMatch(problem -> problem.contains("neither JSON nor YAML")));
        assertThat(api.get("targets").body()).contains("\"scrapePool\":\"files\"");

        Files.delete(files.resolve("a.json"));
        await().untilAsserted(() -> assertThat(api.values("{job='files'}")).isEmpty());
    }

    @Test
    void aPasswordInATargetReachesOnlyItsExporter() throws Exception {
        CompletableFuture<String> asked = new CompletableFuture<>();
        exporter.createContext("/probe", exchange -> {
            asked.complete(exchange.getRequestURI().getQuery());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        nodes.put("n1", EmbeddedNode.start(directory, "n1", Map.of()));
        String applied = apply("""
        metrics:
          scrape_configs:
            - job_name: redis
              scrape_interval: 1s
              metrics_path: /probe
              static_configs: [{targets: ['redis://u:hunter2@cache:6379']}]
              relabel_configs:
                - {source_labels: [__address__], target_label: __param_target}
                - {source_labels: [__param_target], target_label: instance}
                - {target_label: __address__, replacement: '127.0.0.1:PORT'}
        """);

        await().untilAsserted(() -> assertThat(api("n1").values("up{instance='redis://REDACTED@cache:6379'}"))
                .as(applied)
                .hasSize(1));
        await().untilAsserted(() -> assertThat(asked).isCompletedWithValue("target=redis://u:hunter2@cache:6379"));
        assertThat(applied + config("show") + api("n1").get("targets").body()).doesNotContain("hunter2");
    }

    @Test
    void aNodeGetsItsTargetsFromAPeerAndRecordsNoFailuresWhileItIsCutOff() throws Exception {
        int port = exporter.getAddress().getPort();
        byte[] list = IntStream.range(0, 24)
                .mapToObj(i ->
                        "{\"targets\":[\"[::ffff:127.0.0.1]:" + port + "\"],\"labels\":{\"instance\":\"t" + i + "\"}}")
                .collect(Collectors.joining(",", "[", "]"))
                .getBytes(StandardCharsets.UTF_8);
        AtomicBoolean failing = new AtomicBoolean();
        exporter.createContext("/targets", exchange -> {
            exchange.sendResponseHeaders(failing.get() ? 500 : 200, 0);
            exchange.getResponseBody().write(list);
            exchange.close();
        });
        exporter.createContext("/empty", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        nodes.put("n1", EmbeddedNode.start(directory, "n1", Map.of()));
        apply(
                "metrics: {scrape_configs: [{job_name: j, scrape_interval: 2s, metrics_path: /empty, http_sd_configs: [{url: 'http://127.0.0.1:PORT/targets'}]}]}");
        await().until(() -> api("n1").values("up{job='j'} == 1").size() == 24);

        failing.set(true);
        nodes.put("n2", nodes.get("n1").add(directory, "n2"));
        await().untilAsserted(() -> assertThat(api("n1").get("targets").body()).contains("\"node\":\"n2\""));
        long shared = Instant.now().getEpochSecond() + 1;
        await().until(() ->
                api("n1").values("timestamp(up{job='j'}) > " + shared).size() == 24);

        exporter.stop(0);
        nodes.remove("n1").close();
        await().untilAsserted(() -> assertThat(api("n2").get("targets").body()).contains("may be cut off"));
        assertThat(api("n2").values("up{job='j'}").values()).containsOnly(1.0);
    }

    @Test
    void statusTellsEntriesOnOneServerApartWithoutTheirPaths() throws Exception {
        exporter.createContext("/hunter2", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(500, -1);
            exchange.close();
        });
        nodes.put("n1", EmbeddedNode.start(directory, "n1", Map.of()));
        apply("""
                metrics:
                  remote_write: [{name: archive, url: 'http://127.0.0.1:PORT/hunter2'}]
                  scrape_configs:
                    - job_name: j
                      scrape_interval: 2s
                      static_configs: [{targets: ['127.0.0.1:PORT']}]
                      http_sd_configs: [{url: 'http://127.0.0.1:PORT/hunter2/a'}, {url: 'http://127.0.0.1:PORT/hunter2/b'}]
                """);
        await().untilAsserted(() -> assertThat(run("status"))
                .contains(
                        "entry 1 of http_sd_configs",
                        "entry 2 of http_sd_configs",
                        "Remote write \"archive\" to http://")
                .doesNotContain("hunter2"));
    }
}
