package io.gossamer.host.resources;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/** Forecasts when a resource runs out. It trusts only steady use, and looks ahead no further than twelve times what it has seen. */
final class Growth {
    private static final long STEP_NANOS = Duration.ofSeconds(30).toNanos();
    /** Windows of an hour, 15 minutes and 3 minutes, in steps. */
    private static final int[] WINDOWS = {120, 30, 6};

    private static final int LOOK_AHEAD = 12;

    /** A smaller rise, as a share of what is free, is noise. */
    private static final double FREED_MIN = 0.05;

    record Point(long nanos, long free) {}

    final Cycles cycles = new Cycles();

    private final List<Point> points = new ArrayList<>();

    void add(long nanos, long free) {
        if (points.isEmpty() || nanos - points.get(points.size() - 1).nanos() >= STEP_NANOS) {
            points.add(new Point(nanos, free));
            cycles.add(nanos, free);
            if (points.size() > WINDOWS[0] + 1) {
                points.remove(0);
            }
        }
    }

    /** Whether the history lacks the window that looks this far ahead, or else the longest one. */
    boolean isTooShortFor(double seconds) {
        int needed = WINDOWS[0];
        for (int window : WINDOWS) {
            if (seconds <= (double) LOOK_AHEAD * window * STEP_NANOS / 1e9) {
                needed = window;
            }
        }
        return points.size() <= needed;
    }

    /** Whether clearly more is free than at some time in the history. */
    boolean wasFreed(long free) {
        return points.stream().anyMatch(point -> free > (1 + FREED_MIN) * point.free());
    }

    /** The soonest forecast of any window in which each third used some. The slowest third gives the rate, so a burst gives none. */
    OptionalDouble secondsLeft(long free) {
        return IntStream.of(WINDOWS)
                .filter(window -> window < points.size())
                .mapToObj(window -> secondsLeft(
                        IntStream.rangeClosed(0, 3)
                                .mapToObj(third -> points.get(points.size() - 1 - window + third * window / 3))
                                .toList(),
                        free,
                        (double) window * STEP_NANOS / 1e9))
                .flatMapToDouble(OptionalDouble::stream)
                .min();
    }

    /** The forecast of one window, from the four points that bound its thirds. */
    static OptionalDouble secondsLeft(List<Point> bounds, long free, double windowSeconds) {
        double rate = Double.POSITIVE_INFINITY;
        for (int third = 0; third < 3; third++) {
            Point from = bounds.get(third);
            Point to = bounds.get(third + 1);
            rate = Math.min(rate, (from.free() - to.free()) * 1e9 / (to.nanos() - from.nanos()));
        }
        return rate > 0 && free / rate <= LOOK_AHEAD * windowSeconds
                ? OptionalDouble.of(free / rate)
                : OptionalDouble.empty();
    }
}
