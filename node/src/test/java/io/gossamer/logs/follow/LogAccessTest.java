package io.gossamer.logs.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogAccessTest {
    @TempDir
    Path root;

    /** A path that ends in a slash is a directory. */
    private String remedy(String denied, String pattern) throws IOException {
        Path base = root.toRealPath();
        Path path = Path.of(base + denied);
        Files.createDirectories(path.getParent());
        Files.setPosixFilePermissions(
                denied.endsWith("/") ? Files.createDirectories(path) : Files.createFile(path),
                PosixFilePermissions.fromString("rwx------"));
        return new LogAccess("mon").remedy(path, base + pattern).replace(base.toString(), "");
    }

    @Test
    void directoriesAboveTheLogsAreOnlyPassed() throws IOException {
        assertThat(remedy("/srv/shop/", "/srv/shop/logs/*.log"))
                .isEqualTo(
                        "Run: sudo setfacl -Pm u:mon:x /srv/shop && sudo setfacl -RPm u:mon:rX,d:u:mon:rX /srv/shop/logs");
    }

    @Test
    void aDirectoryWithOtherFilesIsNotOpenedAsAWhole() throws IOException {
        assertThat(remedy("/srv/shop/", "/srv/shop/*.log")).isEqualTo("Run: sudo setfacl -Pm u:mon:rx /srv/shop");
        assertThat(remedy("/var/log/shop.log", "/var/log/shop*.log"))
                .endsWith("Run: sudo setfacl -Pm u:mon:r /var/log/shop.log");
    }

    @Test
    void theSuccessorsOfAClosedFileStayClosedToOthers() throws IOException {
        assertThat(remedy("/var/log/shop/a.log", "/var/log/shop/*.log"))
                .contains("0640")
                .endsWith("u:mon:rX,d:u:mon:rX,d:o::- /var/log/shop");
    }

    @Test
    void aNameIsQuotedOrLeftOut() throws IOException {
        assertThat(remedy("/var/log/Bob's $shop/", "/var/log/*/*.log")).endsWith(" '/var/log/Bob'\\''s $shop'");
        assertThat(remedy("/var/log/two\nlines/", "/var/log/*/*.log")).doesNotContain("setfacl");
    }

    @Test
    void dockersFilesGetNoCommand() throws IOException {
        assertThat(remedy("/data/", "/data/containers/*/*-json.log")).doesNotContain("setfacl");
    }

    @Test
    void joiningAGroupNeedsARestart() throws IOException {
        Path log = Files.createFile(root.resolve("access.log"));
        Files.setPosixFilePermissions(log, PosixFilePermissions.fromString("rw-r-----"));
        if (Files.getAttribute(log, "unix:gid").equals(0)) {
            Files.setAttribute(log, "unix:gid", 4);
        }
        assertThat(new LogAccess("mon").remedy(log, log.toString())).endsWith("and restart the daemon.");
    }
}
