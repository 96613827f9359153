package io.gossamer.workloads.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.LogPositions;
import io.gossamer.workloads.docker.helper.HelperFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class LostLogsTest {
    private final LogPositions.Builder positions = LogPositions.newBuilder();
    private HelperFiles files;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        files = new HelperFiles(directory);
        Files.createDirectories(files.logs().resolve("web"));
        positions.addPatterns(files.logs() + "/*/*.log");
    }

    private Path segment(int number) {
        return files.logs().resolve("web/" + number + ".log");
    }

    private void keepOnly(int number) throws IOException {
        for (int older = 0; older < number; older++) {
            Files.deleteIfExists(segment(older));
        }
        Files.createFile(segment(number));
    }

    private void read(int number, long offset) {
        positions.addFilesBuilder().setPath(segment(number).toString()).setOffset(offset);
    }

    private LostLogs start() {
        return new LostLogs(files, positions::build);
    }

    private static String problem(LostLogs logs, long hour) {
        logs.check(id -> id, hour * 3_600_000);
        return logs.problem().orElse("");
    }

    @Test
    void whatWentWhileTheDaemonWasDownIsShownForADay() throws IOException {
        read(3, HelperFiles.SEGMENT_BYTES);
        read(4, 100);
        keepOnly(7);
        LostLogs logs = start();
        assertThat(problem(logs, 0)).contains("up to 6 MiB of web");
        assertThat(problem(logs, 23)).contains("up to 6 MiB of web");
        assertThat(problem(logs, 25)).isEmpty();
    }

    @Test
    void anOpenSegmentIsLostOnlyByARestart() throws IOException {
        keepOnly(0);
        LostLogs logs = start();
        assertThat(problem(logs, 0)).isEmpty();
        read(0, 100);
        read(1, 0);
        read(2, 0);
        keepOnly(2);
        assertThat(problem(logs, 0)).isEmpty();
        assertThat(problem(start(), 0)).contains("up to 4 MiB");
    }

    @Test
    void aRunningDaemonMayNeverGetToASegment() throws IOException {
        keepOnly(0);
        read(0, 100);
        LostLogs logs = start();
        assertThat(problem(logs, 0)).isEmpty();
        keepOnly(5);
        assertThat(problem(logs, 0)).contains("up to 8 MiB");
    }

    @Test
    void aNewContainerCountsButTheTimeBeforeTheInstallationDoesNot() throws IOException {
        keepOnly(5);
        assertThat(problem(start(), 0)).contains("up to 10 MiB");
        positions.clear();
        assertThat(problem(start(), 0)).isEmpty();
    }
}
