package io.gossamer.storage.trace.internal;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.ByteSource;
import io.gossamer.wire.internal.ByteSink;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The values of one field in a segment. It is stored as its type and key, and three sections with their lengths: the dictionary, a code for
 * each row that has the field, and the start and length, in UTF-16 units, of each value that is {@link #IN_LINE}. Not thread-safe.
 */
public final class FieldColumn {
    /** When stored, it is followed by the number of rows that lack the field. */
    public static final int ABSENT = 0;

    public static final int IN_LINE = 1;

    /** The next value of the dictionary. */
    static final int NEW_VALUE = 2;

    public static final int FIRST_VALUE = 3;

    /** Collects one column from the output of {@link FieldWriter}. */
    static final class Builder {
        private final ByteSink head = new ByteSink(32);
        private final ByteSink dictionary = new ByteSink(16);
        private final ByteSink codes = new ByteSink(16);
        private final ByteSink places = new ByteSink(0);
        private int nextRow;

        Builder(ByteSource in) throws IOException {
            head.varint(in.varint32()).bytes(in.copy(in.varint32()));
        }

        void add(int row, ByteSource in) throws IOException {
            if (row > nextRow) {
                codes.varint(ABSENT).varint(row - nextRow);
            }
            nextRow = row + 1;
            int code = in.varint32();
            codes.varint(code);
            if (code == IN_LINE) {
                places.varint(in.varint32()).varint(in.varint32());
            } else if (code == NEW_VALUE) {
                dictionary.bytes(in.copy(in.varint32()));
            }
        }

        ByteSink build() {
            return head.tail(dictionary, 0).tail(codes, 0).tail(places, 0);
        }
    }

    public final String key;
    public final String label;

    private final int type;
    private final int rows;
    private final ByteBuffer dictionary;
    private final ByteBuffer storedCodes;
    private final ByteBuffer storedPlaces;
    private final List<String> values = new ArrayList<>();
    private @Nullable KeyValue[] attributes = {};
    private char[] codes = {};

    /** Two for each row. */
    private int[] places = {};

    FieldColumn(ByteSource in, int rows) throws IOException {
        this.rows = rows;
        type = in.varint32();
        key = in.string();
        label = LogText.labelName(key);
        dictionary = section(in);
        storedCodes = section(in);
        storedPlaces = section(in);
    }

    static ByteBuffer section(ByteSource in) throws IOException {
        int outer = in.enter();
        ByteBuffer section = in.view();
        in.leave(outer);
        return section;
    }

    static boolean isScalar(AnyValue value) {
        return value.hasStringValue() || value.hasIntValue() || value.hasDoubleValue() || value.hasBoolValue();
    }

    public boolean isString() {
        return type == AnyValue.STRING_VALUE_FIELD_NUMBER;
    }

    /** By row. Rows with the same code have the same value, unless it is {@link #IN_LINE}. */
    public char[] codes() throws IOException {
        if (codes.length == 0) {
            codes = decodeCodes();
        }
        return codes;
    }

    private char[] decodeCodes() throws IOException {
        char[] decoded = new char[rows];
        ByteSource in = new ByteSource(storedCodes);
        for (int row = 0, next = FIRST_VALUE; in.hasMore(); ) {
            int code = in.varint32();
            if (code == ABSENT) {
                row += in.varint32();
            } else {
                decoded[row++] = (char) (code == NEW_VALUE ? next++ : code);
                row += copyShortCodes(in, decoded, row);
            }
        }
        return decoded;
    }

    /** Copies a run of known values whose codes have one byte, which is most of a column with few values. Returns its length. */
    private static int copyShortCodes(ByteSource in, char[] decoded, int row) throws IOException {
        byte[] bytes = in.array();
        int start = in.position();
        int lengthMax = Math.min(in.remaining(), decoded.length - row);
        int length = 0;
        while (length < lengthMax && bytes[start + length] >= FIRST_VALUE) {
            decoded[row + length] = (char) bytes[start + length];
            length++;
        }
        in.skip(length);
        return length;
    }

    /** The dictionary, in the order of its codes. */
    public List<String> values() throws IOException {
        if (values.isEmpty()) {
            for (ByteSource in = new ByteSource(dictionary); in.hasMore(); ) {
                values.add(in.string());
            }
        }
        return values;
    }

    /** Empty if the row lacks the field. The line is asked for only if the value is in it. */
    public String text(int row, Supplier<String> line) throws IOException {
        int code = codes()[row];
        if (code != IN_LINE) {
            return code == ABSENT ? "" : values().get(code - FIRST_VALUE);
        }
        if (places.length == 0) {
            decodePlaces();
        }
        return line.get().substring(places[2 * row], places[2 * row] + places[2 * row + 1]);
    }

    private void decodePlaces() throws IOException {
        places = new int[2 * rows];
        ByteSource in = new ByteSource(storedPlaces);
        for (int row = 0; in.hasMore(); row++) {
            if (codes[row] == IN_LINE) {
                places[2 * row] = in.varint32();
                places[2 * row + 1] = in.varint32();
            }
        }
    }

    KeyValue attribute(int row, Supplier<String> line) throws IOException {
        int code = codes()[row];
        if (attributes.length == 0) {
            attributes = new KeyValue[FIRST_VALUE + values().size()];
        }
        KeyValue attribute = attributes[code];
        if (attribute == null || code == IN_LINE) {
            attribute = parse(text(row, line));
            attributes[code] = attribute;
        }
        return attribute;
    }

    private KeyValue parse(String text) {
        return switch (type) {
            case AnyValue.INT_VALUE_FIELD_NUMBER -> Attributes.of(key, Long.parseLong(text));
            case AnyValue.BOOL_VALUE_FIELD_NUMBER -> Attributes.of(key, Boolean.parseBoolean(text));
            case AnyValue.DOUBLE_VALUE_FIELD_NUMBER ->
                Attributes.of(
                        key,
                        AnyValue.newBuilder()
                                .setDoubleValue(Double.parseDouble(text))
                                .build());
            default -> Attributes.of(key, text);
        };
    }

    /** Adds the rows whose value is in the dictionary and may contain the needle. An empty message stands for all its row's fields. */
    public void find(Needle needle, BitSet found) throws IOException {
        boolean findsEmpty = needle.spansFields() && key.equals(FollowedLines.LINE);
        BitSet matching = new BitSet();
        ByteSource in = new ByteSource(dictionary);
        for (int code = FIRST_VALUE; in.hasMore(); code++) {
            int length = in.varint32();
            in.skip(length);
            if (length == 0
                    ? findsEmpty
                    : needle.find(in.array(), in.position() - length, in.position()) < in.position()) {
                matching.set(code);
            }
        }
        for (int row = 0; row < rows && !matching.isEmpty(); row++) {
            if (matching.get(codes()[row])) {
                found.set(row);
            }
        }
    }
}
