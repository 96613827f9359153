package io.gossamer.services.calls;

import java.time.Duration;

/** Tells a caller that comes and goes, such as a cron job or a command-line client, from one that stays. Each of its runs may do other work. */
final class Runs {
    /** A caller that has had neither a call nor a connection for this long is away. */
    private static final long PAUSE_MILLIS = 60_000;

    private static final double MEMORY_MILLIS = Duration.ofHours(1).toMillis();

    private double presentMillis;
    private double awayMillis;
    private long runMillis = Long.MAX_VALUE / 2;

    Runs(long presentMillis) {
        this.presentMillis = presentMillis;
    }

    /**
     * Takes a window in which the caller is present. Returns whether that begins a new run of a caller that is mostly away.
     *
     * @param idleMillis since its previous such window
     */
    boolean add(long millis, long idleMillis) {
        boolean returns = idleMillis >= PAUSE_MILLIS;
        double fading = Math.exp(-(millis + idleMillis) / MEMORY_MILLIS);
        double gained = (1 - fading) * MEMORY_MILLIS;
        presentMillis = fading * presentMillis + (returns ? 0 : gained);
        awayMillis = fading * awayMillis + (returns ? gained : 0);
        boolean begins = returns && awayMillis > presentMillis;
        runMillis = begins ? 0 : runMillis + millis + idleMillis;
        return begins;
    }

    /** Whether the present run is too young to have a usual pace. */
    boolean hasJustBegun() {
        return runMillis < CallLimits.ESTABLISHED_MILLIS + CallLimits.LAG_MILLIS;
    }
}
