package io.gossamer.calls.helper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HelperFilesTest {
    @TempDir
    Path directory;

    @Test
    void theDaemonPassesOnOnlyThePortsAndTheBudget() throws IOException {
        HelperOptions options = new HelperOptions(directory.resolve("options"));
        assertThat(options.read()).isEmpty();
        List<String> usual = List.of("--exclude-ports", "22,7401", "--budget", "500");
        options.write(usual);
        assertThat(options.read()).contains(usual);
        options.write(List.of("--directory", "/srv"));
        assertThatThrownBy(options::read).hasMessageContaining("was not written by a daemon");
    }

    @Test
    void aDirectoryIsInUseFromAStartUntilAStop() throws IOException {
        HelperMarker marker = new HelperMarker(directory);
        assertThat(marker.isInUse()).isFalse();
        marker.markStarted();
        assertThat(marker.isInUse()).isTrue();
        marker.markStopped();
        assertThat(marker.isInUse()).isFalse();
        marker.markStarted();
        assertThat(marker.isInUse()).isTrue();
    }
}
