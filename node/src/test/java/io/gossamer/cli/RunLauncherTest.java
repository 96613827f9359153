package io.gossamer.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.JobReport;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code gossamer run} through the real launcher, with the classes of this test run. */
@Tag("slow")
class RunLauncherTest {
    private final InMemoryMeshServer server =
            new InMemoryMeshServer().answer("ReportJob", ChangeReply.getDefaultInstance());

    @TempDir
    Path home;

    @BeforeEach
    void install() throws IOException {
        Files.copy(
                Path.of("src/main/distribution/bin/gossamer"),
                Files.createDirectory(home.resolve("bin")).resolve("gossamer"));
        Files.createFile(Files.createDirectory(home.resolve("lib")).resolve("gossamer-node.jar"));
        Files.createFile(home.resolve("lib/agent.path"));
    }

    @AfterEach
    void end() {
        server.close();
    }

    private Process start(String script) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", script).directory(home.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        "/usr/bin:/bin",
                        "LC_ALL",
                        "C",
                        "lib",
                        "mine",
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "GOSSAMER_CLASSPATH",
                        System.getProperty("java.class.path"),
                        "GOSSAMER_AT",
                        server.at()));
        return builder.start();
    }

    private static String output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }

    private List<String> reports() {
        return server.asked().stream()
                .filter(JobReport.class::isInstance)
                .map(JobReport.class::cast)
                .map(report -> report.getName() + " " + report.getEvery() + " "
                        + (report.hasExitCode() ? String.valueOf(report.getExitCode()) : report.getEvent()))
                .toList();
    }

    @Test
    void aJobSeesWhatItWouldSeeWithoutTheWrapper() throws Exception {
        Files.writeString(home.resolve("job"), """
                env | grep -v -e '^_=' -e ^SHLVL= | sort
                printf '%s|' "$@" | od -An -tx1
                cat
                echo inherited >&9
                if (: <&8) 2>/dev/null; then echo leaked; fi
                exit 3
                """);
        String script = "exec 9>&1; echo input | %s sh job \"$(printf 'caf\\351')\" '' '*' -- --help @job";
        String direct = output(start(script.replace("%s", "")));
        assertThat(direct).contains("LC_ALL=C\n", "e9", "input\ninherited\n");
        Process wrapped = start(script.replace("%s", "sh bin/gossamer run copy --every 1h --"));
        assertThat(output(wrapped)).isEqualTo(direct);
        assertThat(wrapped.waitFor()).isEqualTo(3);
        assertThat(reports()).containsExactly("copy 1h start", "copy 1h 3");
    }

    /** Without {@code --}, Java runs the job. */
    @ParameterizedTest
    @ValueSource(strings = {"--", ""})
    void aJobThatIsTerminatedHasFailedEvenIfItExitsCleanly(String separator) throws Exception {
        Files.writeString(home.resolve("job"), "trap 'kill $!; exit 0' TERM; sleep 60 & echo started; wait");
        Process wrapper = start("exec sh bin/gossamer run slow --every=1h " + separator + " sh job");
        assertThat(wrapper.inputReader(UTF_8).readLine()).isEqualTo("started");
        wrapper.toHandle().destroy();
        wrapper.waitFor();
        assertThat(reports()).containsExactly("slow 1h start", "slow 1h 143");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--", ""})
    void aFailureIsReportedOnceTheDaemonIsBack(String separator) throws Exception {
        Files.writeString(home.resolve("job"), "echo started; read line; exit 3");
        Process wrapper = start("exec sh bin/gossamer run copy --every=1h " + separator + " sh job");
        assertThat(wrapper.inputReader(UTF_8).readLine()).isEqualTo("started");
        server.refuse("ReportJob", Status.UNAVAILABLE);
        wrapper.getOutputStream().close();
        await().atMost(Duration.ofMinutes(1)).until(() -> reports().size() > 2);
        server.answer("ReportJob", ChangeReply.getDefaultInstance());
        assertThat(wrapper.waitFor()).isEqualTo(3);
        assertThat(wrapper.inputReader(UTF_8).lines()).as("warnings").isEmpty();
        assertThat(reports()).endsWith("copy 1h 3", "copy 1h 3");
    }

    @Test
    void wrongUsageRunsNothing() throws Exception {
        Process wrapper = start("sh bin/gossamer run copy --evry 1h -- touch ran");
        assertThat(output(wrapper)).contains("--evry");
        assertThat(wrapper.waitFor()).isEqualTo(2);
        assertThat(home.resolve("ran")).doesNotExist();
    }
}
