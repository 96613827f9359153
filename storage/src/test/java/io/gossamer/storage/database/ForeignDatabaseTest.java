package io.gossamer.storage.database;

import static io.gossamer.storage.history.Summaries.link;
import static io.gossamer.storage.history.Summaries.window;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.model.Tally;
import io.gossamer.storage.history.RocksLinkHistory;
import io.gossamer.time.ManualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.BuiltinComparator;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** A healthy database written by another version is never quarantined. */
class ForeignDatabaseTest {
    private static final byte[] FUTURE = "future".getBytes(UTF_8);

    @TempDir
    Path dir;

    private RocksStore open() throws StorageException {
        StorageLimits limits =
                new StorageLimits(Duration.ofDays(30), Duration.ofSeconds(1), 0, Duration.ofHours(1), 1 << 20);
        return RocksStore.open(dir.resolve("history"), limits, new ManualClock(), new Tally("storage"));
    }

    @Test
    void unknownColumnFamilyKeepsHistoryAndItsOwnRows() throws Exception {
        try (RocksStore store = open()) {
            new RocksLinkHistory(store).append(List.of(window(link(1, 2), 0)));
            store.change(handle -> {
                try (ColumnFamilyHandle family = handle.db().createColumnFamily(new ColumnFamilyDescriptor(FUTURE))) {
                    handle.db().put(family, FUTURE, FUTURE);
                }
                return null;
            });
        }
        try (RocksStore store = open()) {
            assertThat(new RocksLinkHistory(store).read(link(1, 2), 0, Long.MAX_VALUE, 10))
                    .containsExactly(window(link(1, 2), 0));
            assertThat(store.health().quarantined()).isZero();
        }
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        List<ColumnFamilyDescriptor> families =
                List.of(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY), new ColumnFamilyDescriptor(FUTURE));
        try (RocksDB db = RocksDB.openReadOnly(dir.resolve("history").toString(), families, handles)) {
            assertThat(db.get(handles.get(1), FUTURE)).isEqualTo(FUTURE);
        }
    }

    @Test
    void incompatibleDatabaseIsRefusedAndLeftInPlace() throws Exception {
        RocksDB.loadLibrary();
        String path = dir.resolve("history").toString();
        try (Options options =
                new Options().setCreateIfMissing(true).setComparator(BuiltinComparator.REVERSE_BYTEWISE_COMPARATOR)) {
            try (RocksDB db = RocksDB.open(options, path)) {
                db.put(FUTURE, FUTURE);
            }
            assertThatThrownBy(() -> open().close())
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("another version");
            try (RocksDB db = RocksDB.open(options, path)) {
                assertThat(db.get(FUTURE)).isEqualTo(FUTURE);
            }
        }
    }

    /** RocksDB reports each of these with the status Corruption. */
    @Test
    void newerTableFormatsAndUnreadableFilesAreNotDamage() {
        for (String text : List.of(
                "Corrupt or unsupported format_version: 99",
                "IO error: 000012.sst: Permission denied",
                "IO error: Too many open files")) {
            RocksDBException failure =
                    new RocksDBException(text, new Status(Status.Code.Corruption, Status.SubCode.None, text));
            assertThat(RocksFault.of(failure)).as(text).isNotEqualTo(RocksFault.DAMAGE);
        }
    }
}
