package io.gossamer.storage.archive;

import com.google.protobuf.ByteString;
import io.gossamer.model.NodeId;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.BackupRow;
import io.gossamer.storage.database.StorageException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a running archive page by page, and merges such pages into another.
 *
 * <p>No snapshot is needed. Data only moves from fine tables to coarse ones, and the tables are read in that order, so everything
 * stored before a backup began is in it at some resolution.
 */
public final class Backups {
    private static final int PAGE_BYTES = 192 << 10;

    private final HistoryArchive archive;
    private final List<Table> tables = new ArrayList<>();

    public Backups(HistoryArchive archive) {
        this.archive = archive;
        tables.addAll(List.of(archive.catalog().table, archive.events().table, archive.incidents().table));
        for (TieredHistory history : List.of(archive.own(), archive.replicas())) {
            tables.addAll(List.of(history.raw.table(), history.minutes.table(), history.hours.table()));
        }
        // Last, so that a release that does not know this table restores the others before it stops.
        tables.add(archive.hostSamples().table);
    }

    /** The page at a cursor, which is a table's index followed by a key. The first cursor is empty. */
    public BackupPage page(ByteString cursor) throws StorageException {
        int index = cursor.isEmpty() ? 0 : cursor.byteAt(0);
        if (index < 0 || index >= tables.size()) {
            throw new IllegalArgumentException("invalid backup cursor");
        }
        BackupPage.Builder page =
                BackupPage.newBuilder().setTable(tables.get(index).name());
        int[] bytes = {0};
        boolean finished = tables.get(index)
                .scan(cursor.substring(Math.min(1, cursor.size())).toByteArray(), (key, value) -> {
                    if (bytes[0] >= PAGE_BYTES) {
                        page.setNextCursor(cursor(index).concat(ByteString.copyFrom(key)));
                        return false;
                    }
                    bytes[0] += key.length + value.length;
                    page.addRows(BackupRow.newBuilder()
                            .setKey(ByteString.copyFrom(key))
                            .setValue(ByteString.copyFrom(value)));
                    return true;
                });
        if (finished && index + 1 < tables.size()) {
            page.setNextCursor(cursor(index + 1));
        }
        return page.build();
    }

    /** Whether no page of the history follows this one. The cursors of the spans and series that may follow begin with a letter. */
    public boolean endsHistory(BackupPage page) {
        return page.getNextCursor().isEmpty() || page.getNextCursor().byteAt(0) >= tables.size();
    }

    private static ByteString cursor(int tableIndex) {
        return ByteString.copyFrom(new byte[] {(byte) tableIndex});
    }

    /**
     * Merges a page and returns the number of readable rows in it. Nothing is deleted, and repeating the call changes nothing.
     *
     * @throws IllegalArgumentException if this version has no such table
     */
    public int restore(BackupPage page) throws StorageException {
        Table table = tables.stream()
                .filter(each -> each.name().equals(page.getTable()))
                .findAny()
                .orElseThrow(
                        () -> new IllegalArgumentException("the backup has a table that this version does not know"));
        for (TieredHistory history : List.of(archive.own(), archive.replicas())) {
            for (SeriesTable series : List.of(history.raw, history.minutes, history.hours)) {
                if (series.table().equals(table)) {
                    return restoreSeries(history, series, page);
                }
            }
        }
        int readable = 0;
        for (BackupRow row : page.getRowsList()) {
            byte[] key = row.getKey().toByteArray();
            if (isValidKey(table, key)) {
                readable++;
                if (table.get(key).isEmpty()) {
                    table.put(key, row.getValue().toByteArray());
                }
            }
        }
        return readable;
    }

    private boolean isValidKey(Table table, byte[] key) {
        if (table.equals(archive.catalog().table)) {
            return key.length == NodeId.BYTES;
        }
        return key.length >= RecordLog.ID_OFFSET
                && table.bucketOf(ByteBuffer.wrap(key).getLong(Integer.BYTES))
                        == ByteBuffer.wrap(key).getInt();
    }

    private static int restoreSeries(TieredHistory history, SeriesTable series, BackupPage page)
            throws StorageException {
        List<SeriesRow> rows = page.getRowsList().stream()
                .flatMap(row ->
                        series.decode(row.getKey().toByteArray(), row.getValue().toByteArray()).stream())
                .toList();
        if (series.isRaw()) {
            history.append(rows.stream().map(SeriesRow::summary).toList());
            return rows.size();
        }
        for (SeriesRow row : rows) {
            if (!series.hasFuller(row)) {
                series.table().store().write((handle, batch) -> series.put(handle, batch, row));
            }
        }
        return rows.size();
    }
}
