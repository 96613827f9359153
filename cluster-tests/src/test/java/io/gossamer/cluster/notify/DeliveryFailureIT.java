package io.gossamer.cluster.notify;

import static io.gossamer.cluster.notify.NotifyingNode.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.notify.HttpSink;
import io.gossamer.proto.AlertsRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What an operator sees when a receiver rejects messages. */
@Tag("extended")
class DeliveryFailureIT {
    @RegisterExtension
    static final NotifyingNode NODE = new NotifyingNode();

    @Test
    void aRejectedMessageShowsEverywhereUntilATestPasses() throws Exception {
        try (HttpSink sink = new HttpSink()) {
            sink.answer(request -> request.uri().getPath().contains("SECRET") ? 400 : 200);
            NODE.configure("""
                    receiver_failing_after: 1s
                    webhooks: [{name: old, url: "URL/SECRET"}]
                    receivers:
                      - {name: backup, type: webhook, url: "URL/backup"}
                      - {name: watchdog, type: heartbeat, url: "URL/beat", interval: 1s}
                    """.replace("URL", sink.url()));
            NODE.fire("n1");
            String failure = "Delivery to receiver old failed: the receiver answered 400";
            eventually(() ->
                    assertThat(sink.alerts("/backup", "firing").toString()).contains(failure));
            assertThat(NODE.daemon.logText())
                    .containsPattern("WARN.*" + failure)
                    .doesNotContain("SECRET");
            assertThat(NODE.cli(0, "events")).contains("notification.failed");
            assertThat(get("/api/v1/status")).contains(failure);
            assertThat(get("/metrics"))
                    .contains(
                            "gossamer_receiver_failing{receiver=\"old\"} 1",
                            "gossamer_receiver_failing{receiver=\"backup\"} 0",
                            "gossamer_alert_refused_total{reason=\"old\"} 1");
            assertThat(NODE.cli(1, "receivers")).containsPattern("old +webhook +failing");
            assertThat(NODE.cli(2, "status", "--nagios"))
                    .startsWith("GOSSAMER CRITICAL - n1 is unreachable | nodes_alive=1;")
                    .hasLineCount(1);
            String id = NODE.daemon.api().alerts(AlertsRequest.getDefaultInstance()).getAlertsList().stream()
                    .filter(alert -> alert.getSubject().equals("n1"))
                    .findFirst()
                    .orElseThrow()
                    .getId();
            assertThat(NODE.cli(0, "alerts", "close", id)).contains("still measured");
            assertThat(NODE.cli(0, "alerts", "silence", "node=N1", "--for", "1h"))
                    .contains("matches no known node (did you mean 'n1'?)");
            assertThat(NODE.cli(0, "alerts", "silence", "node=~n.*", "severity=Critical", "--for", "1h"))
                    .contains("1 open alert matches", "fault1 n1", "nodes: n1");

            sink.answer(request -> 200);
            assertThat(NODE.cli(0, "receivers", "test", "old")).contains("was delivered");
            eventually(() ->
                    assertThat(sink.alerts("/backup", "resolved").toString()).contains("delivery works again"));
            assertThat(get("/api/v1/status")).doesNotContain(failure);
            assertThat(sink.accepted("/beat")).hasSizeGreaterThan(1);
            NODE.daemon.kill();
            assertThat(NODE.cli(3, "status", "--nagios")).startsWith("GOSSAMER UNKNOWN - ");
        }
    }

    private static String get(String path) throws IOException {
        try (InputStream body = URI.create(NODE.url() + path).toURL().openStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }
}
