package io.gossamer.diagnosis;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import com.sun.net.httpserver.HttpServer;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.notify.Message;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.DiagnosisGrpc;
import io.gossamer.proto.GetIncidentRequest;
import io.gossamer.proto.Incident;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Telemetry;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two daemons, spans over OTLP and a webhook: a fault is one notification, a changed diagnosis an update, and the incident stays. */
@Tag("extended")
class OnePageIT {
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<AlertNotification> sent = new CopyOnWriteArrayList<>();
    private final Shop shop = new Shop(1);
    private List<EmbeddedNode> nodes = List.of();
    private long sentUntilNanos = System.currentTimeMillis() * 1_000_000 - 60_000_000_000L;

    @Test
    void aDatabaseLockIsOneNotification(@TempDir Path directory) throws Exception {
        HttpServer webhook = webhook();
        Map<String, String> settings = settings(webhook);
        try (EmbeddedNode n1 = EmbeddedNode.start(directory, "n1", settings);
                EmbeddedNode n2 = EmbeddedNode.start(directory, "n2", joining(n1, settings))) {
            nodes = List.of(n1, n2);
            send();
            assertThat(get("root-cause").body()).contains("Nothing stands out.");

            // The query took time, and the fault must not reach back into it.
            send();
            shop.databaseMillis = 300;
            shop.databaseError = "Lock wait timeout exceeded";
            sendUntil(() -> incidents()
                    .anyMatch(incident -> incident.getAlertsList().stream()
                                    .filter(alert -> alert.getState() == AlertState.FIRING)
                                    .count()
                            == 7));
            sendUntil(() -> !sent.isEmpty());
            assertThat(sent)
                    .singleElement()
                    .satisfies(page -> assertThat(page.getSummary())
                            .startsWith("mysql db1: UPDATE payments fails with \"Lock wait timeout exceeded\"")
                            .contains("affects checkout, frontend and payments"));
            String id = sent.get(0).getAlertId();
            // A delivery is recorded only after the receiver has answered.
            sendUntil(() -> !get("explain-paging?service=checkout").body().contains("waits for the delivery"));
            assertThat(get("explain-paging?service=checkout").body())
                    .contains("requests failed in the last", "It is covered by " + id);
            assertThat(get("explain-paging?service=nobody").body()).contains("No node counts requests");
            assertThat(get("explain-paging?service=Checkout").body()).contains("did you mean");
            assertThat(get("root-cause?service=checkout").body()).contains("\"dependency\"", "mysql db1");
            assertThat(get("root-cause?start=2030-01-01T00:00:00Z").statusCode())
                    .isEqualTo(400);

            shop.databaseMillis = 3;
            shop.databaseError = "";
            sendUntil(() -> sent.size() > 1 && incidents().findAny().isEmpty());
            assertThat(sent).extracting(AlertNotification::getStatus).containsExactly("firing", "resolved");
            Incident past = DiagnosisGrpc.newBlockingStub(n2.channel())
                    .getIncident(GetIncidentRequest.newBuilder().setId(id).build());
            assertThat(past.getState()).isEqualTo("resolved");
            assertThat(past.getAlertsList()).hasSize(7);
            assertThat(past.getCause().getExampleTracesList()).isNotEmpty();
            assertThat(get("get-incident?id=" + past.getAlerts(3).getId()).body())
                    .contains("Lock wait timeout");
            assertThat(get("get-incident?id=none").statusCode()).isEqualTo(404);
        } finally {
            webhook.stop(0);
        }
    }

    /** The model replies only after the page has gone, and names a victim. */
    @Test
    void aSecondOpinionDelaysNothingAndIsOneUpdateIfItDisagrees(@TempDir Path directory) throws Exception {
        HttpServer webhook = webhook();
        List<String> asked = new CopyOnWriteArrayList<>();
        HttpServer model = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        model.createContext("/v1/chat/completions", exchange -> {
            asked.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            await().until(() -> !sent.isEmpty());
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("""
                    {"choices": [{"message": {"content":
                      "{\\"component\\": \\"checkout\\", \\"lines\\": [1], \\"sentence\\": \\"Its calls fail.\\"}"}}]}
                    """.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        model.start();
        Map<String, String> settings = new HashMap<>(settings(webhook));
        settings.put(
                "alerting.opinion.url", "http://127.0.0.1:" + model.getAddress().getPort() + "/v1");
        settings.put("alerting.opinion.model", "small");
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", settings)) {
            nodes = List.of(node, node);
            send();
            shop.databaseMillis = 300;
            shop.databaseError = "Lock wait timeout exceeded";
            sendUntil(() -> sent.size() > 1);

            assertThat(sent)
                    .extracting(AlertNotification::getAlertId)
                    .containsOnly(sent.get(0).getAlertId());
            assertThat(sent)
                    .extracting(page -> page.getCause().getPage().hasOpinion())
                    .containsExactly(false, true);
            assertThat(new MessageTemplate(MessageTemplate.DEFAULT_MESSAGE, text -> text)
                            .render(new MessageModel(Message.of(sent.get(1)), ""), 4_000))
                    .contains(
                            "Likely cause: mysql db1",
                            "\nThe model small suspects checkout, and says: \"Its calls fail.\"\n");
            assertThat(asked).singleElement().asString().contains("1. In ");
            assertThat(get("get-incident?opinion_request=true&id=" + sent.get(0).getAlertId())
                            .body())
                    .contains("You are given measurements", "small");
        } finally {
            model.stop(0);
            webhook.stop(0);
        }
    }

    /** Every request exceeds the configured latency from the start, so there is no baseline that could tell where the time is added. */
    @Test
    @Tag("soak")
    void anUnclearCauseIsOneNotification(@TempDir Path directory) throws Exception {
        HttpServer webhook = webhook();
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", settings(webhook))) {
            nodes = List.of(node, node);
            sentUntilNanos = System.currentTimeMillis() * 1_000_000;
            shop.databaseMillis = 300;
            sendUntil(() -> !sent.isEmpty());
            long evaluatedAgain = System.nanoTime() + Duration.ofSeconds(8).toNanos();
            sendUntil(() -> System.nanoTime() > evaluatedAgain);
            assertThat(sent.get(0).getSummary()).contains("cause unclear");
            assertThat(sent)
                    .extracting(AlertNotification::getAlertId)
                    .containsOnly(sent.get(0).getAlertId());
            assertThat(incidents()).hasSize(1);

            // The update has the new text even if its subject stays the same.
            shop.failingLate.put(sent.get(0).getSubject(), "template missing");
            sendUntil(() -> sent.get(sent.size() - 1).getCause().getConfidence().equals("high"));
            assertThat(sent.get(sent.size() - 1).getSummary()).contains("template missing");
        } finally {
            webhook.stop(0);
        }
    }

    @Test
    @Tag("soak")
    void anOutageOlderThanTheMeshIsNamed(@TempDir Path directory) throws Exception {
        HttpServer webhook = webhook();
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", settings(webhook))) {
            nodes = List.of(node, node);
            shop.databaseError = "Access denied";
            sendUntil(() -> sent.stream().anyMatch(page -> page.getSubject().equals("mysql db1")));
            assertThat(get("root-cause?start=" + Instant.now().minusSeconds(300))
                            .body())
                    .contains("mysql db1: UPDATE payments fails");
            assertThat(sent)
                    .extracting(AlertNotification::getAlertId)
                    .containsOnly(sent.get(0).getAlertId());
        } finally {
            webhook.stop(0);
        }
    }

    /** The delay is found only by comparison, with a time in which another service was alerting throughout. */
    @Test
    @Tag("soak")
    void aChronicAlertDoesNotTakeTheBaselineFromOtherServices(@TempDir Path directory) throws Exception {
        HttpServer webhook = webhook();
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", settings(webhook))) {
            nodes = List.of(node, node);
            sentUntilNanos = System.currentTimeMillis() * 1_000_000;
            shop.failingLate.put("frontend", "template missing");
            sendUntil(() -> !sent.isEmpty());
            long learned = System.nanoTime() + Duration.ofSeconds(8).toNanos();
            sendUntil(() -> System.nanoTime() > learned);
            shop.databaseMillis = 300;
            sendUntil(() -> incidents()
                    .flatMap(incident -> incident.getAlertsList().stream())
                    .anyMatch(alert -> alert.getSubject().equals("payments") && alert.getState() == AlertState.FIRING));
            assertThat(get("root-cause?service=payments").body()).contains("mysql db1: UPDATE payments takes");
        } finally {
            webhook.stop(0);
        }
    }

    private static Map<String, String> settings(HttpServer webhook) {
        return Map.of(
                "alerting.webhooks", "http://127.0.0.1:" + webhook.getAddress().getPort() + "/",
                "tracing.alerts.interval", "1s",
                "tracing.alerts.latency", "100ms",
                "tracing.alerts.for", "2s");
    }

    private static Map<String, String> joining(EmbeddedNode seed, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("network.join", "127.0.0.1:" + seed.ports().gossip());
        return all;
    }

    private Stream<Incident> incidents() {
        return nodes.get(1).module(DiagnosisModule.class).incidents(false).stream()
                .filter(incident -> incident.getAlerts(0).containsLabels("service"));
    }

    private void sendUntil(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(300)).until(() -> {
            send();
            return condition.call();
        });
    }

    /** Sends the requests since the last call, 30 a second; the frontend's spans go to one node and the others' to the second. */
    private void send() throws Exception {
        long now = System.currentTimeMillis() * 1_000_000;
        List<Telemetry> records = shop.requests(sentUntilNanos, now, (int) (1 + (now - sentUntilNanos) / 33_000_000));
        sentUntilNanos = now;
        for (int node = 0; node < 2; node++) {
            boolean front = node == 0;
            List<SpanRecord> spans = Otlp.only(SpanRecord.class, records).stream()
                    .filter(span -> span.service().equals("frontend") == front)
                    .toList();
            byte[] body = TracesData.newBuilder()
                    .addAllResourceSpans(Otlp.resourceSpans(spans))
                    .build()
                    .toByteArray();
            HttpRequest request = HttpRequest.newBuilder(url(node, "/v1/traces"))
                    .header("content-type", "application/x-protobuf")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                    .build();
            assertThat(http.send(request, HttpResponse.BodyHandlers.ofString()).statusCode())
                    .isEqualTo(200);
        }
    }

    private HttpResponse<String> get(String path) throws Exception {
        return http.send(
                HttpRequest.newBuilder(url(1, "/api/v1/" + path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    private URI url(int node, String path) {
        return URI.create("http://127.0.0.1:" + nodes.get(node).ports().http() + path);
    }

    private HttpServer webhook() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                AlertNotification.Builder page = AlertNotification.newBuilder();
                JsonFormat.parser()
                        .ignoringUnknownFields()
                        .merge(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8), page);
                if (page.containsLabels("service")) {
                    sent.add(page.build());
                }
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
        return server;
    }
}
