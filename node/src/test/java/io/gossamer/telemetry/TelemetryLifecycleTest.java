package io.gossamer.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossamer.cli.Main;
import io.gossamer.cli.command.Terminal;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.storage.database.TableFiles;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Tier;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node's telemetry through damage, backup and departure, as the commands show it. */
@Tag("daemons")
@Tag("smoke")
class TelemetryLifecycleTest {
    @TempDir
    Path directory;

    private final List<EmbeddedNode> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.stream()
                .map(node -> CompletableFuture.runAsync(node::close, task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private EmbeddedNode track(EmbeddedNode node) {
        nodes.add(node);
        return node;
    }

    private static String run(EmbeddedNode node, String words) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        Main.run(
                new Terminal(out, out, Map.of(), false, Instant::now),
                (words + " --timeout 60s --at 127.0.0.1:" + node.ports().grpc()).split(" ", -1));
        return text.toString(UTF_8);
    }

    @Test
    void aNodeThatLeavesWarnsOrHandsOverAndABackupRestores() throws Exception {
        EmbeddedNode stays = track(EmbeddedNode.start(directory, "n1", Map.of()));
        EmbeddedNode careful = track(stays.add(directory, "n2"));
        EmbeddedNode hasty = track(stays.add(directory, "n3"));
        Fixtures.export(
                careful,
                IntStream.rangeClosed(1, 10_000)
                        .mapToObj(id -> Fixtures.span(2, id, false))
                        .toArray(SpanRecord[]::new));
        Fixtures.export(hasty, Fixtures.span(3, 1, false));
        Path backup = directory.resolve("n3.backup");
        assertThat(run(hasty, "backup --traces --out " + backup)).contains("with 1 spans and logs");

        assertThat(run(hasty, "leave --no-hand-over")).doesNotContain("Handed over");
        await().untilAsserted(() ->
                assertThat(run(stays, "trace 3")).contains("n3 left the mesh").doesNotContain("expired"));
        assertThat(run(careful, "leave")).contains("Handed over 10000").doesNotContain("warning");
        assertThat(Fixtures.stored(stays, Tier.RECENT, 2))
                .hasSize(10_000)
                .allMatch(span -> span.origin().node().equals("n2"));

        assertThat(run(stays, "restore " + backup)).startsWith("Restored").doesNotContain("skipped");
        assertThat(Fixtures.stored(stays, Tier.RECENT, 3)).hasSize(1);
    }

    @Test
    void aRestartMakesFilesPrivateAndReportsDamage() throws Exception {
        Path data = Files.setPosixFilePermissions(
                Files.createDirectory(directory.resolve("n1")), PosixFilePermissions.fromString("rwxr-xr-x"));
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of())) {
            Fixtures.export(
                    node,
                    IntStream.rangeClosed(1, 6_000)
                            .mapToObj(id -> {
                                SpanRecord span = Fixtures.span(id, 1, false);
                                return new SpanRecord(
                                        Origin.of("noisy"),
                                        span.span().toBuilder()
                                                .setName("GET /" + id)
                                                .build());
                            })
                            .toArray(SpanRecord[]::new));
            Fixtures.export(node, Fixtures.span(7_000, 1, false));
            assertThat(run(node, "traces status"))
                    .contains("noisy has at least 6000 span names")
                    .containsPattern("shop +recent .* 3d");
            assertThat(run(node, "services shop")).containsPattern("\\nop +1").doesNotContain("(other)");
            try (Stream<Path> entries = Files.list(data)) {
                assertThat(entries.filter(entry -> !entry.endsWith("lock") && !entry.endsWith("security")))
                        .allSatisfy(TelemetryLifecycleTest::assertPrivate);
            }
        }
        Files.writeString(data.resolve("history/CURRENT"), "garbage");
        Path raft = Files.setPosixFilePermissions(data.resolve("raft"), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.write(
                TableFiles.list(data.resolve("traces")).stream()
                        .filter(file -> TableFiles.family(file).equals("recent"))
                        .findFirst()
                        .orElseThrow(),
                new byte[100]);

        EmbeddedNode node = track(EmbeddedNode.start(directory, "n1", Map.of()));
        assertPrivate(raft);
        await().untilAsserted(() -> assertThat(run(node, "status"))
                .contains("The trace store was damaged", "The history database was damaged and has been rebuilt"));
        await().untilAsserted(() -> assertThat(node.context().events().recent(10, "storage.damaged"))
                .hasSize(2));
        assertThat(Fixtures.stored(node, Tier.RECENT, 7_000)).hasSize(1);
    }

    private static void assertPrivate(Path path) {
        assertThat(path)
                .satisfies(each -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                        .as(each.toString())
                        .endsWith("------"));
    }
}
