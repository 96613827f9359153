package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.gossamer.bench.history.LocalHttp;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What Home is drawn from, while a daemon replays its state. {@link ReadingIT} tests how Home shows it. */
@NullMarked
@Tag("soak")
class RestartOverviewIT extends ClusterTest {
    @Test
    void anOpenIncidentIsListedOrTheListIsMarkedAsIncomplete() throws Exception {
        DaemonProcess node = mesh.add("n1", List.of(), Map.of()).start();
        mesh.awaitComplete(180);
        LocalHttp http = new LocalHttp(node.port(4));
        String target = "{\"name\":\"gone\",\"everySeconds\":1,\"url\":\"http://127.0.0.1:%d/api/v1/gone\"}"
                .formatted(node.port(4));
        assertThat(http.post("/api/v1/add-target", target).statusCode()).isEqualTo(200);
        Await.until(
                "an incident",
                120,
                () -> http.json("/api/v1/overview").get("incidentsOpen").getAsInt() == 1);

        node.terminate();
        node.exitCode(60);
        node.start();

        Await.until("the daemon to catch up", 120, () -> {
            JsonObject overview;
            try {
                overview = http.json("/api/v1/overview");
            } catch (IOException starting) {
                return false;
            }
            if (overview.get("catchingUp").getAsBoolean()) {
                return false;
            }
            assertThat(overview.get("incidentsOpen").getAsInt()).isEqualTo(1);
            return true;
        });
    }
}
