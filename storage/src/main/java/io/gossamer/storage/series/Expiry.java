package io.gossamer.storage.series;

import io.gossamer.storage.database.RocksHandle;
import io.gossamer.storage.database.RocksHandle.Family;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.rocksdb.RocksDBException;

/** Holds the store within its ages and its disk budget. Samples are rolled up when they expire, and deleted only after that. */
final class Expiry {
    private static final int SERIES_PER_WRITE = 500;

    private final RocksHandle handle;
    private final SeriesWriter writer;
    private final SeriesLimits limits;
    private final BooleanSupplier proceed;
    private boolean deleted;

    Expiry(RocksHandle handle, SeriesWriter writer, SeriesLimits limits, BooleanSupplier proceed) {
        this.handle = handle;
        this.writer = writer;
        this.limits = limits;
        this.proceed = proceed;
    }

    static long diskBytes(RocksHandle handle) throws RocksDBException {
        long bytes = 0;
        for (Family family : SeriesStore.SCHEMA) {
            bytes += Rows.bytes(handle, family);
        }
        return bytes;
    }

    /** Deletes whole days where retention allows, because a rollup of a day packs better than twelve small ones. */
    void byAge(long now) throws RocksDBException {
        long cutoff = now - limits.retention().toMillis();
        int end = Tier.RAW.bucket(
                limits.retention().toDays() >= 2 ? Tier.ROLLUP.start(Tier.ROLLUP.bucket(cutoff)) : cutoff);
        for (int oldest = Tier.RAW.nextBucket(handle, 0);
                oldest < end && proceed.getAsBoolean();
                oldest = Tier.RAW.nextBucket(handle, 0)) {
            long endOfDay = Tier.ROLLUP.start(Tier.ROLLUP.bucket(Tier.RAW.start(oldest)) + 1L);
            expireBlocks(oldest, Math.min(end, Tier.RAW.bucket(endOfDay)));
        }
        int firstDay = Tier.ROLLUP.bucket(now - limits.rollupRetention().toMillis());
        if (Tier.ROLLUP.nextBucket(handle, 0) < firstDay) {
            dropRollupsBefore(firstDay);
        }
    }

    /** Rollups may use half of the budget, and the current block always stays. Returns the number of blocks and days that had to go. */
    int bySize(long now) throws RocksDBException {
        int dropped = 0;
        for (; diskBytes(handle) > limits.diskBytes() && proceed.getAsBoolean(); dropped++) {
            int block = Tier.RAW.nextBucket(handle, 0);
            int day = Tier.ROLLUP.nextBucket(handle, 0);
            boolean hasOldBlock = block < Tier.RAW.bucket(now);
            if (day != Tier.NO_BUCKET
                    && (!hasOldBlock || Rows.bytes(handle, Tier.ROLLUP.family) > limits.diskBytes() / 2)) {
                dropRollupsBefore(day + 1);
            } else if (hasOldBlock) {
                expireBlocks(block, block + 1);
            } else {
                break;
            }
        }
        return dropped;
    }

    private void dropRollupsBefore(int day) throws RocksDBException {
        Tier.ROLLUP.dropBefore(handle, day);
        deleted = true;
    }

    private void expireBlocks(int first, int end) throws RocksDBException {
        boolean rollsUp = limits.rollupRetention().compareTo(limits.retention()) > 0;
        if (!rollsUp || rollUp(Tier.RAW.start(first), Tier.RAW.start(end) - 1)) {
            Tier.RAW.dropBefore(handle, end);
            deleted |= !rollsUp;
        }
    }

    /** Returns false if it was interrupted. */
    private boolean rollUp(long from, long to) throws RocksDBException {
        Map<Integer, Points> rollups = new TreeMap<>();
        Points points = new Points();
        try (ChunkReader chunks = new ChunkReader(handle, Tier.RAW, from, to)) {
            for (OptionalInt id = chunks.nextId(); id.isPresent(); id = chunks.nextId()) {
                if (!proceed.getAsBoolean()) {
                    return false;
                }
                points.clear();
                chunks.read(id.getAsInt(), points);
                points.sort();
                rollups.put(id.getAsInt(), Rollup.of(points));
                if (rollups.size() == SERIES_PER_WRITE) {
                    writer.putRollups(handle, rollups);
                    rollups.clear();
                }
            }
        }
        writer.putRollups(handle, rollups);
        return true;
    }

    /** Removes the series that have no samples left from the index. */
    void cleanIndex() throws RocksDBException {
        if (!deleted) {
            return;
        }
        long oldest = Math.min(
                Tier.RAW.start(Tier.RAW.nextBucket(handle, 0)), Tier.ROLLUP.start(Tier.ROLLUP.nextBucket(handle, 0)));
        LabelIndex.scan(handle, series -> {
            if (series.last < oldest) {
                writer.forget(handle, series.id, oldest);
            }
            return proceed.getAsBoolean();
        });
    }
}
