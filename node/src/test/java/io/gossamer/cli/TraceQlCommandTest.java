package io.gossamer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.daemon.EmbeddedNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class TraceQlCommandTest {
    private static final String SPANS = """
            [{"traceId":"000000000000000a","id":"0000000000000001","name":"pay","timestamp":%d,"duration":2000000,"tags":{"code":"503"}},
             {"traceId":"000000000000000b","id":"0000000000000001","name":"browse","timestamp":%<d,"duration":1000,"tags":{"code":"200"}}]
            """;

    private static RecordingTerminal traces(EmbeddedNode node, int code, String... arguments) {
        RecordingTerminal run = new RecordingTerminal()
                .with("GOSSAMER_AT", "127.0.0.1:" + node.ports().grpc())
                .run(Stream.concat(Stream.of("traces"), Stream.of(arguments)).toArray(String[]::new));
        assertThat(run.code()).as(run.err()).isEqualTo(code);
        return run;
    }

    @Test
    void queriesArePrintedAsTablesAndCsv(@TempDir Path directory) throws Exception {
        try (EmbeddedNode node = EmbeddedNode.start(directory, "a", Map.of())) {
            Path file = Files.writeString(
                    directory.resolve("spans.json"), SPANS.formatted((System.currentTimeMillis() - 60_000) * 1_000));
            traces(node, 0, "import", file.toString());

            assertThat(traces(node, 0, "{ duration > 1s } | select(.code)").out())
                    .contains("000000000000000a", ".code=503")
                    .doesNotContain("browse");
            assertThat(traces(node, 0, "--attribute", "code>=500", "--attribute", "code=~5.*")
                            .out())
                    .contains("pay")
                    .doesNotContain("browse");
            assertThat(traces(node, 0, "{} | rate() by(name)").out()).contains("PEAK", "█", "000000000000000b");
            assertThat(traces(node, 0, "{} | max_over_time(duration) by(name)", "--instant", "-o", "csv")
                            .out())
                    .startsWith("time,value,name")
                    .contains(",2.0,pay");
            assertThat(traces(node, 0, "{} | compare({ duration > 1s })").out()).containsPattern("span.code +503 +100");
            assertThat(traces(node, 2, "{ status = }").err()).contains("character 12");
            assertThat(traces(node, 2, "{}", "--errors").err()).contains("not both");
        }
    }
}
