package io.gossamer.daemon.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.http.message.HttpReply;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReadinessTest {
    @Test
    void unreadyNodeSaysWhy() {
        HttpReply reply = StatusModule.readiness(Optional.of("not started"), Optional.empty());
        assertThat(reply.status()).isEqualTo(503);
        assertThat(reply.body()).asString(StandardCharsets.UTF_8).contains("\"error\":\"not started\"");
    }

    @Test
    void raftProblemIsShownButNodeIsReady() {
        HttpReply reply = StatusModule.readiness(Optional.empty(), Optional.of("no quorum"));
        assertThat(reply.status()).isEqualTo(200);
        assertThat(reply.body()).asString(StandardCharsets.UTF_8).isEqualTo("ok\nno quorum\n");
    }
}
