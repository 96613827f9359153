package io.gossamer.promql.syntax;

/**
 * The times at which an expression is evaluated, in milliseconds since 1970.
 *
 * @param end no step lies after it; before {@code start} if there are no steps
 * @param interval zero for an instant query
 */
public record Steps(long start, long end, long interval) {
    /** Times and durations stay within 100,000 years, so that sums of hundreds of them cannot overflow. */
    public static final long MILLIS_MAX = 100_000L * 365 * 86_400_000;

    public static Steps instant(long time) {
        return new Steps(time, time, 0);
    }

    public boolean isInstant() {
        return interval == 0;
    }

    public long longCount() {
        return end < start ? 0 : interval == 0 ? 1 : (end - start) / interval + 1;
    }

    public int count() {
        return Math.toIntExact(longCount());
    }

    public long time(int step) {
        return start + step * interval;
    }

    /** The time of the last step. */
    public long last() {
        return start + (longCount() - 1) * interval;
    }
}
