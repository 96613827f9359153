package io.gossamer.storage.series;

import io.gossamer.storage.database.RocksHandle;
import io.gossamer.storage.database.RocksHandle.Family;
import io.gossamer.time.Clock;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Everything that changes series: the log, the heads, the index and new chunks. The heap changes only after a write has succeeded. Its
 * monitor is the store's lock, which is taken after the database's fence and never before it.
 */
final class SeriesWriter {
    private static final byte[] COUNTERS = {'C'};

    /** Series per turn of the lock while heads are flushed. */
    private static final int FLUSH_BATCH = 500;

    final ActiveSeries active = new ActiveSeries();
    private final Clock clock;
    private final SampleLog log = new SampleLog();
    private final ChunkCodec codec = new ChunkCodec();
    private final Object flushing = new Object();
    private int nextId;
    private int nextWrite;
    private final AtomicLong headBytes = new AtomicLong();
    private volatile long flushedNanos;

    /** By the bucket's {@link #slot}, a number above those of its writes. Other buckets were last written before this start. */
    private final Map<Long, Integer> bucketWrites = new HashMap<>();

    private int writesAtStart;

    /** How far the store has come. Each number only rises, also across restarts. */
    record Progress(int nextId, int nextWrite, long logStart, long logEnd) {}

    SeriesWriter(Clock clock) {
        this.clock = clock;
        flushedNanos = clock.monotonicNanos();
    }

    synchronized Progress progress() {
        return new Progress(nextId, nextWrite, log.first(), log.position());
    }

    synchronized boolean mayHaveWritesFrom(Tier tier, int bucket, int write) {
        return bucketWrites.getOrDefault(slot(tier, bucket), writesAtStart) > write;
    }

    private static long slot(Tier tier, int bucket) {
        return 2L * bucket + (tier == Tier.RAW ? 0 : 1);
    }

    private void loadCounters(RocksHandle handle) throws RocksDBException {
        byte[] counters = handle.db().get(handle.family(Family.DEFAULT), COUNTERS);
        if (counters != null) {
            nextId = ByteBuffer.wrap(counters).getInt(0);
            nextWrite = ByteBuffer.wrap(counters).getInt(Integer.BYTES);
        }
        writesAtStart = nextWrite;
    }

    /** A copy has no active series. Its own writes have negative numbers, so they never replace those of its origin. */
    synchronized void recoverAsCopy(RocksHandle handle) throws RocksDBException {
        nextWrite = Integer.MIN_VALUE;
        loadCounters(handle);
        active.noteOthersAtAnyTime();
    }

    /** Turns heads of a copy's series into chunks, by id. */
    synchronized void putHeads(RocksHandle handle, Map<Integer, Head> heads) throws RocksDBException {
        List<Series> some = new ArrayList<>();
        for (Map.Entry<Integer, Head> entry : heads.entrySet()) {
            Series series = LabelIndex.get(handle, entry.getKey());
            if (series != null) {
                series.head = entry.getValue();
                headBytes.addAndGet(entry.getValue().capacity());
                some.add(series);
            }
            if (some.size() == FLUSH_BATCH) {
                flushHeads(handle, some);
                some.clear();
            }
        }
        flushHeads(handle, some);
    }

    /** Loads the active series and replays the log. */
    synchronized void recover(RocksHandle handle) throws RocksDBException {
        loadCounters(handle);
        // The index knows only the block of a series' last sample. One that ended earlier in it is idle again in an
        // hour.
        long now = clock.wallMillis();
        LabelIndex.scan(handle, series -> {
            nextId = Math.max(nextId, series.id + 1);
            if (series.last >= now - SeriesLimits.HEAD_AGE_MAX.toMillis()) {
                activate(series);
            } else {
                active.noteOther(series);
            }
            return true;
        });
        log.replay(handle, (long) nextWrite << 32, (id, time, value, payload) -> {
            Series series = active.get(id);
            if (series == null) {
                Series stored = LabelIndex.get(handle, id);
                series = stored == null ? null : activate(stored);
            }
            if (series != null) {
                addToHead(series, time, value, payload);
            }
            if (headBytes.get() > 2 * SeriesLimits.HEAD_BYTES_MAX) {
                flushHeads(handle);
            }
        });
    }

    private Series activate(Series stored) {
        Series series = new Series(stored.id, stored.labels.interned());
        series.first = stored.first;
        series.last = stored.last;
        series.writtenNanos = clock.monotonicNanos();
        active.add(series);
        return series;
    }

    private void addToHead(Series series, long time, double value, byte @Nullable [] payload) {
        Head head = series.head;
        int before = head == null ? 0 : head.capacity();
        if (head == null) {
            head = new Head();
            series.head = head;
        }
        head.add(time, value, payload);
        if (head.capacity() != before) {
            headBytes.addAndGet(head.capacity() - before);
        }
    }

    /** Returns the number of samples that were left out, for each reason. */
    synchronized Map<Rejection, Integer> append(RocksHandle handle, SampleBatch samples, SeriesLimits limits)
            throws RocksDBException {
        Points points = samples.points;
        Map<Rejection, Integer> rejected = new HashMap<>();
        @Nullable Series[] owners = new Series[points.size];
        int firstNewId = nextId;
        long now = clock.wallMillis();
        long oldest = Math.max(0, now - limits.retention().toMillis());
        long newest = now + SeriesLimits.FUTURE_MAX.toMillis();
        try (WriteBatch batch = new WriteBatch()) {
            for (int i = 0; i < points.size; i++) {
                LabelSet labels = samples.labels.get(i);
                byte[] payload = points.payload(i);
                Rejection.Reason reason = null;
                if (points.times[i] < oldest || points.times[i] > newest) {
                    reason = points.times[i] < oldest ? Rejection.Reason.TOO_OLD : Rejection.Reason.TOO_NEW;
                } else if (payload != null && payload.length > SeriesLimits.PAYLOAD_BYTES_MAX) {
                    reason = Rejection.Reason.TOO_LARGE;
                } else {
                    owners[i] = active.get(labels);
                    if (owners[i] == null) {
                        reason = labels.isValid()
                                ? active.refusal(new Series(0, labels), limits)
                                : Rejection.Reason.INVALID_LABELS;
                        owners[i] = reason == null ? activate(findOrCreate(handle, batch, labels)) : null;
                    }
                }
                if (reason != null) {
                    rejected.merge(new Rejection(reason, labels.get("job")), 1, Integer::sum);
                }
            }
            log.append(handle, batch, owners, points);
            commit(handle, batch, nextId != firstNewId);
        } catch (RocksDBException failure) {
            active.removeIf(series -> series.id >= firstNewId);
            throw failure;
        }
        long nanos = clock.monotonicNanos();
        for (int i = 0; i < points.size; i++) {
            Series series = owners[i];
            if (series != null) {
                series.writtenNanos = nanos;
                addToHead(series, points.times[i], points.values[i], points.payload(i));
            }
        }
        return rejected;
    }

    private Series findOrCreate(RocksHandle handle, WriteBatch batch, LabelSet labels) throws RocksDBException {
        Series series = LabelIndex.find(handle, labels);
        if (series == null) {
            series = new Series(nextId++, labels);
            LabelIndex.add(handle, batch, series);
        }
        return series;
    }

    private void commit(RocksHandle handle, WriteBatch batch, boolean countersChanged) throws RocksDBException {
        if (countersChanged) {
            batch.put(
                    handle.family(Family.DEFAULT),
                    COUNTERS,
                    ByteBuffer.allocate(Long.BYTES)
                            .putInt(nextId)
                            .putInt(nextWrite)
                            .array());
        }
        handle.db().write(handle.writeOptions(), batch);
    }

    boolean isFlushDue() {
        return headBytes.get() > SeriesLimits.HEAD_BYTES_MAX
                || (headBytes.get() > 0
                        && clock.monotonicNanos() - flushedNanos >= SeriesLimits.HEAD_AGE_MAX.toNanos());
    }

    /** Whether flushing has fallen behind, so that writers have to wait for it. */
    boolean isOverfull() {
        return headBytes.get() > SeriesLimits.HEAD_BYTES_MAX * 3 / 2;
    }

    /** Turns all heads into chunks, and drops their part of the log. Appends and queries go on meanwhile. */
    void flush(RocksHandle handle, BooleanSupplier stillNeeded) throws RocksDBException {
        synchronized (flushing) {
            if (!stillNeeded.getAsBoolean()) {
                return;
            }
            long position;
            synchronized (this) {
                position = log.position();
            }
            flushHeads(handle);
            flushedNanos = clock.monotonicNanos();
            if (position > progress().logStart()) {
                LogFollowers.saveBacklog(handle, position);
                SampleLog.dropBefore(handle, position);
                synchronized (this) {
                    log.flushedBefore(position);
                }
            }
        }
    }

    private void flushHeads(RocksHandle handle) throws RocksDBException {
        int lastId = -1;
        while (true) {
            synchronized (this) {
                List<Series> some = active.after(lastId, FLUSH_BATCH);
                if (some.isEmpty()) {
                    return;
                }
                flushHeads(handle, some);
                lastId = some.get(some.size() - 1).id;
            }
        }
    }

    private void flushHeads(RocksHandle handle, List<Series> some) throws RocksDBException {
        List<Runnable> changes = new ArrayList<>();
        Points points = new Points();
        int write = nextWrite++;
        try (WriteBatch batch = new WriteBatch()) {
            for (Series series : some) {
                Head head = series.head;
                if (head != null) {
                    points.clear();
                    head.view().readInto(points);
                    points.sort();
                    putChunks(handle, batch, Tier.RAW, series.id, points, write);
                    changes.add(extend(handle, batch, series, points));
                    changes.add(() -> {
                        headBytes.addAndGet(-head.capacity());
                        series.head = null;
                    });
                }
            }
            commit(handle, batch, true);
        }
        changes.forEach(Runnable::run);
    }

    /** Widens the series' times in the index, and returns the same change for the heap. */
    private static Runnable extend(RocksHandle handle, WriteBatch batch, Series series, Points points)
            throws RocksDBException {
        long first = Math.min(series.first, points.times[0]);
        long last = Math.max(series.last, points.times[points.size - 1]);
        if (Tier.RAW.bucket(first) != Tier.RAW.bucket(series.first)
                || Tier.RAW.bucket(last) != Tier.RAW.bucket(series.last)) {
            LabelIndex.update(handle, batch, series, first, last);
        }
        return () -> {
            series.first = first;
            series.last = last;
        };
    }

    /** Writes sorted samples as one chunk per bucket, or more if they are many. */
    private void putChunks(RocksHandle handle, WriteBatch batch, Tier tier, int id, Points points, int write)
            throws RocksDBException {
        int previousBucket = -1;
        int from = 0;
        while (from < points.size) {
            int bucket = tier.bucket(points.times[from]);
            int to = Math.min(
                    from + (points.mayHavePayloads() ? 120 : ChunkCodec.SAMPLES_MAX),
                    points.indexOf(tier.start(bucket + 1L)));
            byte[] key = Tier.key(bucket, id, bucket == previousBucket ? nextWrite++ : write);
            batch.put(handle.family(tier.family), key, codec.encode(points, from, to));
            bucketWrites.put(slot(tier, bucket), nextWrite);
            previousBucket = bucket;
            from = to;
        }
    }

    /** Adds the sorted samples of series that are in the index already, by id. */
    synchronized void putRollups(RocksHandle handle, Map<Integer, Points> rollups) throws RocksDBException {
        int write = nextWrite++;
        try (WriteBatch batch = new WriteBatch()) {
            for (Map.Entry<Integer, Points> entry : rollups.entrySet()) {
                putChunks(handle, batch, Tier.ROLLUP, entry.getKey(), entry.getValue(), write);
            }
            commit(handle, batch, true);
        }
    }

    /** Adds those of the sorted samples that the tier does not have yet. The series does not become active, so no limit applies. */
    synchronized void merge(RocksHandle handle, Tier tier, LabelSet labels, Points points) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch();
                ChunkReader reader = new ChunkReader(handle, tier, points.times[0], points.times[points.size - 1])) {
            Series current = active.get(labels);
            Series series = current == null ? findOrCreate(handle, batch, labels) : current;
            Points stored = new Points();
            reader.read(series.id, stored);
            stored.sort();
            Points missing = new Points();
            for (int i = 0; i < points.size; i++) {
                int index = stored.indexOf(points.times[i]);
                if (index == stored.size
                        || stored.times[index] != points.times[i]
                        || (stored.isStale(index) && !points.isStale(i))) {
                    missing.add(points, i);
                }
            }
            if (missing.size > 0) {
                putChunks(handle, batch, tier, series.id, missing, nextWrite++);
                Runnable change = extend(handle, batch, series, missing);
                commit(handle, batch, true);
                change.run();
                if (current == null) {
                    active.noteOther(series);
                }
            }
        }
    }

    synchronized void evictIdle() {
        long now = clock.monotonicNanos();
        active.removeIf(
                series -> series.head == null && now - series.writtenNanos >= SeriesLimits.IDLE_AFTER.toNanos());
    }

    /** Removes a series from the index if it is idle and has no sample from that time on. */
    synchronized void forget(RocksHandle handle, int id, long before) throws RocksDBException {
        Series series = active.get(id) == null ? LabelIndex.get(handle, id) : null;
        if (series != null && series.last < before) {
            try (WriteBatch batch = new WriteBatch()) {
                LabelIndex.delete(handle, batch, series);
                commit(handle, batch, false);
            }
        }
    }

    /** Writes the index rows of the active series again, which a salvaged database may have lost. */
    synchronized void reindex(RocksHandle handle) throws RocksDBException {
        for (Series series : active.after(-1, Integer.MAX_VALUE)) {
            try (WriteBatch batch = new WriteBatch()) {
                LabelIndex.add(handle, batch, series);
                commit(handle, batch, true);
            }
        }
    }
}
