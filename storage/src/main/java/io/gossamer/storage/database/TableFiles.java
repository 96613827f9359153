package io.gossamer.storage.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/** Reads what is left of a damaged RocksDB, file by file, so that one bad file costs only its own content. */
@NullMarked
public final class TableFiles {
    /** Receives entries. A later value of a key replaces an earlier one; deleted keys may reappear. */
    public interface Sink {
        void accept(String family, byte[] key, byte[] value) throws IOException;
    }

    private interface Inspection {
        void run(RocksDB db, List<ColumnFamilyHandle> families) throws IOException, RocksDBException;
    }

    private TableFiles() {}

    /** Oldest content first. A compaction gives old rows a high file number, so the manifest decides as far as it is readable. */
    public static List<Path> list(Path directory) throws IOException {
        Map<String, Integer> levels = new HashMap<>();
        readOnly(
                directory,
                (db, families) -> db.getLiveFilesMetaData()
                        .forEach(file -> levels.put(file.fileName().replace("/", ""), file.level())));
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".sst"))
                    .sorted(Comparator.comparingInt((Path file) ->
                                    -levels.getOrDefault(file.getFileName().toString(), Integer.MAX_VALUE))
                            .thenComparingInt(file -> file.toString().length())
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
        }
    }

    /** The column family of a table file, or the empty string if the file cannot be opened. */
    public static String family(Path file) {
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            return new String(reader.getTableProperties().getColumnFamilyName(), UTF_8);
        } catch (RocksDBException damaged) {
            return "";
        }
    }

    /** Reads a table file from both ends up to any damage, and returns whether it is intact. */
    public static boolean read(Path file, Sink sink) throws IOException {
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options);
                ReadOptions read = new ReadOptions()) {
            reader.open(file.toString());
            String family = new String(reader.getTableProperties().getColumnFamilyName(), UTF_8);
            try (SstFileReaderIterator forward = reader.newIterator(read);
                    SstFileReaderIterator backward = reader.newIterator(read)) {
                for (forward.seekToFirst(); forward.isValid(); forward.next()) {
                    sink.accept(family, forward.key(), forward.value());
                }
                try {
                    forward.status();
                    return true;
                } catch (RocksDBException damaged) {
                    for (backward.seekToLast(); backward.isValid(); backward.prev()) {
                        sink.accept(family, backward.key(), backward.value());
                    }
                    return false;
                }
            }
        } catch (RocksDBException damaged) {
            return false;
        }
    }

    /** Reads the entries that are only in the write-ahead log. Returns false if the log or the manifest is unreadable. */
    public static boolean readLog(Path directory, Sink sink) throws IOException {
        return readOnly(directory, (db, families) -> {
            try (ReadOptions memory = new ReadOptions().setReadTier(ReadTier.MEMTABLE_TIER)) {
                for (ColumnFamilyHandle family : families) {
                    String name = new String(family.getName(), UTF_8);
                    try (RocksIterator entries = db.newIterator(family, memory)) {
                        for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                            sink.accept(name, entries.key(), entries.value());
                        }
                    }
                }
            }
        });
    }

    private static boolean readOnly(Path directory, Inspection inspection) throws IOException {
        List<ColumnFamilyHandle> families = new ArrayList<>();
        try (Options options = new Options();
                ColumnFamilyOptions familyOptions = new ColumnFamilyOptions();
                DBOptions lenient = new DBOptions()
                        .setParanoidChecks(false)
                        .setMaxOpenFiles(20)
                        .setSkipStatsUpdateOnDbOpen(true)) {
            List<ColumnFamilyDescriptor> descriptors =
                    RocksDB.listColumnFamilies(options, directory.toString()).stream()
                            .map(name -> new ColumnFamilyDescriptor(name, familyOptions))
                            .toList();
            try (RocksDB db = RocksDB.openReadOnly(lenient, directory.toString(), descriptors, families)) {
                inspection.run(db, families);
            }
            return true;
        } catch (RocksDBException | IllegalArgumentException damaged) {
            return false;
        }
    }
}
