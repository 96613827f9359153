package io.gossamer.telemetry.codec;

import io.gossamer.storage.trace.ByteSource;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a small field once when senders repeat it byte for byte, as they do with names, endpoints and most attributes. Values must be
 * immutable. Threads share it without a lock: a race only costs decoding one again.
 */
final class RepeatCache<T> {

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    /** Reads a value up to the source's limit. */
    interface Decoder<T> {
        T decode(ByteSource in, DecodeBudget budget) throws IOException;
    }

    @SuppressWarnings("ArrayRecordComponent") // entries are never compared
    private record Entry(byte[] encoded, Object value) {}

    /** Pairs of slots, the newer entry first. */
    private final @Nullable Entry[] entries;
    /** The hash of each entry, so that a miss need not load the entry. */
    private final int[] hashes;
    /** The hashes of recent misses. A value is cached at its second miss, so that unique values displace nothing. */
    private final int[] missed;

    private final int cachedBytesMax;
    private final Decoder<T> decoder;

    RepeatCache(int cachedBytesMax, Decoder<T> decoder) {
        this(1024, cachedBytesMax, decoder);
    }

    /** @param slots a power of two */
    RepeatCache(int slots, int cachedBytesMax, Decoder<T> decoder) {
        entries = new Entry[slots];
        hashes = new int[slots];
        missed = new int[Math.min(1024, 8 * slots)];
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
    @SuppressWarnings("unchecked") // entries hold only what the decoder returned
    T decode(ByteSource in, DecodeBudget budget) throws IOException {
        int start = in.position();
        int length = in.remaining();
        if (length > cachedBytesMax) {
            return decoder.decode(in, budget);
        }
        int hash = hash(in.array(), start, start + length);
        int pair = hash & (entries.length - 2);
        int slot = hashes[pair] == hash ? pair : pair + 1;
        Entry entry = hashes[slot] == hash ? entries[slot] : null;
        if (entry != null
                && Arrays.equals(entry.encoded(), 0, entry.encoded().length, in.array(), start, start + length)) {
            return (T) entry.value();
        }
        T value = decoder.decode(in, budget);
        int miss = (hash >>> 16) & (missed.length - 1);
        if (missed[miss] == hash) {
            entries[pair + 1] = entries[pair];
            hashes[pair + 1] = hashes[pair];
            entries[pair] = new Entry(Arrays.copyOfRange(in.array(), start, start + length), value);
            hashes[pair] = hash;
        }
        missed[miss] = hash;
        return value;
    }

    /** Weak but cheap. A collision only costs a miss. */
    private static int hash(byte[] bytes, int from, int to) {
        long hash = (long) to - from;
        if (to - from < Long.BYTES) {
            for (int at = from; at < to; at++) {
                hash = (hash << 8) + bytes[at];
            }
        } else {
            for (int at = from; at < to - Long.BYTES; at += Long.BYTES) {
                hash = Long.rotateLeft((hash + (long) WORDS.get(bytes, at)) * MULTIPLIER, 29);
            }
            hash += (long) WORDS.get(bytes, to - Long.BYTES);
        }
        return (int) (((hash ^ (hash >>> 32)) * MULTIPLIER) >>> 32);
    }
}
