package io.gossamer.services;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;

/** Notices new processes and versions of a service, whose first requests are slow because their caches are cold. Not thread-safe. */
final class WarmUp {
    private static final long LENGTH_MILLIS = Duration.ofMinutes(3).toMillis();

    /** Processes that keep starting excuse at most two lengths in this time. */
    private static final long PERIOD_MILLIS = Duration.ofMinutes(30).toMillis();

    private static final int KNOWN_MAX = 256;

    /** Hashes, the least recently seen first. */
    private final Set<Integer> known = new LinkedHashSet<>(2);

    private long periodStartMillis = Long.MIN_VALUE;
    private long untilMillis = Long.MIN_VALUE;

    void addSender(String identity, String version, long nowMillis) {
        int hash = 31 * identity.hashCode() + version.hashCode();
        if (!known.remove(hash) && !known.isEmpty()) {
            periodStartMillis = nowMillis >= periodStartMillis + PERIOD_MILLIS ? nowMillis : periodStartMillis;
            untilMillis = Math.min(nowMillis, periodStartMillis + LENGTH_MILLIS) + LENGTH_MILLIS;
        }
        known.add(hash);
        if (known.size() > KNOWN_MAX) {
            known.remove(known.iterator().next());
        }
    }

    boolean covers(long atMillis) {
        return atMillis < untilMillis;
    }
}
