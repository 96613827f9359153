package io.gossamer.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ctrl-C in the middle of the demo leaves neither a process nor a file. */
@Tag("extended")
class InterruptedDemoIT {
    private Path directory;
    private Path output;
    private Process demo;
    private List<ProcessHandle> children = List.of();

    @BeforeEach
    void start() throws IOException {
        directory = Files.createTempDirectory("gossamer-test-demo");
        output = Files.createTempFile("gossamer-test-demo", ".out");
        // A session of its own, so that the signal goes to the whole foreground group, as that of a terminal does; and
        // the signal as
        // a terminal leaves it: a shell's background job ignores it, and so would all that the tests start.
        ProcessBuilder builder = new ProcessBuilder(
                        "env",
                        "--default-signal=INT",
                        "setsid",
                        ClusterTest.launcher().toString(),
                        "demo")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("GOSSAMER_JAVA_OPTS", "-Djava.io.tmpdir=" + directory);
        demo = builder.start();
    }

    @AfterEach
    void end() throws IOException {
        demo.descendants().forEach(ProcessHandle::destroyForcibly);
        children.forEach(ProcessHandle::destroyForcibly);
        demo.destroyForcibly();
        Files.deleteIfExists(output);
        DaemonProcess.deleteTree(directory);
    }

    @Test
    void whileTheDaemonsStart() throws Exception {
        awaitChildren(2);
        assertInterruptLeavesNothing();
    }

    @Test
    @Tag("soak")
    void whenTheMeshRuns() throws Exception {
        Await.until("the demo has a mesh", 150, () -> said().contains("the mesh is complete") || !demo.isAlive());
        awaitChildren(4);
        assertThat(children).as("the demo reads no packets").noneMatch(child -> hasArgument(child, "calls.helper"));
        assertInterruptLeavesNothing();
    }

    private void awaitChildren(int count) {
        Await.until(count + " daemons run", 120, () -> {
            children = demo.descendants().toList();
            return children.stream().filter(InterruptedDemoIT::isDaemon).count() >= count || !demo.isAlive();
        });
        assertThat(demo.isAlive()).as(() -> "the demo goes on: " + said()).isTrue();
    }

    /** The launcher's own subshells are descendants too, before the demo has even started. */
    private static boolean isDaemon(ProcessHandle process) {
        return hasArgument(process, "--port-base");
    }

    private static boolean hasArgument(ProcessHandle process, String part) {
        try {
            // ProcessHandle.Info truncates a command line as long as the daemon's.
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"))
                    .contains(part);
        } catch (IOException ended) {
            return false;
        }
    }

    private void assertInterruptLeavesNothing() throws Exception {
        assertThat(isSentToItsGroup("INT")).isTrue();
        assertThat(demo.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(demo.exitValue()).as(said()).isEqualTo(130);
        Await.until("all children are gone", 60, () -> children.stream().noneMatch(ProcessHandle::isAlive));
        // An orphan stays in the group until init has reaped it.
        Await.until("no process of its group is left", 20, () -> !isSentToItsGroup("0"));
        try (var files = Files.list(directory)) {
            assertThat(files).isEmpty();
        }
    }

    /** Signal 0 only asks whether there is anybody. By a shell's own kill: the program of that name is not everywhere. */
    private boolean isSentToItsGroup(String signal) throws IOException {
        return Command.run(System.getenv(), 20, List.of("sh", "-c", "kill -" + signal + " -" + demo.pid()))
                        .code()
                == 0;
    }

    private String said() {
        try {
            return Files.readString(output);
        } catch (IOException unreadable) {
            return String.valueOf(unreadable.getMessage());
        }
    }
}
