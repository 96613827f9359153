package io.gossamer.cluster.compatibility;

import static io.gossamer.cluster.Cli.WAIT_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A mesh of three nodes that starts on the previous release, and whose nodes change versions. */
abstract class ReleaseUpgradeBase extends ClusterTest {
    static final String RESOURCE =
            "\"resource\":{\"attributes\":[{\"key\":\"service.name\",\"value\":{\"stringValue\":\"shop\"}}]}";

    final Path released = PreviousRelease.V0_7.launcher();

    List<DaemonProcess> startReleasedMesh(Map<String, String> settings) throws IOException {
        DaemonProcess n1 = mesh.add("n1", List.of(), settings);
        mesh.add("n2", List.of(n1.gossipAddress()), settings);
        mesh.add("n3", List.of(n1.gossipAddress()), settings);
        for (DaemonProcess node : mesh.daemons()) {
            node.useLauncher(released).start();
        }
        awaitMesh();
        return mesh.daemons();
    }

    void restart(DaemonProcess node, Path version) throws IOException {
        node.terminate();
        node.useLauncher(version).start();
        awaitMesh();
        assertThat(node.dataDir()).isDirectoryNotContaining("regex:.*(corrupt|quarantine).*");
    }

    void awaitMesh() {
        for (DaemonProcess node : mesh.daemons()) {
            Cli.awaitOutput(node, "status", "3/3 alive");
            Cli.awaitOutput(node, "status", "voters 3/3");
        }
        Cli.awaitWrite(mesh.daemons().get(0));
    }

    void failTarget(DaemonProcess node, String name) {
        Cli.ok(node, "target add tcp://127.0.0.1:" + FreePorts.block() + " --every 1s --name " + name);
        Await.until(
                name + " is down",
                WAIT_SECONDS,
                () -> Cli.at(node, "alerts")
                        .text()
                        .lines()
                        .anyMatch(line -> line.contains(name) && line.contains("firing")));
    }

    String oldCli(DaemonProcess node, String arguments) throws IOException {
        String line = " " + arguments + " --timeout 60s --at 127.0.0.1:" + node.port(3);
        Command.Outcome outcome = Command.run(System.getenv(), WAIT_SECONDS, List.of((released + line).split(" ")));
        assertThat(outcome.code()).as("%s: %s", arguments, outcome.text()).isZero();
        return outcome.text();
    }
}
