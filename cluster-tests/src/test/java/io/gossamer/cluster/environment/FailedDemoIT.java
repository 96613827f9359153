package io.gossamer.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A demo that loses a daemon ends with the reason, and leaves only a file with the logs. */
@NullMarked
@Tag("soak")
class FailedDemoIT {
    @Test
    void theReasonComesLastAndTheLogsAreKept(@TempDir Path work) throws Exception {
        Path temporary = Files.createDirectory(work.resolve("tmp"));
        Path output = work.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder(ClusterTest.launcher().toString(), "demo", "-o", "json")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().merge("GOSSAMER_JAVA_OPTS", "-Djava.io.tmpdir=" + temporary, (a, b) -> a + " " + b);
        Process demo = builder.start();
        try {
            Await.until("n1 has started", 150, () -> firstLog(temporary).contains("Started node n1"));
            List<ProcessHandle> daemons = demo.children().toList();
            for (ProcessHandle daemon : daemons) {
                if (Files.readString(Path.of("/proc/" + daemon.pid() + "/cmdline"))
                        .contains("--name\0n1\0")) {
                    daemon.destroyForcibly();
                }
            }

            assertThat(demo.waitFor(120, TimeUnit.SECONDS)).isTrue();
            String printed = Files.readString(output);
            String reason = "mesh complete: n1 exited with code 137";
            assertThat(demo.exitValue()).as(printed).isEqualTo(1);
            assertThat(printed.strip()).endsWith(reason);
            JsonObject report = JsonParser.parseString(
                            printed.substring(printed.indexOf('{'), printed.lastIndexOf('}') + 1))
                    .getAsJsonObject();
            assertThat(report.get("failure").getAsString()).isEqualTo(reason);
            Path logs = Path.of(report.get("logFile").getAsString());
            assertThat(printed).contains("logs are kept in " + logs);
            assertThat(logs).content().containsSubsequence(reason, "--- n1", "Started node n1", "--- n5");
            assertThat(list(temporary)).containsExactly(logs);
            assertThat(daemons).hasSize(5).noneMatch(ProcessHandle::isAlive);
        } finally {
            demo.descendants().forEach(ProcessHandle::destroyForcibly);
            demo.destroyForcibly();
        }
    }

    private static String firstLog(Path temporary) throws IOException {
        for (Path directory : list(temporary)) {
            Path log = directory.resolve("n1/daemon.log");
            if (Files.exists(log)) {
                return Files.readString(log);
            }
        }
        return "";
    }

    private static List<Path> list(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.toList();
        }
    }
}
