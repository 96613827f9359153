package io.gossamer.cli;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.model.NodeId;
import io.gossamer.network.targets.TargetsModule;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands and requests as people and proxies write them, against a real node. */
@Tag("daemons")
class RealInputTest {
    @TempDir
    static Path dir;

    private static EmbeddedNode node;

    @BeforeAll
    static void start() throws Exception {
        node = EmbeddedNode.start(dir, "DB1", Map.of());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void replacingAPrivateBackupKeepsItPrivate() throws Exception {
        Path file = Files.createFile(dir.resolve("private.backup"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        run("backup", "--out", file.toString());

        assertThat(run("restore", "--check", file.toString())).contains("intact");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void urlsThatDifferOnlyInAMaskedPartAreDifferentTargets() {
        String origin = "http://127.0.0.1:" + node.ports().http();
        String keyed = origin + "/3f2b8c1e-5d4a-4e6f-9a7b-0c1d2e3f4a5";
        List<String> urls = List.of(keyed + "1", keyed + "2", origin + "/?zipcode=1");
        urls.forEach(url ->
                assertThat(run("target", "add", url)).contains("probed from").doesNotContain("3f2b8c1e"));

        assertThat(run("target", "test", "--name", keyed + "1"))
                .contains("> GET " + origin + "/*** ")
                .doesNotContain("3f2b8c1e");
        assertThat(run("target", "rm", keyed + "3")).contains("no target");
        assertThat(run("target", "rm", origin + "/?zipcode=2")).contains("no target");
        urls.forEach(url -> assertThat(run("target", "rm", url)).contains("Removed"));
    }

    @Test
    void applyIsIdempotentKeepsHistoryAndPrunesOnlyOnRequest() throws Exception {
        assertThat(apply(2, "a")).contains("2 created");
        NodeId history = node.module(TargetsModule.class).historyId("t0");
        assertThat(apply(2, "a")).contains("2 unchanged");
        assertThat(apply(1, "b", "--prune", "--dry-run")).contains("~ t0", "- t1", "dry run");
        assertThat(apply(1, "b")).contains("1 updated, 0 removed");
        assertThat(node.module(TargetsModule.class).historyId("t0")).isEqualTo(history);

        assertThat(apply(10_001, "c")).containsPattern("10,?000 targets");
        assertThat(apply(500, "c".repeat(1_000))).as("several Raft commands").contains("498 created, 2 updated");
        assertThat(apply(0, "", "--prune")).contains("500 removed");
    }

    @Test
    void credentialsNeverComeBack() {
        String url = "http://u:CANARY@127.0.0.1:" + node.ports().http() + "/readyz?api_key=CANARY&a=b";
        String output = run(
                        "target",
                        "add",
                        url,
                        "--from",
                        "node=db1",
                        "-H",
                        "X-Key: CANARY",
                        "--body",
                        "CANARY",
                        "--label",
                        "team=web")
                + run("target", "add", url)
                + run("target", "show", url)
                + run("target", "-o", "json")
                + run("target", "test", url)
                + run("target", "rm", url)
                + run("target", "rm", url);

        assertThat(output)
                .contains(
                        "probed from DB1",
                        "already exists",
                        "api_key=***&a=b",
                        "X-Key: ***",
                        "team=web",
                        "> GET",
                        "Removed",
                        "no target")
                .doesNotContain("CANARY");
    }

    @Test
    void commentsStayText() throws Exception {
        String mention = "@" + Files.writeString(dir.resolve("oncall"), "content");
        for (String comment : List.of(mention, "=1+1", "a\033[2Jb")) {
            run("alerts", "silence", "node=DB1", "--for", "1h30m", "-m", comment);
        }

        assertThat(run("alerts", "silences")).contains(mention, "a\\x1b[2Jb");
        assertThat(run("alerts", "silences", "-o", "csv")).contains(",'=1+1").doesNotContain("\033");
    }

    @Test
    void aNameIsResolvedOnlyIfItIsUnique() throws Exception {
        assertThat(run("drain", "db1", "--end")).startsWith("DB1 ");
        try (EmbeddedNode twin = node.add(dir.resolve("twin"), "DB1")) {
            await().untilAsserted(() -> assertThat(run("drain", "DB1", "--end"))
                    .contains("matches 2 nodes", node.id().toString(), twin.id().toString()));
            assertThat(run("drain", twin.id().toString(), "--end")).startsWith("DB1 ");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GET /readyz,200 OK",
        "HEAD /readyz,200 OK",
        "GET /,200 OK",
        "GET /api/v1/status,200 OK",
        "GET /api/v1/matrix?at_time=2026-03-01T10:00:00+01:00&step_seconds=1m,2026-03-01T09:00:00Z",
        "GET /api/v1/matrix?at_time=20260301,is ambiguous"
    })
    void http10NeedsNoHostAndParametersUseTheSharedGrammar(String request, String expected) throws IOException {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), node.ports().http())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write((request + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.UTF_8));

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains(expected);
        }
    }

    /** No node matches these targets, so nothing is probed. */
    private static String apply(int count, String body, String... flags) throws IOException {
        String text = "defaults: {from: zone=nowhere, body: '" + body + "'}\ntargets: "
                + IntStream.range(0, count)
                        .mapToObj(i -> "{name: t" + i + ", url: 'http://127.0.0.1:"
                                + node.ports().http() + "'}")
                        .toList();
        String file = Files.writeString(dir.resolve("targets.yaml"), text).toString();
        return run(Stream.concat(Stream.of("target", "apply", file), Stream.of(flags))
                .toArray(String[]::new));
    }

    private static String run(String... arguments) {
        RecordingTerminal terminal = new RecordingTerminal();
        terminal.run(Stream.concat(
                        Stream.of(arguments),
                        Stream.of("--at", "127.0.0.1:" + node.ports().grpc(), "--timeout", "60s"))
                .toArray(String[]::new));
        return terminal.out() + terminal.err();
    }
}
