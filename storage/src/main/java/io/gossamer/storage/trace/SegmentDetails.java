package io.gossamer.storage.trace;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the origins, attributes and remaining fields of a segment's rows, parsing each dictionary entry at most once. */
final class SegmentDetails {
    private static final int STRING_TAG =
            AnyValue.STRING_VALUE_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

    private final List<ByteString> originBytes = new ArrayList<>();
    private final List<String> originNodes = new ArrayList<>();
    private final @Nullable Origin[] origins;
    private final ByteString dictionary;
    private int[] entryOffsets = new int[1024];
    private final @Nullable KeyValue[] entries;
    private final ByteString column;
    private final CodedInputStream in;
    private int row = -1;
    private int nextNewEntry;
    private int[] references = new int[32];
    private int referenceCount;
    private int remainderLength;

    SegmentDetails(Segment.Source source) throws IOException {
        CodedInputStream originColumn = source.load(Part.ORIGINS).newCodedInput();
        while (!originColumn.isAtEnd()) {
            originBytes.add(originColumn.readBytes());
            originNodes.add(originColumn.readString());
        }
        origins = new Origin[originBytes.size()];
        dictionary = source.load(Part.ATTRIBUTES);
        CodedInputStream dictionaryColumn = dictionary.newCodedInput();
        int count = 0;
        while (!dictionaryColumn.isAtEnd()) {
            if (count == entryOffsets.length) {
                entryOffsets = Arrays.copyOf(entryOffsets, count * 2);
            }
            entryOffsets[count++] = dictionaryColumn.getTotalBytesRead();
            dictionaryColumn.skipRawBytes(dictionaryColumn.readRawVarint32());
        }
        entries = new KeyValue[count];
        column = source.load(Part.DETAILS);
        in = column.newCodedInput();
    }

    void advanceTo(int target) throws IOException {
        for (; row < target; row++) {
            referenceCount = in.readRawVarint32();
            if (referenceCount > references.length) {
                references = new int[referenceCount];
            }
            for (int i = 0; i < referenceCount; i++) {
                int code = in.readRawVarint32();
                references[i] = code == 0 ? nextNewEntry++ : code - 1;
            }
            remainderLength = in.readRawVarint32();
            in.skipRawBytes(remainderLength);
        }
    }

    Origin origin(int index) throws IOException {
        Origin origin = origins[index];
        if (origin == null) {
            origin = Origin.decode(originBytes.get(index), originNodes.get(index));
            origins[index] = origin;
        }
        return origin;
    }

    List<KeyValue> attributes() throws IOException {
        List<KeyValue> attributes = new ArrayList<>(referenceCount);
        for (int i = 0; i < referenceCount; i++) {
            attributes.add(entry(references[i]));
        }
        return attributes;
    }

    boolean refersToAny(BitSet wanted) {
        for (int i = 0; i < referenceCount; i++) {
            if (wanted.get(references[i])) {
                return true;
            }
        }
        return false;
    }

    /** Finds the dictionary entries with this key and, unless it is empty, this value. Most are ruled out without being parsed. */
    BitSet entriesMatching(String key, String value) throws IOException {
        byte[] bytes = dictionary.toByteArray();
        byte[] prefix = KeyValue.newBuilder().setKey(key).build().toByteArray();
        byte[] asString = Attributes.of(key, value).toByteArray();
        // In an entry shorter than 128 bytes, the key is followed by the tag and one-byte length of the value, and then
        // by its type.
        int typeOffset = prefix.length + 2;
        BitSet matching = new BitSet();
        for (int index = 0; index < entries.length; index++) {
            int length = bytes[entryOffsets[index]];
            int start = entryOffsets[index] + 1;
            boolean ruledOut = length > typeOffset
                    && (!sameRange(bytes, start, prefix, 0, prefix.length)
                            || !value.isEmpty()
                                    && bytes[start + typeOffset] == STRING_TAG
                                    && (length < asString.length
                                            || !sameRange(bytes, start, asString, typeOffset, asString.length)));
            if (!ruledOut && matches(entry(index), key, value)) {
                matching.set(index);
            }
        }
        return matching;
    }

    BitSet originsMatching(String key, String value) throws IOException {
        BitSet matching = new BitSet();
        for (int index = 0; index < origins.length; index++) {
            matching.set(
                    index,
                    origin(index).resource().getAttributesList().stream()
                            .anyMatch(attribute -> matches(attribute, key, value)));
        }
        return matching;
    }

    private static boolean sameRange(byte[] bytes, int start, byte[] expected, int from, int to) {
        return Arrays.equals(bytes, start + from, start + to, expected, from, to);
    }

    private static boolean matches(KeyValue attribute, String key, String value) {
        return attribute.getKey().equals(key)
                && (value.isEmpty() || value.equals(Attributes.text(attribute.getValue())));
    }

    private KeyValue entry(int index) throws IOException {
        KeyValue entry = entries[index];
        if (entry == null) {
            entry = KeyValue.parseFrom(
                    dictionary.substring(entryOffsets[index]).newCodedInput().readByteArray());
            entries[index] = entry;
        }
        return entry;
    }

    ByteString remainder() {
        return column.substring(in.getTotalBytesRead() - remainderLength, in.getTotalBytesRead());
    }
}
