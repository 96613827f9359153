package io.gossamer.storage.history;

import static io.gossamer.storage.history.Summaries.T0;
import static io.gossamer.storage.history.Summaries.link;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.ProbeCounts;
import io.gossamer.storage.LocalStorage;
import io.gossamer.storage.archive.BackupFile;
import io.gossamer.storage.archive.Backups;
import io.gossamer.storage.archive.HistoryArchive;
import io.gossamer.storage.archive.RetentionPolicy;
import io.gossamer.storage.archive.SeriesRow;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.database.StorageLimits;
import io.gossamer.time.ManualClock;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rollups, retention, the budget and backups, on real databases. */
@Tag("slow")
class HistoryArchiveTest {
    private static final LinkId LINK = link(1, 2);
    private static final int MINUTE = 60_000;
    private static final int HOUR = 3_600_000;
    private static final long DAY = 24L * HOUR;
    private static final long NOW = T0 + 2 * DAY + HOUR / 2;
    private static final RetentionPolicy DEFAULTS = policy(Duration.ofDays(30), 0);

    @TempDir
    Path dir;

    private static RetentionPolicy policy(Duration raw, long budget) {
        return new RetentionPolicy(raw, Duration.ofDays(397), Duration.ofDays(7), budget);
    }

    private static final class Node implements AutoCloseable {
        final LocalStorage local;
        final HistoryArchive archive;

        Node(Path dir, long now) throws StorageException {
            ManualClock clock = new ManualClock();
            clock.stepWall((now - clock.wallMillis()) * 1_000_000);
            local = LocalStorage.open(
                    dir.resolve("history"),
                    new StorageLimits(Duration.ofDays(30), Duration.ofSeconds(1), 0, Duration.ofHours(1), 1 << 20),
                    clock);
            archive = HistoryArchive.open(dir.resolve("archive"), local, clock);
        }

        /** Writes past the archive, as the previous release does. Nine windows in ten are missing. */
        Node filled() throws StorageException {
            Random random = new Random(1);
            List<LinkSummary> rows = new ArrayList<>();
            for (long at = T0; at < NOW; at += 10_000L * (1 + random.nextInt(19))) {
                rows.add(Summaries.of(
                        LINK, at, random.longs(10, 1_000_000, 3_000_000).toArray()));
                rows.add(Summaries.random(random, link(1, 3), at));
            }
            local.history().append(rows);
            return this;
        }

        void maintain(RetentionPolicy policy) throws StorageException {
            archive.maintain(policy, () -> true);
        }

        List<LinkSummary> steps(int step) throws StorageException {
            return archive.own().readSteps(LINK, 0, Long.MAX_VALUE, step, 100_000);
        }

        void assertRollupsEqualRawRows() throws StorageException {
            for (LinkId link : local.history().links()) {
                for (int step : new int[] {MINUTE, HOUR}) {
                    assertThat(archive.own().readSteps(link, 0, Long.MAX_VALUE, step, 100_000))
                            .isNotEmpty()
                            .isEqualTo(local.history().readSteps(link, 0, Long.MAX_VALUE, step, 100_000));
                }
            }
        }

        @Override
        public void close() {
            archive.close();
            local.close();
        }
    }

    @Test
    void restoringPartOfAnExpiredHourKeepsItsDowntime() throws Exception {
        Path file = dir.resolve("backup");
        RetentionPolicy brief = policy(Duration.ofHours(6), 0);
        try (Node node = new Node(dir, NOW)) {
            node.archive.own().append(List.of(deadPeer(T0)));
            try (OutputStream out = Files.newOutputStream(file)) {
                BackupFile.write(out, new Backups(node.archive)::page);
            }
            node.archive.own().append(List.of(deadPeer(T0 + 10_000), deadPeer(NOW)));
            node.maintain(brief);

            BackupFile.read(file, new Backups(node.archive)::restore);
            node.maintain(brief);

            List<SeriesRow> rows = new ArrayList<>();
            node.archive.own().scan(LINK, T0, T0 + HOUR, HOUR, rows::add);
            assertThat(rows).extracting(SeriesRow::downMillis).containsExactly(20_000);
        }
    }

    private static LinkSummary deadPeer(long start) {
        return new LinkSummary(
                LINK,
                1,
                new LinkSummary.Window(start, 10_000),
                new ProbeCounts(0, 0, 0, OptionalInt.empty(), OptionalInt.empty(), 0, 0, 0),
                Optional.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                LinkState.DOWN,
                T0,
                false,
                false);
    }

    @Test
    void backfilledRollupsAnswerAnyRangeLikeRawRows() throws Exception {
        try (Node node = new Node(dir, NOW).filled()) {
            List<LinkSummary> before = node.steps(10_000);
            node.maintain(DEFAULTS);
            assertThat(node.archive.own().watermarkMillis()).isEqualTo(T0 + 2 * DAY);
            assertThat(node.steps(10_000)).isEqualTo(before);
            node.assertRollupsEqualRawRows();
            Random random = new Random(2);
            for (int i = 0; i < 40; i++) {
                long from = T0 - HOUR + random.nextLong(2 * DAY);
                long to = from + random.nextLong(DAY);
                int step = List.of(70_000, 5 * MINUTE, HOUR, 3 * HOUR).get(i % 4);
                assertThat(node.archive.own().readSteps(LINK, from, to, step, 50))
                        .isEqualTo(node.local.history().readSteps(LINK, from, to, step, 50));
            }
        }
    }

    @Test
    void lateRowOfASecondBootAddsProbesButNoTime() throws Exception {
        try (Node node = new Node(dir, NOW)) {
            for (long epoch : new long[] {7, 8}) {
                node.archive.own().append(List.of(Summaries.at(LINK, T0, epoch, 0, 1_000_000)));
                node.assertRollupsEqualRawRows();
                node.maintain(DEFAULTS);
            }
            List<SeriesRow> rows = new ArrayList<>();
            node.archive.own().scan(LINK, T0, NOW, HOUR, rows::add);
            assertThat(rows).hasSize(1);
            assertThat(rows.get(0).summary().counts().sent()).isEqualTo(20);
            assertThat(rows.get(0).upMillis()).isEqualTo(10_000);
        }
    }

    @Test
    void loweredRetentionAppliesAtOnceAndKeepsRollups() throws Exception {
        try (Node node = new Node(dir, NOW).filled()) {
            List<LinkSummary> minutes = node.steps(MINUTE);
            node.archive.maintain(policy(Duration.ofHours(6), 0), () -> false);
            assertThat(node.local.history().read(LINK, 0, T0 + HOUR, 1))
                    .as("not rolled up yet")
                    .hasSize(1);
            node.maintain(policy(Duration.ofHours(6), 0));
            assertThat(node.local.history().read(LINK, 0, NOW - 7L * HOUR, 1)).isEmpty();
            assertThat(node.steps(MINUTE)).isEqualTo(minutes);
            assertThat(node.archive.own().resolutionMillis(LINK, 0, NOW)).isEqualTo(MINUTE);
        }
    }

    @Test
    void startingWithAClockYearsAheadDeletesNothing() throws Exception {
        List<LinkSummary> before;
        try (Node node = new Node(dir, NOW).filled()) {
            node.maintain(DEFAULTS);
            before = node.steps(10_000);
        }
        try (Node node = new Node(dir, NOW + 1000 * DAY)) {
            node.maintain(DEFAULTS);
            assertThat(node.steps(10_000)).isEqualTo(before);
        }
    }

    @Test
    void budgetDropsTheFinestAndOldestFirst() throws Exception {
        try (Node node = new Node(dir, NOW).filled()) {
            node.maintain(DEFAULTS);
        }
        try (Node node = new Node(dir, NOW)) { // reopening has moved the write-ahead log into files
            List<LinkSummary> minutes = node.steps(MINUTE);
            List<LinkSummary> hours = node.steps(HOUR);
            long full = node.archive.usage(DEFAULTS).getBytes();
            assertThat(node.archive.usage(DEFAULTS).getBudgetBytes()).isGreaterThan(full);

            node.maintain(policy(Duration.ofDays(30), full * 8 / 10));
            assertThat(node.archive.usage(DEFAULTS).getBytes()).isLessThanOrEqualTo(full * 8 / 10);
            assertThat(node.local
                            .history()
                            .read(LINK, 0, NOW, 1)
                            .get(0)
                            .window()
                            .startUnixMillis())
                    .isBetween(T0 + 6L * HOUR, NOW - 6L * HOUR);
            assertThat(node.steps(MINUTE)).isEqualTo(minutes);

            node.maintain(policy(Duration.ofDays(30), full * 3 / 10));
            assertThat(node.archive.usage(DEFAULTS).getBytes()).isLessThanOrEqualTo(full * 3 / 10);
            assertThat(node.archive.own().resolutionMillis(LINK, 0, NOW)).isEqualTo(HOUR);
            assertThat(node.steps(HOUR)).isEqualTo(hours);
        }
    }

    @Test
    void restoredBackupGivesTheSameAnswersAndDamageIsDetected() throws Exception {
        Path file = dir.resolve("backup");
        try (Node source = new Node(dir.resolve("a"), NOW).filled();
                Node copy = new Node(dir.resolve("b"), NOW)) {
            source.maintain(policy(Duration.ofDays(1), 0));
            source.archive.incidents().put(T0, "a1", new byte[] {1});
            try (OutputStream out = Files.newOutputStream(file)) {
                BackupFile.write(out, new Backups(source.archive)::page);
            }
            for (int round = 0; round < 2; round++) {
                BackupFile.read(file, page -> {
                    assertThat(new Backups(copy.archive).restore(page)).isEqualTo(page.getRowsCount());
                    copy.maintain(DEFAULTS);
                });
                for (int step : new int[] {10_000, MINUTE, HOUR}) {
                    assertThat(copy.steps(step)).isEqualTo(source.steps(step));
                }
            }
            assertThat(copy.archive.incidents().get(T0, "a1").orElseThrow()).containsExactly(1);
        }
        byte[] whole = Files.readAllBytes(file);
        byte[] flipped = whole.clone();
        flipped[whole.length / 2] ^= 1;
        for (byte[] damaged :
                List.of(new byte[0], Arrays.copyOf(whole, whole.length - 3), Arrays.copyOf(whole, 999), flipped)) {
            Files.write(file, damaged);
            assertThatThrownBy(() -> BackupFile.read(file, page -> {})).isInstanceOf(IOException.class);
        }
    }

    @Test
    void rollupsEqualRawRowsAfterSigkills() throws Exception {
        for (int round = 0; round < 3; round++) {
            Process child = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-Djava.io.tmpdir=" + dir,
                            "-cp",
                            System.getProperty("java.class.path"),
                            Roller.class.getName(),
                            dir.toString(),
                            String.valueOf(round))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                assertThat(child.getInputStream().readNBytes(20 + round)).hasSize(20 + round);
            } finally {
                child.destroyForcibly().waitFor();
            }
            try (Node node = new Node(dir, NOW)) {
                node.assertRollupsEqualRawRows();
                node.maintain(DEFAULTS);
                node.assertRollupsEqualRawRows();
            }
        }
    }

    /** Appends rows in random order and rolls them up until it is killed. Prints one byte per round. */
    static final class Roller {
        public static void main(String[] arguments) throws Exception {
            Node node = new Node(Path.of(arguments[0]), NOW);
            Random random = new Random(Long.parseLong(arguments[1]));
            while (!System.out.checkError()) {
                for (int i = 0; i < 20; i++) {
                    node.archive
                            .own()
                            .append(List.of(Summaries.of(
                                    link(1, 2 + i % 3),
                                    T0 + random.nextInt(1000) * 10_000L,
                                    random.longs(10, 1_000_000, 3_000_000).toArray())));
                }
                System.out.print('.');
                System.out.flush();
                node.maintain(DEFAULTS);
            }
        }
    }
}
