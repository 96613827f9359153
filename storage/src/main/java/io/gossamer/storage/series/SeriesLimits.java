package io.gossamer.storage.series;

import java.time.Duration;

/**
 * What the store may keep.
 *
 * @param retention of every sample
 * @param rollupRetention of a few samples per series and hour
 * @param seriesMax of the series that received a sample lately
 * @param sourceSeriesMax of those, with the same {@code job} label
 */
public record SeriesLimits(
        Duration retention, Duration rollupRetention, long diskBytes, int seriesMax, int sourceSeriesMax) {
    public static final int LABELS_MAX = 128;

    /** Of all names and values of one series. */
    public static final int LABEL_CHARACTERS_MAX = 16_384;

    /** A series counts once more for each this many characters of its labels, so that the limits also bound the heap. */
    public static final int CHARACTERS_PER_SERIES = 1024;

    /** Of one histogram: several thousand buckets. */
    public static final int PAYLOAD_BYTES_MAX = 65_536;

    /** Jobs within their share may exceed the node's limit by one part in this many, so that others cannot lock them out. */
    static final int RESERVE_DIVISOR = 4;

    /** Series that alerting itself needs have this limit of their own. It is twice what a node's targets and rules can give. */
    static final int VITAL_SERIES_MAX = 100_000;

    /** How far a sender's clock may be ahead. */
    public static final Duration FUTURE_MAX = Duration.ofMinutes(10);

    /** A series without samples for this long leaves the heap and stops counting. */
    public static final Duration IDLE_AFTER = Duration.ofHours(1);

    /** Heads become chunks at this age. Shorter would give chunks that compress badly, and longer a slow restart. */
    static final Duration HEAD_AGE_MAX = Duration.ofMinutes(30);

    /** Or at this size, which 100,000 series reach in about that time. */
    static final long HEAD_BYTES_MAX = 32L << 20;
}
