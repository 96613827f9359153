package io.gossamer.mirror;

import io.gossamer.time.Clock;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Holds all of a node's pages to {@code mirror.bytes_per_second_max}. Thread-safe. */
final class TrafficBudget {
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<MirrorConfig> config;
    private final Clock clock;
    private long spentUntilNanos;
    private long spentBytes;

    TrafficBudget(Supplier<MirrorConfig> config, Clock clock) {
        this.config = config;
        this.clock = clock;
        spentUntilNanos = clock.monotonicNanos();
    }

    synchronized void spend(long bytes) {
        spentUntilNanos = clock.monotonicNanos()
                + Math.max(debtNanos(), -SECOND_NANOS)
                + bytes * SECOND_NANOS / config.get().bytesPerSecond();
        spentBytes += bytes;
    }

    /** For how much longer the budget is spent. Not positive if some is left. */
    synchronized long debtNanos() {
        return spentUntilNanos - clock.monotonicNanos();
    }

    synchronized long spentBytes() {
        return spentBytes;
    }
}
