package io.gossamer.control.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftMetaTest {
    @Test
    void theFirstVotersGoOnlyIfAFullDiskHasEmptiedTheirFile(@TempDir Path group) throws IOException {
        Path file = Files.createDirectory(group.resolve("current")).resolve("raft-meta.bootstrap");
        Files.writeString(file, "voters");
        RaftMeta.mend(group, 1);
        assertThat(file).hasContent("voters");

        Files.writeString(file, "");
        RaftMeta.mend(group, 1);
        assertThat(file).doesNotExist();
    }
}
