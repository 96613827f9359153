package io.gossamer.storage.archive;

import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.storage.database.RocksHandle;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.history.SummaryRow;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Link rows of one resolution. Raw rows have the format of the history database, and rollups extend it:
 *
 * <pre>
 * key    u32 bucket | 16 B from | 16 B to | u32 offset in the bucket, ms | raw rows only: u32 epoch
 * value  rollups only: u32 epoch, u32 up ms, u32 degraded ms, u32 down ms | {@link SummaryRow}
 * </pre>
 */
record SeriesTable(Table table, int resolutionMillis) {
    private static final int LINK_END = 36;
    private static final int KEY_BYTES = 40;
    private static final int HEADER_BYTES = 16;

    boolean isRaw() {
        return resolutionMillis == TieredHistory.WINDOW_MILLIS;
    }

    byte[] key(LinkId link, long startMillis) {
        return ByteBuffer.allocate(KEY_BYTES)
                .put(table.prefix(startMillis))
                .put(link.from().bytes())
                .put(link.to().bytes())
                .putInt((int) (startMillis % table.bucketMillis()))
                .array();
    }

    private static LinkId linkOf(byte[] key) {
        ByteBuffer bytes = ByteBuffer.wrap(key).position(Integer.BYTES);
        return new LinkId(new NodeId(bytes.getLong(), bytes.getLong()), new NodeId(bytes.getLong(), bytes.getLong()));
    }

    private long startOf(byte[] key) {
        return table.bucketStart(key) + ByteBuffer.wrap(key).getInt(LINK_END);
    }

    /** Adds a rollup to a batch. */
    void put(RocksHandle handle, WriteBatch batch, SeriesRow row) throws RocksDBException {
        byte[] summary = SummaryRow.encode(row.summary());
        byte[] value = ByteBuffer.allocate(HEADER_BYTES + summary.length)
                .putInt((int) row.summary().epoch())
                .putInt(row.upMillis())
                .putInt(row.degradedMillis())
                .putInt(row.downMillis())
                .put(summary)
                .array();
        batch.put(handle.family(table.family()), key(row.summary().link(), row.startMillis()), value);
    }

    /** Whether the stored rollup of this step was made from more data, some of which has since expired. */
    boolean hasFuller(SeriesRow row) throws StorageException {
        byte[] key = key(row.summary().link(), row.startMillis());
        return table.get(key)
                .flatMap(value -> decode(key, value))
                .filter(stored -> stored.isFullerThan(row))
                .isPresent();
    }

    /** Empty for a malformed row or one of an unknown version. */
    Optional<SeriesRow> decode(byte[] key, byte[] value) {
        if (key.length != KEY_BYTES + (isRaw() ? Integer.BYTES : 0)) {
            return Optional.empty();
        }
        if (isRaw()) {
            long epoch = Integer.toUnsignedLong(ByteBuffer.wrap(key).getInt(KEY_BYTES));
            return SummaryRow.decode(linkOf(key), startOf(key), epoch, value, 0).map(SeriesRow::of);
        }
        if (value.length < HEADER_BYTES) {
            return Optional.empty();
        }
        ByteBuffer header = ByteBuffer.wrap(value);
        return SummaryRow.decode(
                        linkOf(key), startOf(key), Integer.toUnsignedLong(header.getInt()), value, HEADER_BYTES)
                .map(summary -> new SeriesRow(summary, header.getInt(), header.getInt(), header.getInt()));
    }

    /** Visits the rows that start in [from, to), oldest first. Returns false if the visitor stopped the scan. */
    boolean scan(LinkId link, long from, long to, Predicate<SeriesRow> visitor) throws StorageException {
        return table.iterate(rows -> {
            byte[] wanted = key(link, from);
            long countedStart = -1;
            rows.seek(wanted);
            while (rows.isValid()) {
                byte[] key = rows.key();
                if (!Arrays.equals(key, 0, LINK_END, wanted, 0, LINK_END)) {
                    long next = Math.max(table.bucketStart(wanted) + table.bucketMillis(), table.bucketStart(key));
                    if (next >= to) {
                        break;
                    }
                    wanted = key(link, next);
                    rows.seek(wanted);
                    continue;
                }
                long start = startOf(key);
                if (start >= to) {
                    break;
                }
                SeriesRow row = decode(key, rows.value()).orElse(null);
                if (row == null) {
                    table.store().tally().count("rows_skipped");
                } else {
                    // A restart within a window leaves two rows. The probes of both count, but the time counts once.
                    if (!visitor.test(start == countedStart ? new SeriesRow(row.summary(), 0, 0, 0) : row)) {
                        return false;
                    }
                    countedStart = row.measuredMillis() > 0 ? start : countedStart;
                }
                rows.next();
            }
            return true;
        });
    }

    /** The links with rows in the buckets that overlap [from, to). Costs one seek per link and bucket. */
    SortedSet<LinkId> links(long from, long to) throws StorageException {
        return table.iterate(rows -> {
            SortedSet<LinkId> links = new TreeSet<>();
            rows.seek(table.prefix(from));
            while (rows.isValid() && table.bucketStart(rows.key()) < to) {
                byte[] key = rows.key();
                links.add(linkOf(key));
                Arrays.fill(key, LINK_END, key.length, (byte) 0xff);
                rows.seek(key);
            }
            return links;
        });
    }
}
