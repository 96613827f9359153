package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The shapes of a segment. Names can fill most of a segment, so each is decoded only if it is asked for. Not thread-safe. */
final class ShapeColumn {
    private static final class Entry {
        final int origin;
        final int instance;
        final boolean log;
        final int kind;
        /** The offset and length of the service, the operation and the remote service. */
        final int[] names = new int[6];

        Segment.@Nullable Shape decoded;

        Entry(ByteSource in) throws IOException {
            origin = in.varint32();
            instance = in.varint32();
            log = in.varint32() != 0;
            kind = in.varint32();
            for (int i = 0; i < names.length; i += 2) {
                names[i + 1] = in.varint32();
                names[i] = in.position();
                in.skip(names[i + 1]);
            }
        }
    }

    private final byte[] bytes;
    private final List<Entry> entries = new ArrayList<>();

    ShapeColumn(ByteBuffer column) throws IOException {
        ByteSource in = new ByteSource(column);
        bytes = in.array();
        while (in.hasMore()) {
            entries.add(new Entry(in));
        }
    }

    int size() {
        return entries.size();
    }

    int instance(int index) {
        return entries.get(index).instance;
    }

    int kind(int index) {
        return entries.get(index).kind;
    }

    /** Returns the same object for the same index. */
    Segment.Shape get(int index) {
        Entry entry = entries.get(index);
        if (entry.decoded == null) {
            entry.decoded = new Segment.Shape(
                    entry.origin,
                    entry.instance,
                    entry.log,
                    entry.kind,
                    new SpanName(name(entry, 0), name(entry, 2), name(entry, 4)));
        }
        return entry.decoded;
    }

    private String name(Entry entry, int field) {
        return new String(bytes, entry.names[field], entry.names[field + 1], UTF_8);
    }
}
