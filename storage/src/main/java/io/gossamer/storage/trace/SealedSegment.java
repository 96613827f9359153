package io.gossamer.storage.trace;

import io.gossamer.storage.trace.internal.ScanBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** The stored parts of a segment. A deletion replaces them, and a read that has begun goes on with those that it began with. Thread-safe. */
final class SealedSegment implements Segment.Source {
    /** What the segments of a tier share. The caches are by part. */
    record Table(TraceDatabase database, ColumnFamilyHandle family, Map<Integer, TermCache> caches) {
        void uncache(int id) {
            caches.values().forEach(cache -> cache.remove(id));
        }
    }

    private final class Version implements Segment.Source {
        /** All parts, once the database may hold others. */
        volatile @Nullable Map<Integer, byte[]> retired;

        @Override
        public ByteBuffer seekPoints() throws IOException {
            return load(Part.SEEK);
        }

        @Override
        public ByteBuffer load(int part) throws IOException {
            byte[] stored = read(part);
            Map<Integer, byte[]> own = retired;
            byte[] value = own == null ? stored : own.get(part);
            // An optional part that went with its file must not read as empty.
            if (value == null && (dropped || !Part.isOptional(part))) {
                throw new SegmentRef.ExpiredException();
            }
            return value == null ? ByteBuffer.allocate(0) : ByteBuffer.wrap(value);
        }

        @Override
        public ByteBuffer load(int part, ScanBuffer buffer) throws IOException {
            ByteBuffer stored = buffer.takesNext()
                    ? table.database().getUncached(table.family(), Part.key(id, part), buffer)
                    : null;
            return stored == null || retired != null ? load(part) : stored;
        }

        private byte @Nullable [] read(int part) throws IOException {
            TermCache cache = table.caches().get(part);
            byte[] cached = cache == null ? null : cache.get(id);
            byte[] value = cached != null ? cached : table.database().get(table.family(), Part.key(id, part));
            if (cache != null && cached == null && value != null) {
                synchronized (SealedSegment.this) {
                    if (retired == null) {
                        cache.put(id, value);
                    }
                }
            }
            return value;
        }
    }

    private final Table table;
    private final int id;
    private volatile Version version = new Version();
    private volatile boolean dropped;

    SealedSegment(Table table, int id) {
        this.table = table;
        this.id = id;
    }

    @Override
    public Segment.Source snapshot() {
        return version;
    }

    @Override
    public ByteBuffer load(int part) throws IOException {
        return version.load(part);
    }

    /** Must be called before its file is deleted. */
    void drop() {
        dropped = true;
        table.uncache(id);
    }

    /** Replaces all parts at once. */
    synchronized void replace(Map<Integer, byte[]> parts) throws IOException {
        Map<Integer, byte[]> old = new HashMap<>();
        table.database()
                .scan(
                        table.family(),
                        Part.key(id, 0),
                        Part.key(id, Part.TRACE_INDEX),
                        (key, value) -> old.put((int) key[4], value));
        version.retired = old;
        Map<Integer, byte[]> all = new TreeMap<>(parts);
        // A rebuild after damage would bring a deleted part back, so it is emptied.
        old.keySet().forEach(part -> all.putIfAbsent(part, new byte[0]));
        table.database().write(batch -> put(batch, all));
        table.uncache(id);
        version = new Version();
    }

    void put(WriteBatch batch, Map<Integer, byte[]> parts) throws RocksDBException {
        for (Map.Entry<Integer, byte[]> part : parts.entrySet()) {
            batch.put(table.family(), Part.key(id, part.getKey()), part.getValue());
        }
    }
}
