package io.gossamer.detect.link;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers since when each finding has been clear without a break, and so for how long its fault counts as having lasted. All nodes close
 * their windows together, so a finding that survives a moment has seen all their reports. One thread.
 */
@NullMarked
public final class Confirmations {
    private static final long SETTLE_NANOS = 1_000_000_000L;

    /** A fault is assumed to go on for at most this long after its last report. */
    private static final long ASSUMED_NANOS_MAX = 6_000_000_000L;

    private Map<String, Long> before = new HashMap<>();
    private Map<String, Long> since = new HashMap<>();

    /** Begins an evaluation. Findings that it does not repeat are forgotten. */
    public void startEvaluation() {
        before = since;
        since = new HashMap<>();
    }

    /** Records a clear finding whose evidence spans {@code spanNanos}, and returns for how long it has lasted: 0 until it has settled. */
    public long lastedNanos(String key, long spanNanos, long nowNanos) {
        long clearNanos = nowNanos - since.computeIfAbsent(key, unseen -> before.getOrDefault(key, nowNanos));
        return clearNanos < SETTLE_NANOS ? 0 : spanNanos + Math.min(clearNanos, ASSUMED_NANOS_MAX);
    }
}
