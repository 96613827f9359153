package io.gossamer.tracing.codec;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a small embedded message once when senders repeat it byte for byte, as Zipkin's format does with endpoints and most tags.
 * Values must be immutable. Threads share it without a lock: a race only costs decoding one again.
 */
final class RepeatCache<T> {
    private static final int SLOTS = 1024;
    private static final int CACHED_BYTES_MAX = 256;
    private static final Hasher64 HASHER = Hashing.komihash5_0();

    /** Reads a message up to the stream's current limit. */
    interface Decoder<T> {
        T decode() throws IOException;
    }

    @SuppressWarnings("ArrayRecordComponent") // entries are never compared
    private record Entry<T>(byte[] encoded, T value) {}

    private final List<@Nullable Entry<T>> entries = new ArrayList<>(Collections.nCopies(SLOTS, null));

    /** Reads the next length-delimited message from {@code in}, a stream over all of {@code body}. */
    T read(byte[] body, CodedInputStream in, Decoder<T> decoder) throws IOException {
        int length = in.readRawVarint32();
        int outer = in.pushLimit(length);
        int start = in.getTotalBytesRead();
        int slot = HASHER.hashBytesToInt(body, start, length) & SLOTS - 1;
        Entry<T> entry = entries.get(slot);
        T value;
        if (entry != null && Arrays.equals(entry.encoded(), 0, entry.encoded().length, body, start, start + length)) {
            in.skipRawBytes(length);
            value = entry.value();
        } else {
            value = decoder.decode();
            if (length <= CACHED_BYTES_MAX) {
                entries.set(slot, new Entry<>(Arrays.copyOfRange(body, start, start + length), value));
            }
        }
        in.popLimit(outer);
        return value;
    }
}
