package io.gossamer.cli.mcp;

import static io.gossamer.waiting.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.gossamer.cli.Main;
import io.gossamer.cli.command.Terminal;
import io.gossamer.control.security.Secrets;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.diagnosis.Shop;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.waiting.FreePort;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Two daemons set up by {@code gossamer init}, with the telemetry of a shop whose database is locked, and the incident about it. */
final class SecuredShop implements AutoCloseable {
    private final Path directory;
    private final HttpClient http;
    private final Shop shop = new Shop(1);
    private long sentUntilNanos = (System.currentTimeMillis() - 60_000) * 1_000_000;

    final String adminToken;
    EmbeddedNode n1;
    final EmbeddedNode n2;

    SecuredShop(Path directory) throws Exception {
        this.directory = directory;
        Path secret = Files.writeString(directory.resolve("secret"), Secrets.generate());
        n1 = EmbeddedNode.start(init("n1", "--secret-file=" + secret));
        n2 = EmbeddedNode.start(init(
                "n2",
                "--secret-file=" + secret,
                "--join=127.0.0.1:" + n1.ports().gossip()));
        Files.copy(directory.resolve("n1/security/ca.pem"), directory.resolve("ca.pem"));
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(trusting(directory.resolve("ca.pem")))
                .build();
        command("status", "--wait", "--at", at());
        adminToken = token("admin");
    }

    /** Sends a healthy minute, a deploy, and failing requests until they are one incident, whose id it returns. */
    String causeIncident() throws Exception {
        send();
        post("/api/v1/add-change", "{\"service\":\"payments\",\"to\":\"1.1.0\"}");
        shop.lockDatabase();
        // Symptoms are listed by themselves until the evaluation after their incident opens.
        List<JsonElement> incidents = await().pollInterval(Duration.ofMillis(300))
                .until(
                        () -> {
                            send();
                            return serviceIncidents();
                        },
                        found -> found.size() == 1 && found.toString().contains("Lock wait timeout"));
        return incidents.get(0).getAsJsonObject().get("id").getAsString();
    }

    private List<JsonElement> serviceIncidents() throws Exception {
        JsonElement reply = JsonParser.parseString(get("/api/v1/list-incidents"));
        return reply.getAsJsonObject().getAsJsonArray("incidents").asList().stream()
                .filter(incident -> incident.toString().matches(".*\"rule\":\"(service_|root_cause).*"))
                .toList();
    }

    private Path init(String name, String... more) {
        Path config = directory.resolve(name + ".yaml");
        List<String> words = new ArrayList<>(List.of("init", "--config=" + config, "--name=" + name));
        words.addAll(List.of("--data-dir=" + directory.resolve(name), "--bind=127.0.0.1"));
        words.addAll(List.of(more));
        List.of("gossip", "stamp", "raft", "grpc", "http")
                .forEach(port -> words.add("--set=network.ports." + port + "=" + FreePort.next()));
        List.of(
                        "host.watch=false",
                        "tracing.standard_ports=false",
                        "tracing.alerts.interval=1s",
                        "tracing.alerts.for=1s")
                .forEach(setting -> words.add("--set=" + setting));
        command(words.toArray(String[]::new));
        return config;
    }

    private static SSLContext trusting(Path ca) throws Exception {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream in = Files.newInputStream(ca)) {
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private static String command(String... words) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        int code = Main.run(new Terminal(out, out, Map.of(), false, Instant::now), words);
        assertThat(code).as(text.toString(UTF_8)).isZero();
        return text.toString(UTF_8).strip();
    }

    String at() {
        return "127.0.0.1:" + n1.ports().grpc();
    }

    String token(String role) {
        return command("token", "create", role + System.nanoTime(), "--role", role, "--at", at());
    }

    /** Starts n1 again after it was closed. */
    void restart() throws Exception {
        n1 = EmbeddedNode.start(directory.resolve("n1.yaml"));
    }

    /** Sends the requests since the last call, 20 a second. */
    private void send() throws Exception {
        long now = System.currentTimeMillis() * 1_000_000;
        List<Telemetry> records = shop.requests(sentUntilNanos, now, (int) (1 + (now - sentUntilNanos) / 50_000_000));
        sentUntilNanos = now;
        TracesData spans = TracesData.newBuilder()
                .addAllResourceSpans(Otlp.resourceSpans(Otlp.only(SpanRecord.class, records)))
                .build();
        LogsData logs = LogsData.newBuilder()
                .addAllResourceLogs(Otlp.resourceLogs(Otlp.only(LogEntry.class, records)))
                .build();
        post("/v1/traces", "application/x-protobuf", spans.toByteArray());
        post("/v1/logs", "application/x-protobuf", logs.toByteArray());
    }

    /** A request with this token, or with none if it is empty. */
    HttpRequest.Builder request(String path, String token) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("https://localhost:" + n1.ports().http() + path))
                .timeout(Duration.ofSeconds(60));
        return token.isEmpty() ? request : request.header("authorization", "Bearer " + token);
    }

    HttpClient http() {
        return http;
    }

    String get(String path) throws Exception {
        return accepted(request(path, adminToken));
    }

    String post(String path, String json) throws Exception {
        return post(path, "application/json", json.getBytes(UTF_8));
    }

    private String post(String path, String type, byte[] body) throws Exception {
        return accepted(request(path, adminToken)
                .header("content-type", type)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    }

    private String accepted(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    @Override
    public void close() {
        n2.close();
        n1.close();
    }
}
