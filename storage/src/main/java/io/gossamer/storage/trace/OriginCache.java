package io.gossamer.storage.trace;

import com.google.protobuf.ByteString;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a small stored origin once, although every segment repeats it. Threads share it without a lock: a race only costs decoding one
 * again.
 */
final class OriginCache {

    private static final int BYTES_MAX = 4_096;
    private static final int ELEMENTS_MAX = 128;

    private record Entry(long hash, Origin origin) {}

    /** Pairs of slots, the newer entry first. */
    private static final @Nullable Entry[] ENTRIES = new Entry[128];

    private OriginCache() {}

    /** Reads an entry of {@link Part#ORIGINS}. */
    static Origin read(ByteSource in) throws IOException {
        int length = in.varint32();
        in.skip(length);
        return decode(in.array(), in.position() - length, length).withNode(in.string());
    }

    static Origin decode(byte[] bytes, int offset, int length) throws IOException {
        long hash = Hashes.of(bytes, offset, length);
        int pair = (int) hash & (ENTRIES.length - 2);
        for (int slot = pair; slot < pair + 2; slot++) {
            Entry entry = ENTRIES[slot];
            if (entry != null && entry.hash() == hash) {
                return entry.origin();
            }
        }
        Origin origin = Origin.decode(ByteString.copyFrom(bytes, offset, length), "");
        if (length <= BYTES_MAX && origin.elements() <= ELEMENTS_MAX) {
            ENTRIES[pair + 1] = ENTRIES[pair];
            ENTRIES[pair] = new Entry(hash, origin);
        }
        return origin;
    }
}
