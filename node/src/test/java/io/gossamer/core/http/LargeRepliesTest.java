package io.gossamer.core.http;

import static io.gossamer.waiting.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.TestNode;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LargeRepliesTest {
    private static final int MIB = 1 << 20;

    private final List<Socket> clients = new ArrayList<>();

    @AfterEach
    void disconnect() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
    }

    /** Reads only the status, and leaves the body waiting. */
    private String request(TestNode node, int bytes) throws IOException {
        Socket client = new Socket("127.0.0.1", node.http.port());
        clients.add(client);
        client.getOutputStream()
                .write(("GET /bytes HTTP/1.1\r\nHost: localhost\r\nSize: " + bytes + "\r\n\r\n").getBytes(UTF_8));
        return new String(client.getInputStream().readNBytes(12), UTF_8).substring(9);
    }

    @Test
    void slowDownloadsAreBoundedAndLeaveRoomForOtherClients() throws Exception {
        try (TestNode node = new TestNode(routes -> routes.add(
                HttpMethod.GET,
                "/bytes",
                Permission.READ,
                call -> CompletableFuture.completedFuture(new HttpReply(
                        200,
                        "text/plain",
                        new byte[Integer.parseInt(call.header("size").orElseThrow())],
                        Map.of()))))) {
            assertThat(request(node, 43 * MIB)).isEqualTo("200");
            assertThat(request(node, 43 * MIB)).isEqualTo("200");
            assertThat(request(node, 43 * MIB)).isEqualTo("503");

            assertThat(request(node, 100)).isEqualTo("200");
            assertThat(request(node, 5 * MIB)).isEqualTo("200");

            disconnect();
            await().until(() -> request(node, 43 * MIB).equals("200"));
        }
    }
}
