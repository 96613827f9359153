package io.gossamer.bench.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ResidentMemoryTest {
    @Test
    void writtenPagesOfTheArchiveArePrivate() {
        String smaps = """
                e0000000-e14f0000 rw-p 00000000 00:00 0
                Rss:       15625 kB
                Anonymous: 15625 kB
                800000000-8031b9000 rw-p 00001000 fe:00 16 /a cache/agent.jsa
                Rss:       46875 kB
                Anonymous: 31250 kB
                VmFlags: rd wr
                ffffffffff600000-ffffffffff601000 --xp 00000000 00:00 0 [vsyscall]
                Rss:           0 kB
                Anonymous:     0 kB
                """;
        assertThat(ResidentMemory.parse(smaps.lines().toList()))
                .containsAllEntriesOf(Map.of("rss_mb", 64.0, "private_mb", 48.0, "file_mb", 16.0))
                .containsAllEntriesOf(
                        Map.of("private_heap_mb", 16.0, "private_archive_mb", 32.0, "file_archive_mb", 16.0));
    }
}
