package io.gossamer.network.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Was this node itself well in a window, so that what it measured is evidence about the network? One thread; times are arguments.
 *
 * <pre>
 * what                                            since
 * the probing thread was late                     as {@link LoopLag} says
 * the kernel dropped replies for want of room     the first: they would be counted as lost
 * probes were not sent in their time              {@value #SKIPPED_PERCENT_MIN} % of the window's
 * the kernel denied the daemon CPU time           a timer was {@value #STARVED_LATE_MILLIS} ms late as well
 * garbage collections stopped the daemon          for half of the window, which can move a median
 * </pre>
 *
 * <p>Lateness that a garbage collection explains does not count while it stays below the probe timeout. Such a pause loses no probe in
 * either direction, and it comes from the daemon's own work, such as a large query, not from a shortage on the host.
 */
public final class SelfJudge {
    static final int SKIPPED_PERCENT_MIN = 5;
    /** A CPU limit stalls a process for less than a scheduler period at a time, which is too short for {@link LoopLag}. */
    static final int STARVED_LATE_MILLIS = 20;

    private static final long MILLI = 1_000_000;

    private final LoopLag lag = new LoopLag();
    private final long probeTimeoutNanos;
    private long windowStartNanos;
    private long collectedNanos;
    /** The current tick follows a harmless collection. */
    private boolean resumed;

    private long worstNanos;
    private long repliesDropped;
    private long sent;
    private long skipped;
    private Health latest = Health.WELL;
    private volatile Supplier<Optional<String>> starvation = Optional::empty;

    /**
     * What a window was.
     *
     * @param impairments in words for a person, empty where the node was well
     */
    public record Health(List<String> impairments) {
        public static final Health WELL = new Health(List.of());

        public boolean isImpaired() {
            return !impairments.isEmpty();
        }

        public String words() {
            return String.join("; ", impairments);
        }
    }

    public SelfJudge(long probeTimeoutNanos, long nowNanos) {
        this.probeTimeoutNanos = probeTimeoutNanos;
        this.windowStartNanos = nowNanos;
    }

    /** Sets the source of the reason why the daemon is denied CPU time, if it is. Any thread. */
    public void setStarvation(Supplier<Optional<String>> source) {
        starvation = source;
    }

    /** A timer fired, so much later than asked for. {@code pauseNanos}: the time in garbage collections since the last tick. */
    public void tick(long nowNanos, long latenessNanos, long pauseNanos) {
        long excusedNanos = latenessNanos < probeTimeoutNanos ? pauseNanos : 0;
        lag.tick(nowNanos, latenessNanos, excusedNanos);
        resumed = excusedNanos > 0 && excusedNanos * 2 >= latenessNanos;
        collectedNanos += pauseNanos;
        worstNanos = Math.max(worstNanos, latenessNanos);
    }

    /** The kernel had no room for so many replies. */
    public void dropped(long replies) {
        repliesDropped += replies;
    }

    /** A probe went out, and so many before it were left out because their time had passed. */
    public void sent(long skippedBefore) {
        sent++;
        skipped += resumed ? 0 : skippedBefore;
    }

    /** Judges the window that ends now, and begins the next. */
    public Health closeWindow(long nowNanos) {
        long collectionMillis = collectedNanos / MILLI;
        long windowMillis = (nowNanos - windowStartNanos) / MILLI;
        List<String> impairments = new ArrayList<>();
        if (lag.isWindowImpaired()) {
            impairments.add(late(collectionMillis));
        } else if (collectionMillis * 2 > windowMillis) {
            impairments.add("garbage collections took " + collectionMillis + " of " + windowMillis + " ms");
        }
        if (worstNanos >= STARVED_LATE_MILLIS * MILLI) {
            starvation.get().ifPresent(impairments::add);
        }
        if (repliesDropped > 0) {
            impairments.add("the kernel dropped " + repliesDropped + " probe packets (buffer full)");
        }
        if (skipped * 100 >= (sent + skipped) * SKIPPED_PERCENT_MIN && skipped > 0) {
            impairments.add(skipped + " of its " + (sent + skipped) + " probes were not sent in time");
        }
        lag.startWindow();
        windowStartNanos = nowNanos;
        collectedNanos = 0;
        worstNanos = 0;
        repliesDropped = 0;
        sent = 0;
        skipped = 0;
        latest = impairments.isEmpty() ? Health.WELL : new Health(List.copyOf(impairments));
        return latest;
    }

    /** Joined by hand: to format the first number takes some 15 ms of a processor that has none to spare. */
    private String late(long collectionMillis) {
        long worstMillis = worstNanos / MILLI;
        String collections =
                collectionMillis * 2 >= worstMillis ? ", garbage collections took " + collectionMillis + " ms" : "";
        return "its probing thread was up to " + worstMillis + " ms late" + collections;
    }

    /** Of the last window that was closed. */
    public Health latest() {
        return latest;
    }

    /** How late timers fired, 99th percentile of the last minute. */
    public long lagP99Nanos(long nowNanos) {
        return lag.p99Nanos(nowNanos);
    }
}
