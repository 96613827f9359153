package io.gossamer.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.GossamerConfig;
import io.gossamer.core.events.EventLog;
import io.gossamer.time.ManualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryStoreTest {
    private final ManualClock clock = new ManualClock();
    private final CompletableFuture<Boolean> diskResponds = new CompletableFuture<>();

    @TempDir
    Path dir;

    private HistoryStore openWithStalledDisk() throws Exception {
        HistoryStore store = HistoryStore.open(
                dir.resolve("history"),
                new GossamerConfig.History(Duration.ofDays(30), Duration.ofSeconds(1), 0, Duration.ofMinutes(2)),
                clock);
        store.onDisk(diskResponds::join);
        return store;
    }

    @Test
    void aBurstOfEventsIsStoredAndDisplacesNoOtherWrite() throws Exception {
        try (HistoryStore store = openWithStalledDisk()) {
            EventLog events = new EventLog(clock);
            store.follow(events);
            for (int i = 0; i < 300; i++) {
                events.add("member.unreachable", "n" + i, "is not responding");
            }
            CompletableFuture<Boolean> written = new CompletableFuture<>();
            store.onDisk(() -> written.complete(true));
            diskResponds.complete(true);

            assertThat(dropped(store)).isZero();
            assertThat(written).succeedsWithin(Duration.ofMinutes(1));
            EventLog stored = new EventLog(clock);
            store.follow(stored);
            assertThat(stored.recent(1_000, "member.")).hasSize(300);
        }
    }

    @Test
    void writesBeyondTheLimitAreDroppedAndCounted() throws Exception {
        try (HistoryStore store = openWithStalledDisk()) {
            for (int i = 0; i < HistoryStore.WAITING_MAX; i++) {
                store.keep(List.of());
            }
            diskResponds.complete(true);

            assertThat(dropped(store)).isEqualTo(1);
        }
    }

    private static long dropped(HistoryStore store) {
        return store.tallies().get(0).value("writes_dropped", "disk_too_slow");
    }
}
