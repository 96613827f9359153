package io.gossamer.core.http;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.core.http.message.Gzip;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.http.page.StaticFiles;
import io.gossamer.core.http.stream.Downloads;
import io.gossamer.core.rpc.BindFailure;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.TestNode;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.model.Tally;
import io.gossamer.waiting.Eventually;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The limits, routing and streaming of the HTTP server, over real sockets. */
@Timeout(300)
final class HttpServerTest {
    @Test
    void aClientThatDripsItsRequestIsClosed() throws Exception {
        try (TestNode impatient = nodeThatWaits(Duration.ofSeconds(1));
                RawHttp slow = new RawHttp(impatient.http.port())) {
            slow.send("GET /api/v1 HTTP/1.1\r\nHost: loc");
            assertThat(slow.isClosed()).isTrue();
            assertThat(impatient.httpTally.value("connections_closed", "slow_request"))
                    .isEqualTo(1);
        }
    }

    @Test
    void aClientThatReadsItsReplyAByteASecondIsClosedAndDelaysNobody() throws Exception {
        byte[] packed = Gzip.pack(new byte[12 * 1024 * 1024], Gzip.FAST);
        StaticFiles large = path -> Optional.of(new StaticFiles.Asset("text/plain", "\"1\"", false, () -> packed));
        HttpServer.Settings impatient = new HttpServer.Settings(
                Optional.of("127.0.0.1"),
                0,
                List.of("n1"),
                List.of(),
                32,
                Eventually.LIMIT, // only the reply has little time: a request may come late on a busy machine
                Duration.ofSeconds(1));
        try (TestNode other = new TestNode(impatient, large);
                Socket slow = new Socket()) {
            slow.setOption(StandardSocketOptions.SO_RCVBUF, 4096);
            slow.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), other.http.port()));
            slow.getOutputStream()
                    .write("GET /large HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            slow.getInputStream().read();
            await().untilAsserted(() -> {
                assertThat(RawHttp.get(other.http.port(), "/api/v1")).startsWith("HTTP/1.1 200");
                // the count may hold a status reply too, that a busy machine took a second to send
                assertThat(other.httpTally.value("connections_closed", "slow_reply"))
                        .isPositive();
                assertThatThrownBy(() -> slow.getOutputStream().write('x'))
                        .as("closed by the node")
                        .isInstanceOf(IOException.class);
            });
        }
    }

    @Test
    void connectionsBeyondTheLimitAreClosedAndTheFirstOnesServed() throws Exception {
        try (TestNode node = nodeThatWaits(Eventually.LIMIT)) {
            int port = node.http.port();
            List<RawHttp> open = new ArrayList<>();
            try {
                for (int i = 0; i < 40; i++) {
                    open.add(new RawHttp(port));
                }
                await().untilAsserted(() -> assertThat(node.httpTally.value("connections_refused", "too_many"))
                        .isEqualTo(8));
                assertThat(open.get(0)
                                .send("GET /api/v1 HTTP/1.1\r\nHost: localhost\r\n\r\n")
                                .reply())
                        .contains("200");
            } finally {
                for (RawHttp raw : open) {
                    raw.close();
                }
            }
            await().untilAsserted(() -> assertThat(RawHttp.get(port, "/api/v1")).startsWith("HTTP/1.1 200"));
        }
    }

    private static TestNode nodeThatWaits(Duration forRequests) throws Exception {
        return new TestNode(
                new HttpServer.Settings(
                        Optional.of("127.0.0.1"), 0, List.of("n1"), List.of(), 32, forRequests, Eventually.LIMIT),
                StaticFiles.NONE);
    }

    @Test
    void filesHaveATagAreComparedByItAndServedPacked() throws Exception {
        StaticFiles files = path -> path.equals("/app.js")
                ? Optional.of(new StaticFiles.Asset(
                        "text/javascript",
                        "\"v1\"",
                        false,
                        () -> Gzip.pack("let x;".getBytes(StandardCharsets.UTF_8), Gzip.BEST)))
                : Optional.empty();
        try (TestNode node = new TestNode(TestNode.loopback(0), files)) {
            int port = node.http.port();
            assertThat(RawHttp.get(port, "/")).contains("/api/v1/status");
            String plain = RawHttp.get(port, "/app.js");
            assertThat(plain).contains("etag: \"v1\"", "content-security-policy: default-src 'self'", "let x;");
            assertThat(RawHttp.ask(port, "GET /app.js HTTP/1.1\r\nHost: localhost\r\nIf-None-Match: \"v1\"\r\n\r\n"))
                    .startsWith("HTTP/1.1 304");
            assertThat(RawHttp.ask(port, "GET /app.js HTTP/1.1\r\nHost: localhost\r\nAccept-Encoding: gzip\r\n\r\n"))
                    .contains("content-encoding: gzip");

            CompletableFuture<Void> done = new CompletableFuture<>();
            try {
                for (int i = 0; i < 2 * WorkerPool.QUEUE_MAX; i++) {
                    node.workers.execute(done::join);
                }
                assertThat(RawHttp.get(port, "/api/v1")).startsWith("HTTP/1.1 503");
                assertThat(RawHttp.get(port, "/app.js"))
                        .as("while the workers are busy")
                        .contains("let x;");
            } finally {
                done.complete(null);
            }
        }
    }

    @Test
    void takenPortNamesTheKeyToChange() throws Exception {
        try (TestNode node = new TestNode()) {
            assertThatThrownBy(() -> new TestNode(TestNode.loopback(node.http.port()), StaticFiles.NONE))
                    .isInstanceOf(BindFailure.class)
                    .hasMessageContaining("network.ports.http");
        }
    }

    @Test
    void routeCannotBeRegisteredTwice() {
        HttpRoutes routes = new HttpRoutes();
        routes.get("/a", Permission.READ, call -> HttpReply.text("a"));
        assertThatThrownBy(() -> routes.get("/a", Permission.READ, call -> HttpReply.text("b")))
                .hasMessage("HTTP route GET /a is registered twice");
    }

    @Test
    void permitIsReleasedOnceHoweverTheRequestEnds() throws Exception {
        AtomicInteger released = new AtomicInteger();
        BodyAdmission admission = head -> new BodyAdmission.Permit() {
            @Override
            public void reserve(long totalBytes) {
                if (totalBytes > 10) {
                    throw new BodyAdmission.Rejection(HttpReply.error(429, "full", ""));
                }
            }

            @Override
            public void release() {
                released.incrementAndGet();
            }
        };
        try (TestNode node = new TestNode(routes -> routes.add(
                        HttpMethod.POST,
                        "/echo/{id}",
                        Permission.INGEST,
                        call -> CompletableFuture.completedFuture(HttpReply.text(call.variable("id") + call.body())))
                .admit(admission))) {
            int port = node.http.port();
            assertThat(RawHttp.body(RawHttp.post(port, "/echo/7", "text/plain", "abc")))
                    .isEqualTo("7abc");
            assertThat(RawHttp.post(port, "/echo/7", "text/plain", "x".repeat(5_000_000)))
                    .startsWith("HTTP/1.1 429");
            try (RawHttp abandoned = new RawHttp(port)) {
                abandoned.send(
                        "POST /echo/7 HTTP/1.1\r\nHost: n1\r\nExpect: 100-continue\r\nContent-Length: 5\r\n\r\n");
                assertThat(abandoned.readUntil("\r\n\r\n")).startsWith("HTTP/1.1 100");
            }
            await().untilAsserted(() -> assertThat(released).hasValue(3));
        }
    }

    @Test
    void downloadIsCompleteOrVisiblyFails() throws Exception {
        Downloads downloads = new Downloads(
                4,
                new Tally("test"),
                call -> new Downloads.Download("text/plain", Map.of(), out -> {
                    out.write(new byte[Integer.parseInt(call.variable("bytes"))]);
                    if (call.parameter("fail").isPresent()) {
                        throw CallFailure.invalid("bad range", "");
                    }
                }));
        try (TestNode node = new TestNode(routes -> routes.stream("/file/{bytes}", Permission.READ, downloads))) {
            assertThat(download(node, "/file/3000000")).hasSize(3_000_000);
            assertThatThrownBy(() -> download(node, "/file/10?fail")).hasMessageContaining("code: 400");
            assertThatThrownBy(() -> download(node, "/file/3000000?fail")).hasMessageContaining("Premature EOF");
        }
    }

    private static byte[] download(TestNode node, String path) throws IOException {
        try (InputStream in = URI.create("http://127.0.0.1:" + node.http.port() + path)
                .toURL()
                .openStream()) {
            return in.readAllBytes();
        }
    }
}
