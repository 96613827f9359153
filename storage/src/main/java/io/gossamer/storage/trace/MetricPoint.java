package io.gossamer.storage.trace;

import java.util.List;

/**
 * One minute of one writer of a series: the last point of a gauge or cumulative series, or the total of a delta series. A counter without
 * start times also has the minute's first point and those around a reset. For a histogram, value is the sum, and there is one more bucket
 * than there are upper bounds.
 *
 * @param hasValue false for a histogram whose sender left out the sum
 */
public record MetricPoint(
        long minuteNanos,
        long startNanos,
        double value,
        long count,
        List<Double> bounds,
        List<Long> buckets,
        boolean hasValue) {
    public MetricPoint(
            long minuteNanos, long startNanos, double value, long count, List<Double> bounds, List<Long> buckets) {
        this(minuteNanos, startNanos, value, count, bounds, buckets, true);
    }
}
