package io.gossamer.storage.series;

import io.gossamer.storage.database.RocksHandle;
import io.gossamer.storage.database.RocksHandle.Family;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** The samples that are only in heads, as one row per batch, so that a restart can rebuild them. Guarded by the store's lock. */
final class SampleLog {
    private static final Family FAMILY = Family.SERIES_LOG;

    private long next;
    private long first;

    interface Visitor {
        void visit(int id, long time, double value, byte @Nullable [] payload) throws RocksDBException;
    }

    static byte[] key(long position) {
        return ByteBuffer.allocate(Long.BYTES).putLong(position).array();
    }

    /** The position of the next row. */
    long position() {
        return next;
    }

    /** Logs each sample whose series is not null. */
    void append(RocksHandle handle, WriteBatch batch, @Nullable Series[] owners, Points points)
            throws RocksDBException {
        Bytes row = new Bytes(12 * points.size);
        int id = 0;
        long time = 0;
        for (int i = 0; i < points.size; i++) {
            Series series = owners[i];
            if (series == null) {
                continue;
            }
            byte[] payload = points.payload(i);
            row.putSigned(2 * ((long) series.id - id) + (payload == null ? 0 : 1))
                    .putSigned(points.times[i] - time);
            if (payload == null) {
                // Short decimals end in zero bytes, which a varint drops once they come first.
                row.putVarint(Long.reverseBytes(Double.doubleToRawLongBits(points.values[i])));
            } else {
                row.putBytes(payload);
            }
            id = series.id;
            time = points.times[i];
        }
        if (row.position > 0) {
            batch.put(handle.family(FAMILY), key(next++), row.toArray());
        }
    }

    /** The samples of all earlier rows are in chunks. */
    long first() {
        return first;
    }

    void flushedBefore(long position) {
        first = position;
    }

    /** New rows get positions from {@code floor} on, so that none is used again after the log was emptied. */
    void replay(RocksHandle handle, long floor, Visitor visitor) throws RocksDBException {
        first = floor;
        next = floor;
        Rows.scan(handle, FAMILY, new byte[0], key(0), (key, row) -> {
            long position = ByteBuffer.wrap(key).getLong();
            first = Math.min(first, position);
            next = Math.max(next, position + 1);
            decode(row.value(), visitor);
            return true;
        });
    }

    static void decode(byte[] row, Visitor visitor) throws RocksDBException {
        Bytes in = new Bytes(row);
        int id = 0;
        long time = 0;
        while (in.position < in.array.length) {
            long head = in.getSigned();
            id += (int) (head >> 1);
            time += in.getSigned();
            boolean isFloat = (head & 1) == 0;
            visitor.visit(
                    id,
                    time,
                    isFloat ? Double.longBitsToDouble(Long.reverseBytes(in.getVarint())) : 0,
                    isFloat ? null : in.getBytes());
        }
    }

    /** Needs no lock. */
    static void dropBefore(RocksHandle handle, long position) throws RocksDBException {
        Rows.drop(handle, FAMILY, key(0), key(position));
    }
}
