package io.gossamer.logs.logql;

import java.time.Duration;

/** The limits of a log query. */
public final class LogLimits {
    /** Dashboards list every value of a variable in the query. */
    public static final int LENGTH_MAX = 65_536;

    /** Stages, conditions and search terms together. Each may run on every line. */
    static final int CONDITIONS_MAX = 256;

    /** Parentheses and JSON objects are read by recursion. */
    static final int DEPTH_MAX = 32;

    /** Of a key in JSON. The name of a nested field repeats the keys above it. */
    static final int KEY_CHARS_MAX = 1_024;

    /** Each range aggregation is a scan of its own. */
    static final int AGGREGATIONS_MAX = 16;

    /** The characters of the labels that one line may gain. Nested JSON repeats its prefixes. */
    static final int EXTRACTED_CHARS_MAX = 1 << 20;

    /** The estimated heap of one range aggregation on one node. A few run at a time. */
    static final long TALLY_BYTES_MAX = 32L << 20;

    /** A scan's other threads stop once one of them holds this much of its result, because each has a copy of its own. */
    public static final long FORK_BYTES_MAX = 2L << 20;

    /** The values that the operators above the range aggregations may hold, which also bounds the reply. */
    static final long SAMPLES_MAX = 2_000_000;

    /** The same for an instant query, where a series counts as about 70. A full range aggregation can be grouped and returned. */
    static final long INSTANT_SAMPLES_MAX = 8_000_000;

    /** Keeps sums of times within a long. */
    static final Duration RANGE_MAX = Duration.ofDays(3_660);

    /** A node's scan ends before the asking node stops waiting, at 20 s. */
    public static final Duration SCAN_TIME_MAX = Duration.ofSeconds(15);

    /** Of one reply of Loki's API, as in Loki. */
    public static final int LINES_MAX = 5_000;

    private LogLimits() {}
}
