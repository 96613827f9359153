package io.gossamer.cluster.notify;

import static io.gossamer.cluster.notify.NotifyingNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.notify.FileFaults;
import io.gossamer.bench.notify.HttpSink;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.proto.ApplyConfigRequest;
import io.gossamer.proto.MeshConfigurationGrpc;
import io.gossamer.proto.RaftRequest;
import io.gossamer.proto.ReloadRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real daemons page whichever of them leads. */
@Tag("smoke")
class MeshPagingIT extends ClusterTest {

    private static final Map<String, String> QUIET =
            Map.of("alerting.rules", NotifyingNode.QUIET_RULES, "raft.voter_replace_after", "10s");

    private static List<String> alerts(HttpSink sink, String path, String status) {
        return sink.alerts(path, status).stream()
                .map(alert -> alert.get("subject").getAsString() + " from "
                        + alert.get("sender").getAsString())
                .toList();
    }

    /** A wiped host's former identity counts as a voter until it is replaced. */
    private void awaitAllVoting() {
        Await.until(
                "every host votes",
                300,
                () -> mesh.daemons().stream()
                        .allMatch(daemon -> List.of("leader", "follower")
                                .contains(daemon.api()
                                        .raft(RaftRequest.getDefaultInstance())
                                        .getSummary()
                                        .getRole())));
        mesh.awaitVoters(3, 300);
    }

    private DaemonProcess leader() {
        Await.until("a leader", 120, () -> mesh.leader().isPresent());
        return mesh.leader().orElseThrow();
    }

    @Test
    @Tag("soak")
    void everyReplacedHostPagesAsLeaderAndSoDoesARestartedMinority(@TempDir Path directory) throws Exception {
        FileFaults faults = new FileFaults(directory);
        for (int i = 0; i < 3; i++) {
            faults.addNode(mesh, QUIET).start();
        }
        mesh.awaitVoters(3, 300);
        try (HttpSink sink = new HttpSink()) {
            MeshConfigurationGrpc.newBlockingStub(leader().api().getChannel())
                    .applyConfig(ApplyConfigRequest.newBuilder()
                            .setDocument("alerting: {receivers: [{name: ops, type: webhook, url: '" + sink.url()
                                    + "/ops'}], route: {group_wait: 0s, group_interval: 0s}}")
                            .build());

            for (DaemonProcess host : mesh.daemons()) {
                host.kill();
                host.wipe();
                mesh.running().forEach(other -> host.addJoin(other.gossipAddress()));
                host.start();
                awaitAllVoting();
                // A leader that stops hands over to one of the other two.
                for (DaemonProcess leader = leader(); !leader.equals(host); leader = leader()) {
                    leader.terminate();
                    leader.exitCode(60);
                    leader.start();
                    awaitAllVoting();
                }
                faults.set(List.of("db-" + host.name()));
                eventually(() -> assertThat(alerts(sink, "/ops", "firing"))
                        .contains("db-" + host.name() + " from " + host.name()));
            }

            mesh.daemons().forEach(DaemonProcess::kill);
            int before = sink.alerts("/ops", "firing").size();
            mesh.daemons().get(1).start();
            eventually(() -> assertThat(sink.alerts("/ops", "firing").stream().skip(before))
                    .anyMatch(alert -> alert.get("scope").getAsString().equals("local")));
        }
    }

    @Test
    @Tag("extended")
    void oneVoterServesTheReceiversThatTheLeadersFileLacks(@TempDir Path directory) throws Exception {
        FileFaults faults = new FileFaults(directory);
        for (int i = 1; i <= 3; i++) {
            DaemonProcess daemon = faults.addNode(mesh, QUIET);
            daemon.addVariable(
                    "GOSSAMER_CONFIG",
                    Files.writeString(directory.resolve(daemon.name() + ".yaml"), "")
                            .toString());
            daemon.start();
        }
        mesh.awaitVoters(3, 300);
        try (HttpSink sink = new HttpSink()) {
            DaemonProcess leader = leader();
            for (DaemonProcess follower : mesh.daemons().stream()
                    .filter(daemon -> !daemon.equals(leader))
                    .toList()) {
                Files.writeString(
                        directory.resolve(follower.name() + ".yaml"),
                        "alerting: {webhooks: ['URL/old'], receivers: [{name: ops, type: webhook, url: 'URL/ops'}], route: {group_wait: 0s, group_interval: 0s}}"
                                .replace("URL", sink.url()));
                follower.api().reload(ReloadRequest.getDefaultInstance());
            }

            faults.set(List.of("db1"));
            eventually(() -> assertThat(alerts(sink, "/ops", "firing")).anyMatch(alert -> alert.startsWith("db1 ")));
            faults.set(List.of());
            eventually(() -> assertThat(alerts(sink, "/ops", "resolved")).anyMatch(alert -> alert.startsWith("db1 ")));

            assertThat(alerts(sink, "/ops", "firing"))
                    .filteredOn(alert -> alert.startsWith("db1 "))
                    .hasSize(1);
            eventually(() -> assertThat(sink.accepted("/old"))
                    .filteredOn(request -> request.body().contains("db1"))
                    .extracting(request -> request.json().get("status").getAsString())
                    .containsExactly("firing", "resolved"));
            assertThat(leader.logText()).doesNotContain("is not configured on");
        }
    }
}
