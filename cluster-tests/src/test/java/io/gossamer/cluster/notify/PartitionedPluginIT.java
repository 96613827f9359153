package io.gossamer.cluster.notify;

import static io.gossamer.cluster.notify.NotifyingNode.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.environment.NeedsRoot;
import io.gossamer.lab.Lab;
import io.gossamer.lab.script.Order;
import io.gossamer.lab.script.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the documented plug-in, loads it in three daemons, and cuts one of them off. */
@NeedsRoot
@Tag("extended")
class PartitionedPluginIT {
    @Test
    void bothSidesNotify(@TempDir Path directory) throws Exception {
        Path example = ClusterTest.checkout().resolve("docs/examples/file-receiver");
        String classes = directory.resolve("classes").toString();
        run(
                "javac",
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                classes,
                example.resolve("FileReceiver.java").toString());
        run(
                "jar",
                "cf",
                directory.resolve("file.jar").toString(),
                "-C",
                classes,
                ".",
                "-C",
                example.toString(),
                "META-INF");
        Path sent = Files.createFile(directory.resolve("sent.txt"));
        Map<String, String> settings = Map.of(
                "plugins.directory",
                directory.toString(),
                "alerting.route",
                "{group_wait: 1s, group_interval: 1s}",
                "alerting.receivers",
                "[{name: audit, type: plugin, plugin: file, options: {path: '" + sent + "'}}]");
        try (Lab lab = new Lab(
                ClusterTest.launcher(),
                new Scenario.Shape(
                        3,
                        1,
                        1,
                        1,
                        Scenario.FRAME_BYTES,
                        settings,
                        List.of(),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>()))) {
            lab.start();
            lab.carryOut(Order.parse("partition n1,n2|n3", lab.layout()));
            eventually(() -> assertThat(sent)
                    .content(UTF_8)
                    .contains("n3 firing alone")
                    .containsPattern("n[12] firing node_unreachable n3"));
            lab.carryOut(Order.parse("heal", lab.layout()));
            eventually(() ->
                    assertThat(sent).content(UTF_8).contains("n3 resolved alone", "resolved node_unreachable n3"));
        }
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .as(tool)
                .isZero();
    }
}
