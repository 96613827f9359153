package io.gossamer.storage.series;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.BackupRow;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeriesStoreTest {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    private static final long START = 20_000 * DAY;
    private static final SeriesLimits LIMITS =
            new SeriesLimits(Duration.ofDays(2), Duration.ofDays(6), 1L << 30, 1000, 600);

    @TempDir
    Path directory;

    private long now = START;
    private long wallStep;
    private SeriesStore store;

    private final Clock clock = new Clock() {
        @Override
        public long monotonicNanos() {
            return now * 1_000_000;
        }

        @Override
        public long wallNanos() {
            return (now + wallStep) * 1_000_000;
        }
    };

    @BeforeEach
    void open() throws StorageException {
        store = SeriesStore.open(directory.resolve("series"), 0, clock);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static String[] labels(String name, String job, int id) {
        return new String[] {"__name__", name, "id", "" + id, "job", job};
    }

    private static Condition equal(String name, String value) {
        return new Condition(name, Optional.of(Set.of(value)), value::equals);
    }

    private Map<Rejection, Integer> append(String[] labels, long time, double value) throws StorageException {
        SampleBatch batch = new SampleBatch();
        batch.add(labels, time, value);
        return store.append(batch, LIMITS);
    }

    private static Map<List<String>, Map<Long, Double>> read(
            SeriesStore from, List<Condition> conditions, long start, long end) throws StorageException {
        Map<List<String>, Map<Long, Double>> all = new HashMap<>();
        from.select(conditions, start, end, (labels, points) -> {
            Map<Long, Double> samples = new LinkedHashMap<>();
            for (int i = 0; i < points.size(); i++) {
                samples.put(
                        points.times()[i], points.payload(i) == null ? points.values()[i] : -points.payload(i).length);
            }
            assertThat(List.copyOf(samples.keySet())).hasSize(points.size()).isSorted();
            assertThat(all.put(List.of(labels), samples)).isNull();
        });
        return all;
    }

    private Map<List<String>, Map<Long, Double>> readAll() throws StorageException {
        return read(store, List.of(), Long.MIN_VALUE, Long.MAX_VALUE);
    }

    private void pass(long millis, SeriesLimits limits) throws StorageException {
        for (long end = now + millis; now < end; now += HOUR) {
            store.maintain(limits);
        }
        store.maintain(limits);
    }

    /** Continues on the files as they are now, as after a kill. */
    private void crash(String name) throws IOException, StorageException {
        Path copy = Files.createDirectory(directory.resolve(name));
        try (Stream<Path> files = Files.list(directory.resolve("series"))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        store.close();
        Files.move(directory.resolve("series"), directory.resolve(name + ".closed"));
        Files.move(copy, directory.resolve("series"));
        open();
    }

    @Test
    void answersLikeAMapThroughFlushesEvictionsAndRestarts() throws Exception {
        Random random = new Random(7);
        Map<List<String>, TreeMap<Long, Double>> model = new HashMap<>();
        List<List<Condition>> selections = List.of(
                List.of(equal("__name__", "m1")),
                List.of(equal("__name__", "m0"), equal("job", "j1")),
                List.of(new Condition("id", Optional.empty(), value -> value.endsWith("3")), equal("job", "j0")),
                List.of(new Condition("job", Optional.empty(), value -> !value.equals("j0"))),
                List.of(equal("missing", ""), equal("id", "17")));
        for (int round = 0; round < 60; round++) {
            SampleBatch batch = new SampleBatch();
            for (int i = 0; i < 200; i++) {
                int id = 5 * round + random.nextInt(40) - (random.nextInt(20) == 0 ? 5 * random.nextInt(round + 1) : 0);
                String[] labels = labels("m" + id % 3, "j" + id % 2, id);
                long time = now - 60_000L * random.nextInt(random.nextInt(10) == 0 ? 400 : 20);
                int value = 1 + random.nextInt(50);
                if (id % 7 == 0) {
                    batch.add(labels, time, new byte[value]);
                } else {
                    batch.add(labels, time, value);
                }
                model.computeIfAbsent(List.of(labels), absent -> new TreeMap<>())
                        .putIfAbsent(time, (double) (id % 7 == 0 ? -value : value));
            }
            assertThat(store.append(batch, LIMITS)).isEmpty();
            now += 20 * 60_000;
            store.maintain(LIMITS);
            if (round % 20 == 19) {
                store.close();
                open();
            }
            for (List<Condition> conditions : selections) {
                long from = now - random.nextLong(random.nextBoolean() ? HOUR : DAY);
                long to = from + random.nextLong(6 * HOUR);
                Map<List<String>, Map<Long, Double>> expected = new HashMap<>();
                model.forEach((labels, samples) -> {
                    if (Condition.allPass(conditions, new LabelSet(labels.toArray(String[]::new)))
                            && !samples.subMap(from, to + 1).isEmpty()) {
                        expected.put(labels, samples.subMap(from, to + 1));
                    }
                });
                List<List<String>> listed = new ArrayList<>();
                store.selectLabels(conditions, from, to, labels -> listed.add(List.of(labels)));

                assertThat(read(store, conditions, from, to)).isEqualTo(expected);
                assertThat(listed.containsAll(expected.keySet())).isTrue();
            }
        }
        assertThat(store.usage().activeSeries()).isLessThan(model.size() / 2);
    }

    @Test
    void acknowledgedSamplesSurviveAKill() throws Exception {
        append(labels("a", "j", 1), now - 1000, 1);
        crash("first");
        append(labels("b", "j", 2), now, 2.5);
        append(labels("a", "j", 1), now, 3);
        crash("second");

        assertThat(readAll())
                .isEqualTo(Map.of(
                        List.of(labels("a", "j", 1)),
                        Map.of(now - 1000, 1.0, now, 3.0),
                        List.of(labels("b", "j", 2)),
                        Map.of(now, 2.5)));
    }

    @Test
    void queriesMissNothingWhileHeadsAreFlushed() throws Exception {
        AtomicInteger written = new AtomicInteger();
        CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> {
            try {
                for (int i = 0; i < 40; i++) {
                    SampleBatch batch = new SampleBatch();
                    for (int id = 0; id < 550; id++) {
                        batch.add(labels("a", "j", id), now + i, i);
                    }
                    store.append(batch, LIMITS);
                    written.incrementAndGet();
                    store.flush();
                }
            } catch (StorageException failure) {
                throw new AssertionError(failure);
            }
        });
        do {
            int atLeast = written.get();
            store.select(
                    List.of(equal("__name__", "a")),
                    0,
                    Long.MAX_VALUE,
                    (labels, points) -> assertThat(points.size()).isGreaterThanOrEqualTo(atLeast));
        } while (!writing.isDone());
        writing.join();
    }

    @Test
    void oneSourceCannotTakeAllSeriesAndIdleOnesMakeRoom() throws StorageException {
        SampleBatch batch = new SampleBatch();
        for (int id = 0; id < 700; id++) {
            batch.add(labels("a", "noisy", id), now, 1);
        }
        for (int id = 0; id < 450; id++) {
            batch.add(labels("a", "other", id), now, 1);
        }

        assertThat(store.append(batch, LIMITS))
                .isEqualTo(Map.of(
                        new Rejection(Rejection.Reason.SOURCE_LIMIT, "noisy"),
                        100,
                        new Rejection(Rejection.Reason.SERIES_LIMIT, "other"),
                        50));
        assertThat(append(labels("a", "noisy", 0), now + 1, 2)).isEmpty();
        pass(HOUR, LIMITS);
        assertThat(append(labels("a", "noisy", 699), now, 1)).isEmpty();
        assertThat(readAll()).hasSize(1001);
    }

    @Test
    void aFullNodeStillTakesSmallJobsAndWhatAlertingNeeds() throws StorageException {
        SampleBatch batch = new SampleBatch();
        for (String job : List.of("one", "two", "three")) {
            IntStream.range(0, 700).forEach(id -> batch.add(labels("a", job, id), now, 1));
        }
        store.append(batch, LIMITS);

        assertThat(store.usage().activeBySource()).isEqualTo(Map.of("one", 600, "two", 400, "three", 125));
        assertThat(append(labels("errors_total", "small", 0), now, 1)).isEmpty();
        for (String vital : List.of("up", "scrape_duration_seconds", "ALERTS")) {
            assertThat(append(labels(vital, "one", 0), now, 1)).isEmpty();
        }
        assertThat(store.widestLabel("one", metric -> true)).contains(new WidestLabel("a", "id", 600));
        for (int job = 0; job < 1_000; job++) {
            append(labels("a", "job" + job, 0), now, 1);
        }
        assertThat(store.usage().activeSeries()).isEqualTo(1_253);
    }

    @Test
    void badSamplesAreNamedAndTheOthersStored() throws StorageException {
        SampleBatch batch = new SampleBatch();
        batch.add(labels("a", "j", 1), now - 3 * DAY, 1);
        batch.add(labels("a", "j", 1), now + HOUR, 1);
        batch.add(labels("a", "j", 1), now, new byte[SeriesLimits.PAYLOAD_BYTES_MAX + 1]);
        batch.add(new String[] {"job", "j", "id", "1"}, now, 1);
        batch.add(labels("a".repeat(20_000), "j", 1), now, 1);
        batch.add(labels("a", "j", 1), now, 7);

        assertThat(store.append(batch, LIMITS))
                .isEqualTo(Map.of(
                        new Rejection(Rejection.Reason.TOO_OLD, "j"), 1,
                        new Rejection(Rejection.Reason.TOO_NEW, "j"), 1,
                        new Rejection(Rejection.Reason.TOO_LARGE, "j"), 1,
                        new Rejection(Rejection.Reason.INVALID_LABELS, "j"), 2));
        assertThat(readAll().values()).containsExactly(Map.of(now, 7.0));
    }

    private static double increase(Map<Long, Double> samples) {
        List<Double> values = List.copyOf(samples.values());
        return IntStream.range(1, values.size())
                .mapToDouble(i -> values.get(i) - (values.get(i) < values.get(i - 1) ? 0 : values.get(i - 1)))
                .sum();
    }

    @Test
    void expiredSamplesLeaveRollupsWithTheirExtremesAndIncrease() throws StorageException {
        Random random = new Random(3);
        SampleBatch batch = new SampleBatch();
        double total = 0;
        for (long time = now - DAY; time < now; time += 15_000) {
            total = random.nextInt(300) == 0 ? random.nextInt(5) : total + 1 + random.nextInt(9);
            batch.add(labels("counter", "j", 1), time, total);
            batch.add(labels("gauge", "j", 1), time, random.nextGaussian());
        }
        store.append(batch, LIMITS);
        List<String> counter = List.of(labels("counter", "j", 1));
        List<String> gauge = List.of(labels("gauge", "j", 1));
        Map<List<String>, Map<Long, Double>> before = readAll();

        pass(2 * DAY - HOUR, LIMITS);
        assertThat(readAll()).isEqualTo(before);
        pass(2 * HOUR, LIMITS);
        Map<List<String>, Map<Long, Double>> after = readAll();

        assertThat(after.get(gauge).size()).isBetween(24, 4 * 24);
        assertThat(Collections.max(after.get(gauge).values()))
                .isEqualTo(Collections.max(before.get(gauge).values()));
        assertThat(Collections.min(after.get(gauge).values()))
                .isEqualTo(Collections.min(before.get(gauge).values()));
        assertThat(increase(after.get(counter))).isEqualTo(increase(before.get(counter)));
        List<Long> marks = new ArrayList<>();
        store.select(
                List.of(equal("__name__", "gauge")),
                START - 5 * HOUR + 1,
                START - 5 * HOUR + 2,
                (labels, points) -> marks.add(points.rolledUpUntil()));
        assertThat(marks).containsExactly(START);

        pass(4 * DAY, LIMITS);
        List<String[]> indexed = new ArrayList<>();
        store.selectLabels(List.of(), 0, Long.MAX_VALUE, indexed::add);
        assertThat(readAll()).isEmpty();
        assertThat(indexed).isEmpty();
    }

    @Test
    void aStepOfTheWallClockDeletesNothing() throws StorageException {
        append(labels("a", "j", 1), now, 1);
        pass(2 * HOUR, LIMITS);

        wallStep = 400 * DAY;
        store.maintain(LIMITS);

        assertThat(readAll()).hasSize(1);
    }

    @Test
    void theDiskBudgetRollsUpTheOldestBlocks() throws StorageException {
        Random random = new Random(5);
        for (int id = 0; id < 200; id++) {
            SampleBatch batch = new SampleBatch();
            String[] labels = labels("a", "j", id);
            for (long time = now - DAY; time <= now; time += 15_000) {
                batch.add(labels, time, random.nextDouble());
            }
            store.append(batch, LIMITS);
        }
        store.close();
        open();
        long budget = store.usage().diskBytes() / 2;

        store.maintain(new SeriesLimits(LIMITS.retention(), LIMITS.rollupRetention(), budget, 1000, 600));

        assertThat(store.usage().diskBytes()).isBetween(budget / 2, budget);
        assertThat(store.droppedForSpace()).isPositive();
        List<Condition> one = List.of(equal("id", "7"));
        assertThat(read(store, one, now - HOUR + 1, now).values())
                .singleElement()
                .satisfies(samples -> assertThat(samples).hasSize(240));
        assertThat(read(store, one, 0, now - DAY + HOUR - 1).values())
                .singleElement()
                .satisfies(samples -> assertThat(samples).hasSizeBetween(2, 4));
    }

    @Test
    @SuppressWarnings("DistinctVarargsChecker") // twice on purpose
    void aBackupMergesIntoAnotherStoreAnyNumberOfTimes() throws StorageException {
        append(labels("old", "j", 0), now, 5);
        pass(4 * DAY, LIMITS);
        SampleBatch batch = new SampleBatch();
        for (int i = 0; i < 500 * 12; i++) {
            batch.add(labels("a", "j", i % 500), now - 2 * HOUR * (i / 500), i);
        }
        batch.add(labels("h", "j", 0), now, new byte[3]);
        store.append(batch, LIMITS);
        List<BackupPage> pages = new ArrayList<>(List.of(store.page(ByteString.EMPTY)));
        while (!pages.get(pages.size() - 1).getNextCursor().isEmpty()) {
            pages.add(store.page(pages.get(pages.size() - 1).getNextCursor()));
        }

        try (SeriesStore other = SeriesStore.open(directory.resolve("other"), 0, clock)) {
            SampleBatch own = new SampleBatch();
            own.add(labels("a", "j", 499), now + 1, -7);
            other.append(own, LIMITS);
            store.append(own, LIMITS);
            for (BackupPage page : Stream.concat(pages.stream(), pages.stream()).toList()) {
                assertThat(other.restore(page)).isEqualTo(page.getRowsCount());
            }

            assertThat(pages).hasSizeGreaterThan(2);
            assertThat(read(other, List.of(), 0, Long.MAX_VALUE)).isEqualTo(readAll());
            assertThat(read(other, List.of(equal("__name__", "a")), now, now)).hasSize(500);
        }
    }

    @Test
    void aDamagedRowOfABackupIsSkippedOrStoredButNeverBreaksTheStore() throws StorageException {
        SampleBatch batch = new SampleBatch();
        IntStream.range(0, 40).forEach(i -> batch.add(labels("a", "j", 1), now + (long) i * i, i * 0.37));
        store.append(batch, LIMITS);
        BackupRow row = store.page(ByteString.EMPTY).getRows(0);
        Random random = new Random(11);
        int readable = 0;

        for (int i = 0; i < 1000; i++) {
            byte[] bytes = (i % 4 == 0 ? row.getKey() : row.getValue()).toByteArray();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            ByteString damaged = ByteString.copyFrom(bytes);
            readable += store.restore(BackupPage.newBuilder()
                    .addRows(
                            i % 4 == 0
                                    ? row.toBuilder().setKey(damaged)
                                    : row.toBuilder().setValue(damaged))
                    .build());
        }

        assertThat(readable).isBetween(1, 999);
        assertThat(readAll()).containsKey(List.of(labels("a", "j", 1)));
    }
}
