package io.gossamer.tracing.codec;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.gossamer.storage.trace.ByteSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a small field once when senders repeat it byte for byte, as they do with names, endpoints and most attributes. Values must be
 * immutable. Threads share it without a lock: a race only costs decoding one again.
 */
final class RepeatCache<T> {
    private static final int SLOTS = 1024;
    private static final Hasher64 HASHER = Hashing.komihash5_0();

    /** Reads a value up to the source's limit. */
    interface Decoder<T> {
        T decode(ByteSource in, DecodeBudget budget) throws IOException;
    }

    @SuppressWarnings("ArrayRecordComponent") // entries are never compared
    private record Entry<T>(byte[] encoded, T value) {}

    private final List<@Nullable Entry<T>> entries = new ArrayList<>(Collections.nCopies(SLOTS, null));
    /** The hash of each entry, so that a miss need not load the entry. */
    private final int[] hashes = new int[SLOTS];

    private final int cachedBytesMax;
    private final Decoder<T> decoder;

    RepeatCache(int cachedBytesMax, Decoder<T> decoder) {
        this.cachedBytesMax = cachedBytesMax;
        this.decoder = decoder;
    }

    /** Reads the next length-delimited value. */
    T read(ByteSource in, DecodeBudget budget) throws IOException {
        int outer = in.enter();
        T value = decode(in, budget);
        in.leave(outer);
        return value;
    }

    /** Returns the value of all that remains of the source. */
    T decode(ByteSource in, DecodeBudget budget) throws IOException {
        int start = in.position();
        int length = in.remaining();
        if (length > cachedBytesMax) {
            return decoder.decode(in, budget);
        }
        int hash = HASHER.hashBytesToInt(in.array(), start, length);
        int slot = hash & SLOTS - 1;
        Entry<T> entry = hashes[slot] == hash ? entries.get(slot) : null;
        if (entry == null
                || !Arrays.equals(entry.encoded(), 0, entry.encoded().length, in.array(), start, start + length)) {
            entry = new Entry<>(Arrays.copyOfRange(in.array(), start, start + length), decoder.decode(in, budget));
            entries.set(slot, entry);
            hashes[slot] = hash;
        }
        return entry.value();
    }
}
