package io.gossamer.cluster.security;

import static io.gossamer.cluster.Cli.WAIT_SECONDS;
import static io.gossamer.cluster.Cli.at;
import static io.gossamer.cluster.Cli.awaitOutput;
import static io.gossamer.cluster.Cli.awaitWrite;
import static io.gossamer.cluster.Cli.ok;
import static io.gossamer.cluster.Cli.program;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Children;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.cluster.Needs;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/** The life of a three-node mesh made with {@code gossamer init}. The tests share the mesh, and the last one dismantles it. */
@Tag("extended")
@Tag("daemons")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SecureMeshIT {
    @TempDir
    static Path directory;

    private static MeshProcesses mesh;
    private static DaemonProcess n1;
    private static DaemonProcess n2;
    private static DaemonProcess n3;
    private static String secret;
    private static String reader;
    private static String ingest;

    @RegisterExtension
    final TestExecutionExceptionHandler logsOnFailure = (context, failure) -> {
        System.err.println(mesh.tails(25));
        throw failure;
    };

    @BeforeAll
    static void init() throws Exception {
        mesh = new MeshProcesses(ClusterTest.launcher(), directory.resolve("mesh"));
        n1 = mesh.add("n1", List.of(), Map.of());
        n2 = mesh.add("n2", List.of(), Map.of());
        n3 = mesh.add("n3", List.of(), Map.of());
        String printed = Cli.run(
                        Map.of(), "init --bind 127.0.0.1 --port-base " + n1.port(0) + " --config " + config(n1))
                .text();
        String join = printed.lines()
                .filter(line -> line.contains("--join"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(printed))
                .strip()
                .replace(" && gossamer agent", "");
        secret = join.split(" ")[2].replace("'", "");
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put("PATH", ClusterTest.launcher().getParent() + ":" + System.getenv("PATH"));
        environment.put("GOSSAMER_CONFIG", config(n2).toString());
        assertThat(Command.run(environment, WAIT_SECONDS, List.of("sh", "-c", join))
                        .text())
                .contains("Wrote " + config(n2));
        Files.copy(config(n2), config(n3));
        for (DaemonProcess node : mesh.daemons()) {
            node.addVariable("GOSSAMER_CONFIG", config(node).toString());
            node.start();
        }
        for (DaemonProcess node : mesh.daemons()) {
            Await.until(
                    "three voters",
                    WAIT_SECONDS,
                    () -> at(node, "raft -o csv").text().lines().count() == 4);
            awaitWrite(node);
        }
        reader = ok(n2, "token create dashboard --role reader");
        ingest = ok(n1, "token create app --role ingest");
        awaitOutput(n3, "token ls", "app");
    }

    @AfterAll
    static void stop() throws IOException {
        mesh.close();
    }

    @Test
    @Order(1)
    void curlGrpcurlAndPrometheusWorkWithAToken() throws Exception {
        assertThat(ok(n1, "security")).contains("enforced").doesNotContain("!");
        assertThat(curl(n3, "/api/v1/status?node=n1")).contains(n1.dataDir().toString());
        assertThat(program("curl", "-sS", "--cacert", ca(n1), "-u", "any:" + reader, url(n2, "/metrics")))
                .contains("gossamer_");
        assertThat(program("curl", "-sS", "--cacert", ca(n1), url(n2, "/metrics")))
                .contains("requires a token");
        assertThat(curl(n2, "/metrics")).contains("gossamer_security_denied_total{reason=\"no_token\"} 1");
        assertThat(at(n1, "check 127.0.0.1:" + n2.port(3) + " --config " + config(n1))
                        .text())
                .contains("of 5 probes answered", "sees this node alive");
        assertThat(program(
                        "grpcurl",
                        "-cacert",
                        ca(n1),
                        "-H",
                        "Authorization: Bearer " + reader,
                        "localhost:" + n2.port(3),
                        "gossamer.v1.Mesh/Members"))
                .contains("n3");

        Cli.need("prometheus");
        Path scrape = Files.writeString(directory.resolve("prometheus.yml"), """
                scrape_configs:
                  - job_name: gossamer
                    scrape_interval: 3s
                    scheme: https
                    tls_config: {ca_file: %s}
                    authorization: {credentials: %s}
                    static_configs: [{targets: ["127.0.0.1:%d"]}]
                """.formatted(ca(n1), reader, n2.port(4)));
        String listen = "127.0.0.1:" + FreePorts.block();
        Process prometheus = background(
                "prometheus",
                "--config.file=" + scrape,
                "--storage.tsdb.path=" + directory.resolve("tsdb"),
                "--web.listen-address=" + listen);
        try {
            Await.until(
                    "a successful scrape",
                    WAIT_SECONDS,
                    () -> Command.run(Map.of(), WAIT_SECONDS, List.of("curl", "-s", listen + "/api/v1/targets"))
                            .text()
                            .contains("\"health\":\"up\""));
        } finally {
            prometheus.destroyForcibly().waitFor();
        }
    }

    @Test
    @Order(2)
    void aRotationKeepsTheQuorumAndRaisesNoAlert() throws Exception {
        Path oldCredential =
                Files.copy(n1.dataDir().resolve("security/credential"), directory.resolve("old.credential"));
        Path next = directory.resolve("second.secret");
        String announced = ok(n2, "secret ca " + next);

        assertThat(ok(n2, "secret rotate " + next)).contains("on n1, n2, n3.");

        for (DaemonProcess node : mesh.daemons()) {
            awaitWrite(node);
            awaitOutput(node, "status", "6 of 6 up");
            assertThat(announced).endsWith(Files.readString(Path.of(ca(node))).strip());
            assertThat(curl(node, "/metrics"))
                    .contains("gossamer_")
                    .doesNotContainPattern("reason=\"(hmac|bad.seal)\"[^ ]* [1-9]");
            assertThat(node.logText())
                    .doesNotContainIgnoringCase("firing")
                    .doesNotContain(Files.readString(next).strip());
        }
        assertThat(at(n1, "members --token-file " + oldCredential).text()).contains("could not be verified");
        assertThat(at(n1, "members --token-file " + oldCredential + " --api-ca " + ca(n1))
                        .text())
                .contains("unknown, expired or revoked");
        awaitOutput(n3, "audit --contains rotate", "secret=***");
    }

    @Test
    @Order(3)
    void aCaptureShowsNoSpanAttributeAlertTextOrToken() throws Exception {
        Cli.need("tcpdump");
        Needs.that(System.getProperty("user.name").equals("root"), "packets can be captured");
        String ports = mesh.daemons().stream()
                .map(node -> "portrange " + node.port(0) + "-" + node.port(4))
                .collect(Collectors.joining(" or "));
        Path capture = directory.resolve("mesh.pcap");
        Process tcpdump =
                background("tcpdump", "-i", "lo", "-Z", "root", "-B", "16384", "-U", "-w", capture.toString(), ports);
        try {
            awaitInCapture(capture, "plaintext-before");
            String created = ok(n2, "token create captured --role admin");
            String trace = sendSpan("confidential-attribute");
            Await.until(
                    "the span on another node",
                    WAIT_SECONDS,
                    () -> curl(n3, "/api/v2/trace/" + trace).contains("confidential-attribute"));
            ok(
                    n2,
                    "target add http://user:canary-password@127.0.0.1:" + FreePorts.block()
                            + "/?token=canary-query --name confidential-target --every 1s");
            for (DaemonProcess node : mesh.daemons()) {
                awaitOutput(node, "alerts -o json", "confidential-target");
            }
            awaitInCapture(capture, "plaintext-after");
            String packets = Files.readString(capture, StandardCharsets.ISO_8859_1);
            assertThat(List.of("confidential", "canary", created, reader, ingest, secret))
                    .noneMatch(packets::contains);
        } finally {
            tcpdump.destroyForcibly().waitFor();
        }
        for (DaemonProcess node : mesh.daemons()) {
            List<String> outputs = new ArrayList<>(List.of(
                    node.logText(),
                    curl(node, "/metrics"),
                    Cli.run(Map.of(), "config dump --config " + config(node)).text()));
            Stream.of("target ls", "target show confidential-target", "alerts", "events", "audit", "token ls", "status")
                    .forEach(words -> outputs.add(at(node, words + " -o json").text()));
            assertThat(outputs)
                    .allSatisfy(output -> assertThat(output).doesNotContain("canary", secret, reader, ingest));
        }
    }

    @Test
    @Order(4)
    void operatorCertificatesAreLoadedAndRenewedWithoutARestart() throws Exception {
        String own = directory.resolve("own").toString();
        program(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-subj",
                "/CN=Own CA",
                "-keyout",
                own + ".key",
                "-out",
                own + ".pem");
        reconfigure(node -> "tls:\n  peer:\n    ca_file: own.pem\n");
        for (DaemonProcess node : mesh.daemons()) {
            issue(node, "first");
        }
        reconfigure(node ->
                "tls:\n  peer:\n    cert_file: NODE.pem\n    key_file: NODE.key\n".replace("NODE", node.name()));
        reconfigure(node -> "tls:\n  api: {cert_file: NODE.pem, key_file: NODE.key}\n  peer:\n    trust_secret: false\n"
                .replace("NODE", node.name()));
        mesh.daemons().forEach(Cli::awaitWrite);

        Files.writeString(directory.resolve("n1.pem"), "truncated");
        awaitOutput(n1, "status", "contains no PEM certificate");
        assertThat(program("curl", "-sv", "--cacert", own + ".pem", url(n1, "/livez")))
                .contains("CN=first");
        issue(n1, "renewed");
        Await.until(
                "the renewed certificate",
                WAIT_SECONDS,
                () -> program("curl", "-sv", "--cacert", own + ".pem", url(n1, "/livez"))
                        .contains("CN=renewed"));
        mesh.daemons().forEach(Cli::awaitWrite);
    }

    @Test
    @Order(5)
    void anEvictedNodeCannotReturnAndTokensOutliveTheQuorum() throws Exception {
        String revoked = ok(n1, "token create leaked");
        ok(n1, "token revoke leaked");
        awaitOutput(n2, "audit", "revoke-token");
        ok(n2, "evict n1 --yes");
        awaitWrite(n2);
        awaitWrite(n3);
        assertThat(ok(n3, "security")).contains("evicted node n1 still knows the secret");
        assertThat(ok(n2, "secret rotate " + directory.resolve("third.secret"))).contains("on n2, n3.");
        Await.until("n1 to be dropped", WAIT_SECONDS, () -> !ok(n3, "members").contains("n1"));
        assertThat(ok(n3, "audit --contains revoke-token")).contains("local:n1", "name=leaked");

        // The host keeps every secret it knew, and takes a new identity.
        n1.kill();
        assertThat(Cli.run(Map.of(), "identity reset --yes --data-dir " + n1.dataDir() + " --config " + config(n1))
                        .code())
                .isZero();
        Files.writeString(config(n1), "network: {secret: '" + secret + "'}\napi: {authentication: false}\n");
        n1.start();
        awaitOutput(n1, "members", "n1");
        assertThat(at(n1, "join " + n2.gossipAddress()).code()).isNotZero();
        assertThat(ok(n2, "members")).doesNotContain("n1");

        // n3 restarts alone, with the first secret still in its configuration.
        String fingerprint = ok(n2, "security")
                .lines()
                .filter(line -> line.contains("fingerprint"))
                .findFirst()
                .orElseThrow();
        mesh.daemons().forEach(DaemonProcess::kill);
        n3.start();
        awaitOutput(n3, "security", fingerprint);
        String members = "members --at 127.0.0.1:" + n3.port(3);
        assertThat(Cli.run(Map.of("GOSSAMER_TOKEN", reader), members).code()).isZero();
        assertThat(Cli.run(Map.of("GOSSAMER_TOKEN", revoked), members).text()).contains("unknown, expired or revoked");
    }

    private static String sendSpan(String attribute) throws IOException {
        OtlpHttpSpanExporter exporter = OtlpHttpSpanExporter.builder()
                .setEndpoint(url(n1, "/v1/traces"))
                .setTimeout(Duration.ofSeconds(WAIT_SECONDS))
                .setTrustedCertificates(Files.readAllBytes(Path.of(ca(n1))))
                .addHeader("authorization", "Bearer " + ingest)
                .build();
        try (SdkTracerProvider tracing = SdkTracerProvider.builder()
                .addSpanProcessor(SimpleSpanProcessor.create(exporter))
                .build()) {
            Span span = tracing.get("test")
                    .spanBuilder("checkout")
                    .setAttribute("customer", attribute)
                    .startSpan();
            span.end();
            tracing.forceFlush().join(WAIT_SECONDS, TimeUnit.SECONDS);
            return span.getSpanContext().getTraceId();
        }
    }

    /** Shows that the capture is running and would reveal plaintext. */
    private static void awaitInCapture(Path capture, String marker) {
        Await.until(marker + " in the capture", WAIT_SECONDS, () -> {
            program("curl", "-s", "http://127.0.0.1:" + n1.port(4) + "/livez?" + marker);
            return Files.exists(capture)
                    && Files.readString(capture, StandardCharsets.ISO_8859_1).contains(marker);
        });
    }

    private static void issue(DaemonProcess node, String commonName) throws IOException {
        String id = Cli.run(Map.of(), "identity show --config " + config(node) + " --data-dir " + node.dataDir())
                .text()
                .replaceFirst("(?s).*?([0-9a-f]{32}).*", "$1");
        String files = directory.resolve(node.name()).toString();
        program(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-subj",
                "/CN=" + commonName,
                "-CA",
                directory + "/own.pem",
                "-CAkey",
                directory + "/own.key",
                "-addext",
                "subjectAltName=IP:127.0.0.1,URI:urn:gossamer:node:" + id,
                "-keyout",
                files + ".key",
                "-out",
                files + ".pem");
    }

    private static void reconfigure(Function<DaemonProcess, String> tlsSectionStart) throws IOException {
        for (DaemonProcess node : mesh.daemons()) {
            Files.writeString(
                    config(node),
                    Files.readString(config(node)).replace("tls:\n  peer:\n", tlsSectionStart.apply(node)));
            ok(node, "reload");
        }
    }

    private static Process background(String... words) throws IOException {
        return Children.ofOurs(new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(words[0] + ".log").toFile())
                .start());
    }

    private static String curl(DaemonProcess node, String path) throws IOException {
        return program("curl", "-sS", "--cacert", ca(node), "-H", "Authorization: Bearer " + reader, url(node, path));
    }

    private static String url(DaemonProcess node, String path) {
        return "https://127.0.0.1:" + node.port(4) + path;
    }

    private static String ca(DaemonProcess node) {
        return node.dataDir().resolve("security/ca.pem").toString();
    }

    private static Path config(DaemonProcess node) {
        return directory.resolve(node.name() + ".yaml");
    }
}
