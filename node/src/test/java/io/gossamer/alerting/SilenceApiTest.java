package io.gossamer.alerting;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.control.TestCommands;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.proto.AddSilenceRequest;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.SilencesRequest;
import io.gossamer.waiting.FreePort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class SilenceApiTest {

    @Test
    void aSilenceMayNameAHealthyTargetsLabelAndEndsOnTimeAcrossAnOutage(@TempDir Path directory) throws Exception {
        Map<String, String> ports = new HashMap<>();
        List.of("gossip", "stamp", "raft", "grpc", "http")
                .forEach(port -> ports.put("network.ports." + port, String.valueOf(FreePort.next())));
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", ports)) {
            node.mesh()
                    .addTarget(AddTargetRequest.newBuilder()
                            .setName("web")
                            .setUrl("tcp://127.0.0.1:" + node.ports().http())
                            .putLabels("team", "web")
                            .build());
            AddSilenceRequest.Builder request =
                    AddSilenceRequest.newBuilder().setForSeconds(7_200).setBy("me");
            assertThat(node.mesh()
                            .addSilence(
                                    request.clone().putMatchers("team", "web").build())
                            .getWarningsList())
                    .isEmpty();
            assertThatThrownBy(() -> node.mesh()
                            .addSilence(
                                    request.clone().putMatchers("taem", "web").build()))
                    .hasMessageContaining("did you mean 'team'");

            // Stamped as if the node had been down for an hour since.
            node.module(ReplicationModule.class)
                    .decisions()
                    .decide(stamp -> TestCommands.addSilence(
                            stamp.toBuilder()
                                    .setWallUnixMillis(stamp.getWallUnixMillis() - 3_600_000)
                                    .build(),
                            "old",
                            Map.of("node", "n1"),
                            Duration.ofMinutes(30).toNanos(),
                            "me",
                            ""))
                    .get();
            assertThat(node.mesh()
                            .silences(SilencesRequest.getDefaultInstance())
                            .getSilencesCount())
                    .isPositive();
        }
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", ports)) {
            await().untilAsserted(() -> assertThat(node.mesh()
                            .silences(SilencesRequest.getDefaultInstance())
                            .getSilencesList())
                    .singleElement()
                    .matches(silence -> silence.containsMatchers("team")
                            && node.module(ReplicationModule.class)
                                    .control()
                                    .view()
                                    .silences()
                                    .containsKey("old")));
        }
    }
}
