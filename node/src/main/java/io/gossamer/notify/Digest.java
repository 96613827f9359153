package io.gossamer.notify;

import io.gossamer.core.tls.Sha256;
import java.util.HexFormat;
import org.jspecify.annotations.NullMarked;

/** Short identifiers that every node derives alike from the same text. */
@NullMarked
public final class Digest {
    private Digest() {}

    /** The first 16 hexadecimal digits of the SHA-256 hash. */
    public static String of(String text) {
        return HexFormat.of().formatHex(Sha256.of(text), 0, 8);
    }
}
