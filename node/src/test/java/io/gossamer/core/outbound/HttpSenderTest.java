package io.gossamer.core.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import io.gossamer.text.Url;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpSenderTest {
    private static Request post(int port) {
        return new Request(
                "POST", Url.http("http://u:pw@127.0.0.1:" + port + "/café"), Map.of(), ByteString.copyFromUtf8("é"));
    }

    @Test
    void sendsCredentialsAnEncodedPathAndTheBody() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders()
                    .add(
                            "Seen",
                            exchange.getRequestURI() + " "
                                    + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(429, 0);
            exchange.getRequestBody().transferTo(exchange.getResponseBody());
            exchange.close();
        });
        server.start();
        try (HttpSender sender = new HttpSender("test")) {
            Response response = sender.send(post(server.getAddress().getPort()), Duration.ofSeconds(30))
                    .get();

            assertThat(response.status()).isEqualTo(429);
            assertThat(response.header("seen")).contains("/caf%C3%A9 Basic dTpwdw==");
            assertThat(response.body().toStringUtf8()).isEqualTo("é");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void requestsEndOnTimeoutAndOnClose() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
            CompletableFuture<Response> pending;
            try (HttpSender sender = new HttpSender("test")) {
                pending = sender.send(post(silent.getLocalPort()), Duration.ofHours(1));
                assertThatThrownBy(sender.send(post(silent.getLocalPort()), Duration.ofMillis(50))::get)
                        .hasMessageContaining("timed out");
            }
            assertThatThrownBy(() -> pending.get(30, TimeUnit.SECONDS)).hasCauseInstanceOf(NetworkException.class);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "https://a.test,true",
        "http://a.test,false",
        "https://x.corp.test,false",
        "https://notcorp.test,true",
        "https://192.0.2.127,false",
        "https://192.0.2.128,true",
        "https://b.test:8443,false",
        "https://b.test,true",
        "https://a.wild.test,false",
        "https://rooted.test,false",
        "https://[2001:db8::1],false",
        "https://[2001:db8::1]:8443,true",
        "https://[2001:db8::2],false",
        "https://[::1],false"
    })
    void selectsAProxyFromTheEnvironment(String url, boolean proxied) {
        Map<String, String> environment = Map.of(
                "https_proxy",
                "",
                "HTTPS_PROXY",
                "proxy.test:3128",
                "no_proxy",
                ".corp.test, 192.0.2.0/25,b.test:8443,*.wild.test,rooted.test.,[2001:db8::1]:443,[2001:db8::2],<local>,.");

        assertThat(Proxy.fromEnvironment(environment, Url.http(url)).isPresent())
                .isEqualTo(proxied);
    }
}
