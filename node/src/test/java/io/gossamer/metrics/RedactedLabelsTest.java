package io.gossamer.metrics;

import static io.gossamer.metrics.PrometheusClient.sample;
import static io.gossamer.metrics.PrometheusClient.series;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.gossamer.daemon.EmbeddedNode;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class RedactedLabelsTest {
    private static final byte[] PAGE = """
            scraped{dsn="postgres://app:hunter2-a@db/shop",customer="ann"} 1
            scraped{dsn="postgres://app:hunter2-b@db/shop",customer="ann"} 2
            kinds{secret="shop-certificate",token="USDC",has_password="true"} 1
            """.getBytes(UTF_8);

    @Test
    void secretLabelsAreMaskedOnEveryPathAndTheirSeriesStillAddUp(@TempDir Path directory) throws Exception {
        HttpServer exporter = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        exporter.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, PAGE.length);
            exchange.getResponseBody().write(PAGE);
            exchange.close();
        });
        exporter.start();
        String job = "[{job_name: shop, scrape_interval: 1s, static_configs: [{targets: ['127.0.0.1:%d']}]}]"
                .formatted(exporter.getAddress().getPort());
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of("metrics.scrape_configs", job))) {
            PrometheusClient api = new PrometheusClient(node.ports().http());
            long now = System.currentTimeMillis();
            for (int i = 1; i <= 2; i++) {
                api.write(series("__name__", "written", "api_key", "hunter2-" + i)
                        .addSamples(sample(now, i))
                        .build());
                String point = """
                        {"resourceMetrics": [{"scopeMetrics": [{"metrics": [{"name": "sent", "gauge": {"dataPoints": [
                          {"timeUnixNano": "%d000000", "asInt": "%d",
                           "attributes": [{"key": "auth.token", "value": {"stringValue": "hunter2-%<d"}}]}]}}]}]}]}
                        """.formatted(now, i);
                api.post("/v1/metrics", "application/json", point.getBytes(UTF_8));
            }

            for (String metric : List.of("scraped", "written", "sent")) {
                await().untilAsserted(() ->
                        assertThat(api.values("sum(" + metric + ")").values()).containsExactly(3.0));
                assertThat(api.values(metric).toString()).contains("REDACTED").doesNotContain("hunter2");
            }
            assertThat(api.values("kinds").toString()).contains("shop-certificate", "USDC", "true");

            node.reload("tracing.redact.mask", "customer");
            await().untilAsserted(() -> assertThat(
                            api.values("sum(scraped{customer='REDACTED'})").values())
                    .containsExactly(3.0));
        } finally {
            exporter.stop(0);
        }
    }
}
