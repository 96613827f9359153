package io.gossamer.promql;

/** A histogram of either kind, as far as quantiles and fractions need it. */
interface Distribution {
    /** For a quantile from 0 to 1. */
    double quantile(double quantile);

    /** The share of observations between two values. */
    double fraction(double lower, double upper);
}
