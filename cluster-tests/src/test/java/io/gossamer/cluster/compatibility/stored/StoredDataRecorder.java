package io.gossamer.cluster.compatibility.stored;

import static io.gossamer.cluster.compatibility.stored.StoredMesh.HOME;
import static io.gossamer.cluster.compatibility.stored.StoredMesh.WAIT_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.PreviousRelease;
import io.gossamer.cluster.compatibility.stored.Answers.Answer;
import io.gossamer.cluster.compatibility.stored.Questions.Question;
import io.gossamer.cluster.hosts.IsolatedHost;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs a mesh of a release, fills every store that the release has, and writes its files and its answers to {@code stored-data}. Run it
 * once for each new release:
 *
 * <pre>mvn -q -Pfast verify -Dtest=none -Dit.test=StoredDataRecorder -Drecord=0.7.0</pre>
 */
@EnabledIfSystemProperty(named = "record", matches = ".+")
class StoredDataRecorder {
    /** Above 50,000 spans, statistics come from the stored summaries. */
    private static final int SPANS = 52_000;

    private final String version = System.getProperty("record");
    private final int release = Integer.parseInt(version.split("\\.", -1)[1]);
    private final Instant sent = Instant.now().truncatedTo(ChronoUnit.MINUTES).minusSeconds(180);
    private final SoftAssertions softly = new SoftAssertions();
    private final StoredMesh mesh = new StoredMesh();
    private final IsolatedHost host = mesh.host;

    StoredDataRecorder() throws IOException {}

    @Test
    void record() throws IOException {
        try (mesh) {
            host.run("mount --bind '" + PreviousRelease.home(version) + "' /mnt/gossamer");
            String site = startPrograms();
            startMesh();
            decide("in-snapshot");
            fillRaftLogUntilSnapshot();
            if (release >= 2) {
                sendTelemetry();
            }
            if (release >= 4) {
                followLogs();
                teachBaseline();
            }

            decide("in-tail");
            handleAlerts();
            Instant end = Instant.now().truncatedTo(ChronoUnit.MINUTES).plusSeconds(60);
            String exported = release >= 6 ? exportIncident(site) : "";
            if (release >= 5) {
                adoptFourthNode();
            }
            Await.until(
                    "the last minute is rolled up",
                    WAIT_SECONDS,
                    () -> Instant.now().isAfter(end.plusSeconds(25)));
            backUp();
            List<Answer> whole = ask(Questions.ofWholeMesh(release, sent, end));
            mesh.stop("KILL", 3);
            List<Answer> fromCopies = ask(Questions.withoutThirdNode(sent, end));
            mesh.stop("TERM", 1, 2);
            archive(new Answers(System.currentTimeMillis(), whole, fromCopies, exported));
        }
        softly.assertAll();
    }

    /** Returns the pid of the web site. */
    private String startPrograms() throws IOException {
        if (release >= 7) {
            host.start(6379, "redis-server --bind 127.0.0.1 --save '' --dir /mnt");
            host.start(StoredMesh.SECOND_REDIS_USER, StoredMesh.SECOND_REDIS);
            host.start(7000, "sh -c 'sleep 1; exec redis-cli -r 9000 -i 0.1 set order paid'");
        }
        host.write("/mnt/nginx.conf", """
                daemon off; master_process off; pid /mnt/nginx.pid; error_log stderr; events {}
                http { access_log off; server { listen 8080; return 200; } }""");
        return host.start(0, "nginx -e stderr -c /mnt/nginx.conf");
    }

    private void startMesh() throws IOException {
        host.run("cd " + HOME + "; touch till.log cart.log");
        for (int node = 1; node <= 3; node++) {
            start(node);
        }
        Await.until("three voters", WAIT_SECONDS, () -> {
            JsonElement raft = mesh.get(StoredMesh.url(1, "/api/v1/raft"));
            return raft.isJsonObject()
                    && raft.getAsJsonObject().getAsJsonArray("voters").size() == 3;
        });
        mesh.awaitWrite(1);
    }

    /** Nothing listens at the second webhook or at the remote store, so what is meant for them stays queued. */
    private void start(int node) throws IOException {
        int port = StoredMesh.portBase(node);
        String yaml = """
                node: {name: n%d, data_dir: %s/n%1$d}
                network:
                  secret: the secret of the recorded mesh
                  bind: 127.0.0.1
                  join: [%s]
                  ports: {gossip: %d, stamp: %d, raft: %d, grpc: %d, http: %d}
                alerting:
                  webhooks: [{name: pager, url: 'http://127.0.0.1:9099/'}, {name: late, url: 'http://127.0.0.1:9098/'}]
                """.formatted(
                        node, HOME, node == 1 ? "" : "'127.0.0.1:7401'", port, port + 1, port + 2, port + 3, port + 4);
        if (release >= 4) {
            yaml += "tracing: {alerts: {interval: 1s}}\n";
            yaml += node > 1 ? "host: {watch: false}\n" : """
                    host:
                      logs: {journal: never, files: [{path: %s/till.log, service: till}, {path: %1$s/cart.log, service: cart}]}
                    """.formatted(HOME);
        }
        if (release >= 5) {
            yaml += """
                    metrics:
                      remote_write:
                        - url: http://127.0.0.1:9090/api/v1/write
                          write_relabel_configs: [{source_labels: [__name__], regex: stock, action: keep}]
                    """;
            // Without room, a node holds no copies. Those of n3 and n4 therefore lie with n2.
            yaml += node == 2 ? "" : "mirror: {disk_max: 0B}\n";
        }
        if (release >= 7 && node == 1) {
            yaml += "calls: {observe: true}\n";
        }
        host.write(HOME + "/n" + node + ".yaml", yaml);
        mesh.start(node, "");
    }

    /** Makes one decision of each kind. */
    private void decide(String name) throws IOException {
        mesh.cli(1, "target add tcp://127.0.0.1:9 --every 1s --name closed-" + name);
        mesh.cli(1, "alerts silence rule=link_loss 'from=db*' --for 2h --comment " + name);
        if (release >= 2) {
            String token = mesh.cli(1, "token create " + name + " --role reader 2>/dev/null");
            host.run("[ -e " + HOME + "/token ] || echo " + token + " >" + HOME + "/token");
            mesh.cli(1, "alerts silence 'node=~db.*' --for 2h --comment expression-" + name);
            mesh.cli(1, "target add http://127.0.0.1:9/ -X PUT --label team=shop --name options-" + name);
        }
        if (release >= 3) {
            host.write("/mnt/shared.yaml", """
                    alerting: {route: {receiver: %s}, receivers: [{name: %1$s}]}
                    """.formatted(name) + (release < 4 ? "" : """
                    metrics:
                      rule_groups:
                        - name: clock
                          interval: 1s
                          rules: [{record: 'clock:seconds', expr: vector(time())}, {alert: ClockRuns, expr: 'clock:seconds > 0'}]
                    """));
            mesh.cli(1, "config apply /mnt/shared.yaml");
        }
        if (release >= 4) {
            mesh.post(1, "/api/v1/jobs/backup-" + name + "/3?every=1h", "");
            mesh.cli(1, "changes add --service " + name + " --to 1.1.0");
        }
        Await.until(
                "the page about closed-" + name,
                WAIT_SECONDS,
                () -> host.read("/mnt/pages").contains("closed-" + name));
    }

    private void fillRaftLogUntilSnapshot() throws IOException {
        for (int round = 0;
                host.run("find " + HOME + " -name 'snapshot.*.md5'").lines().count() < 3;
                round++) {
            assertThat(round)
                    .as("rounds of writes without a snapshot on every voter")
                    .isLessThan(40);
            host.run("curl -sZ --parallel-max 8 --json '{\"node\":\"n1\"}' $(yes %s | head -n 250) >/dev/null"
                    .formatted(StoredMesh.url(1, "/api/v1/drain")));
        }
    }

    private void sendTelemetry() throws IOException {
        for (int first = 0; first < SPANS; first += 2_000) {
            send(1, "traces", Telemetry.spans(first, 2_000, sent));
        }
        send(2, "traces", Telemetry.spans(60_000, 1_000, sent));
        send(3, "traces", Telemetry.spans(70_000, 1_000, sent));
        for (int node = 1; node <= 3; node++) {
            send(node, "logs", Telemetry.logs("n" + node + " line", node == 1 ? 5_000 : 500, sent));
            send(node, "metrics", Telemetry.stock(node, sent));
        }
        for (int minute = 1; minute <= Telemetry.MINUTES; minute++) {
            send(1, "metrics", Telemetry.everyKind(minute, sent.minusSeconds(60L * Telemetry.MINUTES)));
        }
        mesh.cli(1, "traces pin %032x".formatted(7));
    }

    private void send(int node, String signal, String json) throws IOException {
        assertThat(mesh.post(node, "/v1/" + signal, json)).doesNotContain("rejected");
    }

    private void followLogs() throws IOException {
        host.write(
                HOME + "/till.log", Telemetry.lines("time=%s level=%s msg=%s order=order-%d status=%d took=%d", sent));
        host.write(HOME + "/cart.log", Telemetry.lines("""
                {"time":"%s","level":"%s","msg":"%s","order":"order-%d","status":%d,"took":%d}""", sent));
        mesh.await(1, "/api/v1/logs?service=till", "order-2998");
        mesh.await(1, "/api/v1/logs?service=cart", "order-2998");
        if (release >= 6) {
            assertThat(mesh.cli(1, "logs delete declined --yes")).contains("Deleted 60 lines");
        }
    }

    private void teachBaseline() {
        Instant end = Instant.now().plusSeconds(20);
        int[] first = {100_000};
        Await.until("checkout has a baseline", WAIT_SECONDS, () -> {
            send(2, "traces", Telemetry.requests("checkout", first[0] += 20, Instant.now(), 10));
            return Instant.now().isAfter(end);
        });
    }

    /** Its partner takes over its series, and the samples that it had yet to send. */
    private void adoptFourthNode() throws IOException {
        start(4);
        mesh.await(4, "/api/v1/members", "n3");
        send(4, "metrics", Telemetry.stock(4, sent));
        mesh.await(4, "/api/v1/status", "behind");
        Instant copied = Instant.now().plusSeconds(20);
        Await.until("the copy is current", WAIT_SECONDS, () -> Instant.now().isAfter(copied));
        mesh.cli(4, "leave");
        Await.until("n4 is adopted", WAIT_SECONDS, () -> mesh.log(2).contains("Adopted the data of n4"));
        host.run("rm -r " + HOME + "/n4*");
    }

    private void handleAlerts() throws IOException {
        mesh.cli(1, "target add tcp://127.0.0.1:9 --every 1s --name ended");
        mesh.await(1, "/api/v1/alerts", "ended");
        Await.until(
                "the page about ended",
                WAIT_SECONDS,
                () -> host.read("/mnt/pages").contains("ended"));
        mesh.cli(1, "target rm ended");
        String id = pageAbout("closed-in-snapshot").get("alertId").getAsString();
        mesh.cli(1, "alerts ack " + id + " --comment looking");
        mesh.cli(1, "drain n2 --for 2h");
    }

    private JsonObject pageAbout(String text) throws IOException {
        return host.pages("firing").stream()
                .filter(page -> page.toString().contains(text))
                .findFirst()
                .orElseThrow();
    }

    private String exportIncident(String site) throws IOException {
        mesh.cli(1, "target add http://127.0.0.1:8080/ --name home --every 1s");
        mesh.await(1, "/api/v1/programs", "nginx");
        host.run("kill -STOP " + site);
        Await.until(
                "the page about nginx",
                WAIT_SECONDS,
                () -> host.read("/mnt/pages").contains("nginx"));
        String id = pageAbout("nginx").get("alertId").getAsString();
        mesh.cli(1, "alerts note " + id + " restarting");
        Instant end = Instant.now().plusSeconds(21);
        Await.until(
                "the end of the exported range",
                WAIT_SECONDS,
                () -> Instant.now().isAfter(end));
        mesh.cli(1, "alerts export " + id + " --before 30s --after 20s --out export");
        return id;
    }

    private void backUp() throws IOException {
        if (release >= 2) {
            mesh.cli(2, "backup --out history.backup");
        }
        if (release >= 3) {
            mesh.cli(3, "backup --traces --out traces.backup");
        }
        if (release >= 4) {
            mesh.cli(3, "backup --metrics --out metrics.backup");
        }
    }

    private List<Answer> ask(List<Question> questions) throws IOException {
        List<Answer> answers = new ArrayList<>();
        for (Question question : questions) {
            if (release >= question.since()) {
                JsonElement body = mesh.get(question.url());
                softly.assertThat(body.toString()).as(question.url()).contains(question.expected());
                answers.add(new Answer(question.url(), question.grows(), body));
            }
        }
        return answers;
    }

    /** RocksDB's own logs and the protocol's dumps are left out, because they describe the machine and nothing reads them. */
    private void archive(Answers answers) throws IOException {
        host.write(HOME + "/answers.json", new Gson().toJson(answers));
        host.run("tar -C %s --sort=name --sparse --exclude='LOG*' --exclude=debug -cf - . | xz -6 >'%s'"
                .formatted(HOME, Files.createDirectories(StoredMesh.ARCHIVES).resolve(version + ".tar.xz")));
    }
}
