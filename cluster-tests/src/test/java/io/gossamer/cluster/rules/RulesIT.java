package io.gossamer.cluster.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.HeldWebhook;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.ApplyConfigRequest;
import io.gossamer.proto.MeshConfigurationGrpc;
import io.gossamer.proto.RulesRequest;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rule on three daemons, whose leader is killed and returns. */
@Tag("soak")
class RulesIT extends ClusterTest {
    private static final String RULES = """
            groups:
            - name: queues
              interval: 1s
              rules:
              - {alert: Deep, expr: queue_depth > 5, for: 10s}
              - {alert: Backlog, expr: sum(queue_depth) > 5}
            """;

    private final Map<String, Integer> depths = new ConcurrentHashMap<>();

    private static void apply(DaemonProcess daemon, String document) {
        MeshConfigurationGrpc.newBlockingStub(daemon.api().getChannel())
                .applyConfig(
                        ApplyConfigRequest.newBuilder().setDocument(document).build());
    }

    private static Optional<Alert> alert(DaemonProcess daemon, String subject) {
        return daemon.api().alerts(AlertsRequest.getDefaultInstance()).getAlertsList().stream()
                .filter(alert -> alert.getSubject().equals(subject))
                .findAny();
    }

    @Test
    void alertsSurviveTheLeaderAndEndOnlyWithTheirNodesWord() throws Exception {
        HttpServer exporter = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        exporter.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(("queue_depth "
                                + depths.getOrDefault(exchange.getRequestURI().getPath(), 0) + "\n")
                        .getBytes(StandardCharsets.UTF_8));
            }
        });
        exporter.start();
        try (HeldWebhook webhook = new HeldWebhook()) {
            Map<String, String> settings = Map.of("alerting.webhooks", webhook.url());
            DaemonProcess first = mesh.add("n1", List.of(), settings).start();
            mesh.add("n2", List.of(first.gossipAddress()), settings).start();
            mesh.add("n3", List.of(first.gossipAddress()), settings).start();
            mesh.awaitVoters(3, 120);
            DaemonProcess leader = mesh.leader().orElseThrow();
            DaemonProcess other = mesh.daemons().get(leader.equals(first) ? 1 : 0);
            int port = exporter.getAddress().getPort();
            String ofLeader = leader.name() + ":" + port;
            String ofOther = other.name() + ":" + port;
            depths.put("/" + leader.name(), 9);
            apply(
                    other,
                    Stream.of(leader, other)
                            .map(daemon ->
                                    "{job_name: N, nodes: node=N, metrics_path: /N, scrape_interval: 1s, static_configs: [{targets: ['127.0.0.1:%d']}]}"
                                            .formatted(port)
                                            .replace("N", daemon.name()))
                            .collect(Collectors.joining(",", "metrics: {scrape_configs: [", "]}")));
            apply(other, RULES);
            assertThat(webhook.awaitArrival(ofLeader, 60).notification().getLabelsMap())
                    .containsEntry("node", leader.name());
            assertThat(other.api().rules(RulesRequest.getDefaultInstance()).getRulesList())
                    .filteredOn(rule -> rule.containsParameters("runs_on"))
                    .extracting(
                            rule -> rule.getParametersOrThrow("runs_on") + " " + rule.getParametersOrThrow("firing"))
                    .containsExactly("each node 1", "leader 1");

            depths.put("/" + other.name(), 9);
            Await.until("a pending alert", 30, () -> alert(other, ofOther).isPresent());
            String pending = alert(other, ofOther).orElseThrow().getId();
            leader.kill();
            assertThat(webhook.awaitArrival(ofOther, 60).notification().getAlertId())
                    .isEqualTo(pending);

            depths.clear();
            Await.until("the live node's alert to end", 30, () -> webhook.resolutions(ofOther) == 1);
            assertThat(alert(other, "queues")).isPresent();
            assertThat(alert(other, ofLeader)).isPresent();
            assertThat(webhook.resolutions(ofLeader) + webhook.resolutions("queues"))
                    .isZero();

            leader.start();
            Await.until(
                    "the others to end",
                    90,
                    () -> webhook.resolutions(ofLeader) == 1 && webhook.resolutions("queues") == 1);
            assertThat(webhook.arrivals().stream()
                            .filter(arrival -> arrival.notification().containsLabels("rule_group"))
                            .map(HeldWebhook.Arrival::key)
                            .distinct())
                    .hasSize(6);
        } finally {
            exporter.stop(0);
        }
    }
}
