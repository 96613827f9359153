package io.gossamer.promql;

import io.gossamer.promql.model.Histogram;
import java.util.List;
import java.util.function.Consumer;

/**
 * Estimates from a native histogram. Observations are taken to be spread evenly within custom buckets and the zero bucket, and evenly on a
 * logarithmic scale within exponential buckets.
 *
 * @param inform receives the text of an annotation
 */
record NativeDistribution(Histogram histogram, Consumer<String> inform) implements Distribution {
    @Override
    public double quantile(double quantile) {
        List<Histogram.Bucket> buckets = histogram.buckets();
        if (histogram.count() == 0) {
            return Double.NaN;
        }
        // Counting from the nearer end keeps small buckets from being lost to rounding.
        boolean ascending = quantile < 0.5 || Double.isNaN(histogram.sum());
        double rank = (ascending ? quantile : 1 - quantile) * histogram.count();
        double passed = 0;
        for (int i = 0; i < buckets.size(); i++) {
            Histogram.Bucket bucket = buckets.get(ascending ? i : buckets.size() - 1 - i);
            passed += bucket.count();
            if (passed >= rank) {
                if (hasNanObservations(buckets)) {
                    inform.accept("input to histogram_quantile has NaN observations, result is skewed higher");
                }
                double beyond = (Math.min(passed, histogram.count()) - rank) / bucket.count();
                return valueAt(bucket, ascending ? 1 - beyond : beyond);
            }
        }
        if (Double.isNaN(histogram.sum())) {
            inform.accept("input to histogram_quantile has NaN observations, result is NaN");
            return Double.NaN;
        }
        return buckets.isEmpty()
                ? Double.NaN
                : valueAt(buckets.get(ascending ? buckets.size() - 1 : 0), ascending ? 1 : 0);
    }

    private double valueAt(Histogram.Bucket stored, double share) {
        Histogram.Bucket bucket = narrow(histogram, stored);
        if (histogram.isCustom() && (Double.isInfinite(bucket.lower()) || Double.isInfinite(bucket.upper()))) {
            return Double.isInfinite(bucket.lower()) ? bucket.upper() : bucket.lower();
        }
        return isLinear(histogram, bucket)
                ? bucket.lower() + (bucket.upper() - bucket.lower()) * share
                : bucket.lower() * Math.pow(bucket.upper() / bucket.lower(), share);
    }

    @Override
    public double fraction(double lower, double upper) {
        if (histogram.count() == 0 || Double.isNaN(lower) || Double.isNaN(upper)) {
            return Double.NaN;
        }
        if (lower >= upper) {
            return 0;
        }
        List<Histogram.Bucket> buckets = histogram.buckets();
        if (hasNanObservations(buckets)) {
            inform.accept("input to histogram_fraction has NaN observations, which are excluded from all fractions");
        }
        return (rank(buckets, upper) - rank(buckets, lower)) / histogram.count();
    }

    /** The number of observations up to a value. Those of an unbounded bucket lie beyond any finite value. */
    private double rank(List<Histogram.Bucket> buckets, double value) {
        double rank = 0;
        for (Histogram.Bucket stored : buckets) {
            Histogram.Bucket bucket = narrow(histogram, stored);
            if (value <= bucket.lower()) {
                return Math.min(rank, histogram.count());
            }
            if (value < bucket.upper()) {
                double share =
                        Double.isInfinite(bucket.lower()) ? 1 : shareBelow(bucket, value, isLinear(histogram, bucket));
                return Math.min(rank + share * bucket.count(), histogram.count());
            }
            rank += bucket.count();
        }
        return Double.isNaN(histogram.sum()) ? Math.min(rank, histogram.count()) : histogram.count();
    }

    private boolean hasNanObservations(List<Histogram.Bucket> buckets) {
        return Double.isNaN(histogram.sum())
                && buckets.stream().mapToDouble(Histogram.Bucket::count).sum() < histogram.count();
    }

    /** Lets a bucket around zero end there if the histogram has nothing on the other side. */
    static Histogram.Bucket narrow(Histogram histogram, Histogram.Bucket bucket) {
        if (!(bucket.lower() < 0 && bucket.upper() > 0)) {
            return bucket;
        }
        boolean positive = histogram.positive().size() > 0;
        boolean negative = histogram.negative().size() > 0;
        if (histogram.isCustom() ? Double.isInfinite(bucket.lower()) : positive && !negative) {
            return new Histogram.Bucket(0, bucket.upper(), bucket.count());
        }
        return negative && !positive ? new Histogram.Bucket(bucket.lower(), 0, bucket.count()) : bucket;
    }

    static boolean isLinear(Histogram histogram, Histogram.Bucket bucket) {
        return histogram.isCustom() || bucket.containsZero();
    }

    /** For a value inside the bucket. */
    static double shareBelow(Histogram.Bucket bucket, double value, boolean linear) {
        return linear
                ? (value - bucket.lower()) / (bucket.upper() - bucket.lower())
                : Math.log(value / bucket.lower()) / Math.log(bucket.upper() / bucket.lower());
    }

    /** Takes every observation to lie in the middle of its bucket. */
    static double variance(Histogram histogram) {
        double mean = histogram.sum() / histogram.count();
        double squares = 0;
        for (Histogram.Bucket bucket : histogram.buckets()) {
            double middle = isLinear(histogram, bucket)
                    ? (bucket.lower() + bucket.upper()) / 2
                    : Math.copySign(Math.sqrt(bucket.lower() * bucket.upper()), bucket.upper());
            squares += bucket.count() * (middle - mean) * (middle - mean);
        }
        return squares / histogram.count();
    }
}
