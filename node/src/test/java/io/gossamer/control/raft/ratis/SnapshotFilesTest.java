package io.gossamer.control.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.gossamer.core.tls.RaftSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.StateMachine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots that fail or are interrupted leave nothing on disk. */
@Tag("slow")
class SnapshotFilesTest {
    private static final UUID GROUP = new UUID(1, 2);

    @TempDir
    private Path logDir;

    @Test
    void failedSnapshotLeavesNoPartFile() throws IOException {
        try (RatisDivision division = start(true)) {
            StateMachine machine = division.raw().getStateMachine();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> machine.getLastAppliedTermIndex().getIndex() >= 0);
            TermIndex last = machine.getLastAppliedTermIndex();
            Path snapshots = logDir.resolve(GROUP + "/sm");
            // A directory in the snapshot's place makes the final rename fail.
            Files.createDirectories(snapshots.resolve("snapshot." + last.getTerm() + "_" + last.getIndex()));

            assertThatIOException().isThrownBy(machine::takeSnapshot);

            assertThat(snapshots).isDirectoryNotContaining("glob:**.part");
        }
    }

    @Test
    void startRemovesWhatACrashLeftBehind() throws IOException {
        start(true).close();
        Path written = Files.createFile(logDir.resolve(GROUP + "/sm/snapshot.1_7.part"));
        Path received = Files.createDirectories(logDir.resolve(GROUP + "/tmp/snapshot-request"));
        Files.createFile(received.resolve("snapshot.1_9"));

        start(false).close();

        assertThat(written).doesNotExist();
        assertThat(received).doesNotExist();
    }

    private RatisDivision start(boolean fresh) throws IOException {
        int port = RatisDivision.freePort();
        RatisSettings settings = new RatisSettings(
                "n1",
                "127.0.0.1",
                port,
                logDir,
                Duration.ofSeconds(1),
                Duration.ofSeconds(2),
                LogLimits.SHIPPED,
                RaftSecurity.OPEN);
        List<RatisDivision.Peer> voters = List.of(new RatisDivision.Peer("n1", "127.0.0.1:" + port));
        return RatisDivision.start(settings, GROUP, voters, voters, fresh, new ConstantState());
    }

    private static final class ConstantState implements EntrySink {
        @Override
        public Optional<byte[]> snapshot(long index) {
            return Optional.of(new byte[100]);
        }

        @Override
        public void begin() {}

        @Override
        public void apply(long term, long index, byte[] entry) {}

        @Override
        public void restore(long index, byte[] snapshot) {}

        @Override
        public void changed() {}

        @Override
        public void misaddressed() {}
    }
}
