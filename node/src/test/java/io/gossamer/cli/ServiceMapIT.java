package io.gossamer.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossamer.daemon.EmbeddedNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The map, linked traces and the service graph's series on three daemons, before and after one of them stops. */
@Tag("soak")
final class ServiceMapIT {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String ORDER = "a".repeat(32);
    private static final String INVOICE = "b".repeat(32);

    @Test
    void theMapNamesPeersFollowsLinksAndKeepsAStoppedService(@TempDir Path directory) throws Exception {
        try (EmbeddedNode first = EmbeddedNode.start(directory, "n1", Map.of());
                EmbeddedNode third = first.add(directory, "n3")) {
            try (EmbeddedNode second = first.add(directory, "n2")) {
                send(first, "web", ORDER, 1, 3, attribute("server.address", "10.0.0.2"));
                send(second, "cart", ORDER, 2, 2, attribute("server.address", "10.0.0.2"));
                send(second, "cart", ORDER, 3, 3, attribute("db.system", "redis"));
                send(
                        first,
                        "billing",
                        INVOICE,
                        1,
                        5,
                        "\"links\":[{\"traceId\":\"" + ORDER + "\",\"spanId\":\"0000000000000002\"}]");

                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(
                                () -> assertThat(get(first, "/metrics"))
                                        .contains(
                                                "traces_service_graph_request_total{client=\"web\",connection_type=\"\",server=\"cart\"} 1"));
                assertThat(run(first, "services", "--dependencies", "--environment", "production"))
                        .containsPattern("web +cart +1")
                        .containsPattern("cart +redis \\(cache\\) +1")
                        .containsPattern("cart +billing +1");
                assertThat(run(first, "services", "--environment", "prod")).contains("No matching", "production");
                assertThat(run(second, "trace", ORDER)).containsPattern("from +" + INVOICE + " +billing");
            }
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(run(first, "services", "--dependencies"))
                            .containsPattern("web +cart \\(down\\) +1")
                            .containsPattern("cart \\(down\\) +redis \\(cache\\)"));
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(run(third, "services")).contains("cart is down"));
        }
    }

    private static String attribute(String key, String value) {
        return "\"attributes\":[{\"key\":\"" + key + "\",\"value\":{\"stringValue\":\"" + value + "\"}}]";
    }

    /** A span's parent is the one with the previous id. */
    private static void send(EmbeddedNode node, String service, String trace, int id, int kind, String fields)
            throws Exception {
        long now = System.currentTimeMillis() * 1_000_000;
        String json = """
                {"resourceSpans":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"%s"}},
                {"key":"deployment.environment.name","value":{"stringValue":"production"}}]},
                "scopeSpans":[{"spans":[{"traceId":"%s","spanId":"%016x","parentSpanId":"%s","name":"op","kind":%d,
                "startTimeUnixNano":"%d","endTimeUnixNano":"%d",%s}]}]}]}""".formatted(
                service, trace, id, id == 1 ? "" : "%016x".formatted(id - 1), kind, now - 5_000_000, now, fields);
        HttpRequest request = HttpRequest.newBuilder(uri(node, "/v1/traces"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        assertThat(HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
                .isEqualTo(200);
    }

    private static String get(EmbeddedNode node, String path) throws Exception {
        return HTTP.send(HttpRequest.newBuilder(uri(node, path)).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static URI uri(EmbeddedNode node, String path) {
        return URI.create("http://127.0.0.1:" + node.ports().http() + path);
    }

    private static String run(EmbeddedNode node, String... arguments) {
        RecordingTerminal run = new RecordingTerminal()
                .with("GOSSAMER_AT", "127.0.0.1:" + node.ports().grpc())
                .run(arguments);
        assertThat(run.code()).as(run.err()).isZero();
        return run.out();
    }
}
