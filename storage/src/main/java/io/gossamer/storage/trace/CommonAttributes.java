package io.gossamer.storage.trace;

import io.gossamer.storage.trace.internal.LogText;
import io.gossamer.wire.internal.ByteSink;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Writes {@link Part#COMMON}: a second copy, by column, of the attributes that have few values in a segment. A query by such a key then
 * reads neither the dictionary nor the rows' other attributes.
 *
 * <p>The part is a sequence of length-prefixed columns. Each has the number of values, the values as length-prefixed dictionary entries,
 * and one byte for each row: the number of its first value with that key, from 1, or 0.
 */
final class CommonAttributes {
    /** A smaller segment is read quickly enough by row. */
    static final int ROWS_MIN = 512;

    /** These bound the part at about a quarter of the largest segment. Keys that appear first are taken. */
    private static final int KEYS_MAX = 32;

    private static final int VALUES_MAX = 255;
    private static final int VALUE_BYTES_MAX = 4_096;

    private static final class Column {
        final ByteSink values = new ByteSink(32);
        int count;
        boolean tooLarge;
        byte[] rows = {};
    }

    private final List<Column> columns = new ArrayList<>();

    /** By dictionary entry: the index of its column times 256, plus its number there. Zero if it is in no column. */
    private int[] places = new int[1_024];

    private CommonAttributes() {}

    static byte[] encode(ByteBuffer dictionary, ByteBuffer details, int rows) throws IOException {
        CommonAttributes common = new CommonAttributes();
        common.readDictionary(new ByteSource(dictionary));
        List<Column> taken = common.columns.stream()
                .filter(column -> !column.tooLarge)
                .limit(KEYS_MAX)
                .toList();
        taken.forEach(column -> column.rows = new byte[rows]);
        common.readRows(new ByteSource(details), rows);
        ByteSink part = new ByteSink(taken.size() * (rows + 256) + 1);
        for (Column column : taken) {
            part.varint(new ByteSink().varint(column.count).size() + (long) column.values.size() + rows)
                    .varint(column.count)
                    .raw(column.values.toArray())
                    .raw(column.rows);
        }
        return part.toArray();
    }

    /** By row, the text of the first column whose key has this {@link LogText#labelName}. It is empty if the row lacks the key. */
    static Optional<IntFunction<String>> read(ByteBuffer part, String label) throws IOException {
        for (ByteSource in = new ByteSource(part); in.hasMore(); ) {
            int outer = in.enter();
            String[] values = new String[in.varint32() + 1];
            KeyValue first = KeyValue.parseFrom(in.copy(in.varint32()));
            if (LogText.labelName(first.getKey()).equals(label)) {
                values[0] = "";
                for (int i = 1; i < values.length; i++) {
                    values[i] =
                            Attributes.text((i == 1 ? first : KeyValue.parseFrom(in.copy(in.varint32()))).getValue());
                }
                byte[] bytes = in.array();
                int offset = in.position();
                return Optional.of(row -> values[bytes[offset + row] & 0xff]);
            }
            in.leave(outer);
        }
        return Optional.empty();
    }

    private void readDictionary(ByteSource in) throws IOException {
        LongIntMap columnOfKey = new LongIntMap(64);
        for (int entry = 0; in.hasMore(); entry++) {
            if (entry == places.length) {
                places = Arrays.copyOf(places, 2 * entry);
            }
            int outer = in.enter();
            int start = in.position();
            int length = in.remaining();
            if (in.hasMore() && in.varint32() == EncodedAttribute.KEY_TAG) {
                int keyLength = in.varint32();
                long key = Hashes.of(in.array(), in.position(), keyLength);
                int index = columnOfKey.get(key);
                if (index == LongIntMap.ABSENT) {
                    index = columns.size();
                    columnOfKey.put(key, index);
                    columns.add(new Column());
                }
                Column column = columns.get(index);
                column.tooLarge |= column.count == VALUES_MAX || column.values.size() + length > VALUE_BYTES_MAX;
                if (!column.tooLarge) {
                    column.values.slice(in.array(), start, length);
                    places[entry] = (index << 8) | ++column.count;
                }
            }
            in.leave(outer);
        }
    }

    private void readRows(ByteSource in, int rows) throws IOException {
        byte[][] cells = columns.stream().map(column -> column.rows).toArray(byte[][]::new);
        int nextNew = 0;
        for (int row = 0; row < rows; row++) {
            for (int count = in.varint32(); count > 0; count--) {
                int code = in.varint32();
                int place = places[code == 0 ? nextNew++ : code - 1];
                if (place != 0 && cells[place >>> 8].length > 0 && cells[place >>> 8][row] == 0) {
                    cells[place >>> 8][row] = (byte) place;
                }
            }
            in.skip(in.varint32());
        }
    }
}
