package io.gossamer.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cli.Main;
import io.gossamer.cli.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Runs the real command line inside the test's JVM, which saves a JVM start for each command. */
public final class Cli {
    public static final int WAIT_SECONDS = 240;

    private Cli() {}

    public static Command.Outcome run(Map<String, String> environment, String words) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        int code = Main.run(new Terminal(out, out, environment, false, Instant::now), words.split(" "));
        return new Command.Outcome(code, text.toString(UTF_8).strip());
    }

    public static Command.Outcome at(DaemonProcess node, String words) {
        node.checkRuns();
        return run(Map.of(), words + " --timeout 60s --at 127.0.0.1:" + node.port(3));
    }

    public static String ok(DaemonProcess node, String words) {
        Command.Outcome outcome = at(node, words);
        assertThat(outcome.code()).as(words + ": " + outcome.text()).isZero();
        return outcome.text();
    }

    public static void awaitOutput(DaemonProcess node, String words, String expected) {
        Await.until(
                "'" + expected + "' from `" + words + "` on " + node,
                WAIT_SECONDS,
                () -> at(node, words).text().contains(expected));
    }

    /** Ends a drain that does not exist: a Raft write without any effect. */
    public static void awaitWrite(DaemonProcess node) {
        Await.until(
                "a committed write through " + node,
                WAIT_SECONDS,
                () -> at(node, "drain " + node.name() + " --end").code() == 0);
    }

    /** Runs an outside program, and returns its output if it succeeds. */
    public static String program(String... words) throws IOException {
        need(words[0]);
        Command.Outcome outcome = Command.run(Map.of("PATH", System.getenv("PATH")), WAIT_SECONDS, List.of(words));
        assertThat(outcome.code()).as(outcome.text()).isZero();
        return outcome.text();
    }

    public static void need(String program) {
        Needs.that(
                Arrays.stream(System.getenv("PATH").split(":"))
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program))),
                program + " is installed");
    }
}
