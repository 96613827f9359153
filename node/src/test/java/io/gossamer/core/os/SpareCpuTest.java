package io.gossamer.core.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpareCpuTest {
    private static final long SECOND = 1_000_000_000;

    @TempDir
    Path proc;

    private void write(long idle, long ioWait) throws IOException {
        Files.writeString(
                proc.resolve("stat"), "cpu  900 0 400 %d %d 0 0 0 0 0\ncpu0 1 0 1 1 1\n".formatted(idle, ioWait));
    }

    @Test
    void aCoreThatWaitsForADiskIsSpare() throws IOException {
        SpareCpu spare = new SpareCpu(proc);
        write(1_000, 50);
        assertThat(spare.takeCores(5 * SECOND)).isEmpty();
        write(1_100, 250);
        assertThat(spare.takeCores(7 * SECOND)).hasValue(1.5);
        assertThat(spare.takeCores(9 * SECOND)).hasValue(0);
    }

    @Test
    void hiddenCountsAreNoShortage() throws IOException {
        SpareCpu spare = new SpareCpu(proc);
        assertThat(spare.takeCores(SECOND)).isEmpty();
        write(0, 0);
        assertThat(spare.takeCores(2 * SECOND)).isEmpty();
        assertThat(spare.takeCores(3 * SECOND)).isEmpty();
    }
}
