package io.gossamer.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults of the measuring host, its resolver and its routers must not be blamed on what is measured. All in namespaces of the test's own. */
@NeedsRoot
@Tag("soak")
class MeasurementFaultsIT {
    private static final String DNS = """
        echo 'hosts: files dns' >/mnt/nsswitch.conf
        echo 'nameserver 127.0.0.53' >/mnt/resolv.conf
        mount --bind /mnt/nsswitch.conf /etc/nsswitch.conf
        mount --bind /mnt/resolv.conf /etc/resolv.conf
        ip addr add 10.66.0.1/32 dev lo
        ip addr add 10.66.0.2/32 dev lo
        echo '10.66.0.1 t1.test t2.test t3.test t4.test t5.test' >/mnt/names
        """;
    /** An exporter and a webhook, which keep their connections open. */
    private static final String SERVER = """
            import http.server
            class Handler(http.server.BaseHTTPRequestHandler):
                protocol_version = 'HTTP/1.1'
                def do_GET(self):
                    self.rfile.read(int(self.headers.get('Content-Length', 0)))
                    self.send_response(200)
                    self.send_header('Content-Type', 'text/plain')
                    self.send_header('Content-Length', '0')
                    self.end_headers()
                    print(self.command, 'at', self.connection.getsockname()[0], flush=True)
                do_POST = do_GET
            http.server.ThreadingHTTPServer(('', 9099), Handler).serve_forever()
            """;

    private static final String CLIENTS = """
            alerting: {receivers: [{name: ops, type: webhook, url: 'http://t1.test:9099/'}]}
            metrics: {scrape_configs: [{job_name: app, scrape_interval: 2s, static_configs: [{targets: ['t1.test:9099']}]}]}
            """;

    private static final String EMPTY_SUBNET = """
        ip link add cable type veth peer name far
        ip link set cable up
        ip link set far up
        ip addr add 10.66.0.1/24 dev cable
        """;
    /** 10.66.1.1 here, the routers h1 to h3, and 10.66.4.2 in h4. */
    private static final String ROUTERS = """
        mount -t tmpfs tmpfs /run
        before=
        for i in 1 2 3 4; do
          ip netns add h$i
          ip $before link add out type veth peer name back netns h$i
          ip $before addr add 10.66.$i.1/24 dev out
          ip $before link set out up
          ip $before route add 10.66.4.2 via 10.66.$i.2
          before="-n h$i"
          ip $before addr add 10.66.$i.2/24 dev back
          ip $before link set back up
          ip $before link set lo up
          ip $before route add default via 10.66.$i.1
          nsenter --net=/run/netns/h$i sysctl -qw net.ipv4.ip_forward=1
        done
        """;

    private static Map<String, String> environment() {
        Map<String, String> environment = Sandbox.lean();
        environment.put("PATH", "/mnt/gossamer/bin:/mnt/tools:/usr/sbin");
        environment.put("GOSSAMER_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        return environment;
    }

    private static String sh(Sandbox host, String script) throws IOException {
        Command.Outcome outcome = host.run(environment(), "sh", "-ec", script);
        assertThat(outcome.code()).as(script + ": " + outcome.text()).isZero();
        return outcome.text();
    }

    private static String get(Sandbox host, String path) throws IOException {
        return sh(host, "curl -sS 'http://127.0.0.1:7405" + path + "'");
    }

    private static Process agent(Sandbox host, String name, String prefix, String flags) throws IOException {
        Process daemon = host.start(
                name,
                environment(),
                "sh",
                "-c",
                "exec " + prefix + " gossamer agent --name " + name + " --data-dir /mnt/" + name + " " + flags);
        host.awaitLog(name, "Started node", 120);
        return daemon;
    }

    private static void apply(Sandbox host, Stream<String> targets) throws IOException {
        Files.writeString(host.inside(Path.of("/mnt/targets.yaml")), "targets: " + targets.toList());
        Await.until("a complete mesh", 120, () -> get(host, "/api/v1/status").contains("\"complete\":true"));
        sh(host, "gossamer targets apply /mnt/targets.yaml");
    }

    private static List<JsonObject> list(Sandbox host, String path, String field) throws IOException {
        return JsonParser.parseString(get(host, "/api/v1/" + path))
                .getAsJsonObject()
                .getAsJsonArray(field)
                .asList()
                .stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    private static List<String> firedTargetAlerts(Sandbox host) throws IOException {
        return list(host, "alerts?include_resolved=true", "alerts").stream()
                .filter(alert ->
                        alert.has("firingAt") && alert.get("rule").getAsString().equals("target_down"))
                .map(alert -> alert.get("summary").getAsString())
                .toList();
    }

    @Test
    void aNameThatMovesPagesNobodyAndASilentResolverPagesOnce() throws Exception {
        Cli.need("dnsmasq");
        try (Sandbox host = Sandbox.withOwnNetwork(DNS)) {
            Process dns = host.start(
                    "dns",
                    environment(),
                    "dnsmasq -d -C /dev/null --no-resolv --no-hosts --local=/#/ --local-ttl=1 --addn-hosts=/mnt/names --listen-address=127.0.0.53 --bind-interfaces"
                            .split(" "));
            host.start("server", environment(), "/usr/bin/python3", "-c", SERVER);
            Files.writeString(host.inside(Path.of("/mnt/n1.yaml")), CLIENTS);
            agent(host, "n1", "", "--config /mnt/n1.yaml");
            apply(
                    host,
                    IntStream.rangeClosed(1, 5)
                            .mapToObj(
                                    i -> "{name: t%d, url: 'tcp://t%1$d.test:7405', every: %ds}".formatted(i, 2 * i)));
            Await.until("an answer", 60, () -> get(host, "/api/v1/targets").contains("up from 1 node"));
            sh(host, "gossamer receivers test ops");
            host.awaitLog("server", "GET at 10.66.0.1", 60);

            sh(
                    host,
                    "sed -i s/0.1/0.2/ /mnt/names; kill -HUP " + dns.pid()
                            + "; sleep 3; ip addr del 10.66.0.1/32 dev lo; sleep 10");
            assertThat(get(host, "/metrics").lines().filter(line -> line.startsWith("gossamer_target_outcomes_total")))
                    .singleElement()
                    .asString()
                    .contains("answered");
            sh(host, "gossamer receivers test ops");
            host.awaitLog("server", "POST at 10.66.0.2", 10);
            host.awaitLog("server", "GET at 10.66.0.2", 10);
            assertThat(get(host, "/prometheus/api/v1/query?query=min_over_time(up%5B1m%5D)"))
                    .contains(",\"1\"]");
            assertThat(sh(host, "gossamer targets test tcp://typo.test:1 || true"))
                    .contains("host name not found");

            sh(host, "kill -STOP " + dns.pid());
            Await.until("a page", 90, () -> !firedTargetAlerts(host).isEmpty());
            sh(host, "kill -CONT " + dns.pid());
            assertThat(firedTargetAlerts(host))
                    .containsExactly(
                            "DNS resolver 127.0.0.53 gives no answer, so these targets cannot be probed: t1, t2, t3, t4, t5");
            Await.until(
                    "its end",
                    90,
                    () -> get(host, "/api/v1/alerts?include_resolved=true").contains("names resolve again"));
            assertThat(firedTargetAlerts(host)).hasSize(1);
        }
    }

    @Test
    void deadNeighboursCostOtherTargetsNoEcho() throws Exception {
        try (Sandbox host = Sandbox.withOwnNetwork(EMPTY_SUBNET + "sysctl -qw net.ipv4.ping_group_range='0 0'")) {
            agent(host, "n1", "", "");
            apply(
                    host,
                    Stream.concat(
                                    Stream.of("127.0.0.1"),
                                    IntStream.rangeClosed(2, 251).mapToObj(i -> "10.66.0." + i))
                            .map("{name: '%s', url: 'icmp://%1$s', every: 1s, wait: 500ms}"::formatted));
            for (int window = 0; window < 2; window++) {
                Thread.sleep(12_000);
                assertThat(get(host, "/api/v1/targets?name=127.0.0.1")).contains("\"lost\":0", "up from 1 node");
            }
            assertThat(get(host, "/metrics")).doesNotContainPattern("gossamer_target_outcomes_total.*unknown");
        }
    }

    @Test
    void statusNamesWhatIsNotMeasuredAndAnAddressThatNobodyReaches() throws Exception {
        try (Sandbox host = Sandbox.withOwnNetwork(EMPTY_SUBNET + "ip addr add 10.66.0.2/24 dev cable")) {
            agent(
                    host,
                    "n1",
                    "setpriv --bounding-set -net_raw --inh-caps -net_raw",
                    "--set network.advertise=10.66.0.9");
            apply(
                    host,
                    Stream.of(
                            "{name: router, url: 'icmp://127.0.0.1', every: 1s}",
                            "{name: far, url: 'tcp://127.0.0.1:7405', from: zone=none}"));
            agent(host, "n2", "", "--port-base 7411 --bind 10.66.0.2 --join 10.66.0.1:7401");
            Await.untilEmpty("the problems", 60, () -> {
                String status = get(host, "/api/v1/status");
                return Stream.of(
                                "n1 cannot probe router: icmp is not permitted",
                                "ping_group_range",
                                "no live node probes far",
                                "10.66.0.9:7402: set network.advertise")
                        .filter(problem -> !status.contains(problem))
                        .toList();
            });
        }
    }

    @Test
    void stockRoutersAreNotBlamedForLossBehindThem() throws Exception {
        Cli.need("nft");
        try (Sandbox host = Sandbox.withOwnNetwork(ROUTERS)) {
            agent(host, "n1", "", "--set network.advertise=10.66.1.1");
            agent(host, "n2", "nsenter --net=/run/netns/h4", "--join 10.66.1.1");
            host.awaitLog("n1", "member.joined n2", 60);
            sh(
                    host,
                    "nsenter --net=/run/netns/h3 nft 'add table t; add chain t c { type filter hook forward priority 0; }; add rule t c oif out udp dport 7402 numgen inc mod 10 { 1, 4, 7 } drop'");
            for (int run = 0; run < 2; run++) {
                assertThat(sh(host, "gossamer path n1 n2 --probes 10"))
                        .containsPattern("hop 3. and the target|and the target .*cannot tell|no loss along");
            }
        }
    }

    @Test
    void availabilityCountsAFrozenMemberButNotTheViewOfAnUnpluggedOne() throws Exception {
        try (Sandbox host = Sandbox.withOwnNetwork(ROUTERS)) {
            agent(host, "n1", "", "--set network.advertise=10.66.1.1");
            Process frozen = agent(host, "n2", "", "--port-base 7411 --join 10.66.1.1:7401");
            agent(host, "n3", "nsenter --net=/run/netns/h4", "--join 10.66.1.1");
            Await.until("three voters", 60, () -> get(host, "/api/v1/status").contains("voters 3/3"));
            apply(host, Stream.of("{name: web, url: 'tcp://10.66.1.1:7405', every: 2s}"));
            sh(host, "sleep 10; kill -STOP %d; sleep 50; kill -CONT %1$d; sleep 15".formatted(frozen.pid()));
            sh(host, "ip -n h3 link set out down; sleep 30; ip -n h3 link set out up; sleep 25");

            assertThat(downSeconds(host, "from=n1&to=n2")).isBetween(50.0, 60.0);
            assertThat(downSeconds(host, "from=n3&targets=true")).isZero();
        }
    }

    private static double downSeconds(Sandbox host, String selection) throws IOException {
        return list(host, "aggregate?since=10m&by=all&" + selection, "groups")
                .get(0)
                .getAsJsonObject("total")
                .get("downSeconds")
                .getAsDouble();
    }
}
