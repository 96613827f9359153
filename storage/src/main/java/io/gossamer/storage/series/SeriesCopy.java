package io.gossamer.storage.series;

import com.google.protobuf.ByteString;
import io.gossamer.storage.database.RocksHandle;
import io.gossamer.storage.database.RocksHandle.Family;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Another node's series. It stores the rows of {@link SeriesChanges} without decoding their samples, and keeps nothing on the heap. The
 * log becomes chunks only when somebody reads. Thread-safe.
 */
public final class SeriesCopy implements AutoCloseable {
    private static final byte[] CURSOR = {'K'};
    private static final byte[] COMPLETE_SINCE = {'T'};

    private final SeriesStore store;
    private boolean mayHaveLog = true;

    public SeriesCopy(Path directory, Clock clock) throws StorageException {
        store = SeriesStore.open(directory, 0, clock, true);
    }

    public ByteString cursor() throws StorageException {
        return value(CURSOR);
    }

    /** Samples before this time were deleted for lack of space. Zero if none were. */
    public long completeSinceMillis() throws StorageException {
        ByteString value = value(COMPLETE_SINCE);
        return value.isEmpty() ? 0 : value.asReadOnlyByteBuffer().getLong();
    }

    private ByteString value(byte[] key) throws StorageException {
        return store.database.read(handle -> ByteString.copyFrom(
                Objects.requireNonNullElse(handle.db().get(handle.family(Family.DEFAULT), key), new byte[0])));
    }

    /** Stores a page and its cursor, both or neither. */
    public synchronized void apply(ByteString page, ByteString next) throws StorageException {
        Bytes in = new Bytes(page.toByteArray());
        try {
            store.database.write((handle, batch) -> {
                putEntries(handle, batch, in);
                batch.put(handle.family(Family.DEFAULT), CURSOR, next.toByteArray());
            });
            if (in.position < in.array.length) {
                store.database.change(handle -> dropExpired(handle, in));
            }
        } catch (IndexOutOfBoundsException malformed) {
            throw new StorageException("a page of series is malformed", malformed);
        } finally {
            if (store.problem().isPresent()) {
                store.sync();
            }
        }
    }

    private void putEntries(RocksHandle handle, WriteBatch batch, Bytes in) throws RocksDBException {
        while (in.position < in.array.length) {
            switch (in.getCount(SeriesChanges.END_OF_PASS)) {
                case SeriesChanges.SERIES -> putSeries(handle, batch, in.getCount(Integer.MAX_VALUE), in.getBytes());
                case SeriesChanges.LOG -> {
                    batch.put(handle.family(Family.SERIES_LOG), key(in, Long.BYTES), in.getBytes());
                    mayHaveLog = true;
                }
                case SeriesChanges.RAW_CHUNK ->
                    batch.put(handle.family(Tier.RAW.family), key(in, Tier.KEY_BYTES), in.getBytes());
                case SeriesChanges.ROLLUP_CHUNK ->
                    batch.put(handle.family(Tier.ROLLUP.family), key(in, Tier.KEY_BYTES), in.getBytes());
                default -> {
                    return;
                }
            }
        }
    }

    private static byte[] key(Bytes in, int length) {
        byte[] key = in.getBytes();
        Objects.checkIndex(key.length - length, 1);
        return key;
    }

    private static void putSeries(RocksHandle handle, WriteBatch batch, int id, byte[] row) throws RocksDBException {
        byte[] stored = LabelIndex.row(handle, id);
        if (Arrays.equals(stored, row)) {
            return;
        }
        Series series = LabelIndex.decode(id, row);
        if (stored != null) {
            Series known = LabelIndex.decode(id, stored);
            LabelIndex.update(
                    handle, batch, series, Math.min(known.first, series.first), Math.max(known.last, series.last));
            return;
        }
        // The origin gives a new id to a series that returns after all its samples have expired.
        Series expired = LabelIndex.find(handle, series.labels);
        if (expired != null) {
            LabelIndex.delete(handle, batch, expired);
        }
        LabelIndex.add(handle, batch, series);
    }

    /** Deletes what the origin had deleted when the pass began. */
    private boolean dropExpired(RocksHandle handle, Bytes in) throws RocksDBException {
        long logStart = in.getVarint();
        if (logStart > 0) {
            SampleLog.dropBefore(handle, logStart);
        }
        long before = oldestMillis(handle);
        for (Tier tier : List.of(Tier.RAW, Tier.ROLLUP)) {
            int bucket = in.getCount(Tier.NO_BUCKET);
            if (bucket != Tier.NO_BUCKET && tier.nextBucket(handle, 0) < bucket) {
                tier.dropBefore(handle, bucket);
            }
        }
        long oldest = oldestMillis(handle);
        if (oldest > before) {
            LabelIndex.scan(handle, series -> {
                if (series.first <= series.last && series.last < oldest) {
                    store.writer.forget(handle, series.id, oldest);
                }
                return true;
            });
        }
        return true;
    }

    private static long oldestMillis(RocksHandle handle) throws RocksDBException {
        return Math.min(
                Tier.RAW.start(Tier.RAW.nextBucket(handle, 0)), Tier.ROLLUP.start(Tier.ROLLUP.nextBucket(handle, 0)));
    }

    /** The store, for reading only, with every sample that has arrived. */
    public synchronized SeriesStore readable() throws StorageException {
        if (mayHaveLog) {
            store.database.change(this::flushLog);
            mayHaveLog = false;
        }
        return store;
    }

    private boolean flushLog(RocksHandle handle) throws RocksDBException {
        Map<Integer, Head> heads = new HashMap<>();
        long[] bytes = {0};
        Rows.scan(handle, Family.SERIES_LOG, new byte[0], SampleLog.key(0), (key, row) -> {
            byte[] samples = row.value();
            SampleLog.decode(
                    samples,
                    (id, time, value, payload) ->
                            heads.computeIfAbsent(id, absent -> new Head()).add(time, value, payload));
            bytes[0] += samples.length;
            if (bytes[0] > SeriesLimits.HEAD_BYTES_MAX) {
                store.writer.putHeads(handle, heads);
                heads.clear();
                bytes[0] = 0;
            }
            return true;
        });
        store.writer.putHeads(handle, heads);
        SampleLog.dropBefore(handle, Long.MAX_VALUE);
        return true;
    }

    /** Deletes the oldest day of rollups, or else the oldest block but the last. Returns false if there is neither. */
    public synchronized boolean shrink() throws StorageException {
        long since = completeSinceMillis();
        return store.database.change(handle -> {
            Tier tier = Tier.ROLLUP.nextBucket(handle, 0) == Tier.NO_BUCKET ? Tier.RAW : Tier.ROLLUP;
            int oldest = tier.nextBucket(handle, 0);
            if (oldest == Tier.NO_BUCKET
                    || (tier == Tier.RAW && tier.nextBucket(handle, oldest + 1) == Tier.NO_BUCKET)) {
                return false;
            }
            handle.db()
                    .put(
                            handle.family(Family.DEFAULT),
                            handle.writeOptions(),
                            COMPLETE_SINCE,
                            ByteBuffer.allocate(Long.BYTES)
                                    .putLong(Math.max(since, tier.start(oldest + 1L)))
                                    .array());
            tier.dropBefore(handle, oldest + 1);
            return true;
        });
    }

    @Override
    public void close() {
        store.database.close();
    }
}
