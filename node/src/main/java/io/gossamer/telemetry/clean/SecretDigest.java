package io.gossamer.telemetry.clean;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Keeps apart the series that differ only in what is redacted. Without the key, a digest does not confirm a guess. Thread-safe. */
public record SecretDigest(Supplier<byte[]> key) {
    /** The attribute of an OTLP point that holds the digest. */
    static final String ATTRIBUTE = "gossamer.redacted";

    static final String LABEL = "gossamer_redacted";

    private static final int HEX_DIGITS = 16;

    /** @param originals the values that were masked or dropped, by name */
    String of(SortedMap<String, String> originals) {
        Hasher hasher = Hashing.hmacSha256(key.get()).newHasher();
        originals.forEach((name, value) ->
                hasher.putString(name, UTF_8).putInt(value.length()).putString(value, UTF_8));
        return hasher.hash().toString().substring(0, HEX_DIGITS);
    }
}
