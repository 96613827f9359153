package io.gossamer.services.calls;

import io.gossamer.proto.CallCounts;
import io.gossamer.topology.Latencies;

/**
 * Whether a server speaks unasked on its lasting connections, as to a watch inside TLS. Its client's acknowledgements then look like
 * requests, and the time until the next event like their latency.
 */
final class Pushes {
    /** Of the windows that have any traffic. */
    private static final double SHARE_MIN = 0.05;

    private static final double WINDOWS_MIN = 1.5;

    /** More in one window may be the rest of a download. */
    private static final int BYTES_MAX = 16 * 1024;

    private double pushed;
    private double active;
    private boolean wasAwaited;

    void add(CallCounts counts, long millis) {
        boolean unasked = !wasAwaited
                && counts.getOpen() > 0
                && counts.getSentBytes() + counts.getSucceeded() + Latencies.count(counts.getLives()) == 0
                && counts.getReceivedBytes() > 0
                && counts.getReceivedBytes() < BYTES_MAX;
        double fading = Math.exp(-millis / CallLimits.MEMORY_MILLIS);
        pushed = fading * pushed + (unasked ? 1 : 0);
        active = fading * active + (counts.getSentBytes() + counts.getReceivedBytes() > 0 ? 1 : 0);
        wasAwaited = Latencies.count(counts.getWaits()) > 0;
    }

    boolean areUsual() {
        return pushed >= Math.max(WINDOWS_MIN, SHARE_MIN * active);
    }
}
