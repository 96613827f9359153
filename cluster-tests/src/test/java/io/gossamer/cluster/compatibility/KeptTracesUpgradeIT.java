package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.metrics.NodeClient;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.PreviousRelease;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kept traces, rosters and hand-over between this version and release 0.4, which holds no copies. */
@Tag("soak")
class KeptTracesUpgradeIT extends ClusterTest {
    private static void send(NodeClient node, int id, String tags) throws Exception {
        node.http().post("/api/v2/spans", """
                [{"traceId":"%1$016x","id":"%1$016x","name":"checkout","duration":5,"timestamp":%2$d000,
                  "localEndpoint":{"serviceName":"shop%1$d"},"tags":{%3$s}}]
                """.formatted(id, System.currentTimeMillis(), tags));
    }

    private static void keep(NodeClient origin, NodeClient holder, int count) throws Exception {
        send(origin, count, "\"error\":\"failed\"");
        Await.until(
                count + " kept spans",
                60,
                () -> holder.http()
                                .json("/api/v1/ingest-status")
                                .get("keptSpans")
                                .getAsInt()
                        == count);
    }

    @Test
    void anUpgradedNodeGoesOnFromItsCursorAndHandsOver() throws Exception {
        Path release = PreviousRelease.V0_4.launcher();
        NodeClient older = new NodeClient(
                mesh.add("older", List.of(), Map.of()).useLauncher(release).start());
        NodeClient upgraded =
                new NodeClient(mesh.add("upgraded", List.of(older.node().gossipAddress()), Map.of())
                        .useLauncher(release)
                        .start());
        mesh.awaitComplete(120);
        keep(upgraded, older, 1);

        upgraded.node().terminate();
        upgraded.node().useLauncher(launcher()).start();
        mesh.awaitComplete(120);
        keep(upgraded.awaitReady(), older, 2);
        keep(older, upgraded, 3);

        send(upgraded, 4, "");
        upgraded.counters(0, 10, System.currentTimeMillis() - 60_000).send(1);
        // Nothing shows that a roster has arrived while its node runs.
        TimeUnit.SECONDS.sleep(7);
        upgraded.node().terminate();
        Await.until("the roster", 30, () -> older.http().get("/api/v1/services").contains("shop4"));
        upgraded.node().start();
        mesh.awaitComplete(120);
        Cli.ok(upgraded.node(), "leave --hand-over");
        Cli.awaitOutput(older.node(), "trace 4", "checkout");
        assertThat(older.sum("count(x_total)")).isEqualTo(10);
    }
}
