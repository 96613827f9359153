package io.gossamer.cli;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.proto.AnalysisGrpc;
import io.gossamer.proto.OutlookRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
final class AnalysisCommandsTest {
    @TempDir
    Path directory;

    @Test
    void analyzeGivesZeroBasedDataRows() throws IOException {
        Path file = Files.writeString(
                directory.resolve("ping.csv"),
                IntStream.range(0, 80)
                        .mapToObj(row -> (1_700_000_000 + 60 * row) + (row < 30 ? ";80,5" : row < 70 ? ";130,5" : ";"))
                        .collect(Collectors.joining("\n", "Report\n\ntime;rtt\n", "\n")));
        String json = new RecordingTerminal()
                .run("analyze", file.toString(), "-o", "json")
                .out();
        assertThat(JsonParser.parseString(json).getAsJsonObject().getAsJsonArray("changes"))
                .extracting(change -> change.getAsJsonObject().get("index").toString())
                .containsExactly("30", "70");
        assertThat(new RecordingTerminal().run("analyze", file.toString()).out())
                .contains("RTT rose from 80.5 ms to 130.5 ms", "Replies stopped");
    }

    @Test
    void aDaemonRunsTheExamplePluginAndAnswersDiagnose() throws Exception {
        Map<String, String> settings =
                Map.of("plugins.directory", buildExample().toString(), "probe.window", "1s", "probe.period", "200ms");
        try (EmbeddedNode first = EmbeddedNode.start(directory, "n1", settings);
                EmbeddedNode second = first.add(directory, "n2")) {
            String at = "127.0.0.1:" + second.ports().grpc();
            await().untilAsserted(() -> assertThat(new RecordingTerminal()
                            .run("diagnose", "n1", "n2", "--at", at)
                            .out())
                    .contains("Alert single_zone: All live nodes are in one zone", "No partial loss"));
            assertThat(new RecordingTerminal()
                            .run("diagnose", "--service", "zone", "--at", at)
                            .out())
                    .as("an alert whose summary has that name")
                    .contains("Alert single_zone");
            assertThat(new RecordingTerminal()
                            .run("diagnose", "--service", "zon", "--at", at)
                            .out())
                    .startsWith("There are no spans of zon")
                    .doesNotContain("Alert");
            assertThat(new RecordingTerminal()
                            .run("diagnose", "--at", "2020-01-01 10:00", "--at=" + at)
                            .out())
                    .isEqualTo("No measurements for that time and selection.\n");
            assertThat(new RecordingTerminal()
                            .run("diagnose", "nobody", "--at", at)
                            .code())
                    .isEqualTo(1);
            assertThat(new RecordingTerminal()
                            .run("diagnose", "--localiser", "x", "--at", at)
                            .err())
                    .contains("use statistical or neural");
            await().until(() -> AnalysisGrpc.newBlockingStub(second.channel())
                    .outlook(OutlookRequest.newBuilder()
                            .setFrom("n1")
                            .setTo("n2")
                            .build())
                    .getUnanswered()
                    .isEmpty());
        }
        assertThat(directory.resolve("n1/analysis.pb.gz")).isNotEmptyFile();
    }

    private Path buildExample() throws IOException {
        Path example = Path.of("../examples/detector-plugin");
        Path plugins = Files.createDirectory(directory.resolve("plugins"));
        String classes = directory.resolve("classes").toString();
        tool(
                "javac",
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                classes,
                example.resolve("ZoneSpreadDetector.java").toString());
        tool(
                "jar",
                "cf",
                plugins.resolve("example.jar").toString(),
                "-C",
                classes,
                ".",
                "-C",
                example.toString(),
                "META-INF");
        return plugins;
    }

    private static void tool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
