package io.gossamer.network.probe.kernel;

import java.util.OptionalLong;

/**
 * Turns the kernel's stamps, which are wall-clock, into times of the monotonic clock, and knows when they cannot be: after a
 * step of the wall clock nobody can tell which of the two clocks a stamp was read from. Pure; times are arguments.
 *
 * <p>Linux slews both clocks alike, so between steps their difference stands still. It is read now and then, as a wall time
 * between two monotonic ones, which bound it; what all readings since the last step allow is much less than each of them does.
 */
public final class StampClock {
    /** Of a step that voids stamps: a smaller one makes an error that nobody sees. */
    static final long STEP_NANOS_MIN = 10_000;

    /** One part in so many is no step either: where something else than Linux slews one clock alone, stamps are good all the same. */
    private static final long RATES_APART = 10_000;

    /** A reading that took longer would not show such a step. */
    static final long SURE_NANOS = 5_000;

    /** A datagram may be stamped this long before it stands in the socket's queue, on a host whose soft interrupts are late. */
    static final long QUEUE_NANOS_MAX = 1_000_000_000L;

    private boolean known;
    private long readNanos;
    private long leastNanos;
    private long mostNanos;
    private long beforeStepNanos;
    private boolean stepped;
    private long steppedNanos;

    /** Reads the wall clock between two readings of the monotonic one. Is {@code false} when it took too long to show a small step. */
    public boolean reading(long beforeNanos, long wallNanos, long afterNanos) {
        long least = wallNanos - afterNanos;
        long most = wallNanos - beforeNanos;
        long apartNanos = Math.max(least - mostNanos, leastNanos - most);
        long driftNanos = (afterNanos - readNanos) / RATES_APART;
        boolean sure = most - least <= 2 * SURE_NANOS;
        if (sure) {
            readNanos = afterNanos; // a reading that allows much has not noticed a drift
        }
        if (!known || apartNanos > 0) {
            if (known && apartNanos > STEP_NANOS_MIN + driftNanos) {
                stepped = true;
                steppedNanos = afterNanos;
                beforeStepNanos = offsetNanos();
            }
            leastNanos = least;
            mostNanos = most;
            known = true;
        } else {
            leastNanos = Math.max(leastNanos, least);
            mostNanos = Math.min(mostNanos, most);
        }
        return sure;
    }

    /** Wall-clock time less monotonic time. */
    public long offsetNanos() {
        return leastNanos + (mostNanos - leastNanos) / 2;
    }

    /**
     * When, by the monotonic clock, a datagram came in that was read at {@code nowNanos} and not before {@code sinceNanos}.
     * Absent when the wall clock stepped in between, or the stamp is from a clock that is not this process's.
     */
    public OptionalLong arrival(long stampNanos, long sinceNanos, long nowNanos) {
        boolean steppedSince = stepped && steppedNanos - sinceNanos >= 0;
        return steppedSince ? OptionalLong.empty() : possible(stampNanos - offsetNanos(), sinceNanos, nowNanos);
    }

    /**
     * As {@link #arrival}, but the likeliest one over a step too, and {@code nowNanos} where none is likely: for a reflector,
     * which must answer with some time.
     */
    public long likeliestArrival(long stampNanos, long sinceNanos, long nowNanos) {
        OptionalLong sure = arrival(stampNanos, sinceNanos, nowNanos);
        if (sure.isPresent() || !stepped) {
            return sure.orElse(nowNanos);
        }
        long afterStep = stampNanos - offsetNanos();
        long beforeStep = stampNanos - beforeStepNanos;
        for (long earliestNanos : new long[] {sinceNanos, sinceNanos - QUEUE_NANOS_MAX}) {
            for (long nanos : new long[] {afterStep, beforeStep}) {
                if (nanos - earliestNanos >= 0 && nanos - nowNanos <= 0) {
                    return nanos;
                }
            }
        }
        return nowNanos;
    }

    private OptionalLong possible(long arrivalNanos, long sinceNanos, long nowNanos) {
        if (!known
                || arrivalNanos - (nowNanos + (mostNanos - leastNanos) / 2 + STEP_NANOS_MIN) > 0
                || sinceNanos - arrivalNanos > QUEUE_NANOS_MAX) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(arrivalNanos - nowNanos > 0 ? nowNanos : arrivalNanos);
    }
}
