package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

/** What is derived from an attribute's key alone. Attributes whose values never repeat still share it. Immutable. */
final class AttributeKey {

    /** A role: the key is read by {@link SpanRecord#shared} or {@link SpanRecord#remoteService}. */
    static final int RELATION = 1;

    /** A role: the key describes the {@link Peer}. */
    static final int PEER = 2;

    static final int PEER_HOST = 4;

    /** A role: the key describes the peer of a span that has no {@link #PEER_HOST}. */
    static final int PEER_FALLBACK = 8;

    private static final int CACHED_BYTES_MAX = 256;
    /** Threads share this without a lock: a race only costs preparing a key again. */
    private static final @Nullable AttributeKey[] CACHE = new AttributeKey[1024];

    final String text;
    final byte[] bytes;
    final long hash;
    final int roles;

    private AttributeKey(String text) {
        this.text = text;
        bytes = text.getBytes(UTF_8);
        hash = Hashes.of(bytes);
        roles = SpanRecord.RELATION_KEYS.contains(text) ? RELATION | PEER : peerRoles(Peer.KEYS.indexOf(text));
    }

    private static int peerRoles(int index) {
        if (index < 0) {
            return 0;
        }
        return index >= Peer.URL ? PEER_FALLBACK : index == Peer.HOST ? PEER | PEER_HOST : PEER;
    }

    static AttributeKey of(String text) {
        int slot = text.hashCode() & (CACHE.length - 1);
        AttributeKey key = CACHE[slot];
        if (key == null || !key.text.equals(text)) {
            key = new AttributeKey(text);
            if (key.bytes.length <= CACHED_BYTES_MAX) {
                CACHE[slot] = key;
            }
        }
        return key;
    }
}
