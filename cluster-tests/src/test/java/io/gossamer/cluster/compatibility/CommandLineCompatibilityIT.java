package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Released commands, flags and configuration keys still exist. */
@Tag("extended")
class CommandLineCompatibilityIT {
    private static Set<String> current;

    @BeforeAll
    static void readCurrentCommands() throws IOException {
        current = commandsAndFlags(ClusterTest.launcher());
    }

    @ParameterizedTest
    @EnumSource
    void releasedCommandsKeepTheirFlags(PreviousRelease release) throws IOException {
        Set<String> released = commandsAndFlags(release.launcher());
        assertThat(released).contains("gossamer_alerts_silence --for", "gossamer matrix");

        released.removeAll(current);

        assertThat(released).as("removed since the release").isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void configurationWithEveryReleasedKeyIsValid(PreviousRelease release, @TempDir Path directory) throws IOException {
        String everyKey = run(release.launcher(), "config", "dump");
        assertThat(everyKey).contains("flight_recorder:");
        Path file = Files.writeString(directory.resolve("gossamer.yaml"), everyKey);

        run(ClusterTest.launcher(), "config", "check", file.toString());
    }

    /** Reads them from the completion script, which has one function per command. */
    private static Set<String> commandsAndFlags(Path launcher) throws IOException {
        Set<String> found = new TreeSet<>();
        String command = "";
        for (String line : run(launcher, "completion").lines().toList()) {
            if (line.startsWith("function _picocli_")) {
                command = line.substring("function _picocli_".length(), line.indexOf('('));
            } else if (line.matches(" *local (commands|flag_opts|arg_opts)=\".+\"")) {
                for (String word : line.split("\"")[1].replace("'", "").split(" ")) {
                    found.add(command + " " + word);
                }
            }
        }
        return found;
    }

    private static String run(Path launcher, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of("env", "GOSSAMER_CDS=off", launcher.toString()));
        words.addAll(List.of(arguments));
        Command.Outcome outcome = Command.run(System.getenv(), 120, words);
        assertThat(outcome.code()).as(outcome.text()).isZero();
        return outcome.text();
    }
}
