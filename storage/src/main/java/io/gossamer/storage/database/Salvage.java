package io.gossamer.storage.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.storage.database.RocksHandle.Family;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;

/**
 * Copies what is readable of a damaged history or archive database into a new one. Files are deleted as they are copied, so little
 * extra space is needed and an interrupted run can be continued. Deleted rows may reappear; retention removes them again.
 */
@NullMarked
final class Salvage {
    /** A key of {@link Family#LINKS} begins with its bucket and the ids of both ends. */
    private static final int SERIES_BYTES = RocksHandle.LINKS_PREFIX_BYTES + 32;

    private final RocksHandle target;
    private final WriteOptions unlogged;
    private final Map<String, ColumnFamilyHandle> families = new HashMap<>();

    private Salvage(RocksHandle target, List<Family> schema, WriteOptions unlogged) {
        this.target = target;
        this.unlogged = unlogged;
        schema.forEach(family -> families.put(new String(family.bytes(), UTF_8), target.family(family)));
    }

    /** Where a damaged database waits until it has been copied. */
    static Path sourceOf(Path directory) {
        return directory.resolveSibling(directory.getFileName() + ".salvage");
    }

    /** Returns a clause for the operator that says what was lost. */
    static String copy(Path source, RocksHandle target, List<Family> schema) throws IOException, RocksDBException {
        try (WriteOptions unlogged = new WriteOptions().setDisableWAL(true)) {
            return new Salvage(target, schema, unlogged).copy(source);
        }
    }

    private String copy(Path source) throws IOException, RocksDBException {
        List<String> unreadable = new ArrayList<>();
        for (Path file : TableFiles.list(source)) {
            if (!TableFiles.read(file, this::put)) {
                unreadable.add(file.getFileName().toString());
            } else if (families.containsKey(TableFiles.family(file))) {
                flush();
                Files.delete(file);
            }
        }
        if (!TableFiles.readLog(source, this::put)) {
            unreadable.add(0, "the write-ahead log");
        }
        if (families.containsKey("links") && families.containsKey("link_names")) {
            restoreLinkNames();
        }
        flush();
        return unreadable.isEmpty()
                ? "all table files that remained were readable"
                : "the rows in "
                        + String.join(", ", unreadable.stream().limit(5).toList()) + " are lost in whole or in part";
    }

    /** The families of a newer version stay in quarantine. */
    private void put(String name, byte[] key, byte[] value) throws IOException {
        ColumnFamilyHandle family = families.get(name);
        try {
            if (family != null) {
                target.db().put(family, unlogged, key, value);
            }
        } catch (RocksDBException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Rows of a link that has no name cannot be found. Buckets ascend, so each name ends up with its newest. */
    private void restoreLinkNames() throws IOException, RocksDBException {
        try (RocksIterator rows = target.db().newIterator(target.family(Family.LINKS))) {
            rows.seekToFirst();
            while (rows.isValid()) {
                byte[] key = rows.key();
                if (key.length >= SERIES_BYTES) {
                    put(
                            "link_names",
                            Arrays.copyOfRange(key, RocksHandle.LINKS_PREFIX_BYTES, SERIES_BYTES),
                            Arrays.copyOf(key, RocksHandle.LINKS_PREFIX_BYTES));
                    rows.seek(afterSeries(key));
                } else {
                    rows.next();
                }
            }
            rows.status();
        }
    }

    private static byte[] afterSeries(byte[] key) {
        byte[] after = Arrays.copyOf(key, key.length + 1);
        Arrays.fill(after, SERIES_BYTES, after.length, (byte) 0xFF);
        return after;
    }

    private void flush() throws RocksDBException {
        try (FlushOptions wait = new FlushOptions().setWaitForFlush(true)) {
            target.db().flush(wait, List.copyOf(families.values()));
        }
    }
}
