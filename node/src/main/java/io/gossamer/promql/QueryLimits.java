package io.gossamer.promql;

import java.util.function.BooleanSupplier;

/**
 * What one query may use on one node. The parser limits its length and nesting.
 *
 * @param samplesMax values held in memory, at 8 bytes each; series that stream through an aggregation do not count
 * @param expired polled during evaluation; true ends the query with a timeout
 */
public record QueryLimits(long samplesMax, BooleanSupplier expired) {
    /** Of a range query, as in Prometheus. */
    public static final int STEPS_MAX = 11_000;

    /** Of a subquery: a year at 30 seconds. */
    public static final int SUBQUERY_STEPS_MAX = 1_100_000;

    /** Of each level. A query over thousands of faulty series would otherwise report them all. */
    public static final int ANNOTATIONS_MAX = 20;

    /** The heap that a series' labels and bookkeeping take, counted in samples. */
    static final int SERIES_OVERHEAD = 32;
}
