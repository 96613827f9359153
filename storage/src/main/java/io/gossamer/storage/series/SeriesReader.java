package io.gossamer.storage.series;

import io.gossamer.storage.database.RocksHandle;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Runs one selection. Samples move from heads to chunks to rollups, and are read in that order, so none is missed on its way. One that is
 * seen twice counts once.
 */
final class SeriesReader {
    /** Rollups are read this far before the range, because a query must look further back to find a sample in them. */
    static final long ROLLUP_REACH_MILLIS = 2 * Rollup.HOUR_MILLIS;

    /** What is known of an active series at the start. */
    private record Match(int id, LabelSet labels, Head.@Nullable View head, long first, long last) {
        Match(Series series) {
            this(series.id, series.labels, series.head == null ? null : series.head.view(), series.first, series.last);
        }
    }

    private interface MatchVisitor {
        void visit(Match match) throws RocksDBException;
    }

    private final RocksHandle handle;
    private final List<Condition> conditions;
    private final long from;
    private final long to;

    /** Ascending. */
    private final int[] ids;

    /** For each id, null if the series is not active. */
    private final @Nullable Match[] matches;

    SeriesReader(RocksHandle handle, SeriesWriter writer, List<Condition> conditions, long from, long to)
            throws RocksDBException {
        this.handle = handle;
        this.conditions = conditions;
        this.from = Math.max(0, from);
        this.to = Math.min(to, Long.MAX_VALUE / 2);
        Match[] recent;
        synchronized (writer) {
            recent = writer.active
                    .candidates(conditions, this.from - ROLLUP_REACH_MILLIS)
                    .map(all -> all.stream().map(Match::new).toArray(Match[]::new))
                    .orElse(null);
        }
        if (recent != null) {
            Arrays.sort(recent, Comparator.comparingInt(Match::id));
            matches = recent;
            ids = Arrays.stream(recent).mapToInt(Match::id).toArray();
            return;
        }
        ids = LabelIndex.candidates(handle, conditions);
        matches = new Match[ids.length];
        synchronized (writer) {
            for (int i = 0; i < ids.length; i++) {
                Series series = writer.active.get(ids[i]);
                matches[i] = series == null ? null : new Match(series);
            }
        }
    }

    /** For the one series that has exactly these labels. */
    SeriesReader(RocksHandle handle, SeriesWriter writer, LabelSet labels, long from, long to) throws RocksDBException {
        this.handle = handle;
        this.conditions = List.of();
        this.from = Math.max(0, from);
        this.to = Math.min(to, Long.MAX_VALUE / 2);
        synchronized (writer) {
            Series active = writer.active.get(labels);
            Series series = active == null ? LabelIndex.find(handle, labels) : active;
            ids = series == null ? new int[0] : new int[] {series.id};
            matches = series == null ? new Match[0] : new Match[] {new Match(series)};
        }
    }

    private void forEachMatch(MatchVisitor visitor) throws RocksDBException {
        for (int i = 0; i < ids.length; i++) {
            Match match = matches[i];
            if (match == null) {
                Series stored = LabelIndex.get(handle, ids[i]);
                match = stored == null ? null : new Match(stored);
            }
            if (match != null && Condition.allPass(conditions, match.labels())) {
                visitor.visit(match);
            }
        }
    }

    private boolean hasChunksFrom(Match match, long start) {
        return match.last() >= start && match.first() <= to;
    }

    void readLabels(Consumer<String[]> visitor) throws RocksDBException {
        long start =
                Tier.ROLLUP.nextBucket(handle, Tier.ROLLUP.bucket(from - ROLLUP_REACH_MILLIS)) <= Tier.ROLLUP.bucket(to)
                        ? from - ROLLUP_REACH_MILLIS
                        : from;
        Points points = new Points();
        forEachMatch(match -> {
            points.clear();
            if (match.head() != null && !hasChunksFrom(match, start)) {
                match.head().readInto(points);
            }
            if (hasChunksFrom(match, start)
                    || Arrays.stream(points.times, 0, points.size).anyMatch(time -> time >= from && time <= to)) {
                visitor.accept(match.labels().pairs);
            }
        });
    }

    void readSamples(BiConsumer<String[], Points> visitor) throws RocksDBException {
        if (ids.length == 0) {
            return;
        }
        Points points = new Points();
        long early = from - ROLLUP_REACH_MILLIS;
        try (ChunkReader chunks = new ChunkReader(handle, Tier.RAW, from, to);
                ChunkReader rollups = new ChunkReader(handle, Tier.ROLLUP, early, to + Rollup.HOUR_MILLIS)) {
            forEachMatch(match -> {
                points.clear();
                if (hasChunksFrom(match, early)) {
                    rollups.read(match.id(), points);
                    for (int i = 0; i < points.size; i++) {
                        points.rolledUpUntil = Math.max(points.rolledUpUntil, Rollup.endOfHour(points.times[i]));
                    }
                }
                if (hasChunksFrom(match, from)) {
                    chunks.read(match.id(), points);
                }
                if (match.head() != null) {
                    match.head().readInto(points);
                }
                points.sort();
                points.keepBetween(from <= points.rolledUpUntil ? early : from, to);
                if (points.size > 0) {
                    visitor.accept(match.labels().pairs, points);
                }
            });
        }
    }
}
