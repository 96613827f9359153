package io.gossamer.storage.series;

import io.gossamer.storage.database.RocksHandle;
import io.gossamer.storage.database.RocksHandle.Family;
import java.nio.ByteBuffer;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * A column family of chunks. A key is a time bucket, a series' id and the number of the write, so old data is one range of keys, and a
 * query reads each bucket front to back. Chunks never change; those of one series may overlap.
 */
enum Tier {
    RAW(Family.SERIES_CHUNKS, 2 * 3_600_000L),
    ROLLUP(Family.SERIES_ROLLUPS, 24 * 3_600_000L);

    static final int KEY_BYTES = 12;
    static final int NO_BUCKET = Integer.MAX_VALUE;

    final Family family;
    private final long bucketMillis;

    Tier(Family family, long bucketMillis) {
        this.family = family;
        this.bucketMillis = bucketMillis;
    }

    static byte[] key(int bucket, int id, int write) {
        return ByteBuffer.allocate(KEY_BYTES)
                .putInt(bucket)
                .putInt(id)
                .putInt(write)
                .array();
    }

    int bucket(long millis) {
        return (int) Math.min(NO_BUCKET - 1L, Math.max(0, millis) / bucketMillis);
    }

    long start(long bucket) {
        return bucket * bucketMillis;
    }

    /** The first bucket from the given one on that has a chunk. */
    int nextBucket(RocksHandle handle, int bucket) throws RocksDBException {
        try (RocksIterator rows = Rows.iterator(handle, family)) {
            rows.seek(key(bucket, 0, 0));
            rows.status();
            return rows.isValid() ? ByteBuffer.wrap(rows.key()).getInt() : NO_BUCKET;
        }
    }

    void dropBefore(RocksHandle handle, int bucket) throws RocksDBException {
        Rows.drop(handle, family, key(0, 0, 0), key(bucket, 0, 0));
    }
}
