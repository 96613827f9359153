package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.targets.LocalServers;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertsRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A target file is applied with the CLI, raises labelled alerts, and appears in the web UI served by nginx under a path prefix. */
@NeedsBrowser
@Tag("soak")
class TargetsBehindProxyIT extends ClusterTest {
    private static final String NGINX = """
            server {
              listen 127.0.0.1:%d;
              location / { return 404; }
              location /gossamer/ {
                proxy_pass http://127.0.0.1:%d/;
                proxy_set_header Host $http_host;
                proxy_set_header X-Forwarded-For $remote_addr;
                proxy_http_version 1.1;
                proxy_buffering off;
              }
            }
            server { listen 127.0.0.1:%d ssl; ssl_certificate site.pem; ssl_certificate_key site.key; return 200 ok; }
            """;
    private static final String TARGETS = """
            defaults: {every: 2s, wait: 2s, labels: {team: web}, ca_file: site.pem}
            targets:
              - {name: shop, url: 'https://u:CANARY@127.0.0.1:%d/?token=CANARY', headers: {X-Key: CANARY}, expect_body: ok}
              - tcp://127.0.0.1:%d
            """;

    private DaemonProcess daemon;

    @Test
    void targetsWorkFromFileToBrowser(@TempDir Path directory) throws Exception {
        int port = FreePorts.block();
        daemon = mesh.add("n1", List.of(), Map.of("network.secret", "$(MESH_SHARED_SECRET)"))
                .start();
        try (LocalServers servers = new LocalServers(directory)) {
            mesh.awaitVoters(1, 120);
            servers.certificate("site", "shop\033[2J\nFORGED", "site", 3, "IP:127.0.0.1");
            servers.backdate("site", 3);
            servers.nginx(port, NGINX.formatted(port, daemon.port(4), port + 1));
            assertThat(cli("target", "apply", servers.write("targets.yaml", TARGETS.formatted(port + 1, port + 2))))
                    .contains("2 created");
            Await.until(
                    "the expiry alert is logged", 180, () -> daemon.logText().contains("FORGED"));

            assertThat(daemon.api().alerts(AlertsRequest.getDefaultInstance()).getAlertsList())
                    .anyMatch(alert -> alert.getRule().equals("certificate_expiring")
                            && alert.getLabelsOrDefault("team", "").equals("web"));
            for (String output :
                    List.of(daemon.logText(), cli("alerts"), cli("events"), cli("target", "test", "--name", "shop"))) {
                assertThat(output).contains("shop\\x1b[2J\\nFORGED").doesNotContain("\033", "CANARY");
            }
            assertThat(List.of(daemon.logText(), cli("status")))
                    .allSatisfy(output -> assertThat(output).contains("unexpanded placeholder"));
            browse(port);
            aRestartKeepsTheStartOfAnOutage(port);
        }
    }

    private void browse(int port) throws IOException {
        try (Browser browser = new Browser(port)) {
            browser.open("gossamer/#/targets");
            browser.awaitText(".targets tbody", "connection refused");
            browser.awaitText(".targets tbody", "expires in about 3 days");
            assertThat(browser.violations()).isEmpty();
            browser.screenshot(Path.of("target/screenshots/targets.png"));

            browser.click("a[href='#/targets/shop']");
            browser.await("#target-history canvas");
            browser.awaitText("#outlook", "shop");
            browser.awaitText("#target-state", "% uptime");
            assertThat(browser.text(".targets")).contains("team=web").doesNotContain("CANARY");
            assertThat(browser.violations()).isEmpty();
            browser.screenshot(Path.of("target/screenshots/target.png"));

            browser.open("gossamer/#/targets?q=tcp");
            browser.click(".targets tbody a");
            browser.awaitText("#target-state", "0% uptime");
            assertThat(browser.text("#target-state")).contains("Down since");
            assertThat(browser.consoleErrors()).isEmpty();
            assertThat(
                            browser.waitInPage(
                                    "import('./js/api.js').then(api => api.post('remove-target', {name: 'shop'})).catch(error => error.status).then(arguments[0])"))
                    .as("a proxied client does not count as local")
                    .isEqualTo(403L);
        }
    }

    private void aRestartKeepsTheStartOfAnOutage(int port) throws IOException {
        Await.until("the closed port has an alert", 60, () -> targetDown().isPresent());
        Alert alert = targetDown().orElseThrow();
        String start = DateTimeFormatter.ofPattern("HH:mm:ss")
                .format(Instant.ofEpochSecond(alert.getPendingAt().getSeconds()).atZone(ZoneId.systemDefault()));
        daemon.terminate();
        daemon.start();
        mesh.awaitVoters(1, 120);
        try (Browser browser = new Browser(port)) {
            browser.open("gossamer/#/targets?q=tcp");
            browser.awaitText(".targets tbody", start);
        }
    }

    private Optional<Alert> targetDown() {
        return daemon.api().alerts(AlertsRequest.getDefaultInstance()).getAlertsList().stream()
                .filter(alert -> alert.getRule().equals("target_down") && alert.hasFiringAt())
                .findFirst();
    }

    private String cli(String... arguments) throws IOException {
        List<String> words = Stream.concat(Stream.of(launcher().toString()), Stream.of(arguments))
                .toList();
        return Command.run(Map.of("GOSSAMER_AT", "127.0.0.1:" + daemon.port(3)), 120, words)
                .text();
    }
}
