package io.gossamer.storage.trace;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the origins, attributes and remaining fields of a segment's rows, parsing each dictionary entry at most once. */
final class SegmentDetails {

    private final List<ByteSource> encodedOrigins = new ArrayList<>();
    private final @Nullable Origin[] origins;
    private final byte[] dictionary;
    private final ByteBuffer dictionaryColumn;
    private final SeekPoints points;
    /** Each plus one. They are found a block at a time, when they are first needed. */
    private final int[] entryOffsets;

    private final @Nullable KeyValue[] entries;
    private final ByteBuffer column;
    private ByteSource in;
    private int row = -1;
    private int nextNewEntry;
    private int[] references = new int[32];
    private int referenceCount;
    private int remainderLength;

    SegmentDetails(Segment.Source source) throws IOException {
        for (ByteSource column = new ByteSource(source.load(Part.ORIGINS)); column.hasMore(); ) {
            encodedOrigins.add(
                    new ByteSource(column.array(), column.position(), column.position() + column.remaining()));
            column.skip(column.varint32());
            column.skip(column.varint32());
        }
        origins = new Origin[encodedOrigins.size()];
        dictionaryColumn = source.load(Part.ATTRIBUTES);
        dictionary = new ByteSource(dictionaryColumn).array();
        points = SeekPoints.read(source.seekPoints(), dictionaryColumn);
        entryOffsets = new int[points.entries()];
        entries = new KeyValue[points.entries()];
        column = source.load(Part.DETAILS);
        in = new ByteSource(column);
    }

    private int offsetOf(int entry) throws IOException {
        if (entryOffsets[entry] == 0) {
            findOffsets(points.blockOfEntry(entry));
        }
        return entryOffsets[entry] - 1;
    }

    private void findOffsets(int block) throws IOException {
        ByteSource walk = new ByteSource(dictionaryColumn);
        walk.skip(points.dictionaryOffset(block));
        for (int entry = points.firstEntry(block), end = points.firstEntry(block + 1); entry < end; entry++) {
            entryOffsets[entry] = walk.position() + 1;
            walk.skip(walk.varint32());
        }
    }

    void advanceTo(int target) throws IOException {
        int block = points.blockOfRow(target);
        if (block * SeekPoints.BLOCK_ROWS > row + 1) {
            row = block * SeekPoints.BLOCK_ROWS - 1;
            nextNewEntry = points.firstEntry(block);
            in = new ByteSource(column);
            in.skip(points.detailsOffset(block));
        }
        for (; row < target; row++) {
            referenceCount = in.varint32();
            if (referenceCount > references.length) {
                references = new int[referenceCount];
            }
            for (int i = 0; i < referenceCount; i++) {
                int code = in.varint32();
                references[i] = code == 0 ? nextNewEntry++ : code - 1;
            }
            remainderLength = in.varint32();
            in.skip(remainderLength);
        }
    }

    Origin origin(int index) throws IOException {
        Origin origin = origins[index];
        if (origin == null) {
            origin = OriginCache.read(encodedOrigins.get(index));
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

    private boolean sameRange(int start, byte[] expected, int from, int to) {
        // The last byte settles most comparisons.
        return from == to
                || dictionary[start + to - 1] == expected[to - 1]
                        && Arrays.equals(dictionary, start + from, start + to, expected, from, to);
    }

    int attributeCount() {
        return referenceCount;
    }

    /** The dictionary index of one of the current row's attributes. */
    int attributeEntry(int position) {
        return references[position];
    }

    /** Returns which of the keys, each under 128 bytes, a dictionary entry has, or -1. The entry is not parsed. */
    int keyAmong(int entry, byte[][] keys) throws IOException {
        int start = offsetOf(entry);
        while (dictionary[start] < 0) {
            start++;
        }
        if (start + 2 >= dictionary.length || dictionary[start + 1] != EncodedAttribute.KEY_TAG) {
            return -1;
        }
        for (int i = 0; i < keys.length; i++) {
            if (dictionary[start + 2] == keys[i].length
                    && start + 3 + keys[i].length <= dictionary.length
                    && sameRange(start + 3, keys[i], 0, keys[i].length)) {
                return i;
            }
        }
        return -1;
    }

    KeyValue entry(int index) throws IOException {
        KeyValue entry = entries[index];
        if (entry == null) {
            ByteSource encoded = new ByteSource(dictionary, offsetOf(index), dictionary.length);
            entry = KeyValue.parseFrom(encoded.copy(encoded.varint32()));
            entries[index] = entry;
        }
        return entry;
    }

    ByteSource remainderSource() {
        return new ByteSource(in.array(), in.position() - remainderLength, in.position());
    }

    ByteString remainder() {
        return UnsafeByteOperations.unsafeWrap(in.array(), in.position() - remainderLength, remainderLength);
    }
}
