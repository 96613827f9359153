package io.gossamer.core.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gossamer.text.Url;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionPoolTest {
    private static final String OK = "HTTP/1.1 204 OK\r\n\r\n";

    private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
    private final HttpSender sender = new HttpSender("test");

    ConnectionPoolTest() throws IOException {
        server.setSoTimeout(30_000);
    }

    @AfterEach
    void close() throws IOException {
        sender.close();
        server.close();
    }

    private CompletableFuture<Response> send(String settings) {
        Request request =
                new Request("POST", Url.http("http://127.0.0.1:" + server.getLocalPort()), Map.of(), ByteString.EMPTY);
        return sender.send(
                Duration.ofSeconds(30),
                Optional.empty(),
                ClientTls.SYSTEM,
                connector -> new HttpCall(connector, Set.of())
                        .reusing(sender.pool(), settings)
                        .send(request, "127.0.0.1"));
    }

    private static void answer(Socket socket, String reply) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        assertThat(in.lines().takeWhile(line -> !line.isEmpty())).contains("POST / HTTP/1.1");
        socket.getOutputStream().write(reply.getBytes(UTF_8));
    }

    private Socket answerOnNewConnection(CompletableFuture<Response> call, String reply) throws IOException {
        Socket socket = server.accept();
        socket.setSoTimeout(30_000);
        answer(socket, reply);
        assertThat(call.join().status()).isEqualTo(204);
        return socket;
    }

    @Test
    void aConnectionServesEqualSettingsAndIsReplacedIfItEndsWithoutAResponse() throws IOException {
        CompletableFuture<Response> call;
        try (Socket kept = answerOnNewConnection(send("a"), OK)) {
            answerOnNewConnection(send("b"), OK).close();
            call = send("a");
            answer(kept, "HTTP/1.1 400 No\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nx\r\n0\r\n\r\n");
            assertThat(call.join().status()).isEqualTo(400);
            call = send("a");
            answer(kept, "");
        }
        answerOnNewConnection(call, OK).close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.0 204 OK\r\n\r\n", "HTTP/1.1 204 OK\r\nConnection: Close\r\n\r\n", OK + OK})
    void aConnectionInDoubtIsClosed(String reply) throws IOException {
        try (Socket socket = answerOnNewConnection(send("a"), reply)) {
            assertThat(socket.getInputStream().read()).isNegative();
        }
    }

    @Test
    void anUnaskedResponseClosesTheConnection() throws IOException {
        try (Socket socket = answerOnNewConnection(send("a"), OK)) {
            socket.getOutputStream().write(OK.getBytes(UTF_8));
            assertThat(socket.getInputStream().read()).isNegative();
        }
    }
}
