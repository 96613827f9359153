package io.gossamer.workloads.kubernetes.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiClientTest {
    private static Config config(String server, String proxy) {
        Config config = Config.empty();
        config.setMasterUrl(server);
        config.setHttpProxy(proxy);
        config.setHttpsProxy(proxy);
        config.setNoProxy(new String[] {"*.corp.example", "2001:db8::/32", "a.test:6443", "<local>"});
        return config;
    }

    /** One server plays both parts. A proxy is sent the whole URL. */
    @ParameterizedTest
    @CsvSource({"http://SELF/, /api", "http://far.test/, http://far.test/api"})
    void noEntryOfNoProxyStopsTheClient(String url, String requested) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(exchange.getRequestURI().toString().getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        String self = "127.0.0.1:" + server.getAddress().getPort();
        try (ApiClient client = new ApiClient(config(url.replace("SELF", self), "http://" + self), Map.of());
                InputStream reply = client.get("api", Duration.ofSeconds(30))) {
            assertThat(reply).hasContent(requested);
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "https://192.0.2.1:443/,",
        "https://api.corp.example/,",
        "https://[2001:db8::1]/,",
        "https://a.test:6443/,",
        "https://lower.test/,",
        "https://a.test/, http://me:pw@proxy.test:80"
    })
    void theOwnClusterAndExemptServersAreReachedDirectly(String server, String proxy) {
        Map<String, String> environment = Map.of("KUBERNETES_SERVICE_HOST", "192.0.2.1", "no_proxy", "lower.test");

        assertThat(ApiClient.proxy(config(server, "me:pw@proxy.test"), environment)
                        .orElse(null))
                .isEqualTo(proxy);
    }
}
