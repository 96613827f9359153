package io.gossamer.storage.trace;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the origins, attributes and remaining fields of a segment's rows, parsing each dictionary entry at most once. */
final class SegmentDetails {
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
            KeyValue entry = entries[references[i]];
            if (entry == null) {
                entry = KeyValue.parseFrom(dictionary
                        .substring(entryOffsets[references[i]])
                        .newCodedInput()
                        .readByteArray());
                entries[references[i]] = entry;
            }
            attributes.add(entry);
        }
        return attributes;
    }

    ByteString remainder() {
        return column.substring(in.getTotalBytesRead() - remainderLength, in.getTotalBytesRead());
    }
}
