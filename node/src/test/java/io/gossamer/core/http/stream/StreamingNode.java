package io.gossamer.core.http.stream;

import io.gossamer.core.rpc.TestNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A node for each test, whose streams are asked for over real sockets. */
abstract class StreamingNode {
    TestNode node;
    int port;

    @BeforeEach
    void start() throws Exception {
        node = new TestNode();
        port = node.http.port();
    }

    @AfterEach
    void stop() {
        node.close();
    }
}
