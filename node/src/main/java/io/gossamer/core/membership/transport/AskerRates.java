package io.gossamer.core.membership.transport;

import io.gossamer.swim.TokenBucket;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * How often each host may ask on the anti-entropy port. An answer is up to a hundred times as long as its question, and each is work for
 * the thread that also answers pings. One thread.
 */
final class AskerRates {
    /** The one that asked longest ago goes first. */
    static final int HOSTS_MAX = 1_024;

    /** Who joins a mesh of thousands asks some hundred times in a row, and many nodes may share an address. */
    static final int BURST = 1_000;

    static final int PER_SECOND = 100;

    /** So many cost as much again as the answer. */
    static final int UPDATES_EACH = 20;

    private final Map<String, TokenBucket> rates = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, TokenBucket> eldest) {
            return size() > HOSTS_MAX;
        }
    };

    /** @param updates in the question: each may have a signature to check */
    boolean take(long nowNanos, String host, int updates) {
        return rates.computeIfAbsent(host, unknown -> new TokenBucket(PER_SECOND, BURST, nowNanos))
                .take(nowNanos, 1 + updates / UPDATES_EACH);
    }
}
