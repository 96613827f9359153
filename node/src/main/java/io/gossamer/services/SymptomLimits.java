package io.gossamer.services;

import java.time.Duration;

/**
 * The thresholds by which requests count as failing, slow or absent. Times in steps scale with {@code tracing.alerts.interval}; the
 * comments give them for the default, where a step is 2 s.
 */
public final class SymptomLimits {
    static final int STEPS_PER_INTERVAL = 5;
    static final int WINDOW_STEPS = STEPS_PER_INTERVAL * ServiceAlertConfig.WINDOW_INTERVALS;

    /** Quiet services need longer to show anything, so the last half hour is also kept, in slots of 30 s. */
    static final int STEPS_PER_SLOT = 15;

    static final int SLOTS = 60;

    /** One report must fit the 256 KiB that every release accepts. */
    static final int SERVICES_MAX = 2_000;

    static final int OPERATIONS_MAX = 10_000;

    static final int EXAMPLES_MAX = 3;

    /** A span that arrives later than 14 s is counted as if it were that late, so that it still falls into the window. */
    static final int LATE_STEPS_MAX = 7;

    /** Older spans are an import or a long backlog, and say nothing about the present. */
    static final long AGE_MILLIS_MAX = Duration.ofMinutes(10).toMillis();

    /** Chance alone may pass one test of one service once in this time. */
    static final long FALSE_ALARM_MILLIS = Duration.ofDays(7 * 300).toMillis();

    /** In nats, three standard deviations. This much evidence stops learning, and the leader hears of it at once. */
    static final double SUSPICION = 4.5;

    /** In nats, two standard deviations: the evidence that a share is above a fixed limit. */
    static final double OVER_LIMIT = 2;

    /** Five minutes. Trouble that lasts longer is no burst, whatever the service has done before. */
    static final int BURST_SLOTS_MAX = 10;

    /** When this share of the requests fails, it is an outage however often it has happened. */
    static final double OUTAGE_SHARE = 0.75;

    /** A burst or a gap must be this many times as large as the ordinary ones. */
    static final double RECORD_FACTOR = 2;

    /** With enough requests any rise is significant, so it must also be this large. */
    static final double UNUSUAL_FACTOR = 5;

    /** Exporters send every 5 s, so a restart of a few seconds leaves a gap of up to 16 s. */
    static final int SILENCE_STEPS = 8;

    /** The number of requests that must have been expected during a silence. */
    static final double EXPECTED_MIN = 20;

    /** Traffic that had fallen to less than this share of its recent level was ending anyway. */
    static final double ABRUPT_SHARE = 0.5;

    /** Two minutes. A shorter run of traffic is a job or a test. */
    static final int ESTABLISHED_INTERVALS = 12;

    /** An operation refuses its clients when it has answered this many in a row with 4xx, in a time when as many would have succeeded. */
    static final int REFUSALS_MIN = 8;

    /** It also does when refusals have taken the place of this share of its successes. A scanner only adds to them. */
    public static final double DISPLACED_SHARE = 0.3;

    /** An operation is broken when this many of its requests in a row have failed, over a whole window. */
    static final int FAILURES_IN_ROW_MIN = 10;

    /** Trouble that lasts this long becomes the usual level. */
    static final long ADOPTION_MILLIS = Duration.ofDays(1).toMillis();

    private SymptomLimits() {}

    /** The one definition of slow: a request that takes longer than this, given its operation's usual 95th percentile. */
    public static double slowMillis(double p95Millis) {
        return Math.max(2 * p95Millis, p95Millis + 50);
    }

    /** A request that takes longer than this is slow enough for any user to notice. */
    public static double stalledMillis(double slowMillis) {
        return Math.max(2 * slowMillis, slowMillis + 400);
    }
}
