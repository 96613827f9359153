package io.gossamer.storage.trace;

import java.util.List;

/**
 * One minute of one writer of a series: the last point of a gauge or cumulative series, or the total of a delta series. For a histogram, value is
 * the sum, and there is one more bucket than there are upper bounds.
 */
public record MetricPoint(
        long minuteNanos, long startNanos, double value, long count, List<Double> bounds, List<Long> buckets) {}
