package io.gossamer.cli.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.config.NotificationConfig;
import io.gossamer.alerting.route.Route;
import io.gossamer.alerting.route.Routing;
import io.gossamer.cli.Main;
import io.gossamer.cli.command.Terminal;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.metrics.scrape.ScrapeConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImportConfigCommandTest {
    @TempDir
    Path directory;

    private String out;
    private String err;

    private int convert(String yaml) throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int code = Main.run(
                new Terminal(
                        new PrintStream(output, true, StandardCharsets.UTF_8),
                        new PrintStream(errors, true, StandardCharsets.UTF_8),
                        Map.of(),
                        false,
                        Instant::now),
                new String[] {
                    "config",
                    "import",
                    "--strict",
                    Files.writeString(directory.resolve("in.yml"), yaml).toString()
                });
        out = output.toString(StandardCharsets.UTF_8);
        err = errors.toString(StandardCharsets.UTF_8);
        return code;
    }

    private GossamerConfig load() throws Exception {
        return ConfigLoader.load(Optional.of(Files.writeString(directory.resolve("out.yml"), out)), Map.of(), Map.of());
    }

    @Test
    void prometheusSettingsAndTheirRuleFilesLoad() throws Exception {
        Files.writeString(
                directory.resolve("a.rules"),
                "groups: [{name: example, rules: [{alert: A, expr: up == 0}, {alert: Broken, expr: 'up =='}]}]");
        Files.writeString(
                directory.resolve("b.rules"),
                "groups: [{name: example, rules: [{alert: B, expr: up, annotations: {summary: fine, graph: '{{ graphLink 1 }}'}}]}]");

        assertThat(convert("""
                global: {scrape_interval: 15s, query_log_file: /tmp/q}
                rule_files: ['*.rules', absent.yml]
                alerting: {alertmanagers: [{static_configs: [{targets: ['am:9093']}]}]}
                scrape_configs:
                  - &base
                    job_name: node
                    scrape_timeout: 90s
                    scrape_interval: 2m
                    enable_http2: false
                    static_configs: [{targets: ['localhost:9100'], labels: {version: 1.10}}]
                  - {<<: *base, job_name: second}
                  - {job_name: cloud, ec2_sd_configs: [{region: eu-west-1}]}
                  - {job_name: guarded, oauth2: {client_secret: hunter2}, static_configs: [{targets: ['a:1']}]}
                remote_write:
                  - {url: 'https://store.example/write', queue_config: {capacity: 1}}
                """)).isEqualTo(1);

        assertThat(load().section(ScrapeConfig.SECTION).jobs()).hasSize(2);
        assertThat(out)
                .contains(
                        "version: 1.10",
                        "scrape_timeout: 90s",
                        "name: example-2",
                        "alert: A",
                        "summary: fine",
                        "store.example")
                .doesNotContain("Broken");
        assertThat(err)
                .contains(
                        "in.yml:1: query_log_file",
                        "absent.yml",
                        "in.yml:3: alerting",
                        "in.yml:9: enable_http2 of job node",
                        "job cloud",
                        "job guarded",
                        "queue_config",
                        "rule Broken",
                        "graph of rule B",
                        "loopback")
                .doesNotContain("hunter2");
    }

    @Test
    void alertsReachTheDestinationsThatAlertmanagerWouldChoose() throws Exception {
        convert("""
                global: {smtp_smarthost: 'mail.example:587', smtp_from: am@example.org, slack_api_url: 'https://hooks.example/x', resolve_timeout: 5m}
                route:
                  receiver: Team X
                  routes:
                    - {match: {severity: page}, receiver: pager}
                    - {match: {team: audit}, receiver: hook, continue: true}
                    - {matchers: ['alertname = Watchdog'], receiver: 'null'}
                    - {match: {team: db}, receiver: genie}
                receivers:
                  - name: 'null'
                  - name: Team X
                    email_configs: [{to: 'a@example.org, b@example.org'}]
                    slack_configs: [{channel: '#ops', title: '{{ .CommonLabels.alertname }}'}]
                  - {name: pager, pagerduty_configs: [{routing_key: abc}]}
                  - {name: hook, webhook_configs: [{url: 'http://hook.example/', http_config: {basic_auth: {username: u, password: p}}}]}
                  - {name: genie, opsgenie_configs: [{api_key: hunter2}]}
                  - name: chats
                    telegram_configs: [{bot_token: '1:a', chat_id: -5}]
                    discord_configs: [{webhook_url: 'https://discord.example/x'}]
                    msteamsv2_configs: [{webhook_url: 'https://teams.example/x'}]
                inhibit_rules: [{source_match: {severity: critical}, target_match: {severity: warning}, equal: [instance]}]
                """);
        NotificationConfig config = load().section(NotificationConfig.SECTION);
        Function<Map<String, String>, List<String>> receivers = labels -> new Routing(List.of(), config.routes())
                .match(labels).stream().map(Route::receiver).toList();

        assertThat(config.receivers()).as(err).hasSize(7);
        assertThat(config.inhibitRules()).hasSize(1);
        assertThat(receivers.apply(Map.of("severity", "critical"))).containsExactly("Team-X-email", "Team-X-slack");
        assertThat(receivers.apply(Map.of("severity", "critical", "rule_severity", "page")))
                .containsExactly("pager");
        assertThat(receivers.apply(Map.of("team", "db"))).containsExactly("Team-X-email", "Team-X-slack");
        assertThat(receivers.apply(Map.of("alertname", "Watchdog"))).containsExactly("log");
        assertThat(err)
                .contains(
                        "title of receiver",
                        "opsgenie_configs",
                        "genie go to Team-X-email and Team-X-slack",
                        "`continue`")
                .doesNotContain("hunter2");
    }

    @Test
    void aRefusedPasswordIsExplainedButNotShown() throws Exception {
        convert("""
                route: {receiver: a}
                receivers:
                  - name: a
                    email_configs: [{to: a@b.example, from: a@b.example, smarthost: 'b.example:25', auth_username: u, auth_password: "x\\nhunter2"}]
                """);

        assertThat(err).contains("password must be text on one line").doesNotContain("hunter2");
    }

    @Test
    void kubernetesObjectsGiveTheirGroups() throws Exception {
        String object =
                "{kind: PrometheusRule, metadata: {name: a}, spec: {groups: [{name: g, rules: [{record: r, expr: 1}]}]}}";

        assertThat(convert("---\n" + object + "\n---\nkind: List\nitems: [" + object + "]\n---\n"))
                .as(err)
                .isZero();
        assertThat(out).startsWith("groups:\n  - name: g\n").contains("name: g-2");
        assertThat(load().warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "[{", "a: &a [*a]", "groups: {{ .Values.groups }}", "just text", "global: {}\nglobal: {}"})
    void whatCannotBeConvertedPrintsOnlyAnError(String yaml) throws Exception {
        assertThat(convert(yaml)).as(err).isEqualTo(2);
        assertThat(out).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{name: a}", "{name: a, opsgenie_configs: [{api_key: k}]}"})
    void routesWithoutAnyDestinationSayThatThereAreNoReceivers(String receiver) throws Exception {
        convert("route: {receiver: a}\nreceivers: [" + receiver + "]");

        assertThat(out).contains("receivers: []", "receiver: log");
        assertThat(err).contains("removes the mesh's receivers");
        assertThat(load().section(NotificationConfig.SECTION).receivers()).isEmpty();
    }

    @Test
    void lokisRulesBecomeLogQlRules() throws Exception {
        assertThat(convert("""
        groups:
          - name: mixed
            rules:
              - {alert: Plain, expr: 'sum(rate({job="a"}[5m])) > 1'}
              - {alert: Filtered, expr: 'count_over_time({job="a"} != "b" [5m]) > 1'}
              - {record: 'a:errors', expr: 'sum(rate({job="a"} | json | level="error" [5m]))'}
              - {alert: Named, expr: 'rate(errors{job=~"a|b"}[5m]) > 1'}
              - {alert: ByName, expr: 'rate({__name__="errors"}[5m]) > 1'}
        """)).isZero();
        assertThat(out.lines().filter(line -> line.contains("logql:"))).hasSize(3);
        assertThat(out.lines().filter(line -> line.contains("expr:")))
                .hasSize(2)
                .allMatch(line -> line.contains("errors"));
        assertThat(err).contains("LogQL in 3 of its 5 rules");
        load();
    }

    @Test
    void anImportWhoseAlertsWouldReachNobodyFails() throws Exception {
        assertThat(convert("{route: {receiver: genie}, receivers: [{name: genie, opsgenie_configs: [{api_key: k}]}]}"))
                .isEqualTo(1);
        assertThat(err).contains("genie will reach nobody");
    }

    @Test
    void aMistypedReceiverDoesNotLeaveItsAlertsWithNobody() throws Exception {
        String receivers = "receivers: [{name: ops, webhook_configs: [{url: 'http://hook.example/'}]}]}";
        convert("{route: {receiver: Ops}, " + receivers);
        assertThat(out).contains("receiver: ops").doesNotContain("receiver: log");

        assertThat(convert("{route: {group_wait: 1s}, " + receivers)).isEqualTo(2);
        assertThat(err).contains("the top-level route needs a receiver");
    }
}
