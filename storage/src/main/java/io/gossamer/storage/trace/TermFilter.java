package io.gossamer.storage.trace;

import java.nio.ByteBuffer;

/** The Bloom filter of a segment's index terms: 16 bits per term, about 0.1% false positives. */
final class TermFilter {
    private static final int PROBES = 6;

    private TermFilter() {}

    static byte[] build(long[] terms) {
        byte[] bits = new byte[terms.length * 2 + 8];
        for (long term : terms) {
            for (int probe = 0; probe < PROBES; probe++) {
                int bit = bit(term, probe, bits.length);
                bits[bit >>> 3] |= (byte) (1 << (bit & 7));
            }
        }
        return bits;
    }

    static boolean mayContain(ByteBuffer bits, long term) {
        for (int probe = 0; probe < PROBES; probe++) {
            int bit = bit(term, probe, bits.limit());
            if ((bits.get(bit >>> 3) & 1 << (bit & 7)) == 0) {
                return false;
            }
        }
        return true;
    }

    private static int bit(long term, int probe, int bytes) {
        long hash = term + probe * (term >>> 32) & 0xffffffffL;
        return (int) (hash * bytes * 8 >>> 32);
    }
}
