package io.gossamer.storage.trace;

/** What became of a metric data point. */
public enum MetricOutcome {
    STORED,
    DUPLICATE,
    SERIES_LIMIT,
    TOO_OLD
}
