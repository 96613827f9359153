package io.gossamer.host.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.Change;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigChangesTest {
    @TempDir
    Path etc;

    private void touch(String file, long seconds) throws IOException {
        Files.createDirectories(etc.resolve(file).getParent());
        Files.setLastModifiedTime(
                Files.writeString(etc.resolve(file), "password=hunter2"), FileTime.fromMillis(1000 * seconds));
    }

    @Test
    void recordsTheLatestFileOfEachProgramOnceAndNoContent() throws IOException {
        List<Change> changes = new ArrayList<>();
        ConfigChanges watcher = new ConfigChanges("web-1", etc, 100_000, changes::add);
        touch("redis/redis.conf", 50);
        touch("nginx/nginx.conf", 110);
        touch("nginx/sites-available/shop", 120);
        touch("nginx/.nginx.conf.swp", 130);
        touch("ld.so.cache", 130);
        touch("resolv.conf", 130);
        watcher.check(200_000, Duration.ZERO);
        watcher.check(300_000, Duration.ZERO);
        assertThat(changes)
                .map(change -> change.getProgram() + "|" + change.getSummary().replace(etc.toString(), ""))
                .containsExactly(
                        "nginx|/nginx/sites-available/shop changed on web-1", "|/resolv.conf changed on web-1");
        assertThat(changes.toString()).doesNotContain("hunter2");
    }
}
