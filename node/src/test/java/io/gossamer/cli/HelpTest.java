package io.gossamer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cli.command.Terminal;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class HelpTest {
    private static Stream<CommandLine> commands(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .distinct()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .flatMap(command -> Stream.concat(Stream.of(command), commands(command)));
    }

    @Test
    void commandsAreGrouped() {
        RecordingTerminal terminal = new RecordingTerminal();
        terminal.run("--help");

        assertThat(terminal.out())
                .containsSubsequence("Setup:", "  agent ", "Network state:", "  links ", "Administration:", "  raft ");
    }

    @Test
    void everyCommandHasAnExample() {
        Terminal terminal = new Terminal(System.out, System.err, Map.of(), false, Instant::now);

        assertThat(commands(Main.whole(terminal))
                        .filter(command -> !command.getUsageMessage().contains("Example"))
                        .map(command -> command.getCommandSpec().qualifiedName()))
                .as("commands without an example")
                .isEmpty();
    }
}
