package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The values of one span attribute in a segment, by row. Each distinct value is parsed once, when a row first needs it. */
final class AttributeColumn {
    private final byte[] prefix;
    private byte[] dictionary = {};
    /** Where each value's dictionary entry starts. Values are numbered from 1; 0 is no value. */
    private int[] offsets = new int[16];

    private int[] valueOfEntry = {};
    private int count;
    private final @Nullable AnyValue[] values;
    private final int[] valueOfRow;

    /** @param key not empty */
    AttributeColumn(String key, Segment.Source source, int rows) throws IOException {
        prefix = KeyValue.newBuilder().setKey(key).build().toByteArray();
        valueOfRow = new int[rows];
        if (!readCommon(new ByteSource(source.load(Part.COMMON)))) {
            ByteBuffer column = source.load(Part.ATTRIBUTES);
            dictionary = column.array();
            valueOfEntry = new int[256];
            findEntries(column.arrayOffset() + column.position(), column.arrayOffset() + column.limit());
            if (count > 0) {
                ByteBuffer details = source.load(Part.DETAILS);
                readRows(details.array(), details.arrayOffset() + details.position());
            }
        }
        values = new AnyValue[count + 1];
    }

    /** False if the key is not among the {@link CommonAttributes}. */
    private boolean readCommon(ByteSource in) throws IOException {
        byte[] bytes = in.array();
        while (in.hasMore()) {
            int outer = in.enter();
            int distinct = in.varint32();
            ByteSource first = new ByteSource(in.view());
            if (first.varint32() >= prefix.length
                    && Arrays.equals(
                            bytes, first.position(), first.position() + prefix.length, prefix, 0, prefix.length)) {
                dictionary = bytes;
                offsets = new int[distinct + 1];
                while (count < distinct) {
                    offsets[++count] = in.position();
                    in.skip(in.varint32());
                }
                for (int row = 0, at = in.position(); row < valueOfRow.length; row++) {
                    valueOfRow[row] = bytes[at + row] & 0xff;
                }
                return true;
            }
            in.leave(outer);
        }
        return false;
    }

    private void findEntries(int from, int to) throws IOException {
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

    /** The rows that have the key, except those whose value is a string other than these. With no texts, all that have the key. */
    BitSet rowsThatMayEqual(List<String> texts) throws IOException {
        byte[][] wanted = texts.stream().map(text -> text.getBytes(UTF_8)).toArray(byte[][]::new);
        boolean[] possible = new boolean[count + 1];
        for (int index = 1; index <= count; index++) {
            possible[index] = wanted.length == 0 || mayEqual(offsets[index], wanted);
        }
        BitSet rows = new BitSet();
        for (int row = 0; row < valueOfRow.length; row++) {
            if (possible[valueOfRow[row]]) {
                rows.set(row);
            }
        }
        return rows;
    }

    private boolean mayEqual(int offset, byte[][] wanted) throws IOException {
        ByteSource in = new ByteSource(dictionary, offset, dictionary.length);
        in.enter();
        in.skip(prefix.length);
        if (!in.hasMore()
                || in.varint32() != EncodedAttribute.VALUE_TAG
                || in.varint32() == 0
                || in.varint32() != EncodedAttribute.STRING_TAG) {
            return true;
        }
        int length = in.varint32();
        for (byte[] text : wanted) {
            if (Arrays.equals(dictionary, in.position(), in.position() + length, text, 0, text.length)) {
                return true;
            }
        }
        return false;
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
