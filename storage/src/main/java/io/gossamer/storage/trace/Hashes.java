package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.Locale;

/** The hash functions of the storage format. Changing one requires a new format version. */
final class Hashes {
    private static final Hasher64 HASHER = Hashing.komihash5_0();

    private Hashes() {}

    static long of(byte[] bytes) {
        return HASHER.hashBytesToLong(bytes);
    }

    static long of(byte[] bytes, int offset, int length) {
        return HASHER.hashBytesToLong(bytes, offset, length);
    }

    static long of(String text) {
        return HASHER.hashBytesToLong(text.getBytes(UTF_8));
    }

    static long of(TraceId id) {
        return mix(id.high(), id.low());
    }

    static long mix(long first, long second) {
        return HASHER.hashLongLongToLong(first, second);
    }

    /** Extends the hash of a sequence by that of its next element. */
    static long append(long sequence, long element) {
        return Long.rotateLeft(sequence, 23) * 0x9E3779B97F4A7C15L + element;
    }

    /** The index term of an attribute; with an empty value, of the key's presence. */
    static long attributeTerm(long keyHash, String value) {
        return attributeTerm(keyHash, value.getBytes(UTF_8));
    }

    static long attributeTerm(long keyHash, byte[] value) {
        return mix(keyHash, of(value));
    }

    /** The index term of a service, operation or remote service. */
    static long nameTerm(String name) {
        return of(name.toLowerCase(Locale.ROOT));
    }
}
