package io.gossamer.storage.series;

import io.gossamer.storage.database.RocksHandle;
import io.gossamer.storage.database.RocksHandle.Family;
import java.util.Arrays;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Scans and deletes ranges of keys. */
final class Rows {
    /** Returns false to stop. */
    interface Visitor {
        boolean visit(byte[] key, RocksIterator row) throws RocksDBException;
    }

    private Rows() {}

    static RocksIterator iterator(RocksHandle handle, Family family) {
        return handle.db().newIterator(handle.family(family), handle.readOptions());
    }

    /** Visits the keys that begin with {@code prefix}, from {@code first} on. */
    static void scan(RocksHandle handle, Family family, byte[] prefix, byte[] first, Visitor visitor)
            throws RocksDBException {
        try (RocksIterator rows = iterator(handle, family)) {
            for (rows.seek(first); rows.isValid(); rows.next()) {
                byte[] key = rows.key();
                if (!startsWith(key, prefix) || !visitor.visit(key, rows)) {
                    break;
                }
            }
            rows.status();
        }
    }

    static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** Deletes the keys from {@code first} up to {@code end}, and frees their space. */
    static void drop(RocksHandle handle, Family family, byte[] first, byte[] end) throws RocksDBException {
        handle.db().deleteRange(handle.family(family), handle.writeOptions(), first, end);
        handle.db().compactRange(handle.family(family), first, end);
    }

    static long bytes(RocksHandle handle, Family family) throws RocksDBException {
        return handle.db().getLongProperty(handle.family(family), "rocksdb.live-sst-files-size");
    }
}
