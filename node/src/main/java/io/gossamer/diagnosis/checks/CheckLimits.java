package io.gossamer.diagnosis.checks;

/** How far a figure must be from the usual to be a finding. */
final class CheckLimits {
    /** Fewer bad calls, or calls of a new caller, may be chance. */
    static final int CALLS_MIN = 3;

    /** A share of bad calls has risen if it exceeds twice the usual one by this much. */
    static final double SHARE_RISE = 0.05;

    /** Calls that fail this often are never called usual, because the usual time may have had the same fault. */
    static final double SHARE_HIGH = 0.2;

    /** A time or a rate has risen if it is this many times the usual one. */
    static final double FACTOR = 3;

    /** Smaller rises of the median, the 95th percentile and the wait in each second come with any load on a host. */
    static final double MEDIAN_RISE_SECONDS = 0.02;

    static final double P95_RISE_SECONDS = 0.1;
    static final double WAITED_RISE_SECONDS = 0.05;

    /** A program's housekeeping takes fewer further cores. */
    static final double CORES_RISE = 0.15;

    /** A smaller rise seldom explains an outage. */
    static final double HOLD_UP_SECONDS = 0.25;

    /** Of fewer calls, the 95th percentile is the slowest one. */
    static final int P95_CALLS_MIN = 20;

    /** A rate has fallen if it is at most this share of the usual one. */
    static final double FALLEN_SHARE = 0.25;

    /** A rate or a queue is compared if it has this many calls or messages. */
    static final int RATE_CALLS_MIN = 15;

    /** A new daemon's first minute of requests may be almost empty, so a rate needs a second one. */
    static final long USUAL_RATE_MILLIS_MIN = 120_000;

    /** A known log pattern counts if it is this many times as frequent, and has as many lines. */
    static final int LOG_FACTOR = 5;

    static final int PATTERNS_PER_PROGRAM = 4;

    /** A file system that keeps 5% for root is full for others before it is for root. */
    static final double DISK_SHARE = 0.97;

    /** From 0.5, a shortage is likely to slow or fail requests. */
    static final double SHORTAGE_SEVERITY = 0.3;

    /** Messages that are closer together are one burst. */
    static final long SPREAD_MILLIS_MIN = 2_000;

    /** A frequent message has ended after this time. */
    static final long QUIET_MILLIS = 12_000;

    /** A pool that merely grows stays below this many further connections. */
    static final int CROWD_CONNECTIONS = 20;

    /** An older change is no finding. */
    static final long CHANGE_MILLIS = 300_000;

    /** A reload acts at once. */
    static final long RELOAD_MILLIS = 60_000;

    /** A program that has had more lives than this keeps restarting. */
    static final int RESTARTS_MIN = 2;

    private CheckLimits() {}
}
