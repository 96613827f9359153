package io.gossamer.cli.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.Terminal;
import io.gossamer.waiting.FreePort;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The server on streams, without a daemon. */
class ToolServerTest {
    private static final String OPENING = """
            {"jsonrpc":"2.0","id":"first","method":"initialize","params":{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"t","version":"1"}}}
            {"jsonrpc":"2.0","method":"notifications/initialized"}
            """;

    private static List<String> replies(String input) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                System.err, System.err, Map.of("GOSSAMER_AT", "127.0.0.1:" + FreePort.next()), false, Instant::now);
        ToolServer.serve(
                new ToolRunner(new ConnectionOptions(), terminal, 20_000),
                new ByteArrayInputStream((OPENING + input).getBytes(UTF_8)),
                new PrintStream(out, false, UTF_8));
        List<String> lines = out.toString(UTF_8).lines().toList();
        assertThat(lines)
                .allMatch(line -> JsonParser.parseString(line).getAsJsonObject().has("jsonrpc"));
        assertThat(lines.get(0)).contains("\"protocolVersion\":\"2025-06-18\"", "start with `incidents`");
        return lines.subList(1, lines.size());
    }

    private static String call(int id, String tool) {
        return "{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"method\":\"tools/call\",\"params\":{\"name\":\"" + tool
                + "\"}}\n";
    }

    @Test
    void answersEveryCallBeforeItEnds() throws Exception {
        String calls = String.join(
                "", IntStream.range(0, 100).mapToObj(id -> call(id, "hosts")).toList());
        assertThat(replies(calls))
                .hasSize(100)
                .doesNotHaveDuplicates()
                .allSatisfy(reply -> assertThat(reply)
                        .contains("\"isError\":true", "no daemon answers at 127.0.0.1", "Next step: "));
    }

    @Test
    void goesOnAfterBadInput() throws Exception {
        List<String> replies = replies("\n{oops\n[]\nnull\n" + "x".repeat(LineTransport.LINE_BYTES_MAX + 1) + "\n"
                + call(1, "reboot") + "{\"jsonrpc\":\"2.0\",\"id\":2,\"method\":\"ping\"}");
        assertThat(replies).hasSize(6);
        assertThat(replies.subList(0, 3)).allMatch(reply -> reply.contains("-32700"));
        assertThat(replies.get(3)).contains("at most");
        assertThat(replies)
                .anyMatch(reply -> reply.contains("\"error\"") && reply.contains("reboot"))
                .anyMatch(reply -> reply.contains("\"id\":2,\"result\""));
    }
}
