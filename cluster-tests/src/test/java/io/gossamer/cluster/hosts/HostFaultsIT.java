package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.gson.JsonObject;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real nginx, PostgreSQL and Redis fail at once in different ways, watched by a daemon without privileges. Each fault is one page. */
@Tag("soak")
@Tag("alone")
class HostFaultsIT {
    private static final String CONFIG = "host:\n  ignored_mounts: [/]\n  programs:\n    established_after: 9s\n";
    private static final String AT = "at \\d\\d:\\d\\d UTC";
    private static final String CLIENT = "; used by clients on db-1";
    /** Keeps one connection to each port that it is given, and renews it every second. */
    private static final String CLIENTS = """
            import socket, sys, time
            held = {}
            while True:
                for port in sys.argv[1:]:
                    try:
                        fresh = socket.create_connection(('127.0.0.1', int(port)), 0.2)
                    except OSError:
                        continue
                    if port in held:
                        held[port].close()
                    held[port] = fresh
                time.sleep(1)
            """;

    private IsolatedHost host;
    private String postgres;
    private Path memoryGroup;

    @BeforeEach
    void open() throws IOException {
        Needs.that(Files.isDirectory(Path.of("/usr/lib/postgresql")), "PostgreSQL");
        host = new IsolatedHost("nginx", "redis-server", "python3", "mkfs.ext4", "prometheus-node-exporter", "curl");
        host.alertsForOomKills = true;
        // Without systemd, only Linux 6.15 and newer tell these crashes from the planned stops.
        host.useActualKernel();
        postgres = host.run("ls -d /usr/lib/postgresql/*/bin | tail -n 1");
        boolean version1 = Files.isDirectory(Path.of("/sys/fs/cgroup/memory"));
        memoryGroup = Files.createDirectory(Path.of(
                "/sys/fs/cgroup" + (version1 ? "/memory" : ""),
                "gossamer-oom-" + ProcessHandle.current().pid()));
        Files.writeString(memoryGroup.resolve(version1 ? "memory.limit_in_bytes" : "memory.max"), "50000000");
    }

    @AfterEach
    void close() throws IOException {
        if (host != null) {
            System.out.println(host.summaries("firing"));
            host.close();
        }
        if (memoryGroup != null) {
            Files.delete(memoryGroup);
        }
    }

    private static String redis(int port) {
        return "redis-server --port " + port + " --bind 127.0.0.1 --save '' --dir /mnt";
    }

    private void startNginx(int uid, int port, int descriptors) throws IOException {
        host.write("/mnt/nginx-" + port + ".conf", """
                pid /mnt/nginx-%1$d.pid; error_log /dev/null; worker_rlimit_nofile %2$d;
                events {}
                http {
                  access_log off;
                  client_body_temp_path /mnt/t%1$d; proxy_temp_path /mnt/t%1$d; fastcgi_temp_path /mnt/t%1$d;
                  uwsgi_temp_path /mnt/t%1$d; scgi_temp_path /mnt/t%1$d;
                  server { listen %1$d; return 200; }
                }
                """.formatted(port, descriptors));
        host.start(uid, "nginx -e /dev/null -c /mnt/nginx-" + port + ".conf");
    }

    private String asPostgres() {
        return "setpriv --reuid postgres --regid postgres --clear-groups " + postgres;
    }

    private Map<Integer, JsonObject> servers() throws IOException {
        Map<Integer, JsonObject> byPort = new TreeMap<>();
        for (JsonObject program : IsolatedHost.items(host.get("programs"), "hosts").stream()
                .flatMap(each -> IsolatedHost.items(each, "programs").stream())
                .toList()) {
            IsolatedHost.items(program, "listeners")
                    .forEach(listener -> byPort.put(listener.get("port").getAsInt(), program));
        }
        return byPort;
    }

    @Test
    void eachFaultIsOnePageAndPlannedWorkIsNone() throws Exception {
        host.run("""
                truncate -s 80M /mnt/volume; mkfs.ext4 -q -m 0 /mnt/volume; mkdir /mnt/db; mount -o loop /mnt/volume /mnt/db
                mkdir /mnt/same; mount --bind /mnt/db /mnt/same
                install -d -o postgres /mnt/db/data
                %1$s/initdb -N --wal-segsize=1 -D /mnt/db/data
                %1$s/pg_ctl -D /mnt/db/data -l /mnt/postgres.log -o '-k /mnt -c log_min_messages=fatal' start </dev/null
                """.formatted(asPostgres()));
        String crashing = host.start(2001, redis(6379));
        host.start(2002, "sh -c \"while :; do " + redis(6380) + " --pidfile /mnt/looping.pid; sleep 1; done\"");
        String freezing = host.start(2003, redis(6381));
        host.start(
                0,
                "sh -c \"echo 0 >" + memoryGroup + "/cgroup.procs; exec " + IsolatedHost.as(2004) + redis(6382) + "\"");
        String retiring = host.start(2005, redis(6383));
        startNginx(0, 80, 1024);
        startNginx(2006, 8080, 40);
        host.write("/mnt/clients.py", CLIENTS);
        List<Integer> ports = List.of(80, 5432, 6379, 6380, 6381, 6382, 6383, 8080);
        host.start(
                2100,
                "python3 /mnt/clients.py " + ports.stream().map(String::valueOf).collect(Collectors.joining(" ")));
        String daemon = host.startDaemon("db-1", 7401, CONFIG);
        Await.until("all servers to be established", 60, () -> {
            Map<Integer, JsonObject> servers = servers();
            return ports.stream()
                    .allMatch(port -> servers.containsKey(port)
                            && servers.get(port).get("state").getAsString().equals("established"));
        });
        System.out.println(host.run("/mnt/gossamer/bin/gossamer programs --connections"));
        figuresAgreeWithOtherTools();

        Await.until(
                "the clients on the service map",
                20,
                () -> host.get("dependencies")
                        .toString()
                        .contains("\"caller\":\"clients on db-1\",\"callee\":\"PostgreSQL on db-1\""));

        host.stop(retiring);
        host.stop(host.run("cat /mnt/nginx-80.pid"));
        String shortLived = host.start(2007, redis(6390));
        Thread.sleep(3_000);
        startNginx(0, 80, 1024);
        host.run("redis-cli -p 6390 ping; kill -9 " + shortLived + "; kill -STOP " + freezing);
        host.start(0, "sh -c 'for i in 1 2 3 4; do kill -SEGV $(cat /mnt/looping.pid); sleep 6; done'");
        host.start(
                2101,
                "python3 -c \"import socket, time; held = [socket.create_connection(('127.0.0.1', 8080)) for i in range(60)]; time.sleep(55)\"");
        // Leaves PostgreSQL no room for its log, which is what makes it stop.
        host.attempt(
                asPostgres()
                        + "/psql -h /mnt -c '\\! cat /dev/zero >/mnt/db/data/ballast' -c \"select pg_logical_emit_message(true, '', repeat('x', 9000000))\"");
        long crashedMillis = System.currentTimeMillis();
        host.run("kill -SEGV " + crashing);
        Thread.sleep(4_000);
        host.attempt("redis-cli -p 6382 setrange big 200000000 x");

        Await.until("six pages", 60, () -> host.pages("firing").size() >= 6);
        Thread.sleep(25_000); // for any page too many
        System.out.println(host.attempt("/mnt/gossamer/bin/gossamer programs; tail -n 5 /mnt/postgres.log")
                .text());
        assertThat(host.summaries("firing").stream().sorted())
                .satisfiesExactly(
                        page -> assertThat(page)
                                .matches(
                                        "host_disk_full: /mnt/db on db-1 is full \\(.* left\\); it holds files of PostgreSQL.*"
                                                + CLIENT),
                        page -> assertThat(page)
                                .startsWith(
                                        "program_crash_loop: Redis (uid 2002) on db-1 keeps exiting: 3 times in 5 minutes"),
                        page -> assertThat(page)
                                .isEqualTo(
                                        "program_descriptors: nginx (uid 2006) on db-1 has run out of file descriptors (40 of 40)"
                                                + CLIENT),
                        page -> assertThat(page)
                                .matches("program_down: Redis \\(uid 2001\\) on db-1 exited " + AT + ".*" + CLIENT),
                        page -> assertThat(page)
                                .matches("program_down: Redis \\(uid 2004\\) on db-1 was killed for lack of memory "
                                        + AT + CLIENT),
                        page -> assertThat(page)
                                .isEqualTo("program_stuck: Redis (uid 2003) on db-1 is frozen: its process is suspended"
                                        + CLIENT));
        assertThat(host.pages("firing"))
                .filteredOn(page -> page.getAsJsonObject("labels").toString().contains("\"ports\":\"6379\""))
                .singleElement()
                .satisfies(page -> System.out.println(
                        "The crash paged after " + (page.get("receivedMillis").getAsLong() - crashedMillis) + " ms"));
        assertThat(servers().get(5432).get("problem").getAsString()).matches("PostgreSQL on db-1 exited " + AT + ".*");
        assertThat(host.get("alerts").toString()).contains("after /mnt/db filled");
        assertThat(servers().get(6383).get("state").getAsString()).isEqualTo("stopped");
        assertThat(host.get("changes").toString()).contains("\"nginx (root) on db-1 restarted\"");

        aRestartedDaemonKeepsItsAlerts(daemon);
    }

    private void aRestartedDaemonKeepsItsAlerts(String daemon) throws Exception {
        host.stop(daemon);
        host.startDaemon("db-1", 7401, CONFIG);
        host.start(2001, redis(6379));
        Await.until(
                "the recovered server's alert to resolve",
                90,
                () -> host.summaries("resolved").stream().anyMatch(page -> page.contains("Redis (uid 2001)")));
        assertThat(host.summaries("resolved"))
                .noneMatch(page -> page.contains("memory") || page.contains("/mnt/db") || page.contains("frozen"));
        assertThat(host.pages("firing")).hasSize(6);
        assertThat(host.run("/mnt/gossamer/bin/gossamer programs forget :6382")).isEqualTo("Forgot 1 server on db-1.");
        Await.until(
                "the forgotten server's alert to resolve",
                40,
                () -> host.summaries("resolved").stream().anyMatch(page -> page.contains("memory")));
    }

    private void figuresAgreeWithOtherTools() throws Exception {
        Map<Integer, Integer> backlogs = new TreeMap<>();
        servers()
                .values()
                .forEach(program -> IsolatedHost.items(program, "listeners")
                        .forEach(listener -> backlogs.put(
                                listener.get("port").getAsInt(),
                                listener.get("backlog").getAsInt())));
        Map<Integer, Integer> bySs = new TreeMap<>();
        host.run("ss -Hltn")
                .lines()
                .map(line -> line.split("\\s+"))
                .forEach(words ->
                        bySs.put(Integer.parseInt(words[3].replaceFirst(".*:", "")), Integer.parseInt(words[2])));
        assertThat(backlogs).isEqualTo(bySs);
        JsonObject database = servers().get(5432);
        assertThat(database.get("pid").getAsString()).isEqualTo(host.run("head -n 1 /mnt/db/data/postmaster.pid"));
        assertThat(servers().get(80).get("pid").getAsString()).isEqualTo(host.run("cat /mnt/nginx-80.pid"));

        Await.until(
                "a sample with file systems",
                30,
                () -> host.get("host-history?since=1m").toString().contains("/mnt/db"));
        List<JsonObject> samples = IsolatedHost.items(host.get("host-history?since=1m"), "samples");
        JsonObject sample = samples.get(samples.size() - 1);
        assertThat(sample.toString()).doesNotContain("/mnt/same");
        JsonObject volume = IsolatedHost.items(sample, "mounts").stream()
                .filter(mount -> mount.get("path").getAsString().equals("/mnt/db"))
                .findFirst()
                .orElseThrow();
        long[] df = Stream.of(host.run("df -B1 --output=used,avail,iused,itotal /mnt/db | tail -n 1")
                        .split("\\s+"))
                .mapToLong(Long::parseLong)
                .toArray();
        assertThat(volume.get("usedBytes").getAsLong()).isCloseTo(df[0], within(100_000L));
        assertThat(volume.get("availableBytes").getAsLong()).isCloseTo(df[1], within(100_000L));
        assertThat(volume.get("inodesUsed").getAsDouble()).isCloseTo((double) df[2] / df[3], within(0.001));

        String exporter = host.start(
                2200,
                "prometheus-node-exporter --collector.disable-defaults --collector.filesystem --collector.meminfo"
                        + " --collector.filesystem.mount-points-exclude=^/proc --web.listen-address=127.0.0.1:9100");
        String metrics = host.run("curl -s --retry 10 --retry-connrefused --retry-delay 1 127.0.0.1:9100/metrics");
        host.stop(exporter);
        assertThat(volume.get("availableBytes").getAsDouble())
                .isCloseTo(metric(metrics, "node_filesystem_avail_bytes\\{.*\"/mnt/db\"}"), within(100_000.0));
        assertThat(sample.get("memoryUsed").getAsDouble())
                .isCloseTo(
                        1
                                - metric(metrics, "node_memory_MemAvailable_bytes")
                                        / metric(metrics, "node_memory_MemTotal_bytes"),
                        within(0.05));
    }

    private static double metric(String text, String series) {
        return text.lines()
                .filter(line -> line.matches(series + " .*"))
                .mapToDouble(line -> Double.parseDouble(line.replaceFirst(".* ", "")))
                .findFirst()
                .orElseThrow();
    }
}
