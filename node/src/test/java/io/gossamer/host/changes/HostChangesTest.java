package io.gossamer.host.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.os.ProcFiles;
import io.gossamer.host.programs.KnownPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostChangesTest {
    private final Map<String, String> recorded = new LinkedHashMap<>();

    private HostChanges changes(Path logs) {
        return new HostChanges(
                "db-1",
                logs,
                ZoneOffset.UTC,
                KnownPrograms::ofPackage,
                change -> recorded.putIfAbsent(change.getId(), change.getProgram() + "|" + change.getSummary()));
    }

    @Test
    void serversAreListedAtOnceAndOtherPackagesByTheMinute(@TempDir Path logs) throws IOException {
        long now = Instant.parse("2026-03-01T10:00:30Z").toEpochMilli();
        Files.writeString(logs.resolve("dpkg.log"), """
                2025-01-01 10:00:00 upgrade nginx:amd64 1.0 1.1
                2026-03-01 10:00:01 upgrade postgresql-15:amd64 15.3-1 15.4-1
                2026-03-01 10:00:01 status half-installed postgresql-15:amd64 15.3-1
                2026-03-01 10:00:02 upgrade postgresql-client-15:amd64 15.3-1 15.4-1
                2026-03-01 10:00:03 install jq:amd64 <none> 1.6-2
                2026-13-01 10:00:03 install broken:amd64 <none> 1
                """);
        Files.writeString(
                logs.resolve("dnf.rpm.log"), "2026-03-01T10:58:00+0100 SUBDEBUG Upgrade: redis-6.2.7-1.el9.x86_64\n");
        HostChanges changes = changes(logs);
        changes.checkPackages(now);
        assertThat(recorded).hasSize(2);
        changes.checkPackages(now + 40_000);
        changes(logs).checkPackages(now + 90_000);
        assertThat(recorded.values())
                .containsExactly(
                        "PostgreSQL|Package postgresql-15 15.4-1 was installed on db-1 over 15.3-1",
                        "Redis|Package redis 6.2.7-1.el9 was installed on db-1",
                        "|2 packages were installed or upgraded on db-1: postgresql-client-15, jq");
    }

    @Test
    void aBootIsOneChange(@TempDir Path proc) throws IOException {
        Files.writeString(proc.resolve("stat"), "cpu 1 2 3\nbtime 1000\n");
        Files.writeString(
                Files.createDirectories(proc.resolve("sys/kernel/random")).resolve("boot_id"), "abc\n");
        Files.writeString(proc.resolve("sys/kernel/osrelease"), "6.1.0\n");
        changes(proc).recordBoot(new ProcFiles(proc), 1_060_000);
        changes(proc).recordBoot(new ProcFiles(proc), 9_000_000);
        assertThat(recorded).isEqualTo(Map.of("reboot/db-1/abc", "|db-1 booted Linux 6.1.0"));
    }
}
