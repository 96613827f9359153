package io.gossamer.storage.series;

import io.gossamer.storage.database.RocksHandle;
import io.gossamer.storage.database.RocksHandle.Family;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * The stored index of all series, active or not. It has three kinds of row:
 *
 * <ul>
 *   <li>{@code S}, id: the first and last block with samples, and the labels
 *   <li>{@code H}, hash of the labels, id
 *   <li>{@code P}, name, value, id: a posting
 * </ul>
 */
final class LabelIndex {
    private static final Family FAMILY = Family.SERIES_INDEX;
    private static final byte[] SERIES = {'S'};
    private static final byte[] NOTHING = {};

    /** Returns false to stop. */
    interface Visitor {
        boolean visit(Series series) throws RocksDBException;
    }

    private LabelIndex() {}

    private static byte[] withId(byte[] prefix, int id) {
        return ByteBuffer.allocate(prefix.length + Integer.BYTES)
                .put(prefix)
                .putInt(id)
                .array();
    }

    private static int idOf(byte[] key) {
        return ByteBuffer.wrap(key).getInt(key.length - Integer.BYTES);
    }

    private static byte[] hashPrefix(LabelSet labels) {
        return withId(new byte[] {'H'}, labels.hashCode());
    }

    private static Bytes postingPrefix(String name) {
        return new Bytes(64).putByte('P').putString(name);
    }

    private static List<byte[]> lookupKeys(Series series) {
        List<byte[]> keys = new ArrayList<>();
        keys.add(withId(hashPrefix(series.labels), series.id));
        String[] pairs = series.labels.pairs;
        for (int i = 0; i < pairs.length; i += 2) {
            keys.add(withId(postingPrefix(pairs[i]).putString(pairs[i + 1]).toArray(), series.id));
        }
        return keys;
    }

    static void add(RocksHandle handle, WriteBatch batch, Series series) throws RocksDBException {
        update(handle, batch, series, series.first, series.last);
        for (byte[] key : lookupKeys(series)) {
            batch.put(handle.family(FAMILY), key, NOTHING);
        }
    }

    /** Times are stored by block, so that the row seldom changes. */
    static void update(RocksHandle handle, WriteBatch batch, Series series, long first, long last)
            throws RocksDBException {
        Bytes row = new Bytes(256)
                .putVarint(last < first ? 0 : Tier.RAW.bucket(last) + 1L)
                .putVarint(Tier.RAW.bucket(first));
        batch.put(
                handle.family(FAMILY),
                withId(SERIES, series.id),
                series.labels.writeTo(row).toArray());
    }

    static void delete(RocksHandle handle, WriteBatch batch, Series series) throws RocksDBException {
        batch.delete(handle.family(FAMILY), withId(SERIES, series.id));
        for (byte[] key : lookupKeys(series)) {
            batch.delete(handle.family(FAMILY), key);
        }
    }

    static Series decode(int id, byte[] row) {
        Bytes in = new Bytes(row);
        long end = in.getVarint();
        long start = in.getVarint();
        Series series = new Series(id, LabelSet.read(in));
        if (end > 0) {
            series.first = Tier.RAW.start(start);
            series.last = Tier.RAW.start(end) - 1;
        }
        return series;
    }

    static byte @Nullable [] row(RocksHandle handle, int id) throws RocksDBException {
        return handle.db().get(handle.family(FAMILY), withId(SERIES, id));
    }

    static @Nullable Series get(RocksHandle handle, int id) throws RocksDBException {
        byte[] row = row(handle, id);
        return row == null ? null : decode(id, row);
    }

    static @Nullable Series find(RocksHandle handle, LabelSet labels) throws RocksDBException {
        List<Series> found = new ArrayList<>();
        byte[] prefix = hashPrefix(labels);
        Rows.scan(handle, FAMILY, prefix, prefix, (key, row) -> {
            Series series = get(handle, idOf(key));
            if (series != null && series.labels.equals(labels)) {
                found.add(series);
            }
            return found.isEmpty();
        });
        return found.isEmpty() ? null : found.get(0);
    }

    static void scan(RocksHandle handle, Visitor visitor) throws RocksDBException {
        Rows.scan(handle, FAMILY, SERIES, SERIES, (key, row) -> visitor.visit(decode(idOf(key), row.value())));
    }

    /**
     * The ascending ids of a superset of the matching series. They come from the condition with the fewest postings, which is found by
     * reading each up to a growing limit.
     */
    static int[] candidates(RocksHandle handle, List<Condition> conditions) throws RocksDBException {
        List<Condition> selective =
                conditions.stream().filter(Condition::needsLabel).toList();
        if (selective.isEmpty()) {
            IntStream.Builder ids = IntStream.builder();
            Rows.scan(handle, FAMILY, SERIES, SERIES, (key, row) -> {
                ids.add(idOf(key));
                return true;
            });
            return ids.build().toArray();
        }
        for (long limit = selective.size() == 1 ? Long.MAX_VALUE : 256; ; limit *= 16) {
            for (Condition condition : selective) {
                IntStream.Builder ids = IntStream.builder();
                if (postings(handle, condition, limit, ids)) {
                    return ids.build().sorted().toArray();
                }
            }
        }
    }

    /** Returns false if that takes more than {@code limit} rows. */
    private static boolean postings(RocksHandle handle, Condition condition, long limit, IntStream.Builder ids)
            throws RocksDBException {
        byte[] name = postingPrefix(condition.name()).toArray();
        List<byte[]> prefixes = condition
                .onlyValues()
                .map(values -> values.stream()
                        .map(value ->
                                postingPrefix(condition.name()).putString(value).toArray())
                        .toList())
                .orElse(List.of(name));
        long read = 0;
        try (RocksIterator rows = Rows.iterator(handle, FAMILY)) {
            for (byte[] prefix : prefixes) {
                byte[] passing = null;
                rows.seek(prefix);
                while (rows.isValid()) {
                    byte[] key = rows.key();
                    if (!Rows.startsWith(key, prefix)) {
                        break;
                    }
                    if (++read > limit) {
                        return false;
                    }
                    if (passing == null || !Rows.startsWith(key, passing)) {
                        Bytes in = new Bytes(key);
                        in.position = name.length;
                        passing = Arrays.copyOf(key, key.length - Integer.BYTES);
                        if (!condition.test().test(in.getString())) {
                            rows.seek(withId(passing, -1));
                            continue;
                        }
                    }
                    ids.add(idOf(key));
                    rows.next();
                }
                rows.status();
            }
        }
        return true;
    }
}
