package io.gossamer.cluster.notify;

import static io.gossamer.cluster.notify.NotifyingNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.FreePorts;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier;
import io.gossamer.proto.AlertNotification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Firing and resolved alerts travel from a real daemon to the real programs. */
@Tag("extended")
class ReceiverProgramsIT {
    @RegisterExtension
    static final NotifyingNode NODE = new NotifyingNode();

    @RegisterExtension
    final Programs programs = new Programs();

    private final int port = FreePorts.block();

    @Test
    void smsDirectlyAndThroughKannel() throws Exception {
        try (SmppServer smsc = new SmppServer()) {
            programs.write("kannel.conf", """
                    group = core
                    admin-interface = 127.0.0.1
                    admin-port = %d
                    admin-password = secret
                    smsbox-interface = 127.0.0.1
                    smsbox-port = %d

                    group = smsc
                    smsc = smpp
                    host = 127.0.0.1
                    port = %d
                    smsc-username = kannel
                    smsc-password = secret
                    system-type = ""

                    group = smsbox
                    bearerbox-host = 127.0.0.1
                    sendsms-interface = 127.0.0.1
                    sendsms-port = %d

                    group = sendsms-user
                    username = mesh
                    password = secret
                    """.formatted(port + 1, port + 2, smsc.port(), port));
            programs.serve(port + 2, "/usr/sbin/bearerbox", "-v", "1", "$DIR/kannel.conf");
            programs.serve(port, "/usr/sbin/smsbox", "-v", "1", "$DIR/kannel.conf");
            NODE.configure("""
                    receivers:
                      - {name: smpp, type: sms, smpp: "127.0.0.1:%d", username: mesh, password: secret, to: [+1 555 555 0100]}
                      - name: kannel
                        type: sms
                        to: ["+15555550101"]
                        url: "http://127.0.0.1:%d/cgi-bin/sendsms?username=mesh&password=secret&from={{from}}&to={{to}}&text={{text}}&charset=UTF-8{{#unicode}}&coding=2{{/unicode}}"
                    """.formatted(smsc.port(), port));
            NODE.fire("db_ä&€@1");
            eventually(() -> assertThat(smsc.received).hasSize(2));
            NODE.fire();
            eventually(() -> assertThat(smsc.received).hasSize(4));
            NODE.fire("база");
            eventually(() -> assertThat(smsc.received).hasSize(6));
            NODE.fire();
            eventually(() -> assertThat(smsc.received).hasSize(8));
            assertThat(smsc.text("15555550100"))
                    .containsSubsequence("FIRING", "db", "RESOLVED", "[FIRING] база is unreachable", "[RESOLVED]")
                    .as("Kannel encodes the same text to the same bytes")
                    .isEqualTo(smsc.text("15555550101"));
        }
    }

    @Test
    void ntfyGetsWhatInitWasToldOnATerminal() throws Exception {
        String ntfy = programs.copyOf("ntfy");
        programs.write("ntfy.yml", """
                listen-http: 127.0.0.1:%d
                cache-file: $DIR/cache.db
                auth-file: $DIR/users.db
                auth-default-access: deny-all
                auth-access: ["*:open-topic:rw"]
                """.formatted(port));
        programs.serve(port, ntfy, "serve", "--config", "$DIR/ntfy.yml");
        String server = "http://127.0.0.1:" + port;
        Path file = programs.path("gossamer.yaml");
        String init = ClusterTest.launcher() + " init --set network.advertise=127.0.0.1 --config " + file;
        Path answers = programs.write("answers", "pigeon\nntfy\n" + server + "\nntfy\n" + server + "/open-topic\n");

        assertThat(sh("script -qec '" + init + "' /dev/null <" + answers))
                .containsSubsequence(
                        "Where should alerts go?", "none of these", "must end in a topic", "Added the receiver");
        assertThat(sh(init)).contains("Nothing changed");
        assertThat(sh(init + "-2")).doesNotContain("Where should");

        NODE.configure(Files.readAllLines(file).stream()
                .filter(line -> line.startsWith("  receivers:"))
                .findFirst()
                .orElseThrow()
                .replace("}]", "}, {name: closed, type: ntfy, alerts: false, url: '" + server + "/closed-topic'}]"));
        Callable<List<JsonObject>> messages =
                () -> programs.run("/usr/bin/curl", "-sS", server + "/open-topic/json?poll=1")
                        .lines()
                        .map(line -> JsonParser.parseString(line).getAsJsonObject())
                        .toList();
        NODE.fire("база");
        eventually(() -> assertThat(messages.call()).hasSize(1));
        NODE.fire();
        eventually(() -> assertThat(messages.call()).hasSize(2));
        NODE.cli(0, "receivers", "test", "ntfy");
        try (Notifier direct = ConfiguredReceiver.of("type: ntfy, url: '" + server + "/open-topic'")) {
            List<AlertNotification> many = IntStream.range(0, 100)
                    .mapToObj(i -> ConfiguredReceiver.alert("firing", "東\"".repeat(100) + i))
                    .toList();
            assertThat(direct.sendGroup(Message.of(many.getFirst()).about(many)).join())
                    .isEqualTo(ConfiguredReceiver.DELIVERED);
        }
        eventually(() -> assertThat(messages.call()).hasSize(4));

        List<JsonObject> all = messages.call();
        assertThat(all)
                .extracting(message -> message.get("priority").getAsInt())
                .containsExactly(5, 2, 3, 5);
        assertThat(all).noneMatch(message -> message.has("attachment"));
        assertThat(all.getFirst().get("title").getAsString()).contains("база");
        assertThat(all.getFirst().get("click").getAsString()).contains("/#/incident/");
        assertThat(NODE.cli(1, "receivers", "test", "closed"))
                .contains("HTTP 403")
                .doesNotContain("closed-topic");
    }

    private static String sh(String script) throws IOException {
        Command.Outcome outcome = Command.run(System.getenv(), Programs.SECONDS_MAX, List.of("sh", "-c", script));
        assertThat(outcome.code()).as(outcome.text()).isZero();
        return outcome.text();
    }

    @Test
    void alertmanagerIsRefreshedUntilTheAlertResolves() throws Exception {
        programs.write("am.yml", "{route: {receiver: none}, receivers: [{name: none}]}");
        programs.serve(
                port,
                "/usr/bin/prometheus-alertmanager",
                "--config.file=$DIR/am.yml",
                "--storage.path=$DIR/data",
                "--cluster.listen-address=",
                "--web.listen-address=127.0.0.1:" + port);
        String url = "http://127.0.0.1:" + port;
        Callable<String> alerts = () -> programs.run("/usr/bin/curl", "-sS", url + "/api/v2/alerts");
        NODE.configure("receivers: [{name: am, type: alertmanager, url: '" + url + "', refresh: 1s}]");
        NODE.fire("am1");
        Set<String> versions = new HashSet<>();
        eventually(() -> {
            String now = alerts.call();
            assertThat(now).contains("\"alertname\":\"fault1\"", "\"rack_row\":\"7\"", "am1 is unreachable");
            versions.add(now);
            assertThat(versions).as("its end moves with each refresh").hasSizeGreaterThan(1);
        });
        // With a long refresh, only a resolution can end an alert.
        NODE.configure("receivers: [{name: am, type: alertmanager, url: '" + url + "', refresh: 1h}]");
        NODE.fire("am2");
        eventually(() -> assertThat(alerts.call()).contains("am2"));
        NODE.fire();
        eventually(() -> assertThat(alerts.call()).isEqualTo("[]"));
    }

    @Test
    void nscaWithEachEncryption() throws Exception {
        Map<String, Integer> methods = Map.of("none", 0, "xor", 1, "3des", 3, "aes", 14);
        Path commands = programs.write("commands", "");
        StringBuilder receivers = new StringBuilder("receivers:\n");
        for (String method : methods.keySet()) {
            int own = FreePorts.block();
            programs.write(
                    method,
                    "server_address=127.0.0.1\nserver_port=%d\ncommand_file=$DIR/commands\nappend_to_file=1\npassword=secret\ndecryption_method=%d\n"
                            .formatted(own, methods.get(method)));
            programs.serve(own, "/usr/sbin/nsca", "-f", "-c", "$DIR/" + method, "--daemon");
            receivers.append(
                    "- {name: %s, type: nagios, server: '127.0.0.1:%d', password: secret, encryption: %1$s, host: '{{labels.node}}', service: %1$s}\n"
                            .formatted(method, own));
        }
        NODE.configure(receivers.toString());
        NODE.fire("a;b|c");
        methods.keySet()
                .forEach(method -> eventually(() -> assertThat(commands)
                        .content()
                        .contains(
                                "PROCESS_SERVICE_CHECK_RESULT;a_b|c;" + method + ";2;[FIRING] a;b/c is unreachable")));
        NODE.fire();
        methods.keySet()
                .forEach(method ->
                        eventually(() -> assertThat(commands).content().contains(";" + method + ";0;[RESOLVED]")));
    }

    @Test
    void aResolutionThatNagiosMissedIsRestated() throws Exception {
        Path commands = programs.write("commands", "");
        Path dump = programs.write("dump", "");
        programs.write(
                "nsca.cfg",
                "server_address=127.0.0.1\nserver_port=%d\ncommand_file=$DIR/commands\nalternate_dump_file=$DIR/dump\nappend_to_file=1\ndecryption_method=1\n"
                        .formatted(port));
        programs.serve(port, "/usr/sbin/nsca", "-f", "-c", "$DIR/nsca.cfg", "--daemon");
        NODE.configure("receivers: [{name: nagios, type: nagios, server: '127.0.0.1:" + port + "', refresh: 1s}]");
        NODE.fire("missed");
        eventually(() -> assertThat(commands).content().contains(";2;[FIRING]"));

        Files.delete(commands); // as Nagios does when it stops
        NODE.fire();
        eventually(() -> assertThat(dump).content().contains(";0;[RESOLVED]"));
        programs.write("commands", "");

        eventually(() -> assertThat(commands).content().contains(";0;[RESOLVED] missed is unreachable"));
    }

    @Test
    void icingaStaysCriticalUntilTheLastAlertResolves() throws Exception {
        Path ca = programs.certificate();
        programs.write("icinga.conf", """
                const NodeName = "server"
                object Endpoint NodeName {}
                object Zone "main" { endpoints = [NodeName] }
                object ApiListener "api" { bind_host = "127.0.0.1"; bind_port = %d }
                object ApiUser "mesh" { password = "secret"; permissions = ["actions/process-check-result", "objects/query/*"] }
                object CheckCommand "none" { command = ["true"] }
                object Host "gossamer" { check_command = "none" }
                object Service "gossamer" { host_name = "gossamer"; check_command = "none"; max_check_attempts = 1 }
                """.formatted(port));
        programs.run("/bin/sh", "-ec", "cd $DIR; mkdir certs; cp ca.crt server.key certs; cp ca.crt certs/server.crt");
        programs.serve(
                port,
                "/usr/sbin/icinga2",
                "daemon",
                "-c",
                "$DIR/icinga.conf",
                "-DDataDir=$DIR",
                "-DCacheDir=$DIR",
                "-DInitRunDir=$DIR",
                "-DLogDir=$DIR",
                "-DZonesDir=$DIR/zones",
                "-DRunAsUser=" + programs.run("/usr/bin/id", "-un"),
                "-DRunAsGroup=" + programs.run("/usr/bin/id", "-gn"));
        String url = "https://127.0.0.1:" + port;
        Callable<String> result = () -> programs.run(
                "/usr/bin/curl",
                "-sS",
                "--cacert",
                ca.toString(),
                "-u",
                "mesh:secret",
                url + "/v1/objects/services?attrs=state&attrs=last_check_result");
        NODE.configure(
                "receivers: [{name: icinga, type: icinga, url: '%s', username: mesh, password: secret, ca_file: %s}]"
                        .formatted(url, ca));
        NODE.fire("i1", "i2");
        eventually(
                () -> assertThat(result.call()).contains("[FIRING:2] i1 is unreachable (and 1 more)", "},\"state\":2"));
        NODE.fire("i2");
        eventually(() -> assertThat(result.call()).contains("[FIRING] i2 is unreachable", "},\"state\":2"));
        NODE.fire();
        eventually(() -> assertThat(result.call()).contains("[RESOLVED] i2 is unreachable", "},\"state\":0"));
    }

    @Test
    void zabbixOpensAndClosesOneProblemPerAlert() throws Exception {
        ZabbixServer zabbix = new ZabbixServer(programs);
        NODE.configure(
                "receivers: [{name: zabbix, type: zabbix, server: '127.0.0.1:%d'}, {name: typo, type: zabbix, server: '127.0.0.1:%1$d', host: typo, alerts: false}]"
                        .formatted(zabbix.port));
        NODE.fire("z1", "z2");
        eventually(() -> assertThat(zabbix.problems())
                .contains("Gossamer: fault1 z1: z1 is unreachable", "z2 is unreachable", "\"severity\":\"4\""));
        NODE.fire("z2");
        eventually(() -> assertThat(zabbix.problems()).contains("z2").doesNotContain("z1"));
        NODE.fire();
        eventually(() -> assertThat(zabbix.problems()).isEqualTo("[]"));
        assertThat(NODE.cli(1, "receivers", "test", "typo")).contains("check that host 'typo' exists");
    }

    @Test
    void amtoolQueriesAlertsAndManagesSilences() throws Exception {
        NODE.fire("DB1", "web1");
        eventually(() -> assertThat(amtool("alert", "query", "node=~DB.*"))
                .contains("fault1", "DB1 is unreachable")
                .doesNotContain("web1"));
        assertThat(amtool("config", "show")).contains("receivers:");
        assertThat(programs.run("/usr/bin/curl", "-sS", NODE.url() + "/api/v2/alerts/groups"))
                .contains("{\"labels\":{\"rule\":\"fault1\"},\"receiver\":{\"name\":");
        String later = amtool(
                "silence",
                "add",
                "node=web1",
                "-a",
                "ops",
                "-c",
                "later",
                "--start=" + Instant.now().plusSeconds(3_600));
        String id = amtool(
                "silence", "add", "alertname=fault1", "node=~DB.*", "severity!=info", "-a", "ops", "-c", "upgrade");
        eventually(() -> assertThat(amtool("alert", "query", "--silenced"))
                .contains("DB1")
                .doesNotContain("web1"));
        assertThat(amtool("silence", "query", "node=~DB.*"))
                .contains(id, "upgrade", "severity!=\"info\"")
                .doesNotContain(later);
        String updated = JsonParser.parseString(amtool("silence", "update", "-o", "json", "-d", "3h", id))
                .getAsJsonArray()
                .get(0)
                .getAsJsonObject()
                .get("id")
                .getAsString();
        assertThat(amtool("silence", "query", "-q").lines()).containsExactlyInAnyOrder(updated, later);
        amtool("silence", "expire", updated, later);
        eventually(() -> assertThat(amtool("alert", "query")).contains("DB1", "web1"));
        assertThat(amtool("silence", "query", "-q")).isEmpty();
        assertThatThrownBy(() -> amtool("silence", "add", "nod=DB1", "-a", "ops", "-c", "typo"))
                .hasMessageContaining("did you mean 'node'");
        NODE.fire();
        eventually(() -> assertThat(amtool("alert", "query")).doesNotContain("fault1"));
    }

    private String amtool(String... words) throws IOException {
        return programs.run(Stream.concat(
                        Stream.of("/usr/bin/amtool", "--no-version-check", "--alertmanager.url=" + NODE.url()),
                        Stream.of(words))
                .toArray(String[]::new));
    }
}
