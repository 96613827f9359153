package io.gossamer.cluster.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.sun.net.httpserver.HttpServer;
import io.gossamer.bench.history.LocalHttp;
import io.gossamer.bench.history.PrometheusProcess;
import io.gossamer.bench.metrics.NodeClient;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scrapes and discovery behave as in Prometheus. */
@NullMarked
@Tag("extended")
class ScrapeComparisonIT extends ClusterTest {
    private static final List<String> PAGES = List.of(
            "a{x=\"1\r2\",y=\"\r\"} 1\n",
            "a{x=\"1\r\n# 2\n\"} 1\nb 2\n",
            "a{x=\"\t\f\013\033\205\u2028 é😀\"} 1\n",
            "a{x=\"1\0z\"} 1\n",
            "a{x=\"\\r\\\"\\\\\",y=\"}#{\"} 1\nb 2\n",
            "# HELP a one\rtwo \"\na 1\n",
            "# one\rb 2\n#\" \na 1\n",
            "#HELP \"\n# UNIT \"\n# HELP a \na 1\n",
            "a{x=\"1\" y=\"2\"z=\"3\",} 1\n",
            "\na { x = \"1\" }\t1e3 \nb{}-.5",
            "a nan\nb +Infinity\n",
            "a 1\rb 2\n",
            "a{x=\"1} 1\nb 2\n",
            "a{x=\"1\",x=\"2\"} 1\n",
            "a{,} 1\n");

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final String address = "127.0.0.1:" + server.getAddress().getPort();

    @TempDir
    Path directory;

    ScrapeComparisonIT() throws IOException {
        server.start();
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    @Test
    void unusualResponsesGiveTheSameSeries() throws Exception {
        Cli.need("prometheus");
        server.createContext("/", exchange -> {
            String page = PAGES.get(
                    Integer.parseInt(exchange.getRequestURI().getPath().substring(1)));
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(page.getBytes(UTF_8));
            exchange.close();
        });
        List<String> targets = IntStream.range(0, PAGES.size())
                .mapToObj(i -> "{targets: ['%s'], labels: {__metrics_path__: /%d, page: '%2$d'}}".formatted(address, i))
                .toList();
        String jobs = "[{job_name: odd, scrape_interval: 1s, static_configs: " + targets + "}]";
        NodeClient node = new NodeClient(mesh.add("n1", List.of(), Map.of("metrics.scrape_configs", jobs))
                .start());
        try (PrometheusProcess prometheus = new PrometheusProcess(directory, "scrape_configs: " + jobs)) {
            node.awaitReady();
            String scraped = "count(count_over_time(up{job='odd'}[1m]) > 2)";
            Await.until(
                    "both have scraped",
                    60,
                    () -> node.sum(scraped) == PAGES.size()
                            && prometheus.query(scraped).contains((double) PAGES.size()));

            assertThat(node.sum("a{x='1\\r2'}")).isEqualTo(1);
            assertThat(series(node.http(), "/prometheus"))
                    .containsExactlyInAnyOrderElementsOf(series(prometheus.http(), ""));
        }
    }

    private static List<String> series(LocalHttp http, String prefix) throws IOException, InterruptedException {
        String query =
                URLEncoder.encode("label_replace({job='odd', __name__=~'a|b|up'}, 'instance', '', 'job', '.*')", UTF_8);
        return http
                .json(prefix + "/api/v1/query?query=" + query)
                .getAsJsonObject("data")
                .getAsJsonArray("result")
                .asList()
                .stream()
                .map(JsonElement::getAsJsonObject)
                .map(series -> series.get("metric") + " "
                        + series.getAsJsonArray("value").get(1))
                .toList();
    }

    /** One server plays both parts. A proxy is sent the whole URL. */
    @Test
    void onlyRemoteWriteTakesItsProxyFromTheEnvironmentUnasked() throws Exception {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        server.createContext("/", exchange -> {
            seen.add(exchange.getRequestURI().getPath()
                    + (exchange.getRequestURI().isAbsolute() ? " proxied" : ""));
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
        });
        String far = "far.test:" + server.getAddress().getPort();
        String jobs = """
                [{job_name: a, scrape_interval: 1s, proxy_url: 'http://%2$s', static_configs: [{targets: ['%1$s']}]}, \
                {job_name: b, http_sd_configs: [{url: 'http://%1$s/default'}, \
                {url: 'http://%1$s/asked', proxy_from_environment: true}, \
                {url: 'http://%1$s/exempt', proxy_url: 'http://%2$s', no_proxy: '*.test'}]}]""".formatted(far, address);
        String stores = "[{url: 'http://%s/write'}, {name: b, url: 'http://%1$s/near', proxy_from_environment: false}]"
                .formatted(far);
        DaemonProcess node =
                mesh.add("n1", List.of(), Map.of("metrics.scrape_configs", jobs, "metrics.remote_write", stores));
        node.addVariable("http_proxy", "http://" + address);
        node.addVariable(
                "JAVA_TOOL_OPTIONS",
                "-Djdk.net.hosts.file="
                        + Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost far.test\n"));
        node.start();

        Await.until("every client has called", 60, () -> seen.size() >= 6);
        assertThat(seen)
                .containsOnly("/metrics proxied", "/default", "/asked proxied", "/exempt", "/write proxied", "/near");
    }
}
