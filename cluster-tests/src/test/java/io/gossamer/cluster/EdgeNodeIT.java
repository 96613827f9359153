package io.gossamer.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.proto.AddSilenceRequest;
import io.gossamer.proto.RaftBootstrapRequest;
import io.gossamer.proto.RaftReply;
import io.gossamer.proto.RaftRequest;
import io.gossamer.proto.SilencesRequest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that never vote, and ephemeral nodes. */
@Tag("soak")
class EdgeNodeIT extends ClusterTest {
    private static final Map<String, String> SETTINGS = Map.of("membership.forget_ephemeral_after", "12s");

    @Test
    void edgeNodesGiveUpTheirVotesAndEphemeralOnesAreForgotten() throws Exception {
        DaemonProcess n1 = mesh.add("n1", List.of(), SETTINGS).start();
        DaemonProcess n2 = mesh.add("n2", List.of(n1.gossipAddress()), SETTINGS).start();
        DaemonProcess n3 = mesh.add("n3", List.of(n1.gossipAddress()), SETTINGS).start();
        n1.addJoin(n2.gossipAddress());
        mesh.awaitVoters(3, 150);
        n1.api()
                .addSilence(AddSilenceRequest.newBuilder()
                        .putMatchers("rule", "link_rtt")
                        .setForSeconds(3600)
                        .build());

        // A voter becomes ephemeral: the two eligible nodes need one voter.
        restartWith(n3, "GOSSAMER_NODE__EPHEMERAL");
        mesh.awaitVoters(1, 120);
        assertThatThrownBy(() -> n3.api().raftBootstrap(RaftBootstrapRequest.getDefaultInstance()))
                .hasMessageContaining("never vote");

        // The only voter opts out: it hands the state to the last eligible node.
        DaemonProcess former = mesh.leader().orElseThrow();
        assertThat(former).isIn(n1, n2);
        DaemonProcess heir = former.equals(n1) ? n2 : n1;
        restartWith(former, "GOSSAMER_RAFT__NEVER_VOTE");
        Await.until(
                "the last eligible node is the only voter",
                120,
                () -> mesh.running().stream().allMatch(daemon -> voters(daemon).equals(List.of(heir.name()))));
        mesh.awaitComplete(120);
        assertThat(heir.api().silences(SilencesRequest.getDefaultInstance()).getSilencesList())
                .hasSize(1);

        n3.kill();
        Await.until(
                "n3 is forgotten everywhere",
                120,
                () -> mesh.running().stream()
                        .noneMatch(daemon -> MeshProcesses.memberNames(daemon).contains("n3")));
        Await.until(
                "no alert about it is left",
                60,
                () -> Witness.firing(former).stream()
                        .noneMatch(alert -> alert.getSubject().contains("n3")));
        assertThat(voters(former)).containsExactly(heir.name());
    }

    private static void restartWith(DaemonProcess daemon, String variable) throws IOException {
        daemon.terminate();
        daemon.addVariable(variable, "true");
        daemon.start();
    }

    private static List<String> voters(DaemonProcess daemon) {
        RaftReply raft = daemon.api().raft(RaftRequest.getDefaultInstance());
        return raft.getVotersList().stream()
                .map(voter -> voter.getNode().getName())
                .toList();
    }
}
