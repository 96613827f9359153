package io.gossamer.telemetry.ingest;

import static io.gossamer.waiting.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.cli.Main;
import io.gossamer.cli.command.Terminal;
import io.gossamer.control.security.SecurityModule;
import io.gossamer.core.rpc.AccessPolicy;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.proto.IngestStatusReply;
import io.gossamer.telemetry.config.TracingConfig;
import io.gossamer.time.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class StrangersTest {
    private final ManualClock clock = new ManualClock();
    private final IngestCounters counters = new IngestCounters(new SimpleMeterRegistry(), clock);

    private static Caller caller(String authorization) {
        return new Caller(
                new InetSocketAddress("192.0.2.2", 1),
                new InetSocketAddress("192.0.2.1", 2),
                name -> Optional.of(authorization).filter(value -> name.equals("authorization")),
                Optional.empty(),
                Optional.empty());
    }

    private void twiceAMinuteApart(Runnable request) {
        request.run();
        clock.advance(Duration.ofSeconds(61).toNanos());
        request.run();
    }

    private void deny(AccessPolicy access, String authorization) {
        twiceAMinuteApart(() -> assertThatThrownBy(() -> access.authorize(caller(authorization), Permission.INGEST))
                .isInstanceOf(CallFailure.class));
    }

    @Test
    void refusalsAreCountedButOnlyThoseOfAnIssuedTokenAreALoss(@TempDir Path directory) throws Exception {
        try (EmbeddedNode node = EmbeddedNode.start(
                directory,
                "n1",
                Map.of(
                        "network.secret",
                        "the secret of the test mesh",
                        "api.authentication",
                        "true",
                        "tls.peer.mode",
                        "required"))) {
            AccessPolicy access =
                    new IngestAccess(node.module(SecurityModule.class).policy(), counters);
            TracingConfig config = node.context().config().section(TracingConfig.SECTION);
            IngestGate gate = new IngestGate(() -> config, null, null, counters, Optional::empty);

            deny(access, "");
            deny(access, "Bearer gsm_" + "0".repeat(64));
            assertThat(counters.lastingLoss()).isEmpty();
            twiceAMinuteApart(() ->
                    assertThat(gate.refuse(caller(""), new IOException("junk"))).hasMessageContaining("junk"));
            assertThat(counters.lastingLoss()).isEmpty();
            IngestStatusReply.Builder status = IngestStatusReply.newBuilder();
            counters.addTo(status);
            assertThat(status.getRefusedRequestsMap()).isEqualTo(Map.of("unauthenticated", 4L, "malformed", 2L));

            String token = await().until(() -> createToken(node), text -> text.startsWith("gsm_"));
            deny(access, "Bearer " + token);
            assertThat(counters.lastingLoss().orElseThrow()).contains("requires TLS");
        }
    }

    private static String createToken(EmbeddedNode node) {
        ByteArrayOutputStream token = new ByteArrayOutputStream();
        Terminal terminal =
                new Terminal(new PrintStream(token, true, UTF_8), System.err, Map.of(), false, Instant::now);
        Main.run(
                terminal,
                "token",
                "create",
                "shop-" + System.nanoTime(),
                "--at=127.0.0.1:" + node.ports().grpc());
        return token.toString(UTF_8).strip();
    }
}
