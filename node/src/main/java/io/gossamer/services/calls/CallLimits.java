package io.gossamer.services.calls;

import java.time.Duration;

/** The limits and thresholds by which calls are judged. */
public final class CallLimits {
    /** Pairs of a caller and a callee on one node. Those that were never established make room first. */
    public static final int PAIRS_MAX = 500;

    /** A pair is judged once it has worked for this long, with this many calls or an open connection. */
    static final long ESTABLISHED_MILLIS = 40_000;

    static final int ESTABLISHED_CALLS = 10;

    /** A shorter run of calls may be a batch job, which may well end with one long call, or just end. */
    static final long STANDING_MILLIS = 90_000;

    /** Windows are learned this late, so that the beginning of trouble is not. */
    static final long LAG_MILLIS = 20_000;

    /** Recent rates fade within this time. */
    public static final double RECENT_MILLIS = 10_000;

    /** What is usual follows the last ten minutes. */
    static final double MEMORY_MILLIS = Duration.ofMinutes(10).toMillis();

    /** Trouble that lasts this long becomes the usual. Fewer calls without any trouble do so much sooner. */
    static final long ADOPTION_MILLIS = Duration.ofDays(1).toMillis();

    static final long QUIET_ADOPTION_MILLIS = Duration.ofMinutes(5).toMillis();

    static final long FORGOTTEN_MILLIS = Duration.ofHours(2).toMillis();

    /** A daily job is still known at its next run. */
    static final long JOB_FORGOTTEN_MILLIS = Duration.ofDays(2).toMillis();

    /** Health checks and scrapes are rarer than this. */
    public static final double STEADY_PER_SECOND = 0.3;

    /** A smaller share of bad calls is learned as usual, and raises no alert unless it is most of one operation. */
    public static final double BAD_SHARE_MIN = 0.02;

    /** Errors take the place of successes only if they begin within this time of the loss. */
    static final long TOGETHER_MILLIS = 30_000;

    /** With a single call that waits, successes have to be lost for this long to make a hang. */
    static final long LONE_WAIT_MILLIS = 20_000;

    /** A shorter call keeps nobody waiting. */
    public static final long WAIT_MILLIS_MIN = 1_000;

    /** Calls have stopped when this share of them is missing. */
    public static final double STOPPED_SHARE = 0.75;

    /** Clients that lose this share of their successes may retry at any pace. */
    public static final double NEARLY_ALL = 0.9;

    /** A worker may take this long to restart. */
    public static final long RESTART_MILLIS = 40_000;

    private CallLimits() {}
}
