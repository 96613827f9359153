package io.gossamer.storage.trace;

import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The values of one span attribute in a segment, by row. Each distinct value is parsed once, when a row first needs it. */
final class AttributeColumn {
    private final byte[] dictionary;
    /** Where each value's dictionary entry starts. Values are numbered from 1; 0 is no value. */
    private int[] offsets = new int[16];

    private int[] valueOfEntry = new int[256];
    private int count;
    private final @Nullable AnyValue[] values;
    private final int[] valueOfRow;

    /** @param key not empty */
    AttributeColumn(String key, Segment.Source source, int rows) throws IOException {
        byte[] prefix = KeyValue.newBuilder().setKey(key).build().toByteArray();
        ByteBuffer column = source.load(Part.ATTRIBUTES);
        dictionary = column.array();
        findEntries(prefix, column.arrayOffset() + column.position(), column.arrayOffset() + column.limit());
        values = new AnyValue[count + 1];
        valueOfRow = new int[rows];
        if (count > 0) {
            ByteBuffer details = source.load(Part.DETAILS);
            readRows(details.array(), details.arrayOffset() + details.position());
        }
    }

    private void findEntries(byte[] prefix, int from, int to) throws IOException {
        byte[] bytes = dictionary;
        int last = prefix.length - 1;
        int entries = 0;
        for (int at = from; at < to; entries++) {
            int length = bytes[at];
            int start = at + 1;
            if (length < 0) {
                ByteSource in = new ByteSource(bytes, at, to);
                length = in.varint32();
                start = in.position();
            }
            // The key's length and last byte settle most comparisons.
            if (length > last
                    && bytes[start + 1] == prefix[1]
                    && bytes[start + last] == prefix[last]
                    && Arrays.equals(bytes, start, start + last, prefix, 0, last)) {
                addValue(entries, at);
            }
            at = start + length;
        }
        valueOfEntry = Arrays.copyOf(valueOfEntry, entries);
    }

    private void addValue(int entry, int offset) {
        if (++count == offsets.length) {
            offsets = Arrays.copyOf(offsets, 4 * count);
        }
        if (entry >= valueOfEntry.length) {
            valueOfEntry = Arrays.copyOf(valueOfEntry, 2 * entry + 1);
        }
        offsets[count] = offset;
        valueOfEntry[entry] = count;
    }

    /** This loop sees every attribute of every span, so it decodes varints in place. */
    private void readRows(byte[] bytes, int from) {
        int[] valueOf = valueOfEntry;
        int at = from;
        int nextNew = 0;
        for (int row = 0; row < valueOfRow.length; row++) {
            int references = 0;
            int first = 0;
            // A row is a count, that many references, and the length of its remainder.
            for (int index = -1; ; index++) {
                int number = bytes[at++];
                for (int shift = 7, next = number; next < 0; shift += 7) {
                    next = bytes[at++];
                    number = (number & ((1 << shift) - 1)) | ((next & 0x7f) << shift);
                }
                if (index == references) {
                    at += number;
                    break;
                }
                if (index < 0) {
                    references = number;
                } else if (first == 0) {
                    first = valueOf[number == 0 ? nextNew++ : number - 1];
                } else if (number == 0) {
                    nextNew++;
                }
            }
            valueOfRow[row] = first;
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
