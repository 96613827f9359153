package io.gossamer.storage.series;

import io.gossamer.storage.database.RocksHandle;
import io.gossamer.storage.database.RocksHandle.Family;
import io.gossamer.storage.database.StorageException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Lets named readers follow all samples in their order of arrival. The rows of the log that one has yet to read when heads are flushed
 * become a backlog, which a restart does not replay. Thread-safe.
 */
public final class LogFollowers {
    private static final byte[] POSITION = {'F'};
    private static final byte[] BACKLOG = {'R'};

    /** One series' samples, in order of time. */
    public record Entry(List<String> labelPairs, Points points) {}

    /** Some samples, the position after them, and whether more may be waiting. */
    public record Page(List<Entry> series, long next, boolean more) {}

    private final SeriesStore store;

    public LogFollowers(SeriesStore store) {
        this.store = store;
    }

    private static byte[] positionKey(String name) {
        return new Bytes(32).putByte(POSITION[0]).putString(name).toArray();
    }

    private static byte[] key(byte[] prefix, long position) {
        return ByteBuffer.allocate(prefix.length + Long.BYTES)
                .put(prefix)
                .putLong(position)
                .array();
    }

    private static long positionOf(byte[] key) {
        return ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
    }

    private static Map<String, Long> positions(RocksHandle handle) throws RocksDBException {
        Map<String, Long> positions = new HashMap<>();
        Rows.scan(handle, Family.DEFAULT, POSITION, POSITION, (key, row) -> {
            positions.put(new Bytes(Arrays.copyOfRange(key, 1, key.length)).getString(), positionOf(row.value()));
            return true;
        });
        return positions;
    }

    private static long slowest(RocksHandle handle) throws RocksDBException {
        return positions(handle).values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
    }

    /** Called before the log is dropped up to a position. */
    static void saveBacklog(RocksHandle handle, long end) throws RocksDBException {
        Rows.scan(handle, Family.SERIES_LOG, new byte[0], SampleLog.key(slowest(handle)), (key, row) -> {
            if (positionOf(key) >= end) {
                return false;
            }
            handle.db()
                    .put(
                            handle.family(Family.DEFAULT),
                            handle.writeOptions(),
                            key(BACKLOG, positionOf(key)),
                            row.value());
            return true;
        });
    }

    /** A new reader starts with the samples that are not in chunks yet. */
    public long position(String name) throws StorageException {
        Long known = store.database.read(LogFollowers::positions).get(name);
        if (known != null) {
            return known;
        }
        long start = store.writer.progress().logStart();
        advance(name, start);
        return start;
    }

    public void advance(String name, long position) throws StorageException {
        advance(name, position, new byte[0]);
    }

    /** Keeps a reader's own note with its position. The note comes first, because release 0.5 reads the last eight bytes. */
    public void advance(String name, long position, byte[] note) throws StorageException {
        store.database.change(handle -> {
            handle.db()
                    .put(handle.family(Family.DEFAULT), handle.writeOptions(), positionKey(name), key(note, position));
            return true;
        });
    }

    /** The note that came with the reader's position, which may be empty. */
    public byte[] note(String name) throws StorageException {
        return store.database.read(handle -> {
            byte[] value = handle.db().get(handle.family(Family.DEFAULT), positionKey(name));
            return value == null ? new byte[0] : Arrays.copyOf(value, value.length - Long.BYTES);
        });
    }

    public Page read(long position, int samples) throws StorageException {
        return read(position, Long.MAX_VALUE, samples);
    }

    /** Reads whole rows before {@code end} until it has {@code samples}. A flush does not change what a range gives. */
    public Page read(long position, long end, int samples) throws StorageException {
        return store.database.read(handle -> {
            // Rows move from the log to the backlog, so none is missed in this order.
            SortedMap<Long, byte[]> rows = rows(handle, Family.SERIES_LOG, new byte[0], position, samples);
            rows.putAll(rows(handle, Family.DEFAULT, BACKLOG, position, samples));
            Map<Integer, Points> byId = new LinkedHashMap<>();
            long next = position;
            long[] left = {samples};
            for (Map.Entry<Long, byte[]> row : rows.headMap(end).entrySet()) {
                if (left[0] <= 0) {
                    break;
                }
                SampleLog.decode(row.getValue(), (id, time, value, payload) -> {
                    byId.computeIfAbsent(id, absent -> new Points(1)).add(time, value, payload);
                    left[0] -= weight(payload);
                });
                next = row.getKey() + 1;
            }
            return new Page(
                    entries(handle, byId),
                    next,
                    left[0] <= 0 || !rows.tailMap(next).isEmpty());
        });
    }

    private static int weight(byte @Nullable [] payload) {
        return 1 + (payload == null ? 0 : payload.length / 128);
    }

    private static SortedMap<Long, byte[]> rows(
            RocksHandle handle, Family family, byte[] prefix, long position, int samples) throws RocksDBException {
        SortedMap<Long, byte[]> rows = new TreeMap<>();
        long[] left = {samples};
        Rows.scan(handle, family, prefix, key(prefix, position), (key, row) -> {
            byte[] encoded = row.value();
            rows.put(positionOf(key), encoded);
            SampleLog.decode(encoded, (id, time, value, payload) -> left[0] -= weight(payload));
            return left[0] > 0;
        });
        return rows;
    }

    private List<Entry> entries(RocksHandle handle, Map<Integer, Points> byId) throws RocksDBException {
        List<Entry> found = new ArrayList<>();
        for (Map.Entry<Integer, Points> entry : byId.entrySet()) {
            Series series;
            synchronized (store.writer) {
                series = store.writer.active.get(entry.getKey());
            }
            series = series == null ? LabelIndex.get(handle, entry.getKey()) : series;
            if (series != null) {
                entry.getValue().sort();
                found.add(new Entry(List.of(series.labels.pairs), entry.getValue()));
            }
        }
        return found;
    }

    /** Forgets all other readers, and deletes what all have read. Returns whether unread samples had to go too. */
    public boolean trim(Set<String> names, long bytesMax) throws StorageException {
        return store.database.change(handle -> {
            for (String name : positions(handle).keySet()) {
                if (!names.contains(name)) {
                    handle.db().delete(handle.family(Family.DEFAULT), handle.writeOptions(), positionKey(name));
                }
            }
            long read = slowest(handle);
            if (positionAfter(handle, 0).filter(first -> first <= read).isPresent()) {
                dropBefore(handle, read);
            }
            Optional<Long> end = Rows.bytes(handle, Family.DEFAULT) > bytesMax
                    ? positionAfter(handle, bytesMax / 2)
                    : Optional.empty();
            if (end.isPresent()) {
                dropBefore(handle, end.get());
            }
            return end.isPresent();
        });
    }

    /** The position after the first rows of the backlog that exceed a size. Empty if there is no backlog. */
    private static Optional<Long> positionAfter(RocksHandle handle, long bytes) throws RocksDBException {
        long[] end = {0};
        long[] left = {bytes};
        Rows.scan(handle, Family.DEFAULT, BACKLOG, BACKLOG, (key, row) -> {
            end[0] = positionOf(key) + 1;
            left[0] -= row.value().length;
            return left[0] >= 0;
        });
        return Optional.of(end[0]).filter(position -> position > 0);
    }

    private static void dropBefore(RocksHandle handle, long position) throws RocksDBException {
        Rows.drop(handle, Family.DEFAULT, key(BACKLOG, 0), key(BACKLOG, position));
    }
}
