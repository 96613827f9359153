package io.gossamer.core.http;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.rpc.MeshJson;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.proto.LinksRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.RulesRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The JSON API of a real node. */
@Tag("daemons")
@Timeout(300)
final class JsonApiTest {
    @TempDir
    static Path directory;

    private static EmbeddedNode node;
    private static int port;

    @BeforeAll
    static void start() throws Exception {
        node = EmbeddedNode.start(directory, "n1", Map.of("api.allowed_origins", "https://mesh.example"));
        port = node.ports().http();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void everyVerbHasAPathAndTheIndexNamesIt() throws Exception {
        String index = RawHttp.get(port, "/api/v1");
        for (var method : MeshGrpc.getServiceDescriptor().getMethods()) {
            String path = method.getBareMethodName()
                    .replaceAll("([a-z])([A-Z])", "$1-$2")
                    .toLowerCase(java.util.Locale.ROOT);
            assertThat(index).contains("\"/api/v1/" + path + "\"");
        }
        for (String guess : List.of("/api", "/api/", "/api/v1/")) {
            assertThat(RawHttp.body(RawHttp.get(port, guess))).as(guess).isEqualTo(RawHttp.body(index));
        }
    }

    @Test
    void headIsGetWithoutABodyAndTheConnectionGoesOn() throws Exception {
        try (RawHttp raw = new RawHttp(port)) {
            raw.send("HEAD /api/v1/status HTTP/1.1\r\nHost: localhost\r\n\r\n");
            assertThat(raw.readUntil("\r\n\r\n")).startsWith("HTTP/1.1 200").contains("content-length: ");
            raw.send("GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n");
            assertThat(raw.reply()).startsWith("HTTP/1.1 200").endsWith("ok\n");
        }
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws Exception {
        try (RawHttp raw = new RawHttp(port)) {
            String get = "GET %s HTTP/1.1\r\nHost: localhost\r\n\r\n";
            raw.send(String.format(get + get + get, "/api/v1/status", "/livez", "/api/v1/rules"));
            assertThat(raw.reply()).contains("1/1 alive");
            assertThat(raw.reply()).endsWith("ok\n");
            assertThat(raw.reply()).contains("link_down");
        }
    }

    @Test
    void aListedOriginMayReadAndAStrangeOneMayNot() throws Exception {
        assertThat(origin("https://mesh.example"))
                .startsWith("HTTP/1.1 200")
                .contains("access-control-allow-origin: https://mesh.example");
        assertThat(origin("http://localhost")).startsWith("HTTP/1.1 200").doesNotContain("access-control");
        assertThat(origin("http://evil.example")).startsWith("HTTP/1.1 403").contains("api.allowed_origins");
        assertThat(origin("null")).startsWith("HTTP/1.1 403");
    }

    private String origin(String origin) throws IOException {
        return RawHttp.ask(port, "GET /api/v1/status HTTP/1.1\r\nHost: localhost\r\nOrigin: " + origin + "\r\n\r\n");
    }

    @Test
    void onlyAddressesAndKnownNamesAreTakenAsHost() throws Exception {
        for (String good :
                List.of("localhost:7405", "127.0.0.1", "[::1]:7405", "10.1.2.3:7405", "N1:7405", "mesh.example")) {
            assertThat(host(good)).as(good).startsWith("HTTP/1.1 200");
        }
        for (String bad : List.of("evil.example", "127.0.0.1.evil.example:7405", "[evil]", "localhost.evil.example")) {
            assertThat(host(bad)).as(bad).startsWith("HTTP/1.1 403").contains("\"hint\"");
        }
        assertThat(RawHttp.ask(port, "GET /api/v1/status HTTP/1.1\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 400");
    }

    private String host(String host) throws IOException {
        return RawHttp.ask(port, "GET /api/v1/status HTTP/1.1\r\nHost: " + host + "\r\n\r\n");
    }

    @Test
    void matrixColumnsAreServedAndCompressed() throws Exception {
        String path = "/api/v1/matrix-columns";
        assertThat(RawHttp.body(RawHttp.get(port, path + "?local_only=true"))).startsWith("{\"at\":");
        assertThat(RawHttp.ask(port, "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nAccept-Encoding: gzip\r\n\r\n"))
                .contains("content-encoding: gzip");
        assertThat(RawHttp.get(port, path + "?local=1")).startsWith("HTTP/1.1 400");
        assertThat(RawHttp.post(port, path, "application/json", "{}")).startsWith("HTTP/1.1 405");
    }

    @Test
    void jsonIsTheGrpcReplyInProtobufsMapping() throws Exception {
        await().untilAsserted(() -> assertThat(RawHttp.body(RawHttp.get(port, "/api/v1/rules")))
                .isEqualTo(MeshJson.print(node.mesh().rules(RulesRequest.getDefaultInstance())) + "\n"));
        assertThat(RawHttp.get(port, "/api/v1/status"))
                .contains("content-type: application/json", "\"isolated\":false")
                .doesNotContain("oldestAgeSeconds");
    }

    @Test
    void changeIsAPostOfJson() throws Exception {
        assertThat(RawHttp.post(port, "/api/v1/drain", "application/json", "{\"node\":\"n1\",\"forSeconds\":60}"))
                .startsWith("HTTP/1.1 200");
        assertThat(RawHttp.get(port, "/api/v1/members")).contains("drainedUntil");
        assertThat(RawHttp.post(port, "/api/v1/reload", "application/json; charset=utf-8", ""))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void replyKnownToBeTooLargeIsRejectedUnlessNarrowed() throws Exception {
        node.registry()
                .rpcs()
                .estimateReplyBytes(request -> request.equals(LinksRequest.getDefaultInstance()) ? 1_080_000 : 0);
        assertThat(RawHttp.get(port, "/api/v1/links"))
                .startsWith("HTTP/1.1 400")
                .contains("(at least 1054 kB, the limit is 1024)", "narrow it");
        assertThat(RawHttp.get(port, "/api/v1/links?badOnly=true")).startsWith("HTTP/1.1 200");
    }

    @Test
    void metricsAreServedAsText() throws Exception {
        assertThat(RawHttp.get(port, "/metrics")).contains("text/plain; version=0.0.4", "gossamer_ready 1");
    }

    @Test
    void theAlertmanagerApiListsReceiversByName() throws Exception {
        assertThat(RawHttp.body(RawHttp.get(port, "/api/v2/receivers")))
                .isEqualToIgnoringWhitespace("[{\"name\":\"log\"}]");
    }
}
