package io.gossamer.host.resources;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;

/** Remembers how low a resource has fallen before it was freed again, as by log rotation or the removal of a nightly dump. */
final class Cycles {
    /** Rarer clean-ups may be the work of somebody who was warned. */
    private static final long PERIOD_NANOS_MAX = Duration.ofDays(2).toNanos();

    /** A smaller change, as a share of what is free, is noise. */
    private static final double SWING_MIN = 0.05;

    /** A cycle may be this much deeper than the earlier ones, as a share of their swing. */
    private static final double MARGIN = 0.25;

    private static final double OVERDUE = 1.5;
    private static final int TROUGHS_MAX = 256;

    record Trough(long nanos, long low, long high) {
        boolean covers(long free) {
            return free >= low - MARGIN * Math.min(high - low, low);
        }
    }

    /** Newest first. */
    private final Deque<Trough> troughs = new ArrayDeque<>();

    private long low = Long.MAX_VALUE;
    private boolean rising;
    private long nowNanos;

    /** Newest first. */
    List<Trough> troughs() {
        return List.copyOf(troughs);
    }

    /** Adds troughs from before the daemon started, newest first. */
    void addEarlier(List<Trough> earlier) {
        earlier.stream().limit(TROUGHS_MAX - troughs.size()).forEach(troughs::addLast);
    }

    void add(long nanos, long free) {
        nowNanos = nanos;
        if (rising) {
            Trough last = troughs.removeFirst();
            troughs.addFirst(new Trough(last.nanos(), last.low(), Math.max(last.high(), free)));
            rising = free >= (1 - SWING_MIN) * last.high();
            low = free;
        } else if (free > (1 + SWING_MIN) * low) {
            rising = true;
            troughs.addFirst(new Trough(nanos, low, free));
            if (troughs.size() > TROUGHS_MAX) {
                troughs.removeLast();
            }
        } else {
            low = Math.min(low, free);
        }
    }

    /** How much will be free again, if the resource has twice recovered from this level and is not overdue. */
    OptionalLong recoversTo(long free) {
        List<Trough> alike =
                troughs.stream().filter(trough -> trough.covers(free)).toList();
        long periodNanos = 0;
        for (int i = 1; i < alike.size(); i++) {
            long between = alike.get(i - 1).nanos() - alike.get(i).nanos();
            if (between > PERIOD_NANOS_MAX) {
                break;
            }
            periodNanos = Math.max(periodNanos, between);
        }
        return periodNanos > 0 && nowNanos - alike.get(0).nanos() <= OVERDUE * periodNanos
                ? OptionalLong.of(Math.max(alike.get(0).high(), alike.get(1).high()))
                : OptionalLong.empty();
    }
}
