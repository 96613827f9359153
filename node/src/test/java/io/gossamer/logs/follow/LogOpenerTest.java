package io.gossamer.logs.follow;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.logs.helper.LogHelperClient;
import io.gossamer.text.TextFiles;
import io.gossamer.time.ManualClock;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogOpenerTest {
    @Test
    void aPasswordFileThatWasNeverReadIsRefusedToo(@TempDir Path root) throws Exception {
        Path secrets = Files.createDirectory(root.resolve("files"));
        TextFiles.reserve(secrets);
        Path link = Files.createSymbolicLink(
                root.resolve("app.log"), Files.writeString(secrets.resolve("password"), "hunter2"));
        assertThatThrownBy(() -> new LogOpener(
                                root.resolve("data"),
                                new ClosedLogs(new LogHelperClient(root.resolve("none"), root), new ManualClock()))
                        .open(FileInfo.of(link).orElseThrow()))
                .isInstanceOf(LogOpener.OwnFileException.class);
    }
}
