package io.gossamer.diagnosis.track;

import java.time.Duration;

/** The durations and limits of tracking. */
public final class TrackLimits {
    /** An episode ends once its victim has been measured healthy for this long. */
    public static final long RECOVERY_NANOS = Duration.ofSeconds(15).toNanos();

    /** The first bad requests are reported within this time. */
    static final long NOTICED_NANOS = Duration.ofSeconds(5).toNanos();

    /** Episodes of one alert count as a series within this time. */
    static final long SERIES_NANOS = Duration.ofMinutes(15).toNanos();

    /** A brief episode that follows this many others pages. */
    static final int RECURRING_EPISODES = 2;

    /** An episode that follows this many others may continue the last one's incident, so that a series stops paging. */
    static final int FLAPPING_EPISODES = 3;

    /** Two analyses agree within this time. A first page waits in its group for as long. */
    static final long CONFIRMED_NANOS = Duration.ofSeconds(3).toNanos();

    /** The restart that repairs a fault is over within this time. */
    static final long REPAIR_NANOS = Duration.ofSeconds(15).toNanos();

    /** So are the slow answers and the errors that follow a repair, within this time. */
    static final long AFTERMATH_NANOS = Duration.ofMinutes(1).toNanos();

    /** A rule notices a fault within this time, however long its window is. */
    static final long ECHO_LAG_NANOS = Duration.ofMinutes(3).toNanos();

    /** A site that goes on working for this long after another has failed does not depend on the same culprit. */
    static final long SITES_TOGETHER_NANOS = Duration.ofSeconds(45).toNanos();

    /** An outage has become much worse when this further share of the requests is bad. */
    static final double WORSE_SHARE = 0.4;

    /** A share is steady once it has risen by less than {@link #RISING_SHARE} for this long. Until then, the outage is building up. */
    static final long STEADY_NANOS = Duration.ofSeconds(30).toNanos();

    /** A window of counts has passed, and the share after it is steady. */
    static final long SETTLED_NANOS = Duration.ofSeconds(90).toNanos();

    static final double RISING_SHARE = 0.15;

    private TrackLimits() {}
}
