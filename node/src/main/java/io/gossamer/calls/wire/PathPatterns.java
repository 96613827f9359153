package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.Segment;
import io.gossamer.text.Routes;

/** Remembers the patterns of recent paths by their hashes, because folding a path costs more than all else about its call. */
final class PathPatterns {
    private static final int SLOT_BITS = 9;

    private final long[] hashes = new long[1 << SLOT_BITS];
    private final String[] patterns = new String[1 << SLOT_BITS];

    /** See {@link Routes#pattern}. An empty path stands for any. */
    String of(String method, Segment data, int start, int end) {
        long hash = method.hashCode();
        int last = 0;
        for (int at = start; at < end; at++) {
            int c = data.u8(at);
            // A segment that begins with a digit is an id, whichever digits it begins with.
            c = c >= '0' && c <= '9' && (last == '/' || last == -1) ? -1 : c;
            if (c != -1 || last != -1) {
                hash = (hash ^ c) * 0x9e37_79b9_7f4a_7c15L;
            }
            last = c;
        }
        int slot = (int) (hash >>> (Long.SIZE - SLOT_BITS));
        if (patterns[slot] == null || hashes[slot] != hash) {
            String pattern = Routes.pattern(method, data.text(start, end));
            patterns[slot] = end > start ? pattern : Routes.otherPaths(pattern);
            hashes[slot] = hash;
        }
        return patterns[slot];
    }
}
