package io.gossamer.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds one faulty class with the parent POM's settings. */
@Tag("soak")
class StaticChecksIT {
    @TempDir
    Path project;

    @Test
    void aBuildAfterAFastOneStillRunsErrorProne() throws IOException {
        String parent = Files.readString(ClusterTest.checkout().resolve("pom.xml"));
        Files.writeString(
                project.resolve("pom.xml"), parent.replaceAll("<module>.*</module>|<packaging>.*</packaging>", ""));
        Files.copy(
                ClusterTest.checkout().resolve(".mvn/jvm.config"),
                Files.createDirectory(project.resolve(".mvn")).resolve("jvm.config"));
        Files.writeString(
                Files.createDirectories(project.resolve("src/main/java/sample")).resolve("Faulty.java"),
                "package sample; class Faulty { void run() { new IllegalStateException(); } }");

        Command.Outcome fast = compile("-Pfast");
        assertThat(fast.code()).as(fast.text()).isZero();

        assertThat(compile("-P!fast").text()).contains("[DeadException]", "BUILD FAILURE");
    }

    private Command.Outcome compile(String profile) throws IOException {
        return Command.run(
                System.getenv(), 300, List.of("mvn", "-B", "-ntp", "-f", project.toString(), profile, "compile"));
    }
}
