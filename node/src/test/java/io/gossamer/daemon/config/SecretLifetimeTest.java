package io.gossamer.daemon.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossamer.control.service.ReplicationModule;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.ApplyConfigRequest;
import io.gossamer.proto.LeaveRequest;
import io.gossamer.proto.MeshConfigurationGrpc;
import io.gossamer.proto.ProbeOptions;
import io.gossamer.proto.RemoveTargetRequest;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches the bytes of the data directories for credentials that are no longer used. */
@Tag("daemons")
class SecretLifetimeTest {
    @Test
    void replacedCredentialsLeaveEveryDiskIncludingThatOfAVoterThatWasAway(@TempDir Path directory) throws Exception {
        try (EmbeddedNode n1 = EmbeddedNode.start(directory, "n1", Map.of());
                EmbeddedNode n2 = n1.add(directory, "n2")) {
            Map<String, String> sameAddress;
            try (EmbeddedNode n3 = n1.add(directory, "n3")) {
                await().until(() -> voters(n1) == 3 && voters(n2) == 3 && voters(n3) == 3);
                setPassword(n1, "first-password");
                addTarget(n1, "target-token");
                await().untilAsserted(() ->
                        assertThat(holders(directory, "target-token")).anyMatch(file -> file.startsWith("n3/raft/")));
                await().untilAsserted(() ->
                        assertThat(holders(directory, "first-password")).contains("n3/mesh-config"));
                n1.mesh()
                        .removeTarget(
                                RemoveTargetRequest.newBuilder().setName("shop").build());
                awaitGone(directory, "target-token");
                sameAddress = Map.of(
                        "network.join",
                        "127.0.0.1:" + n1.ports().gossip(),
                        "network.ports.raft",
                        String.valueOf(n3.ports().raft()));
            }
            Files.writeString(
                    Files.createDirectories(directory.resolve("n2/raft-archive/epoch-1-00001"))
                            .resolve("log"),
                    "first-password");

            setPassword(n2, "second-password");
            awaitGone(directory.resolve("n1"), "first-password");
            awaitGone(directory.resolve("n2"), "first-password");
            try (EmbeddedNode n3 = EmbeddedNode.start(directory, "n3", sameAddress)) {
                awaitGone(directory, "first-password");
                // A voter knows no leader for a moment after it has installed a snapshot.
                await().ignoreException(StatusRuntimeException.class)
                        .untilAsserted(() -> setPassword(n3, "third-password"));
                awaitGone(directory, "second-password");
                assertThat(holders(directory, "third-password")).anyMatch(file -> file.startsWith("n3/raft/"));
            }
        }
    }

    @Test
    void aNodeThatLeavesKeepsNoCredential(@TempDir Path directory) throws Exception {
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of())) {
            setPassword(node, "the-password");
            addTarget(node, "target-token");
            assertThat(holders(directory, "the-password")).contains("n1/mesh-config");

            node.mesh().leave(LeaveRequest.getDefaultInstance());
            node.awaitStopped();

            assertThat(holders(directory, "the-password")).isEmpty();
            assertThat(holders(directory, "target-token")).isEmpty();
        }
    }

    private static int voters(EmbeddedNode node) {
        return node.module(ReplicationModule.class).consensus().view().voters().size();
    }

    private static void setPassword(EmbeddedNode node, String password) {
        MeshConfigurationGrpc.newBlockingStub(node.channel())
                .applyConfig(ApplyConfigRequest.newBuilder()
                        .setDocument("alerting: {receivers: [{name: ops, type: webhook, url: 'http://ops:" + password
                                + "@127.0.0.1:9/'}]}")
                        .build());
    }

    private static void addTarget(EmbeddedNode node, String token) {
        node.mesh()
                .addTarget(AddTargetRequest.newBuilder()
                        .setName("shop")
                        .setUrl("http://127.0.0.1:" + node.ports().http() + "/livez")
                        .setOptions(ProbeOptions.newBuilder().putHeaders("X-Key", token))
                        .build());
    }

    private static void awaitGone(Path directory, String secret) {
        await().ignoreException(UncheckedIOException.class)
                .untilAsserted(() -> assertThat(holders(directory, secret)).isEmpty());
    }

    private static List<String> holders(Path directory, String secret) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (content(file).contains(secret)) {
                    found.add(directory.relativize(file).toString());
                }
            }
        }
        return found;
    }

    private static String content(Path file) throws IOException {
        try {
            byte[] bytes = Files.readAllBytes(file);
            boolean gzip = bytes.length > 2 && bytes[0] == 0x1f && bytes[1] == (byte) 0x8b;
            return new String(
                    gzip ? new GZIPInputStream(new ByteArrayInputStream(bytes)).readAllBytes() : bytes, ISO_8859_1);
        } catch (NoSuchFileException deleted) {
            return "";
        }
    }
}
