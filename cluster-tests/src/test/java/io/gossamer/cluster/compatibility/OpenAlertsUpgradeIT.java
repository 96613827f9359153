package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.HeldWebhook;
import io.gossamer.cluster.PreviousRelease;
import io.gossamer.cluster.Witness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades three daemons of release 0.6 one at a time. An outage begins just before each restart, and the earlier ones go on. */
@Tag("soak")
class OpenAlertsUpgradeIT extends ClusterTest {
    private static final int WAIT_SECONDS = 180;

    @Test
    void eachOutageIsPagedOnceAndResolvedOnce() throws Exception {
        try (HeldWebhook webhook = new HeldWebhook()) {
            webhook.release();
            Map<String, String> settings = Map.of("alerting.webhooks", webhook.url());
            DaemonProcess n1 = mesh.add("n1", List.of(), settings);
            mesh.add("n2", List.of(n1.gossipAddress()), settings);
            mesh.add("n3", List.of(n1.gossipAddress()), settings);
            for (DaemonProcess node : mesh.daemons()) {
                node.useLauncher(PreviousRelease.V0_6.launcher()).start();
            }
            mesh.awaitVoters(3, WAIT_SECONDS);
            List<String> outages = new ArrayList<>(List.of(breakTarget(n1, "first")));
            awaitAll(webhook, "firing", outages);

            for (DaemonProcess node : mesh.daemons()) {
                outages.add(breakTarget(node, "before-" + node.name()));
                node.terminate();
                node.useLauncher(launcher()).start();
                mesh.awaitVoters(3, WAIT_SECONDS);
                mesh.awaitComplete(WAIT_SECONDS);
                awaitAll(webhook, "firing", outages);
            }
            assertThat(sent(webhook, "resolved")).isEmpty();

            for (String target : outages) {
                assertThat(Witness.gossamer(n1, "target", "rm", target).code()).isZero();
            }
            awaitAll(webhook, "resolved", outages);
            assertThat(sent(webhook, "firing")).containsExactlyInAnyOrderElementsOf(outages);
            assertThat(sent(webhook, "resolved")).containsExactlyInAnyOrderElementsOf(outages);
        }
    }

    private static String breakTarget(DaemonProcess via, String name) throws IOException {
        String url = "tcp://127.0.0.1:" + FreePorts.block();
        assertThat(Witness.gossamer(via, "target", "add", url, "--name", name, "--every", "1s")
                        .code())
                .isZero();
        return name;
    }

    private static void awaitAll(HeldWebhook webhook, String status, List<String> targets) {
        Await.until(targets + " are " + status, WAIT_SECONDS, () -> sent(webhook, status)
                .containsAll(targets));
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
