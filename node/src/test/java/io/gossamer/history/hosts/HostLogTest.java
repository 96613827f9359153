package io.gossamer.history.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Timestamps;
import io.gossamer.config.GossamerConfig;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.HistoryStore;
import io.gossamer.model.Tally;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.HostSample;
import io.gossamer.storage.archive.Backups;
import io.gossamer.storage.archive.HistoryArchive;
import io.gossamer.storage.archive.RetentionPolicy;
import io.gossamer.time.ManualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostLogTest {
    private static final long HOUR = 3_600_000;

    private final ManualClock clock = new ManualClock();
    private final long start = clock.wallMillis() / HOUR * HOUR - 2 * HOUR;
    private final TimeRange twoHours = TimeRange.checkedMillis(start, start + 2 * HOUR);

    private HistoryStore open(Path directory) throws Exception {
        return HistoryStore.open(
                directory.resolve("history"),
                new GossamerConfig.History(Duration.ofDays(30), Duration.ofSeconds(1), 0, Duration.ofMinutes(2)),
                clock);
    }

    private static HostLog log(HistoryArchive archive) {
        return new HostLog(Optional.of(archive.hostSamples()), Runnable::run, new Tally("host"));
    }

    private void fill(HostLog log) {
        for (long at = start; at < twoHours.endMillis(); at += 10_000) {
            log.add(HostSample.newBuilder()
                    .setStart(Timestamps.fromMillis(at))
                    .setSeconds(10)
                    .setOomKills(1)
                    .build());
        }
    }

    private List<Long> killsPerHour(HostLog log) throws Exception {
        return log.read(twoHours, HOUR).stream().map(HostSample::getOomKills).toList();
    }

    @Test
    void samplesAreReadOnceBackedUpAndExpired(@TempDir Path first, @TempDir Path second) throws Exception {
        try (HistoryStore source = open(first);
                HistoryStore target = open(second)) {
            HistoryArchive archive = source.archive().orElseThrow();
            HostLog log = log(archive);
            fill(log);
            assertThat(killsPerHour(log)).containsExactly(360L, 360L);
            assertThat(log.read(TimeRange.checkedMillis(start + HOUR - 5_000, start + HOUR + 5_000), 10_000))
                    .hasSize(2);

            HistoryArchive restored = target.archive().orElseThrow();
            ByteString cursor = ByteString.EMPTY;
            do {
                BackupPage page = new Backups(archive).page(cursor);
                new Backups(restored).restore(page);
                cursor = page.getNextCursor();
            } while (!cursor.isEmpty());
            assertThat(killsPerHour(log(restored))).containsExactly(360L, 360L);

            RetentionPolicy policy =
                    new RetentionPolicy(Duration.ofDays(30), Duration.ofDays(397), Duration.ofDays(7), 0);
            for (int days : new int[] {0, 29, 3}) {
                assertThat(killsPerHour(log(restored))).hasSize(2);
                clock.advance(Duration.ofDays(days).toNanos());
                restored.maintain(policy, () -> true);
            }
            assertThat(killsPerHour(log(restored))).isEmpty();
        }
    }

    @Test
    void theLastHourIsReadableWhileTheDiskTakesNothing() throws Exception {
        HostLog log = new HostLog(Optional.empty(), write -> {}, new Tally("host"));
        fill(log);
        assertThat(killsPerHour(log)).containsExactly(360L);
    }
}
