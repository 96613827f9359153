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
                .containsSubsequence(
                        "Everyday commands:",
                        "  status ",
                        "  alerts ",
                        "  upcoming ",
                        "  programs ",
                        "  targets ",
                        "  jobs ",
                        "Setting up:",
                        "  init ",
                        "  receivers ",
                        "Groups",
                        "  nodes ",
                        "drain",
                        "  admin ",
                        "raft",
                        "Other commands:",
                        "  agent ");
        assertThat(terminal.out()
                        .split("Everyday commands:")[1]
                        .split("Setting up")[0]
                        .lines()
                        .filter(line -> line.matches("  \\w.*")))
                .hasSize(12);
    }

    @Test
    void aCommandUnderANounHasTheOptionsOfItsTopLevelSpelling() {
        CommandLine root = Main.whole(new Terminal(System.out, System.err, Map.of(), false, Instant::now));
        for (CommandNoun noun : CommandNoun.values()) {
            noun.commands()
                    .forEach((name, topLevelName) -> assertThat(root.getSubcommands()
                                    .get(noun.word())
                                    .getSubcommands()
                                    .get(name)
                                    .getCommandSpec()
                                    .optionsMap()
                                    .keySet())
                            .isEqualTo(root.getSubcommands()
                                    .get(topLevelName)
                                    .getCommandSpec()
                                    .optionsMap()
                                    .keySet()));
        }
        assertThat(new RecordingTerminal().run("nodes", "drian").err()).contains("unknown command 'drian'", "drain");
        assertThat(new RecordingTerminal()
                        .run("nodes", "--at", "h", "drain", "--help")
                        .out())
                .contains("gossamer nodes drain");
        assertThat(new RecordingTerminal().run("archive").code()).isEqualTo(2);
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
