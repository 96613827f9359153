package io.gossamer.cluster.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Children;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.Needs;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.RulesRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/**
 * Prometheus and Gossamer scrape the same node, PostgreSQL and Redis exporters, and evaluate the same unchanged rule files. The data set
 * holds the files of awesome-prometheus-alerts for these exporters.
 */
@Tag("soak")
class CommunityRulesIT extends ClusterTest {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final List<Process> programs = new ArrayList<>();
    private final int servers = FreePorts.block();
    private final int redis = servers;
    private final int replica = servers + 1;
    private final int postgres = servers + 2;
    private final int prometheus = servers + 3;
    private final int exporters = FreePorts.block();
    private Path work;
    private DaemonProcess gossamer;

    @AfterEach
    void stop() throws Exception {
        for (Process program : programs) {
            program.descendants().forEach(ProcessHandle::destroyForcibly);
            program.destroyForcibly().waitFor();
        }
        if (work != null) {
            DaemonProcess.deleteTree(work);
        }
    }

    @Test
    @EnabledIfEnvironmentVariable(named = "TEST_DATA_DIR", matches = ".+")
    void theSameFaultsFireTheSameAlerts() throws Exception {
        Path directory = Path.of(System.getenv("TEST_DATA_DIR"), "promql/rules");
        assertThat(directory).isNotEmptyDirectory();
        Stream.of(
                        "prometheus",
                        "prometheus-node-exporter",
                        "prometheus-postgres-exporter",
                        "prometheus-redis-exporter",
                        "redis-server",
                        "pg_config")
                .forEach(name -> Needs.that(Files.isExecutable(Path.of("/usr/bin", name)), name + " is installed"));
        work = Files.createTempDirectory(Path.of("/tmp"), "gossamer-rules");
        Process database = startServers();
        startMonitors(directory);
        Await.until(
                "four scrapes of each",
                60,
                () -> run("for api in " + prometheus + " " + gossamer.port(4)
                                + "/prometheus; do promtool query instant"
                                + " http://127.0.0.1:$api 'count(count_over_time(up{job!=\"gossamer\"}[1m]) > 3)'; done; true")
                        .matches("(?s).*=> 4 .*=> 4 .*"));
        awaitSame("RedisMissingMaster!", "HostOomKillDetected!");

        // The host's faults are edits of the exporter's copy of /proc, so that they harm no other test.
        edit("meminfo", "MemAvailable: +\\d+", "MemAvailable: 1000");
        edit("vmstat", "oom_kill \\d+", "oom_kill 99999");
        run("redis-cli -p " + redis + " config set maxmemory 1");
        Files.writeString(work.resolve("rollbacks.sql"), "begin; rollback;\n".repeat(20));
        run("psql -h 127.0.0.1 -p " + postgres + " -U postgres -c 'create database shop'");
        Thread.sleep(12_000); // A counter needs a sample from before the fault.
        run("psql -h 127.0.0.1 -p " + postgres + " -U postgres shop -f rollbacks.sql");
        awaitSame("HostOomKillDetected", "PostgresqlHighRollbackRate");

        run("kill -INT " + database.pid());
        programs.get(1).destroy();
        awaitSame("RedisReplicationBroken");
        awaitSame("PostgresqlDown", "RedisDown", "HostOutOfMemory", "RedisOutOfConfiguredMaxmemory");
        Await.until(
                "the alerts to be sent",
                10,
                () -> gossamer.api().alerts(AlertsRequest.getDefaultInstance()).getAlertsList().stream()
                                .filter(alert ->
                                        alert.getState() == AlertState.FIRING && alert.containsLabels("rule_group"))
                                .count()
                        == firing(prometheus + "").size());

        edit("meminfo", "MemAvailable: +\\d+", "MemAvailable: 9999999999");
        run("redis-cli -p " + redis + " config set maxmemory 0");
        awaitSame("PostgresqlDown", "HostOutOfMemory!", "RedisOutOfConfiguredMaxmemory!");
        assertThat(gossamer.api().rules(RulesRequest.getDefaultInstance()).getRulesList())
                .filteredOn(rule -> rule.containsParameters("runs_on"))
                .hasSize(rules(prometheus + "").size())
                .allMatch(rule -> rule.getParametersOrThrow("health").equals("ok"));
    }

    private Process startServers() throws Exception {
        run(
                "chmod 777 . && mkdir proc && ln -s /proc/[a-z]* proc && cd proc && rm meminfo vmstat && cat /proc/meminfo >meminfo && cat /proc/vmstat >vmstat");
        start("redis-server --bind 127.0.0.1 --port " + redis + " --save '' --repl-diskless-sync-delay 0");
        start("redis-server --bind 127.0.0.1 --port " + replica
                + " --save '' --dbfilename replica.rdb --replicaof 127.0.0.1 " + redis);
        String postgresUser = (run("id -u").equals("0") ? "setpriv --reuid 65534 --regid 65534 --clear-groups " : "")
                + run("pg_config --bindir");
        run(postgresUser + "/initdb -N -U postgres -A trust -D pg");
        Process database = start(postgresUser + "/postgres -D pg -h 127.0.0.1 -k '' -p " + postgres);
        Await.until(
                "PostgreSQL",
                30,
                () -> run("pg_isready -h 127.0.0.1 -p " + postgres + "; true").contains("accepting"));
        start("prometheus-node-exporter --path.procfs=proc --no-collector.systemd --web.listen-address=127.0.0.1:"
                + exporters);
        start("env DATA_SOURCE_NAME='postgresql://postgres@127.0.0.1:" + postgres + "/postgres?sslmode=disable'"
                + " prometheus-postgres-exporter --web.listen-address=127.0.0.1:" + (exporters + 1));
        start("prometheus-redis-exporter -redis.addr=127.0.0.1:" + redis + " -web.listen-address=127.0.0.1:"
                + (exporters + 2));
        start("prometheus-redis-exporter -redis.addr=127.0.0.1:" + replica + " -web.listen-address=127.0.0.1:"
                + (exporters + 3));
        return database;
    }

    /** While PostgreSQL is down, its exporter takes a second for each scrape, one at a time, so that job needs a longer timeout. */
    private void startMonitors(Path rules) throws Exception {
        String settings = """
                global: {scrape_interval: 2s, evaluation_interval: 2s}
                scrape_configs:
                - {job_name: node, static_configs: [{targets: ['127.0.0.1:%d']}]}
                - {job_name: postgres, scrape_interval: 4s, static_configs: [{targets: ['127.0.0.1:%d']}]}
                - {job_name: redis, static_configs: [{targets: ['127.0.0.1:%d', '127.0.0.1:%d']}]}
                """.formatted(exporters, exporters + 1, exporters + 2, exporters + 3);
        Files.writeString(work.resolve("prometheus.yml"), settings + "rule_files: ['" + rules + "/*.yml']\n");
        Files.writeString(work.resolve("gossamer.yml"), "metrics:\n" + settings.indent(2));
        gossamer = mesh.add("n1", List.of(), Map.of()).start();
        mesh.awaitVoters(1, 60);
        start("prometheus --config.file=prometheus.yml --storage.tsdb.path=tsdb --web.listen-address=127.0.0.1:"
                + prometheus);
        run("for file in gossamer.yml '" + rules + "'/*.yml; do '" + launcher()
                + "' config apply \"$file\" --at 127.0.0.1:" + gossamer.port(3) + " || exit; done");
    }

    /** Waits until Prometheus fires these rules, except those that end in "!", and then until Gossamer fires exactly what it does. */
    private void awaitSame(String... expected) {
        Await.untilEmpty("Prometheus to fire " + List.of(expected), 200, () -> {
            Set<String> firing = firing(prometheus + "");
            return Stream.of(expected)
                    .filter(rule -> firing.stream().anyMatch(alert -> alert.startsWith(rule.replace("!", " ")))
                            == rule.endsWith("!"))
                    .toList();
        });
        Await.untilEmpty("both to fire the same", 20, () -> {
            Set<String> theirs = firing(prometheus + "");
            Set<String> ours = firing(gossamer.port(4) + "/prometheus");
            return Stream.concat(
                            theirs.stream()
                                    .filter(alert -> !ours.contains(alert))
                                    .map(alert -> "only Prometheus: " + alert),
                            ours.stream()
                                    .filter(alert -> !theirs.contains(alert))
                                    .map(alert -> "only Gossamer: " + alert))
                    .toList();
        });
        System.out.println("Both fire "
                + firing(prometheus + "").stream()
                        .map(alert -> alert.split(" ", 2)[0])
                        .toList());
    }

    /** Each with its labels and summary. Gossamer names a loopback target after its node. */
    private static Set<String> firing(String api) {
        return rules(api).stream()
                .flatMap(rule -> rule.getAsJsonArray("alerts").asList().stream().map(JsonElement::getAsJsonObject))
                .filter(alert -> alert.get("state").getAsString().equals("firing"))
                .map(alert -> alert.getAsJsonObject("labels").get("alertname").getAsString() + " "
                        + new TreeMap<>(alert.getAsJsonObject("labels").asMap()) + " "
                        + alert.getAsJsonObject("annotations").get("summary"))
                .map(alert -> alert.replace("n1:", "127.0.0.1:"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<JsonObject> rules(String api) {
        return get(api, "rules").getAsJsonArray("groups").asList().stream()
                .flatMap(group -> group.getAsJsonObject().getAsJsonArray("rules").asList().stream())
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    private static JsonObject get(String api, String endpoint) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + api + "/api/v1/" + endpoint))
                .timeout(Duration.ofSeconds(30))
                .build();
        return JsonParser.parseString(HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                        .join()
                        .body())
                .getAsJsonObject()
                .getAsJsonObject("data");
    }

    private void edit(String name, String pattern, String replacement) throws IOException {
        Path file = work.resolve("proc").resolve(name);
        Path next = Files.writeString(work.resolve(name), Files.readString(file).replaceFirst(pattern, replacement));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private Process start(String command) throws IOException {
        programs.add(Children.ofOurs(new ProcessBuilder("sh", "-c", "exec " + command)
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        work.resolve("programs.log").toFile()))
                .start()));
        return programs.get(programs.size() - 1);
    }

    private String run(String script) throws IOException {
        Command.Outcome outcome =
                Command.run(System.getenv(), 120, List.of("sh", "-c", "cd '" + work + "' && " + script));
        assertThat(outcome.code()).as("%s: %s", script, outcome.text()).isZero();
        return outcome.text().strip();
    }
}
