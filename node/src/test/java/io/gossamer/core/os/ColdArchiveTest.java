package io.gossamer.core.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ColdArchiveTest {
    private static final int BYTES = 5 << 20;

    @Test
    void theArchiveLeavesThePageCacheSliceBySlice(@TempDir Path directory) throws IOException {
        assumeTrue(Advice.isAvailable() && !Files.getFileStore(directory).type().equals("tmpfs"));
        Path file = Files.write(directory.resolve("agent-1.jsa"), new byte[BYTES]);
        try (Arena arena = Arena.ofConfined();
                FileChannel channel = FileChannel.open(file)) {
            channel.force(true);
            MemorySegment pages = channel.map(FileChannel.MapMode.READ_ONLY, 4096, BYTES - 4096, arena);
            MemorySegment first = pages.asSlice(0, 4096);
            MemorySegment last = pages.asSlice(pages.byteSize() - 4096);
            pages.load();
            ColdArchive archive = ColdArchive.find();

            assertThat(archive.evictNext()).isTrue();
            assertThat(first.isLoaded()).isFalse();
            assertThat(archive.evictNext()).isTrue();
            assertThat(archive.evictNext()).isTrue();
            assertThat(last.isLoaded()).isFalse();
            assertThat(archive.evictNext()).isFalse();
        }
    }
}
