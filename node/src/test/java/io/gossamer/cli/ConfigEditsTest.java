package io.gossamer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.control.raft.CommandLog;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.proto.ApplyConfigReply;
import io.gossamer.proto.ApplyConfigRequest;
import io.gossamer.proto.MeshConfigurationGrpc;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("daemons")
class ConfigEditsTest {

    @TempDir
    Path directory;

    private RecordingTerminal apply(int port, String document, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve("edit.yaml"), document);
        return new RecordingTerminal()
                .run(Stream.concat(
                                Stream.of("config", "apply", file.toString(), "--at", "127.0.0.1:" + port),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private static String show(int port) {
        return new RecordingTerminal()
                .run("config", "show", "--at", "127.0.0.1:" + port)
                .out();
    }

    @Test
    void theSecondEditOfOneCopyIsRefusedUnlessForced() throws Exception {
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of())) {
            int port = node.ports().grpc();
            String empty = show(port);
            apply(
                    port,
                    empty
                            + "alerting: {receivers: [{name: hook, type: webhook, url: 'http://127.0.0.1:9/', body: '{\"key\": \"K3Y-1234\"}'}]}");
            assertThat(apply(port, empty + "alerting: {receivers: [{name: late}]}")
                            .code())
                    .isNotZero();
            assertThat(apply(port, empty + "alerting: {repeat_after: 1h}").code())
                    .as("another section")
                    .isZero();

            String copy = show(port);
            assertThat(copy).contains("body: \"********\"").doesNotContain("K3Y");
            String first = copy.replace("  receivers:\n", "  receivers:\n    - name: anna\n");
            String second = copy.replace("  receivers:\n", "  receivers:\n    - name: ben\n");
            assertThat(apply(port, first, "--by", "Anna").code()).isZero();
            assertThat(apply(port, first).out()).contains("No change");

            RecordingTerminal refused = apply(port, second);
            assertThat(refused.code()).isNotZero();
            assertThat(refused.err()).contains("before version 3 by Anna", "overwrite its receivers", "--force");
            assertThat(show(port)).contains("anna").doesNotContain("ben");

            assertThat(apply(port, second, "--force").code()).isZero();
            assertThat(show(port)).contains("ben").doesNotContain("anna");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChangeWithoutAnAnswerHasAnUnknownOutcome(boolean daemonTimesOut) throws Exception {
        Server daemon = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(new MeshConfigurationGrpc.MeshConfigurationImplBase() {
                    @Override
                    public void applyConfig(ApplyConfigRequest request, StreamObserver<ApplyConfigReply> reply) {
                        if (daemonTimesOut) {
                            var failure = new CommandLog.IndeterminateException("no answer within 5000 ms", null);
                            reply.onError(io.grpc.Status.UNAVAILABLE
                                    .withDescription(failure.getMessage() + "; " + failure.hint())
                                    .asRuntimeException());
                        }
                    }
                })
                .build()
                .start();
        try {
            RecordingTerminal result =
                    apply(daemon.getPort(), "alerting: {repeat_after: 1h}", "--timeout", daemonTimesOut ? "30s" : "1s");
            assertThat(result.code()).isNotZero();
            assertThat(result.err()).containsOnlyOnce("the outcome is unknown").contains("`gossamer config history`");
        } finally {
            daemon.shutdownNow();
        }
    }
}
