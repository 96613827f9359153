package io.gossamer.cluster.targets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.PreviousRelease;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.ProbeOptions;
import io.gossamer.proto.TargetVantage;
import io.gossamer.proto.TargetsRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Targets with options survive a restart, and a node of the previous release neither misjudges them nor shows their credentials. */
@Tag("extended")
class TargetUpgradeIT extends ClusterTest {
    @Test
    void anOlderNodeSkipsTargetsWithOptions() throws Exception {
        Path release = PreviousRelease.V0_1.launcher();
        try (ScriptedServer server = new ScriptedServer()) {
            DaemonProcess n1 = mesh.add("n1", List.of(), Map.of()).start();
            mesh.awaitVoters(1, 120);
            AddTargetRequest plain = AddTargetRequest.newBuilder()
                    .setName("plain")
                    .setUrl("http://127.0.0.1:" + server.port())
                    .setEverySeconds(2)
                    .build();
            AddTargetRequest extended = plain.toBuilder()
                    .setName("extended")
                    .setUrl(plain.getUrl().replace("//", "//u:CANARY@"))
                    .setOptions(ProbeOptions.newBuilder().setMethod("PUT"))
                    .build();
            n1.api().addTarget(extended);
            n1.terminate();
            n1.exitCode(60);
            n1.start();
            DaemonProcess n2 = mesh.add("n2", List.of(n1.gossipAddress()), Map.of())
                    .useLauncher(release)
                    .start();
            mesh.awaitComplete(120);
            Await.until("the restored target is probed", 120, () -> server.takeRequest()
                    .startsWith("PUT"));

            n1.api().addTarget(plain);
            Await.until(
                    "both nodes probe the plain target",
                    120,
                    () -> reporting(n1, "plain").size() == 2);
            assertThat(reporting(n1, "extended")).doesNotContain("n2");
            assertThat(n2.api()
                            .targets(TargetsRequest.newBuilder()
                                    .setLocalOnly(true)
                                    .build())
                            .toString())
                    .doesNotContain("CANARY");
            assertThatThrownBy(() -> n1.api()
                            .addTarget(extended.toBuilder().setName("more").build()))
                    .hasMessageContaining("upgrade n2");
        }
    }

    private static List<String> reporting(DaemonProcess asked, String target) {
        return asked
                .api()
                .targets(TargetsRequest.newBuilder().setName(target).build())
                .getTargets(0)
                .getVantagesList()
                .stream()
                .filter(TargetVantage::hasAgeSeconds)
                .map(vantage -> vantage.getNode().getName())
                .toList();
    }
}
