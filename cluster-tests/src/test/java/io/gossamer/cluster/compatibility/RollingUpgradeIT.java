package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.HeldWebhook;
import io.gossamer.cluster.PreviousRelease;
import io.gossamer.cluster.Witness;
import io.gossamer.proto.Alert;
import io.gossamer.proto.HistoryPoint;
import io.gossamer.proto.HistoryRequest;
import io.gossamer.proto.RaftRequest;
import io.gossamer.proto.Silence;
import io.gossamer.proto.SilencesRequest;
import io.gossamer.proto.TargetsRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades three daemons of release 0.1 one at a time, then rolls one back. The old CLI drives all of it. */
@Tag("extended")
class RollingUpgradeIT extends ClusterTest {
    private static final int WAIT_SECONDS = 180;
    private static final List<String> READ_COMMANDS =
            List.of("members", "links", "matrix", "history n1 n2", "alerts", "rules", "raft");

    private final Path released = PreviousRelease.V0_1.launcher();

    /** What a node must still report after a restart on another version. */
    private record State(
            String nodeId,
            String raftPeerId,
            String meshId,
            List<String> alertIds,
            List<Silence> silences,
            List<String> targets) {
        static State of(DaemonProcess node) {
            return new State(
                    Witness.status(node).getNode().getId(),
                    node.api().raft(RaftRequest.getDefaultInstance()).getPeerId(),
                    Witness.status(node).getMeshId(),
                    Witness.firing(node).stream()
                            .filter(alert -> alert.getRule().equals("target_down"))
                            .map(Alert::getId)
                            .toList(),
                    node.api().silences(SilencesRequest.getDefaultInstance()).getSilencesList(),
                    node.api().targets(TargetsRequest.getDefaultInstance()).getTargetsList().stream()
                            .map(target -> target.getName() + " " + target.getUrl() + " " + target.getEverySeconds())
                            .toList());
        }
    }

    @Test
    void upgradeAndRollbackKeepStateAndTheOldCliWorks() throws Exception {
        try (HeldWebhook webhook = new HeldWebhook()) {
            webhook.release();
            DaemonProcess n1 = startReleasedMesh(webhook);
            oldCli(n1, "target add tcp://127.0.0.1:" + FreePorts.block() + " --name closed --every 1s");
            Await.until("target_down is sent", WAIT_SECONDS, () -> !targetNotifications(webhook, "firing")
                    .isEmpty());
            ReleasedMetrics metrics = new ReleasedMetrics(exposition(n1));

            for (DaemonProcess node : mesh.daemons()) {
                addSilence(node);
                restartAndCompare(node, launcher());
                ReleaseUpgradeBase.assertObserverIsOff(node);
            }

            for (String command : READ_COMMANDS) {
                assertThat(JsonParser.parseString(oldCli(n1, command + " -o json"))
                                .getAsJsonObject()
                                .keySet())
                        .as(command)
                        .isNotEmpty();
            }
            assertThat(oldCli(n1, "target", 1))
                    .as("exit code 1: a target is down")
                    .contains("closed");
            metrics.awaitAllIn(() -> exposition(n1));

            addSilence(n1);
            restartAndCompare(n1, released);
            assertThat(Witness.gossamer(n1, "members").text())
                    .as("new CLI, old daemon")
                    .contains("n1", "n2", "n3");

            assertThat(targetNotifications(webhook, "resolved")).isEmpty();
            oldCli(mesh.daemons().get(1), "target rm closed");
            Await.until("the resolution is sent", WAIT_SECONDS, () -> !targetNotifications(webhook, "resolved")
                    .isEmpty());
            assertThat(targetNotifications(webhook, "firing"))
                    .as("nobody was paged again")
                    .hasSize(1);
        }
    }

    private DaemonProcess startReleasedMesh(HeldWebhook webhook) throws IOException {
        Map<String, String> settings = Map.of("alerting.webhooks", webhook.url());
        DaemonProcess n1 = mesh.add("n1", List.of(), settings);
        mesh.add("n2", List.of(n1.gossipAddress()), settings);
        mesh.add("n3", List.of(n1.gossipAddress()), settings);
        for (DaemonProcess node : mesh.daemons()) {
            node.useLauncher(released).start();
        }
        mesh.awaitVoters(3, WAIT_SECONDS);
        return n1;
    }

    private void addSilence(DaemonProcess via) throws IOException {
        int expected = State.of(via).silences().size() + 1;
        oldCli(via, "alerts silence rule=link_loss --for 2h --comment number-" + expected);
        Await.until("every node has the silence", WAIT_SECONDS, () -> mesh.running().stream()
                .allMatch(node -> State.of(node).silences().size() == expected));
    }

    private void restartAndCompare(DaemonProcess node, Path version) throws IOException {
        Await.until("history is stored", WAIT_SECONDS, () -> history(node).size() >= 2);
        HistoryPoint oldest = history(node).get(0);
        State before = State.of(node);
        assertThat(before.alertIds()).hasSize(1);
        assertThat(before.targets()).hasSize(1);

        node.terminate();
        node.useLauncher(version).start();
        mesh.awaitVoters(3, WAIT_SECONDS);
        mesh.awaitComplete(WAIT_SECONDS);

        Await.until(
                "the log is replayed",
                WAIT_SECONDS,
                () -> State.of(node).silences().size() == before.silences().size());
        assertThat(State.of(node)).isEqualTo(before);
        HistoryPoint kept = history(node).get(0);
        assertThat(kept.getStart()).isEqualTo(oldest.getStart());
        assertThat(kept.getMeasures().getSent()).isEqualTo(oldest.getMeasures().getSent());
        assertThat(kept.getMeasures().getRttMinSeconds())
                .isEqualTo(oldest.getMeasures().getRttMinSeconds());
        assertThat(node.dataDir()).isDirectoryNotContaining("regex:.*(corrupt|quarantine).*");
    }

    private static List<HistoryPoint> history(DaemonProcess node) {
        HistoryRequest request = HistoryRequest.newBuilder()
                .setFrom(node.name())
                .setTo(node.name().equals("n1") ? "n2" : "n1")
                .setStepSeconds(10)
                .build();
        return node.api().history(request).getPointsList();
    }

    /** Distinct idempotency keys, since delivery is at least once. */
    private static Set<String> targetNotifications(HeldWebhook webhook, String status) {
        return webhook.arrivals().stream()
                .filter(arrival -> arrival.notification().getRule().equals("target_down"))
                .filter(arrival -> arrival.notification().getStatus().equals(status))
                .map(HeldWebhook.Arrival::key)
                .collect(Collectors.toSet());
    }

    private static String exposition(DaemonProcess node) throws IOException {
        try (InputStream body = URI.create("http://127.0.0.1:" + node.port(4) + "/metrics")
                .toURL()
                .openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String oldCli(DaemonProcess node, String arguments) throws IOException {
        return oldCli(node, arguments, 0);
    }

    private String oldCli(DaemonProcess node, String arguments, int exitCode) throws IOException {
        List<String> words = new ArrayList<>(List.of(released.toString()));
        words.addAll(List.of((arguments + " --at 127.0.0.1:" + node.port(3)).split(" ")));
        Command.Outcome outcome = Command.run(System.getenv(), WAIT_SECONDS, words);
        assertThat(outcome.code()).as("%s: %s", arguments, outcome.text()).isEqualTo(exitCode);
        return outcome.text();
    }
}
