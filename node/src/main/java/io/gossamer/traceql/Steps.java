package io.gossamer.traceql;

/**
 * The range [from, to) in Unix nanoseconds, cut at the multiples of a step. The first and last step may be shorter.
 *
 * @param stepNanos zero for one step
 */
public record Steps(long fromNanos, long toNanos, long stepNanos) {
    /** As in Prometheus. */
    public static final int COUNT_MAX = 11_000;

    public Steps {
        if (fromNanos < 0 || toNanos <= fromNanos || stepNanos < 0) {
            throw new IllegalArgumentException("the time range is empty or the step is negative");
        }
        if (stepNanos > 0 && (toNanos - fromNanos) / stepNanos > COUNT_MAX) {
            throw new IllegalArgumentException("the range has more than " + COUNT_MAX + " steps; use a longer step");
        }
    }

    int count() {
        return indexOf(toNanos - 1) + 1;
    }

    int indexOf(long nanos) {
        return stepNanos == 0 ? 0 : (int) (nanos / stepNanos - fromNanos / stepNanos);
    }

    long start(int index) {
        return stepNanos == 0 ? fromNanos : (fromNanos / stepNanos + index) * stepNanos;
    }

    /** How much of a step lies in the range. */
    double seconds(int index) {
        long end = stepNanos == 0 ? toNanos : Math.min(toNanos, start(index) + stepNanos);
        return (end - Math.max(fromNanos, start(index))) / 1e9;
    }
}
