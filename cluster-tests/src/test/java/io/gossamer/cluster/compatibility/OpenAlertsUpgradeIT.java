package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.history.LocalHttp;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.HeldWebhook;
import io.gossamer.cluster.PreviousRelease;
import io.gossamer.cluster.Witness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades three daemons of the previous release one at a time, with its plug-ins, and rolls them back. An outage begins just before each
 * restart, and the earlier ones go on.
 */
@Tag("extended")
class OpenAlertsUpgradeIT extends ClusterTest {
    private static final int WAIT_SECONDS = 180;

    @Test
    void eachOutageIsPagedOnceAndResolvedOnce(@TempDir Path work) throws Exception {
        try (HeldWebhook webhook = new HeldWebhook()) {
            webhook.release();
            Map<String, String> settings = Map.of(
                    "alerting.webhooks",
                    webhook.url(),
                    "network.secret",
                    "the secret of the upgraded mesh",
                    "plugins.directory",
                    ReleasedPlugins.build(work).toString(),
                    "alerting.route",
                    "{receiver: audit, group_wait: 0s, group_interval: 1s}",
                    "alerting.receivers",
                    "[{name: audit, type: plugin, plugin: file, options: {path: " + work.resolve("audit.txt") + "}}]");
            DaemonProcess n1 = mesh.add("n1", List.of(), settings);
            mesh.add("n2", List.of(n1.gossipAddress()), settings);
            mesh.add("n3", List.of(n1.gossipAddress()), settings);
            for (DaemonProcess node : mesh.daemons()) {
                node.useLauncher(PreviousRelease.V0_7.launcher()).start();
            }
            mesh.awaitVoters(3, WAIT_SECONDS);
            List<String> outages = new ArrayList<>(List.of(breakTarget(n1, "first")));
            awaitAll(webhook, "firing", outages);

            restartEach(launcher(), "upgrade", webhook, outages);
            assertPluginsRun(n1, work.resolve("audit.txt"), outages);
            restartEach(PreviousRelease.V0_7.launcher(), "rollback", webhook, outages);
            assertThat(sent(webhook, "resolved")).isEmpty();

            for (String target : outages) {
                assertThat(Witness.gossamer(n1, "target", "rm", target).code()).isZero();
            }
            awaitAll(webhook, "resolved", outages);
            assertThat(sent(webhook, "firing")).containsExactlyInAnyOrderElementsOf(outages);
            assertThat(sent(webhook, "resolved")).containsExactlyInAnyOrderElementsOf(outages);
        }
    }

    private void restartEach(Path version, String step, HeldWebhook webhook, List<String> outages) throws IOException {
        for (DaemonProcess node : mesh.daemons()) {
            outages.add(breakTarget(node, step + "-" + node.name()));
            node.terminate();
            node.useLauncher(version).start();
            mesh.awaitVoters(3, WAIT_SECONDS);
            mesh.awaitComplete(WAIT_SECONDS);
            awaitAll(webhook, "firing", outages);
        }
    }

    /** Only this version runs by now. */
    private static void assertPluginsRun(DaemonProcess node, Path audit, List<String> outages) throws Exception {
        new LocalHttp(node.port(4)).post("/api/v2/spans", """
        [{"traceId":"00000000000000ab","id":"00000000000000ab","name":"buy","duration":5,"timestamp":%d000,
        "localEndpoint":{"serviceName":"shop"}}]""".formatted(System.currentTimeMillis()));
        Cli.awaitOutput(node, "trace 00000000000000ab", "buy-processed");
        Cli.awaitOutput(node, "rules", "single_zone");
        Cli.awaitOutput(node, "alerts", "single_zone");
        outages.add(breakTarget(node, "audited"));
        Await.until(
                "the receiver's line",
                WAIT_SECONDS,
                () -> Files.readString(audit).contains("firing target_down audited"));
    }

    private static String breakTarget(DaemonProcess via, String name) throws IOException {
        String url = "tcp://127.0.0.1:" + FreePorts.block();
        assertThat(Witness.gossamer(via, "target", "add", url, "--name", name, "--every", "1s")
                        .code())
                .isZero();
        return name;
    }

    private static void awaitAll(HeldWebhook webhook, String status, List<String> targets) {
        Await.until(
                targets + " are " + status,
                WAIT_SECONDS,
                () -> sent(webhook, status).containsAll(targets));
    }

    /** The target of each distinct message, since delivery is at least once. */
    private static List<String> sent(HeldWebhook webhook, String status) {
        return List.copyOf(webhook.arrivals().stream()
                .filter(arrival -> arrival.notification().getRule().equals("target_down")
                        && arrival.notification().getStatus().equals(status))
                .collect(Collectors.toMap(
                        HeldWebhook.Arrival::key,
                        arrival -> arrival.notification().getLabelsOrThrow("target"),
                        (first, repeated) -> first))
                .values());
    }
}
