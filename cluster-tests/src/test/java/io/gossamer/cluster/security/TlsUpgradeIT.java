package io.gossamer.cluster.security;

import static io.gossamer.cluster.Cli.WAIT_SECONDS;
import static io.gossamer.cluster.Cli.at;
import static io.gossamer.cluster.Cli.awaitOutput;
import static io.gossamer.cluster.Cli.awaitWrite;
import static io.gossamer.cluster.Cli.ok;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes a mesh with a secret from the previous release to enforced TLS, and one node back again. */
@Tag("soak")
class TlsUpgradeIT extends ClusterTest {
    @TempDir
    Path directory;

    @Test
    void aRollingUpgradeEndsInEnforcedTlsAndCanBeRolledBack() throws Exception {
        Path config = directory.resolve("gossamer.yaml");
        String released =
                "network: {secret: the secret of the released mesh}\nprobe: {authentication: {stage: require}}\n";
        Files.writeString(config, released);
        for (String name : List.of("n1", "n2", "n3")) {
            DaemonProcess node = mesh.add(
                    name,
                    mesh.daemons().stream().map(DaemonProcess::gossipAddress).toList(),
                    Map.of());
            node.addVariable("GOSSAMER_CONFIG", config.toString());
            node.useLauncher(PreviousRelease.V0_1.launcher()).start();
        }
        mesh.awaitVoters(3, WAIT_SECONDS);
        Set<String> identities = mesh.identities();
        DaemonProcess first = mesh.daemons().get(0);

        restart(first, launcher());
        assertThat(ok(first, "security")).contains("mixed", "upgrade or forget n2, n3");
        assertThat(at(first, "token create early").text()).contains("every voter must support 'security'");
        restart(mesh.daemons().get(1), launcher());
        restart(mesh.daemons().get(2), launcher());
        awaitWhileWriting("TLS to be enforced", () -> mesh.daemons().stream()
                .allMatch(node -> node.logText().contains("Peer TLS is now enforced")));
        mesh.daemons().forEach(Cli::awaitWrite);

        first.terminate();
        first.start();
        awaitOutput(first, "security", "peer TLS");
        assertThat(ok(first, "security")).containsPattern("peer TLS +enforced");
        awaitWrite(first);

        Files.writeString(config, released + "tls: {peer: {mode: optional}}\n");
        mesh.daemons().forEach(node -> ok(node, "reload"));
        awaitWhileWriting("a return to plaintext", () -> mesh.daemons().stream()
                .allMatch(node -> ok(node, "security").contains("mixed")));
        Files.writeString(config, released);
        restart(first, PreviousRelease.V0_1.launcher());

        assertThat(mesh.identities()).isEqualTo(identities);
        assertThat(mesh.daemons()).allSatisfy(node -> assertThat(node.logText()).doesNotContainIgnoringCase("firing"));
    }

    /** The other two must commit writes while the node is down. */
    private void restart(DaemonProcess node, Path launcher) throws IOException {
        node.terminate();
        mesh.running().forEach(Cli::awaitWrite);
        node.useLauncher(launcher).start();
        awaitWrite(node);
    }

    private void awaitWhileWriting(String what, BooleanSupplier done) {
        Await.until(what, WAIT_SECONDS, () -> {
            awaitWrite(mesh.daemons().get(1));
            return done.getAsBoolean();
        });
    }
}
