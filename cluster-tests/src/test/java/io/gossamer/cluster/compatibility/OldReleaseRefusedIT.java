package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The previous release plays an older one by reporting its version, so that no second release has to be built. */
@NullMarked
@Tag("soak")
class OldReleaseRefusedIT extends ClusterTest {
    private static final String WAYS_OUT = "upgrade every node to 0.7 first, or stop the whole mesh";
    private static final Map<String, String> SECRET = Map.of("network.secret", "the secret of a mesh that is too old");

    @Test
    void aRunningOldNodeIsNamedAndAStoppedMeshUpgrades(@TempDir Path work) throws Exception {
        Path old = releaseThatReports("0.6.0", work);
        DaemonProcess n1 = mesh.add("n1", List.of(), SECRET).useLauncher(old).start();
        DaemonProcess n2 = mesh.add("n2", List.of(n1.gossipAddress()), SECRET)
                .useLauncher(old)
                .start();
        String named = "n1 (0.6.0 at " + n1.gossipAddress() + ")";

        DaemonProcess fresh =
                mesh.add("fresh", List.of(n1.gossipAddress()), SECRET).start();
        Cli.awaitOutput(fresh, "status", named);
        assertThat(Cli.at(fresh, "status").text().replaceAll("\\s+", " ")).contains(WAYS_OUT);
        assertThat(fresh.logText()).contains("node.release_refused", named, WAYS_OUT);
        assertThat(MeshProcesses.memberNames(fresh)).containsExactly("fresh");
        fresh.kill();

        Await.until("n2 remembers n1", 120, () -> Files.exists(n2.dataDir().resolve("members")));
        n2.terminate();
        String stored = checksums(n2);
        assertThat(n2.useLauncher(launcher()).start().exitCode(120)).isNotZero();
        assertThat(n2.logTail(3)).contains(named, WAYS_OUT);
        assertThat(checksums(n2)).contains("history/").isEqualTo(stored);

        n1.terminate();
        n2.start();
        n1.useLauncher(launcher()).start();
        Cli.awaitWrite(n2);
        assertThat(Cli.ok(n2, "members")).contains("n1", "n2").doesNotContain("0.6.0");
        assertThat(Cli.at(n2, "status").text()).doesNotContain("cannot share");
    }

    private static Path releaseThatReports(String version, Path work) throws IOException {
        Path home = work.resolve("release");
        Cli.program("cp", "-a", PreviousRelease.V0_7.home().toString(), home.toString());
        try (FileSystem jar = FileSystems.newFileSystem(home.resolve("lib/gossamer-node.jar"))) {
            Files.writeString(jar.getPath("io/gossamer/cli/version.properties"), "version=" + version);
        }
        return home.resolve("bin/gossamer");
    }

    /** Every start writes the lock and the boot epoch. */
    private static String checksums(DaemonProcess node) throws IOException {
        return Cli.program(
                "sh",
                "-c",
                "cd \"$0\" && find . -type f ! -name lock ! -name epoch -exec cksum {} + | sort",
                node.dataDir().toString());
    }
}
