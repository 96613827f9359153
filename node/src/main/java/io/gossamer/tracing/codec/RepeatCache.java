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

/** Decodes an embedded message once when a request repeats it byte for byte, as Zipkin's format does with endpoints and most tags. */
final class RepeatCache<T> {
    private static final int SLOTS = 256;
    private static final Hasher64 HASHER = Hashing.komihash5_0();

    /** Reads a message up to the stream's current limit. */
    interface Decoder<T> {
        T decode() throws IOException;
    }

    private record Entry<T>(int start, int end, T value) {}

    private final List<@Nullable Entry<T>> entries = new ArrayList<>(Collections.nCopies(SLOTS, null));
    private final byte[] body;
    private final CodedInputStream in;

    RepeatCache(byte[] body, CodedInputStream in) {
        this.body = body;
        this.in = in;
    }

    T read(Decoder<T> decoder) throws IOException {
        int length = in.readRawVarint32();
        int outer = in.pushLimit(length);
        int start = in.getTotalBytesRead();
        int slot = HASHER.hashBytesToInt(body, start, length) & SLOTS - 1;
        Entry<T> entry = entries.get(slot);
        if (entry != null && Arrays.equals(body, entry.start(), entry.end(), body, start, start + length)) {
            in.skipRawBytes(length);
        } else {
            entry = new Entry<>(start, start + length, decoder.decode());
            entries.set(slot, entry);
        }
        in.popLimit(outer);
        return entry.value();
    }
}
