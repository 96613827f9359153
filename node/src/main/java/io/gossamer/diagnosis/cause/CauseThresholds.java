package io.gossamer.diagnosis.cause;

import java.time.Duration;

/** The thresholds by which a cause is chosen. A surprise is in standard deviations. */
public final class CauseThresholds {
    /** With hundreds of comparisons, smaller changes occur by chance in every query. */
    public static final double SURPRISE_MIN = 3;

    /** Needed for high confidence. */
    public static final double CERTAIN_SURPRISE = 5;

    /** Fewer traces say nothing about what is usual. */
    public static final int TRACES_MIN = 5;

    /** Fewer traces are no baseline. */
    public static final int BASELINE_TRACES_MIN = 10;

    /** Without a baseline, failures are compared with this many successes, so that an outage older than the mesh is explained too. */
    public static final int ASSUMED_SUCCESSES = 100;

    /** Fewer bad requests may be one accident. */
    public static final int CHARGES_MIN = 3;

    /** One pause hits every request that is in flight, so a confident cause must have begun to hurt requests over a longer time. */
    public static final long SPREAD_NANOS_MIN = 2_000_000_000L;

    /** A cause that accounts for less of a service's bad requests is not said to affect it. */
    public static final double SHARE_MIN = 0.25;

    /** Nearly all, allowing for requests that are bad for other reasons. */
    public static final double MOST = 0.8;

    /** Users notice when this share of a service's requests is slow. The default alert needs a little more. */
    public static final double SLOW_SHARE_FELT = 0.08;

    /** The same of requests that fail, or stall for many times their usual duration. */
    public static final double SEVERE_SHARE_FELT = 0.04;

    /** A call that fails this often in requests that succeed is evidently handled. */
    public static final double HANDLED_SHARE = 0.3;

    /** This many refusals in a row are an outage. Those of a scanner or a careless user have successes between them. */
    public static final int REFUSALS_MIN = 8;

    /** A call whose median grew by this factor, and by enough to count as slow, can tie up its caller's workers and connections. */
    public static final double HOLDING_FACTOR = 3;

    /** It does so if it keeps at least this many of them busy on average. */
    public static final double HOLDING_CONCURRENCY = 0.5;

    /** Waiting for a CPU lengthens a call about as much as other work. A call that grew by far more has a cause of its own. */
    public static final double STALL_FACTOR_MAX = 4;

    /** A second slow place with less than this part of the first one's delay, or of its requests, is probably a side effect. */
    public static final double INDEPENDENT_SHARE = 0.25;

    /** Load that rose by less is within what a system is built for. */
    public static final double LOAD_FACTOR = 2;

    /** So is load that is less than this many times a peak which the system has served well. */
    public static final double PEAK_FACTOR = 1.5;

    /** Traffic that was seen for less may only have been starting. */
    public static final double USUAL_LOAD_SECONDS_MIN = 45;

    /** A caller amplifies when it makes this many times its usual calls per request. */
    public static final double AMPLIFICATION_FACTOR = 2.5;

    /** A call that fewer requests make is not within their usual 95th percentile, so merely making it more often slows them. */
    public static final double RARE_CALL_SHARE = 0.06;

    /** A place that completes less than this part of its usual work is broken rather than overloaded. */
    public static final double THROUGHPUT_MIN = 0.5;

    /** An attribute sets bad requests apart if it makes them this many times as likely. */
    public static final double CONTRAST_FACTOR = 4;

    /** Thousands of attribute values are tried. */
    public static final double CONTRAST_SURPRISE = 4.5;

    /** The same for a version, a flag or an instance, of which there are few. */
    public static final double CANDIDATE_SURPRISE = 3.5;

    /** A call that only sometimes takes up to this much longer may as well have waited for its caller's CPU. */
    public static final double JITTER_MILLIS = 250;

    /** A change this long before the onset is its likely trigger. */
    public static final long TRIGGER_NANOS = Duration.ofMinutes(1).toNanos();

    /** A service's own release this long before the onset is mentioned in the summary. */
    public static final long RECENT_RELEASE_NANOS = Duration.ofMinutes(5).toNanos();

    /** A change this long before the onset is worth listing, since leaks and expiring caches take time. */
    public static final long CHANGE_NANOS = Duration.ofMinutes(30).toNanos();

    /** Clocks, and the moment that a change is dated to, may be off by this much. */
    public static final long SLACK_NANOS = Duration.ofSeconds(15).toNanos();

    /** This many restarts around the onset are a crash loop. */
    public static final int RESTARTS_MIN = 2;

    /** From here on, a shortage on a host slows or fails requests. */
    public static final double SHORTAGE_SEVERITY = 0.5;

    /** A service is missed if it should have had this many requests. */
    public static final double EXPECTED_REQUESTS_MIN = 30;

    /** A change that hurts no request is mentioned from this score on. A doubled time scores about 0.5. */
    public static final double DRIFT_SCORE_MIN = 0.3;

    /** The score of a convincing fault lies above that of every charged cause. */
    public static final double CONFIDENT_SCORE = 15;

    /** A message that has not recurred for this long, and for three of its usual gaps, is over. */
    public static final long QUIET_MILLIS = 12_000;

    /** Trouble that begins this long after the symptom may be its aftermath, until it has lasted as long. */
    public static final long AFTERMATH_MILLIS = 30_000;

    private CauseThresholds() {}
}
