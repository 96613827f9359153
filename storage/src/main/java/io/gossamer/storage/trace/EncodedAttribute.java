package io.gossamer.storage.trace;

import io.opentelemetry.proto.common.v1.KeyValue;
import org.jspecify.annotations.Nullable;

/** An attribute with its bytes and their hash. Immutable. */
final class EncodedAttribute {
    private static final int CACHED_BYTES_MAX = 256;

    /** Most attributes repeat from span to span. Threads share this without a lock: a race only costs encoding one again. */
    private static final @Nullable EncodedAttribute[] CACHE = new EncodedAttribute[1024];

    final KeyValue attribute;
    final byte[] bytes;
    final long hash;

    private EncodedAttribute(KeyValue attribute) {
        this.attribute = attribute;
        bytes = attribute.toByteArray();
        hash = Hashes.of(bytes);
    }

    static EncodedAttribute of(KeyValue attribute) {
        if (attribute.getSerializedSize() > CACHED_BYTES_MAX) {
            return new EncodedAttribute(attribute);
        }
        int slot = Attributes.quickHash(attribute) & CACHE.length - 1;
        EncodedAttribute cached = CACHE[slot];
        if (cached == null || !cached.attribute.equals(attribute)) {
            cached = new EncodedAttribute(attribute);
            CACHE[slot] = cached;
        }
        return cached;
    }
}
