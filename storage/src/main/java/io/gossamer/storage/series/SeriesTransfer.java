package io.gossamer.storage.series;

import com.google.protobuf.ByteString;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.BackupRow;
import io.gossamer.storage.database.RocksHandle;
import java.nio.ByteBuffer;
import java.util.List;
import org.rocksdb.RocksDBException;

/**
 * Reads all chunks page by page, and merges such pages into another store. A row's key is a tier and a series' labels, and its value is a
 * chunk, so ids stay local. Raw samples come before rollups, which is the way that samples move, so no snapshot is needed.
 */
final class SeriesTransfer {
    private static final int PAGE_BYTES = 192 << 10;
    private static final List<Tier> TIERS = List.of(Tier.RAW, Tier.ROLLUP);

    private SeriesTransfer() {}

    /** A cursor is a tier's index followed by a key. */
    static BackupPage page(RocksHandle handle, ByteString cursor) throws RocksDBException {
        int index = cursor.isEmpty() ? 0 : cursor.byteAt(0);
        if (index < 0 || index >= TIERS.size()) {
            throw new IllegalArgumentException("invalid backup cursor");
        }
        BackupPage.Builder page = BackupPage.newBuilder().setTable(SeriesStore.BACKUP_TABLE);
        if (index + 1 < TIERS.size()) {
            page.setNextCursor(ByteString.copyFrom(new byte[] {(byte) (index + 1)}));
        }
        int[] bytes = {0};
        byte[] first = cursor.substring(Math.min(1, cursor.size())).toByteArray();
        Rows.scan(handle, TIERS.get(index).family, new byte[0], first, (key, row) -> {
            if (bytes[0] >= PAGE_BYTES) {
                page.setNextCursor(
                        ByteString.copyFrom(new byte[] {(byte) index}).concat(ByteString.copyFrom(key)));
                return false;
            }
            Series series = LabelIndex.get(handle, ByteBuffer.wrap(key).getInt(Integer.BYTES));
            if (series != null) {
                BackupRow copy = BackupRow.newBuilder()
                        .setKey(ByteString.copyFrom(series.labels
                                .writeTo(new Bytes(256).putByte(index))
                                .toArray()))
                        .setValue(ByteString.copyFrom(row.value()))
                        .build();
                bytes[0] += copy.getSerializedSize();
                page.addRows(copy);
            }
            return true;
        });
        return page.build();
    }

    /** Returns the number of rows that could be read. */
    static int restore(RocksHandle handle, SeriesWriter writer, BackupPage page) throws RocksDBException {
        ChunkCodec codec = new ChunkCodec();
        int readable = 0;
        for (BackupRow row : page.getRowsList()) {
            Points points = new Points();
            Tier tier;
            LabelSet labels;
            try {
                Bytes key = new Bytes(row.getKey().toByteArray());
                tier = TIERS.get(key.getByte());
                labels = LabelSet.read(key);
                codec.decode(new Bytes(row.getValue().toByteArray()), points, Long.MIN_VALUE, Long.MAX_VALUE);
            } catch (IndexOutOfBoundsException unreadable) {
                continue;
            }
            points.sort();
            int bucket = tier.bucket(points.times[0]);
            if (labels.isValid() && points.times[0] >= 0 && points.times[points.size - 1] < tier.start(bucket + 1L)) {
                writer.merge(handle, tier, labels, points);
                readable++;
            }
        }
        return readable;
    }
}
