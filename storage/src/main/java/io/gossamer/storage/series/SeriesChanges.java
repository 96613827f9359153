package io.gossamer.storage.series;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.proto.SeriesCursor;
import io.gossamer.storage.database.RocksHandle;
import io.gossamer.storage.database.RocksHandle.Family;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Reads a store's new rows as they are, for a {@link SeriesCopy}. A page has new series, then rows of the log, then chunks, so that recent
 * samples never wait for old ones. Chunks are found in passes, each over a range of write numbers.
 */
public final class SeriesChanges {
    // Each entry of a page starts with one of these.
    static final int SERIES = 0;
    static final int LOG = 1;
    static final int RAW_CHUNK = 2;
    static final int ROLLUP_CHUNK = 3;
    static final int END_OF_PASS = 4;

    private static final byte[] IDENTITY = {'I'};

    /** For series and the log, and again for chunks. */
    private static final int SHARE_BYTES = 256 << 10;

    /** Rows that one page may step over. */
    private static final int STEPS_MAX = 100_000;

    /** The entries, the cursor after them, and whether more are waiting. */
    public record Page(ByteString data, ByteString next, boolean more) {}

    private final RocksHandle handle;
    private final SeriesWriter writer;
    private final SeriesCursor.Builder cursor;
    private final Bytes out = new Bytes(4096);

    private SeriesChanges(RocksHandle handle, SeriesWriter writer, SeriesCursor.Builder cursor) {
        this.handle = handle;
        this.writer = writer;
        this.cursor = cursor;
    }

    static Optional<Page> read(RocksHandle handle, SeriesWriter writer, ByteString from) throws RocksDBException {
        ByteString identity = identity(handle, writer);
        SeriesCursor.Builder cursor;
        try {
            cursor = SeriesCursor.newBuilder().setStore(identity).mergeFrom(from);
        } catch (InvalidProtocolBufferException foreign) {
            return Optional.empty();
        }
        SeriesWriter.Progress now = writer.progress();
        if (!cursor.getStore().equals(identity)
                || cursor.getNextId() > now.nextId()
                || Math.max(cursor.getNextWrite(), cursor.getPass().getEndWrite()) > now.nextWrite()
                || cursor.getLogPosition() > now.logEnd()) {
            return Optional.empty();
        }
        SeriesChanges changes = new SeriesChanges(handle, writer, cursor);
        if (changes.addNewSeries(now.nextId())) {
            changes.addLog(now.logEnd());
            changes.addChunks();
        }
        return Optional.of(new Page(
                ByteString.copyFrom(changes.out.array, 0, changes.out.position),
                cursor.build().toByteString(),
                cursor.getNextId() < now.nextId()
                        || cursor.getLogPosition() < now.logEnd()
                        || cursor.getNextWrite() < now.nextWrite()));
    }

    private static ByteString identity(RocksHandle handle, SeriesWriter writer) throws RocksDBException {
        synchronized (writer) {
            byte[] identity = handle.db().get(handle.family(Family.DEFAULT), IDENTITY);
            if (identity == null) {
                identity = new Bytes(Long.BYTES)
                        .putLong(UUID.randomUUID().getLeastSignificantBits())
                        .toArray();
                handle.db().put(handle.family(Family.DEFAULT), handle.writeOptions(), IDENTITY, identity);
            }
            return ByteString.copyFrom(identity);
        }
    }

    /** Returns whether none is left. */
    private boolean addNewSeries(int endId) throws RocksDBException {
        for (int steps = 0; cursor.getNextId() < endId && out.position < SHARE_BYTES && steps < STEPS_MAX; steps++) {
            addSeries(cursor.getNextId());
            cursor.setNextId(cursor.getNextId() + 1);
        }
        return cursor.getNextId() == endId;
    }

    private void addSeries(int id) throws RocksDBException {
        byte[] row = LabelIndex.row(handle, id);
        if (row != null) {
            out.putByte(SERIES).putVarint(id).putBytes(row);
        }
    }

    private void addLog(long end) throws RocksDBException {
        byte[] first = SampleLog.key(cursor.getLogPosition());
        cursor.setLogPosition(end);
        Rows.scan(handle, Family.SERIES_LOG, new byte[0], first, (key, row) -> {
            long position = ByteBuffer.wrap(key).getLong();
            if (position >= end || out.position >= SHARE_BYTES) {
                cursor.setLogPosition(Math.min(position, end));
                return false;
            }
            out.putByte(LOG).putBytes(key).putBytes(row.value());
            return true;
        });
    }

    private void addChunks() throws RocksDBException {
        if (!cursor.hasPass()) {
            if (cursor.getNextWrite() == writer.progress().nextWrite()) {
                return;
            }
            // In this order, the pass has the rollups of every block that is gone.
            cursor.getPassBuilder()
                    .setOldestBlock(Tier.RAW.nextBucket(handle, 0))
                    .setOldestDay(Tier.ROLLUP.nextBucket(handle, 0));
            SeriesWriter.Progress now = writer.progress();
            cursor.getPassBuilder().setEndWrite(now.nextWrite()).setLogStart(now.logStart());
        }
        SeriesCursor.Pass.Builder pass = cursor.getPassBuilder();
        int limit = out.position + SHARE_BYTES;
        if (!pass.getInRollups() && scan(Tier.RAW, pass, limit)) {
            pass.setInRollups(true).clearKey();
        }
        if (pass.getInRollups() && scan(Tier.ROLLUP, pass, limit)) {
            out.putByte(END_OF_PASS)
                    .putVarint(pass.getLogStart())
                    .putVarint(pass.getOldestBlock())
                    .putVarint(pass.getOldestDay());
            cursor.setNextWrite(pass.getEndWrite()).clearPass();
        }
    }

    /** Returns whether it reached the end of the tier. */
    private boolean scan(Tier tier, SeriesCursor.Pass.Builder pass, int limit) throws RocksDBException {
        int checkedBucket = -1;
        int describedId = -1;
        try (RocksIterator rows = Rows.iterator(handle, tier.family)) {
            rows.seek(pass.getKey().toByteArray());
            for (int steps = 0; rows.isValid(); steps++) {
                ByteBuffer key = ByteBuffer.wrap(rows.key());
                if (out.position >= limit || steps == STEPS_MAX) {
                    pass.setKey(ByteString.copyFrom(key));
                    return false;
                }
                int bucket = key.getInt();
                int id = key.getInt();
                int write = key.getInt();
                if (bucket != checkedBucket && !writer.mayHaveWritesFrom(tier, bucket, cursor.getNextWrite())) {
                    rows.seek(Tier.key(bucket + 1, 0, 0));
                    continue;
                }
                checkedBucket = bucket;
                if (write >= cursor.getNextWrite() && write < pass.getEndWrite()) {
                    if (id != describedId) {
                        addSeries(id);
                        describedId = id;
                    }
                    out.putByte(tier == Tier.RAW ? RAW_CHUNK : ROLLUP_CHUNK)
                            .putBytes(key.array())
                            .putBytes(rows.value());
                }
                rows.next();
            }
            rows.status();
        }
        return true;
    }
}
