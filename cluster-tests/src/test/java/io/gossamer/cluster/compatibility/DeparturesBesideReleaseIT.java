package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Cli;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.PreviousRelease;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Release 0.4 neither asks to be relieved of its vote nor answers such a request. */
@Tag("soak")
class DeparturesBesideReleaseIT extends ReleaseUpgradeBase {
    DeparturesBesideReleaseIT() {
        super(PreviousRelease.V0_4);
    }

    private static void awaitSafe(DaemonProcess node) {
        assertThat(Cli.at(node, "status --wait").code()).isIn(0, 1);
    }

    @Test
    void votersLeaveAndStopUnderLeadersOfBothReleases() throws Exception {
        List<DaemonProcess> nodes = startReleasedMesh(Map.of());
        DaemonProcess leader = mesh.leader().orElseThrow();
        List<DaemonProcess> followers =
                nodes.stream().filter(node -> node != leader).toList();
        DaemonProcess upgraded = followers.get(0);
        Cli.ok(leader, "target add tcp://127.0.0.1:" + leader.port(4) + " --name kept");
        restart(upgraded, launcher());
        awaitSafe(upgraded);

        Cli.ok(upgraded, "leave");
        assertThat(upgraded.exitCode(60)).isZero();
        Cli.awaitWrite(leader);
        awaitSafe(upgraded.start());
        restart(followers.get(1), launcher());

        DaemonProcess spare = mesh.add("n4", List.of(upgraded.gossipAddress()), Map.of())
                .useLauncher(released)
                .start();
        Cli.awaitOutput(upgraded, "status", "4/4 alive");
        awaitSafe(upgraded);
        leader.terminate();
        awaitSafe(upgraded);
        upgraded.terminate();
        Cli.awaitWrite(spare);
        assertThat(Cli.at(spare, "target ls").text()).contains("kept");
    }
}
