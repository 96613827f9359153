package io.gossamer.storage.series;

import io.gossamer.storage.database.RocksHandle;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Reads one tier's chunks between two times, for series in ascending order of id. It sees the rows that existed when it was opened. */
final class ChunkReader implements AutoCloseable {
    /** Stepping over a row is several times cheaper than a seek. */
    private static final int STEPS_BEFORE_SEEK = 8;

    private static final int END = Integer.MAX_VALUE;

    private final Tier tier;
    private final long from;
    private final long to;
    private final List<Cursor> cursors = new ArrayList<>();
    private final ChunkCodec codec = new ChunkCodec();
    private final ByteBuffer key = ByteBuffer.allocate(Tier.KEY_BYTES);
    private final Bytes value = new Bytes(4096);

    /** A position in one bucket. */
    private final class Cursor {
        final int bucket;
        final RocksIterator rows;
        int id;

        Cursor(int bucket, RocksIterator rows) {
            this.bucket = bucket;
            this.rows = rows;
        }

        void readKey() throws RocksDBException {
            if (rows.isValid()) {
                rows.key(key.array());
                id = key.getInt(0) == bucket ? key.getInt(Integer.BYTES) : END;
            } else {
                rows.status();
                id = END;
            }
        }

        void advanceTo(int wanted) throws RocksDBException {
            for (int steps = 0; id < wanted; steps++) {
                if (steps < STEPS_BEFORE_SEEK && wanted - id < STEPS_BEFORE_SEEK) {
                    rows.next();
                } else {
                    rows.seek(Tier.key(bucket, wanted, 0));
                }
                readKey();
            }
        }
    }

    ChunkReader(RocksHandle handle, Tier tier, long from, long to) throws RocksDBException {
        this.tier = tier;
        this.from = from;
        this.to = to;
        try {
            int bucket = tier.bucket(from);
            while (from <= to && bucket <= tier.bucket(to)) {
                RocksIterator rows = Rows.iterator(handle, tier.family);
                rows.seek(Tier.key(bucket, 0, 0));
                bucket = rows.isValid() ? ByteBuffer.wrap(rows.key()).getInt() : Tier.NO_BUCKET - 1;
                Cursor cursor = new Cursor(bucket++, rows);
                cursors.add(cursor);
                cursor.readKey();
            }
        } catch (RocksDBException failure) {
            close();
            throw failure;
        }
    }

    /** The lowest id that has not been read, if any. */
    OptionalInt nextId() {
        return cursors.stream()
                .filter(this::isInRange)
                .mapToInt(cursor -> cursor.id)
                .filter(id -> id != END)
                .min();
    }

    private boolean isInRange(Cursor cursor) {
        return cursor.bucket <= tier.bucket(to);
    }

    /** Appends the series' chunks that overlap the range, in the order in which each bucket received them. */
    void read(int id, Points out) throws RocksDBException {
        for (Cursor cursor : cursors) {
            if (!isInRange(cursor)) {
                continue;
            }
            for (cursor.advanceTo(id); cursor.id == id; cursor.readKey()) {
                int length = cursor.rows.value(value.array);
                if (length > value.array.length) {
                    value.array = cursor.rows.value();
                }
                value.position = 0;
                codec.decode(value, out, from, to);
                cursor.rows.next();
            }
        }
    }

    @Override
    public void close() {
        cursors.forEach(cursor -> cursor.rows.close());
    }
}
