package io.gossamer.storage.trace;

import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The values of one span attribute in a segment, by row. Each distinct value is parsed once, when a row first needs it. */
final class AttributeColumn {
    private final byte[] dictionary;
    /** Where each value's dictionary entry starts. Values are numbered from 1; 0 is no value. */
    private int[] offsets = new int[16];

    private final @Nullable AnyValue[] values;
    private final int[] valueOfRow;

    /** @param key not empty */
    AttributeColumn(String key, Segment.Source source, int rows) throws IOException {
        byte[] prefix = KeyValue.newBuilder().setKey(key).build().toByteArray();
        ByteSource in = new ByteSource(source.load(Part.ATTRIBUTES));
        dictionary = in.array();
        int[] valueOfEntry = new int[1_024];
        int count = 0;
        for (int entry = 0; in.hasMore(); entry++) {
            if (entry == valueOfEntry.length) {
                valueOfEntry = Arrays.copyOf(valueOfEntry, 4 * entry);
            }
            int offset = in.position();
            int length = in.varint32();
            int start = in.position();
            in.skip(length);
            // The second byte is the key's length, which settles most comparisons.
            if (length >= prefix.length
                    && dictionary[start + 1] == prefix[1]
                    && Arrays.equals(dictionary, start, start + prefix.length, prefix, 0, prefix.length)) {
                if (++count == offsets.length) {
                    offsets = Arrays.copyOf(offsets, 4 * count);
                }
                offsets[count] = offset;
                valueOfEntry[entry] = count;
            }
        }
        values = new AnyValue[count + 1];
        valueOfRow = new int[rows];
        if (count > 0) {
            readRows(new ByteSource(source.load(Part.DETAILS)), valueOfEntry);
        }
    }

    private void readRows(ByteSource in, int[] valueOfEntry) throws IOException {
        int nextNew = 0;
        for (int row = 0; row < valueOfRow.length; row++) {
            int first = 0;
            for (int count = in.varint32(); count > 0; count--) {
                int code = in.varint32();
                int value = valueOfEntry[code == 0 ? nextNew++ : code - 1];
                first = first == 0 ? value : first;
            }
            valueOfRow[row] = first;
            in.skip(in.varint32());
        }
    }

    @Nullable
    AnyValue value(int row) throws IOException {
        int index = valueOfRow[row];
        if (index != 0 && values[index] == null) {
            ByteSource in = new ByteSource(dictionary, offsets[index], dictionary.length);
            int length = in.varint32();
            values[index] = KeyValue.parser()
                    .parseFrom(dictionary, in.position(), length)
                    .getValue();
        }
        return values[index];
    }
}
