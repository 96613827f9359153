package io.gossamer.telemetry.keep;

import static io.gossamer.waiting.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.gossamer.daemon.EmbeddedNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class ForwarderRetryTest {

    @Test
    void aRejectedBatchIsSkippedAndAThrottledOneIsRetried(@TempDir Path directory) throws Exception {
        Iterator<Integer> statuses = List.of(422, 503, 200).iterator();
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer backend = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        backend.createContext("/", exchange -> {
            try (exchange) {
                int status = statuses.next();
                received.add(status + " "
                        + new String(new GZIPInputStream(exchange.getRequestBody()).readAllBytes(), UTF_8)
                                .replaceAll("(?s).*(batch\\d).*", "$1"));
                exchange.sendResponseHeaders(status, -1);
            }
        });
        backend.start();
        try (EmbeddedNode node = EmbeddedNode.start(
                directory,
                "n1",
                Map.of(
                        "tracing.forward.url",
                        "http://127.0.0.1:" + backend.getAddress().getPort() + "/v1/traces"))) {
            post(node, 1);
            await().until(() -> !received.isEmpty());
            post(node, 2);

            await().untilAsserted(() -> assertThat(received).containsExactly("422 batch1", "503 batch2", "200 batch2"));
        } finally {
            backend.stop(0);
        }
    }

    private static void post(EmbeddedNode node, int number) throws IOException {
        HttpURLConnection request = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + node.ports().http() + "/api/v2/spans")
                        .toURL()
                        .openConnection();
        request.setDoOutput(true);
        request.setRequestProperty("Content-Type", "application/json");
        request.getOutputStream()
                .write(
                        "[{\"traceId\":\"%1$016x\",\"id\":\"%1$016x\",\"name\":\"batch%1$d\",\"timestamp\":%2$d,\"duration\":1}]"
                                .formatted(number, System.currentTimeMillis() * 1_000)
                                .getBytes(UTF_8));
        assertThat(request.getResponseCode()).isEqualTo(202);
    }
}
