package io.gossamer.storage.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SeriesCopyTest {
    private static final SeriesLimits LIMITS =
            new SeriesLimits(Duration.ofHours(6), Duration.ofDays(2), 1L << 30, 100_000, 100_000);

    private final ManualClock clock = new ManualClock();
    private SeriesStore store;
    private SeriesCopy copy;

    @TempDir
    Path directory;

    @BeforeEach
    void open() throws StorageException {
        store = SeriesStore.open(directory.resolve("origin"), 0, clock);
        copy = new SeriesCopy(directory.resolve("copy"), clock);
    }

    @AfterEach
    void close() {
        store.close();
        copy.close();
    }

    private void append(int first, int count) throws StorageException {
        SampleBatch batch = new SampleBatch();
        IntStream.range(first, first + count)
                .forEach(id -> batch.add(
                        new String[] {"__name__", "a", "id", "series number " + id},
                        clock.wallMillis(),
                        id + clock.wallMillis() % 7));
        batch.add(new String[] {"__name__", "h"}, clock.wallMillis(), new byte[] {(byte) first});
        store.append(batch, LIMITS);
        clock.advance(Duration.ofSeconds(1).toNanos());
    }

    private boolean sendPage() throws StorageException {
        SeriesChanges.Page page = store.changes(copy.cursor()).orElseThrow();
        copy.apply(page.data(), page.next());
        return page.more();
    }

    private int catchUp() throws StorageException {
        int pages = 1;
        while (sendPage()) {
            pages++;
        }
        return pages;
    }

    private static Set<String> samples(SeriesStore source) throws StorageException {
        Set<String> all = new HashSet<>();
        source.select(List.of(), 0, Long.MAX_VALUE, (labels, points) -> describe(List.of(labels), points, all));
        return all;
    }

    private static void describe(List<String> labels, Points points, Collection<String> lines) {
        for (int i = 0; i < points.size(); i++) {
            lines.add(labels + " " + points.times()[i] + " " + points.values()[i] + Arrays.toString(points.payload(i)));
        }
    }

    @Test
    void aCopyFollowsFlushesRollupsAndRestarts() throws StorageException {
        Random random = new Random(72);
        for (int step = 0; step < 150; step++) {
            append(step / 10, 5);
            switch (random.nextInt(8)) {
                case 0 -> store.flush();
                case 1 -> {
                    close();
                    open();
                }
                case 2, 3, 4 -> {
                    clock.advance(Duration.ofHours(2).toNanos());
                    append(0, 1);
                    store.maintain(LIMITS);
                }
                case 5 -> sendPage();
                default -> {
                    catchUp();
                    assertThat(samples(copy.readable())).as("step %d", step).isEqualTo(samples(store));
                }
            }
        }
    }

    @Test
    @Tag("soak")
    void underChurnBothStoresLevelOffOnceTheirRetentionTurnsOver() throws Exception {
        int stepsPerDay = 6;
        Map<String, List<Long>> daily = new TreeMap<>();
        for (int step = 1; step <= 60 * stepsPerDay; step++) {
            append(500 * step, 1_000);
            clock.advance(
                    Duration.ofDays(1).dividedBy(stepsPerDay).minusSeconds(1).toNanos());
            store.maintain(LIMITS);
            catchUp();
            if (step % stepsPerDay == 0) {
                for (String name : List.of("origin", "copy")) {
                    daily.computeIfAbsent(name, first -> new ArrayList<>()).add(bytesIn(directory.resolve(name)));
                }
            }
        }
        for (SeriesStore each : List.of(store, copy.readable())) {
            List<String[]> indexed = new ArrayList<>();
            each.selectLabels(List.of(), 0, Long.MAX_VALUE, indexed::add);
            assertThat(indexed.size()).as("the series of two to four days").isBetween(6_000, 12_000);
        }
        // The write-ahead log fills and empties about every twelve days.
        daily.forEach((name, bytes) -> assertThat(Collections.max(bytes.subList(40, 60)))
                .as("%s: %s", name, bytes)
                .isPositive()
                .isLessThan(Collections.max(bytes.subList(20, 40)) * 11 / 10));
    }

    private static long bytesIn(Path store) throws IOException {
        try (Stream<Path> files = Files.list(store)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    @Test
    void aLargeStoreComesInPagesAndIsNotSentAgainAfterARestart() throws StorageException {
        append(0, 15_000);
        store.flush();
        append(0, 15_000);
        assertThat(catchUp()).isGreaterThan(3);
        assertThat(samples(copy.readable()).equals(samples(store))).isTrue();

        store.flush();
        catchUp();
        close();
        open();
        assertThat(store.changes(copy.cursor()).orElseThrow().data().size()).isLessThan(100);
    }

    @Test
    void aCursorOfAnotherStoreAndADamagedPageAreRefused() throws StorageException {
        append(0, 1);
        catchUp();
        ByteString cursor = copy.cursor();

        try (SeriesStore other = SeriesStore.open(directory.resolve("other"), 0, clock)) {
            assertThat(other.changes(cursor)).isEmpty();
        }
        assertThatThrownBy(() -> copy.apply(ByteString.copyFrom(new byte[] {2, 1, 1, 0}), ByteString.EMPTY))
                .hasMessageContaining("malformed");
        assertThat(copy.cursor()).isEqualTo(cursor);
    }

    @Test
    void aCopyThatMustShrinkSaysWhatItLacks() throws StorageException {
        append(0, 1);
        long first = clock.wallMillis();
        clock.advance(Duration.ofHours(4).toNanos());
        append(0, 1);
        store.flush();
        catchUp();

        assertThat(List.of(copy.shrink(), copy.shrink())).containsExactly(true, false);
        assertThat(copy.completeSinceMillis()).isBetween(first, clock.wallMillis());
        assertThat(samples(copy.readable())).hasSize(2);
    }

    @Test
    void aFollowerGetsEachSampleOnceAcrossFlushesAndRestarts() throws StorageException {
        List<String> read = new ArrayList<>();
        new LogFollowers(store).position("far");
        for (int step = 0; step < 40; step++) {
            if (step < 12) {
                append(step, 3);
                append(step, 3);
            }
            if (step % 5 == 3) {
                close();
                open();
            }
            LogFollowers log = new LogFollowers(store);
            LogFollowers.Page page = log.read(log.position("far"), 1);
            page.series().forEach(entry -> describe(entry.labelPairs(), entry.points(), read));
            log.advance("far", page.next());
            assertThat(log.trim(Set.of("far"), 1 << 20)).isFalse();
        }
        assertThat(read).hasSize(96).containsExactlyInAnyOrderElementsOf(samples(store));

        append(0, 3);
        close();
        open();
        assertThat(new LogFollowers(store).trim(Set.of("far"), 1))
                .as("a backlog beyond its budget")
                .isTrue();
    }
}
