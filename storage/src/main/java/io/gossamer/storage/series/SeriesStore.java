package io.gossamer.storage.series;

import com.google.protobuf.ByteString;
import io.gossamer.model.Tally;
import io.gossamer.proto.BackupPage;
import io.gossamer.storage.Retention;
import io.gossamer.storage.database.RocksHandle.Family;
import io.gossamer.storage.database.RocksStore;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.database.StorageLimits;
import io.gossamer.time.Clock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's time series. A sample goes into a log and its series' head on the heap. Heads become compressed chunks every half hour, and
 * chunks become rollups when they expire. Samples may arrive in any order; of two with the same time, the first stays.
 *
 * <p>Thread-safe. It starts no thread: the owner calls {@link #sync} every second and {@link #maintain} every few seconds.
 */
public final class SeriesStore implements AutoCloseable {
    /** The table of a backup's pages. */
    public static final String BACKUP_TABLE = "series";

    static final List<Family> SCHEMA = List.of(
            Family.DEFAULT, Family.SERIES_INDEX, Family.SERIES_LOG, Family.SERIES_CHUNKS, Family.SERIES_ROLLUPS);

    private static final Logger LOG = LoggerFactory.getLogger(SeriesStore.class);

    final RocksStore database;
    private final Clock clock;
    final SeriesWriter writer;

    /** Gives the time only once the wall clock has run evenly for a while, so that a step of it deletes nothing. */
    private final Retention steadyClock = new Retention(0);

    private final AtomicLong droppedForSpace = new AtomicLong();
    private volatile boolean closing;
    private int generation;

    /**
     * What the store holds.
     *
     * @param activeBySource the series that count towards each source's limit
     * @param oldestMillis the start of the oldest block at full resolution
     */
    public record Usage(
            int activeSeries, Map<String, Integer> activeBySource, long diskBytes, OptionalLong oldestMillis) {}

    private SeriesStore(RocksStore database, Clock clock) {
        this.database = database;
        this.clock = clock;
        writer = new SeriesWriter(clock);
        generation = database.generation();
    }

    /** Opens or creates the store. Appends are refused while the disk has less than {@code freeBytesMin} left. */
    public static SeriesStore open(Path directory, long freeBytesMin, Clock clock) throws StorageException {
        return open(directory, freeBytesMin, clock, false);
    }

    static SeriesStore open(Path directory, long freeBytesMin, Clock clock, boolean copy) throws StorageException {
        Duration unused = Duration.ofSeconds(1);
        RocksStore database = RocksStore.open(
                directory,
                SCHEMA,
                new StorageLimits(unused, unused, freeBytesMin, unused, 0),
                clock,
                new Tally("series"));
        SeriesStore store = new SeriesStore(database, clock);
        try {
            database.change(handle -> {
                if (copy) {
                    store.writer.recoverAsCopy(handle);
                } else {
                    store.writer.recover(handle);
                }
                return true;
            });
        } catch (StorageException | RuntimeException failure) {
            database.close();
            throw failure;
        }
        return store;
    }

    /**
     * Stores samples, and returns how many were left out for each reason. The others are visible to queries and survive the death of the
     * process. They survive a loss of power after the next {@link #sync}.
     */
    public Map<Rejection, Integer> append(SampleBatch samples, SeriesLimits limits) throws StorageException {
        database.requireSpace();
        return database.change(handle -> {
            if (writer.isOverfull()) {
                writer.flush(handle, writer::isOverfull);
            }
            return writer.append(handle, samples, limits);
        });
    }

    /**
     * Visits each series that passes all conditions and has samples between the two times, both included. If the first time lies in
     * rollups, the samples start two hours earlier. The visitor must neither change the labels nor keep the buffer.
     */
    public void select(List<Condition> conditions, long fromMillis, long toMillis, BiConsumer<String[], Points> visitor)
            throws StorageException {
        database.read(handle -> {
            new SeriesReader(handle, writer, conditions, fromMillis, toMillis).readSamples(visitor);
            return true;
        });
    }

    /** The samples that {@link #select} gives for the series with exactly these labels. */
    public Points read(String[] labelPairs, long fromMillis, long toMillis) throws StorageException {
        Points[] found = {new Points()};
        return database.read(handle -> {
            new SeriesReader(handle, writer, new LabelSet(labelPairs), fromMillis, toMillis)
                    .readSamples((labels, points) -> found[0] = points);
            return found[0];
        });
    }

    /** Writes samples straight to chunks, like a restore, so that no limit on series or age applies. Returns those with invalid labels. */
    public Map<Rejection, Integer> merge(SampleBatch samples) throws StorageException {
        Map<LabelSet, Points> bySeries = new LinkedHashMap<>();
        for (int i = 0; i < samples.size(); i++) {
            bySeries.computeIfAbsent(samples.labels.get(i), absent -> new Points())
                    .add(samples.points, i);
        }
        database.requireSpace();
        return database.change(handle -> {
            Map<Rejection, Integer> rejected = new HashMap<>();
            for (Map.Entry<LabelSet, Points> series : bySeries.entrySet()) {
                series.getValue().sort();
                if (series.getKey().isValid()) {
                    writer.merge(handle, Tier.RAW, series.getKey(), series.getValue());
                } else {
                    Rejection rejection = new Rejection(
                            Rejection.Reason.INVALID_LABELS, series.getKey().get("job"));
                    rejected.merge(rejection, series.getValue().size, Integer::sum);
                }
            }
            return rejected;
        });
    }

    /** Like {@link #select}, but reads no chunk, and so may include series whose samples only surround the range. */
    public void selectLabels(List<Condition> conditions, long fromMillis, long toMillis, Consumer<String[]> visitor)
            throws StorageException {
        database.read(handle -> {
            new SeriesReader(handle, writer, conditions, fromMillis, toMillis).readLabels(visitor);
            return true;
        });
    }

    /** Keeps a small text for the owner, such as a metric's description. */
    public void putNote(String key, String text) throws StorageException {
        database.write((handle, batch) ->
                batch.put(handle.family(Family.DEFAULT), noteKey(key), text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The notes whose keys begin with the prefix, by the rest of their keys. */
    public Map<String, String> notes(String prefix) throws StorageException {
        byte[] first = noteKey(prefix);
        Map<String, String> notes = new TreeMap<>();
        return database.read(handle -> {
            Rows.scan(handle, Family.DEFAULT, first, first, (key, row) -> {
                notes.put(
                        new String(key, first.length, key.length - first.length, StandardCharsets.UTF_8),
                        new String(row.value(), StandardCharsets.UTF_8));
                return true;
            });
            return notes;
        });
    }

    private static byte[] noteKey(String key) {
        return ("N" + key).getBytes(StandardCharsets.UTF_8);
    }

    /** The page of a backup at a cursor. The first cursor is empty, and the last page has none. */
    public BackupPage page(ByteString cursor) throws StorageException {
        if (cursor.isEmpty()) {
            flush();
        }
        return database.read(handle -> SeriesTransfer.page(handle, cursor));
    }

    /** What a {@link SeriesCopy} with this cursor lacks. Empty if the cursor stems from another store, or from a later state of this one. */
    public Optional<SeriesChanges.Page> changes(ByteString cursor) throws StorageException {
        Optional<SeriesChanges.Page> page = database.read(handle -> SeriesChanges.read(handle, writer, cursor));
        // After a loss of power, ids that only the copy remembers would be given to other series.
        database.flush();
        return page;
    }

    /** Merges a page, and returns the number of its rows that could be read. Repeating the call changes nothing. */
    public int restore(BackupPage page) throws StorageException {
        database.requireSpace();
        return database.change(handle -> SeriesTransfer.restore(handle, writer, page));
    }

    /** Forces the log to the device, checks free space and reopens a failed database. */
    public void sync() {
        database.upkeep();
    }

    /** Flushes heads, evicts idle series and applies the limits. It may take minutes when a day expires. */
    public synchronized void maintain(SeriesLimits limits) throws StorageException {
        database.change(handle -> {
            if (generation != database.generation()) {
                writer.reindex(handle);
                generation = database.generation();
            }
            // Space is freed first, in case the flush needs it.
            Expiry expiry = new Expiry(handle, writer, limits, () -> !closing);
            OptionalLong now = steadyClock.limitUnixMillis(clock.monotonicNanos(), clock.wallNanos());
            if (now.isPresent()) {
                expiry.byAge(now.getAsLong());
            }
            droppedForSpace.addAndGet(expiry.bySize(clock.wallMillis()));
            writer.flush(handle, writer::isFlushDue);
            writer.evictIdle();
            expiry.cleanIndex();
            return true;
        });
    }

    void flush() throws StorageException {
        database.change(handle -> {
            writer.flush(handle, () -> true);
            return true;
        });
    }

    /** How many blocks and days of rollups the disk budget has removed before their time. Never blocks. */
    public long droppedForSpace() {
        return droppedForSpace.get();
    }

    /** Why samples cannot be written, if so. Never blocks. */
    public Optional<String> problem() {
        return Optional.of(database.health().problem()).filter(problem -> !problem.isEmpty());
    }

    /** Of a job's active series whose names pass the test. */
    public Optional<WidestLabel> widestLabel(String job, Predicate<String> metrics) {
        List<LabelSet> all;
        synchronized (writer) {
            all = writer.active.ofSource(job);
        }
        return WidestLabel.of(all.stream()
                .filter(labels -> metrics.test(labels.get(LabelSet.NAME)))
                .toList());
    }

    public Usage usage() throws StorageException {
        return database.read(handle -> {
            int oldest = Tier.RAW.nextBucket(handle, 0);
            long bytes = Expiry.diskBytes(handle);
            synchronized (writer) {
                return new Usage(
                        writer.active.size(),
                        writer.active.bySource(),
                        bytes,
                        oldest == Tier.NO_BUCKET ? OptionalLong.empty() : OptionalLong.of(Tier.RAW.start(oldest)));
            }
        });
    }

    /** Flushes the heads, so that the next start has no log to replay, and waits for running calls. */
    @Override
    public void close() {
        if (!closing) {
            closing = true;
            try {
                flush();
            } catch (StorageException failure) {
                LOG.warn(
                        "Failed to flush recent samples; the next start reads them from the log: {}",
                        failure.getMessage());
            }
        }
        database.close();
    }
}
