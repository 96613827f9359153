package io.gossamer.cli;

import static io.gossamer.waiting.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.history.HistoryModule;
import io.gossamer.proto.Event;
import io.gossamer.tracing.clean.SpanProcessor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands against two nodes that require authentication. The receiving node has a span plug-in and syncs every request. */
@Tag("daemons")
class SecuredMeshTest {
    private static final String TRACE = "00000000000000a1";

    @TempDir
    static Path directory;

    private static EmbeddedNode receiving;
    private static EmbeddedNode asking;

    @BeforeAll
    static void start() throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of(
                "network.secret",
                "the secret of the test mesh",
                "api.authentication",
                "true",
                "tls.peer.mode",
                "required"));
        asking = EmbeddedNode.start(directory, "asking", settings);
        settings.put("network.join", "127.0.0.1:" + asking.ports().gossip());
        settings.put("plugins.directory", buildPlugin().toString());
        settings.put("tracing.sync", "always");
        receiving = EmbeddedNode.start(directory, "receiving", settings);
        await().untilAsserted(() -> assertThat(run(asking, "members")).contains("receiving"));
        String spans =
                "[{\"traceId\":\"%s\",\"id\":\"1\",\"name\":\"original\",\"kind\":\"SERVER\",\"timestamp\":%s,\"duration\":5,\"localEndpoint\":{\"serviceName\":\"checkout\"}}]"
                        .formatted(TRACE, (System.currentTimeMillis() - 600_000) * 1000);
        run(receiving, "traces", "import", Files.writeString(directory.resolve("spans.json"), spans));
    }

    @AfterAll
    static void stop() {
        receiving.close();
        asking.close();
    }

    /** The class is compiled here so that it exists only in the jar. */
    private static Path buildPlugin() throws Exception {
        Path source = Files.writeString(directory.resolve("Rename.java"), """
                import io.gossamer.storage.trace.SpanRecord;
                public class Rename implements io.gossamer.tracing.clean.SpanProcessor {
                    public SpanRecord process(SpanRecord record, Report report) {
                        return new SpanRecord(record.origin(), record.span().toBuilder().setName("renamed").build());
                    }
                }
                """);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                source.toString()))
                .isZero();
        Path plugins = Files.createDirectory(directory.resolve("plugins"));
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(plugins.resolve("rename.jar")))) {
            jar.putNextEntry(new JarEntry("Rename.class"));
            Files.copy(directory.resolve("Rename.class"), jar);
            jar.putNextEntry(new JarEntry("META-INF/services/" + SpanProcessor.class.getName()));
            jar.write("Rename\n".getBytes(UTF_8));
        }
        return plugins;
    }

    private static String run(EmbeddedNode node, Object... arguments) {
        RecordingTerminal run = new RecordingTerminal()
                .run(Stream.concat(
                                Stream.of(arguments).map(Object::toString),
                                Stream.of(
                                        "--timeout=60s",
                                        "--at=127.0.0.1:" + node.ports().grpc()))
                        .toArray(String[]::new));
        assertThat(run.code()).as(run.err()).isZero();
        return run.out();
    }

    @Test
    void theOtherNodeReturnsTheSpanAsThePluginChangedIt() {
        await().untilAsserted(() ->
                assertThat(run(asking, "trace", TRACE)).contains("renamed").doesNotContain("original"));
    }

    @Test
    void theReportIncludesTheOtherNode() {
        Path file = directory.resolve("report.json");
        await().untilAsserted(() -> {
            Files.deleteIfExists(file);
            run(asking, "report", "--since", Instant.now().minusSeconds(3600), "--until", Instant.now(), "--out", file);
            assertThat(Files.readString(file))
                    .contains("checkout")
                    .doesNotContainPattern("\"unreached\":\\s*\\[\\s*\\{");
        });
    }

    @Test
    void theTimelineIncludesTheOtherNode() {
        receiving
                .module(HistoryModule.class)
                .store()
                .archiveEvent(Event.newBuilder()
                        .setAt(Timestamps.fromMillis(System.currentTimeMillis() - 1000))
                        .setKind("link.up")
                        .setText("seen by one node")
                        .build());
        await().untilAsserted(() ->
                assertThat(run(asking, "timeline", "--until", Instant.now())).contains("seen by one node"));
    }

    @Test
    void backupAndRestoreAreAuditedOnceEach() {
        Path file = directory.resolve("history.backup");
        run(asking, "backup", "--out", file);
        run(asking, "restore", file);
        await().untilAsserted(() -> assertThat(run(asking, "audit", "-o", "json"))
                .containsOnlyOnce("backup")
                .containsOnlyOnce("restore"));
    }
}
