package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.cluster.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An agent that is started by hand, on a host with its own network. */
@Tag("extended")
class CallsHelperIT {
    private static final String GOSSAMER = "/mnt/gossamer/bin/gossamer ";
    private static final String INIT = IsolatedHost.as(65_534) + GOSSAMER
            + "init --config /mnt/web.yaml --data-dir /mnt/web --bind 127.0.0.1 --set api.authentication=false --force ";
    private static final String PAGE_SOON =
            " --set 'alerting.receivers=[{name: ops, type: webhook, url: \"http://127.0.0.1:9099/\"}]'"
                    + " --set 'alerting.rules={host_blind: {parameters: {sustain_seconds: 2}}}'";
    private static final String AGENT = GOSSAMER + "agent --config /mnt/web.yaml";
    private static final String WITH_CAPABILITY =
            IsolatedHost.as(65_534) + "--inh-caps +net_raw --ambient-caps +net_raw ";
    private static final String PACKET_SOCKETS = "tail -n +2 /proc/net/packet";

    private IsolatedHost host;

    @BeforeEach
    void open() throws IOException {
        host = new IsolatedHost("redis-server", "python3", "curl");
    }

    @AfterEach
    void close() throws IOException {
        if (host != null) {
            System.out.println(host.read("/mnt/output-0"));
            host.close();
        }
    }

    private JsonObject get(String path) throws IOException {
        return JsonParser.parseString(host.run("curl -fsk https://127.0.0.1:7405/api/v1/" + path + " || echo {}"))
                .getAsJsonObject();
    }

    private void awaitStatus(String field, String part) {
        Await.until(
                field + " to say " + part,
                60,
                () -> String.valueOf(get("status").get(field)).contains(part));
    }

    private void awaitServers(String... names) {
        Await.untilEmpty("the servers " + List.of(names), 60, () -> {
            List<String> found = IsolatedHost.items(get("programs"), "hosts").stream()
                    .flatMap(each -> IsolatedHost.items(each, "programs").stream())
                    .filter(program -> program.has("pid") && program.get("pid").getAsInt() > 0)
                    .map(program -> program.get("name").getAsString())
                    .filter(name -> name.startsWith("Redis"))
                    .toList();
            return found.equals(List.of(names)) ? List.of() : List.of(found.toString());
        });
    }

    private String startRedis(int port) throws IOException {
        return host.start(port, "redis-server --port " + port + " --bind 127.0.0.1 --save '' --dir /mnt");
    }

    @Test
    void onlyAnAgentThatWasToldToStartsTheHelperAndItKeepsItRunning() throws IOException {
        String first = startRedis(6379);
        host.run(INIT);
        String agent = host.start(0, WITH_CAPABILITY + AGENT);
        awaitStatus("calls", "calls.observe=true");
        awaitServers("Redis");
        startRedis(6380);
        awaitServers("Redis", "Redis (uid 6380)");
        assertThat(host.run(PACKET_SOCKETS)).as("a plain init reads no packets").isEmpty();
        host.stop(first);
        host.stop(agent);

        assertThat(host.run(INIT + "--calls --set calls.exclude_ports=22 --set calls.budget=100" + PAGE_SOON))
                .contains("TCP and DNS packets", "CAP_NET_RAW");
        agent = host.start(0, IsolatedHost.as(65_534) + AGENT);
        awaitStatus("problems", "needs the capability CAP_NET_RAW");
        awaitServers("Redis (uid 6380)");
        Await.until(
                "a warning that calls are not measured",
                60,
                () -> host.summaries("firing").stream()
                        .anyMatch(page -> page.matches("host_blind: .*Calls are not measured.*CAP_NET_RAW.*")));
        host.stop(agent);

        agent = host.start(0, WITH_CAPABILITY + AGENT);
        awaitStatus("calls", "\"measured");
        String helper = host.run("pgrep -f 'calls[.]helper[.]HelperMain'");
        assertThat(host.run("tr '\\0' ' ' </proc/" + helper + "/cmdline; stat -c %a /mnt/web/calls"))
                .endsWith("--exclude-ports 22,7401,7403,7404,7405 --budget 100 --parent " + agent + " 700");
        host.run("kill -9 " + helper);
        host.start(6380, "redis-cli -p 6380 -r 6000 -i 0.002 ping");
        Await.until(
                "another helper",
                30,
                () -> !host.run("pgrep -f 'calls[.]helper[.]HelperMain' || echo " + helper)
                        .equals(helper));
        awaitStatus("calls", "estimated from");
        assertThat(String.valueOf(get("status").get("problems"))).doesNotContain("Calls");

        List<String> loops = new ArrayList<>();
        for (int core = Integer.parseInt(host.run("nproc --all")); core > 0; core--) {
            loops.add(host.start(0, "chrt --idle 0 sh -c 'while :; do :; done'"));
        }
        loops.add(host.start(6380, "redis-cli -p 6380 -r 30000 -i 0.002 ping"));
        awaitStatus("calls", "because this host is short of CPU");
        for (String loop : loops) {
            host.stop(loop);
        }

        host.run("kill -9 " + agent);
        Await.until(
                "the helper to end with its agent",
                20,
                () -> host.run(PACKET_SOCKETS).isEmpty());
    }

    @Test
    void theHelperGoesOnAfterItsDiskWasFull() throws IOException {
        host.run("mount --mkdir -t tmpfs -o size=64k small /mnt/reports; fallocate -l 64k /mnt/reports/filler");
        String helper = host.start(0, GOSSAMER + "calls-helper --directory /mnt/reports");
        Await.until("a write to fail", 30, () -> host.read("/mnt/output-0").contains("No space left"));
        host.run("rm /mnt/reports/filler");
        Await.until("a report", 20, () -> host.run("ls /mnt/reports").contains("report-"));
        host.stop(helper);
    }
}
