package io.gossamer.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class StartAdviceTest {
    @Test
    void itFollowsWhatIsInstalled(@TempDir Path root) throws IOException {
        assertThat(StartAdvice.forService(root)).isEmpty();

        Path unit = Files.createFile(
                Files.createDirectories(root.resolve("lib/systemd/system")).resolve("gossamer.service"));
        assertThat(StartAdvice.forService(root).orElseThrow()).contains("gossamer init --service");

        Path wants = Files.createDirectories(root.resolve("etc/systemd/system/multi-user.target.wants"));
        Files.createSymbolicLink(wants.resolve("gossamer.service"), unit);
        assertThat(StartAdvice.forService(root).orElseThrow()).contains("systemctl start gossamer");
    }
}
