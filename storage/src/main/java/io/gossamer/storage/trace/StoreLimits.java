package io.gossamer.storage.trace;

import java.time.Duration;

/** Bounds of a trace store. Ages count from the time a record was received, so imported traces do not expire at once. */
public record StoreLimits(
        Duration retention, Duration keptRetention, long diskBytes, long freeBytesMin, int seriesMax) {
    public static final StoreLimits DEFAULT =
            new StoreLimits(Duration.ofDays(3), Duration.ofDays(30), 2L << 30, 256L << 20, 10_000);
}
