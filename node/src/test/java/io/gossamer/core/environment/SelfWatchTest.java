package io.gossamer.core.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.identity.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SelfWatchTest {
    @TempDir
    private Path dir;

    @Test
    void aDataDirectoryThatIsEmptiedUnderALiveNodeIsNoticed() throws Exception {
        try (DataDirectory held = DataDirectory.open(dir.resolve("data"))) {
            Path identity = held.path().resolve("identity");
            Files.createDirectories(identity);
            SelfWatch watch = new SelfWatch(held, 0, () -> false);
            assertThat(watch.refresh().holdsIdentity()).isTrue();
            Files.delete(identity);
            assertThat(watch.refresh().holdsIdentity()).isFalse();
            assertThat(watch.latest().isWritable()).isTrue();
        }
    }

    /** A disk that hangs may hold up the next look for ever. */
    @Test
    void thatWritesFailIsSaidWithoutAnotherLook() throws Exception {
        try (DataDirectory held = DataDirectory.open(dir.resolve("data"))) {
            AtomicBoolean failing = new AtomicBoolean();
            SelfWatch watch = new SelfWatch(held, 0, failing::get);
            assertThat(watch.refresh().isWritable()).isTrue();
            failing.set(true);
            assertThat(watch.latest().isWritable()).isFalse();
            failing.set(false);
            assertThat(watch.latest().isWritable()).isTrue();
        }
    }
}
