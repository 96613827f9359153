package io.gossamer.telemetry;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.control.service.ReplicationModule;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.proto.AlertPhase;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class TelemetryDroppedTest {

    private static final String SPAN =
            "[{\"traceId\":\"0af7651916cd43dd\",\"id\":\"0af7651916cd43dd\",\"name\":\"get\"}]";

    /** History is still written, as when free space lies between the two stores' limits, so {@code node_storage} is silent. */
    @Test
    void aSingleNodeWhoseTraceStoreRefusesEverythingRaisesAnAlert(@TempDir Path directory) throws Exception {
        Map<String, String> settings = Map.of("alerting.rules.telemetry_dropped.hold_for", "0s");
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", settings)) {
            Files.writeString(node.context().dataDirectory().resolve("traces"), "not a directory");
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + node.ports().http() + "/api/v2/spans"))
                    .POST(HttpRequest.BodyPublishers.ofString(SPAN))
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(503);

            await().untilAsserted(() -> assertThat(node.module(ReplicationModule.class)
                            .control()
                            .view()
                            .open()
                            .values())
                    .anyMatch(alert -> alert.getRule().equals("telemetry_dropped")
                            && alert.getPhase() == AlertPhase.PHASE_FIRING
                            && alert.getSummary().contains("service alerts are blind")));
        }
    }
}
