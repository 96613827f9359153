package io.gossamer.promql;

import io.gossamer.promql.model.Buckets;
import io.gossamer.promql.model.Histogram;

/** The operators {@code </} and {@code >/}, which remove a histogram's observations above or below a value. */
final class HistogramTrim {
    private final Histogram histogram;
    private final double cut;
    private final boolean keepsBelow;
    private double count;
    private double sum;
    private boolean changed;

    HistogramTrim(Histogram histogram, double cut, boolean keepsBelow) {
        this.histogram = histogram;
        this.cut = cut;
        this.keepsBelow = keepsBelow;
    }

    /** If anything is removed, the sum is estimated from the middles of the remaining buckets. */
    Histogram result() {
        if (cut == (keepsBelow ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY)) {
            return histogram;
        }
        Buckets positive = trim(histogram.positive(), false);
        Buckets negative = trim(histogram.negative(), true);
        double zero = keep(
                new Histogram.Bucket(-histogram.zeroThreshold(), histogram.zeroThreshold(), histogram.zeroCount()));
        return changed
                ? new Histogram(
                        histogram.schema(),
                        count,
                        sum,
                        histogram.zeroThreshold(),
                        zero,
                        positive,
                        negative,
                        histogram.bounds(),
                        histogram.hint())
                : histogram;
    }

    private Buckets trim(Buckets buckets, boolean negative) {
        Buckets.Builder kept = new Buckets.Builder();
        for (int i = 0; i < buckets.size(); i++) {
            double near = histogram.lowerBound(buckets.index(i));
            double far = histogram.upperBound(buckets.index(i));
            kept.add(
                    buckets.index(i),
                    keep(new Histogram.Bucket(negative ? -far : near, negative ? -near : far, buckets.count(i))));
        }
        return kept.build();
    }

    /** Returns the part of the bucket's count that stays. */
    private double keep(Histogram.Bucket stored) {
        if (stored.count() == 0) {
            return 0;
        }
        Histogram.Bucket bucket = NativeDistribution.narrow(histogram, stored);
        double lower = keepsBelow ? bucket.lower() : Math.max(bucket.lower(), cut);
        double upper = keepsBelow ? Math.min(bucket.upper(), cut) : bucket.upper();
        double share;
        double middle;
        if (!Double.isFinite(cut) || (Double.isInfinite(stored.lower()) && Double.isInfinite(stored.upper()))) {
            share = 0;
            middle = 0;
        } else if (Double.isInfinite(bucket.lower()) || Double.isInfinite(bucket.upper())) {
            // The observations of an unbounded bucket are taken to lie beyond any finite cut.
            share = Double.isInfinite(bucket.lower()) == keepsBelow ? 1 : 0;
            middle = keepsBelow ? upper : lower;
        } else {
            boolean linear = NativeDistribution.isLinear(histogram, bucket);
            double below = cut >= bucket.upper()
                    ? 1
                    : cut <= bucket.lower() ? 0 : NativeDistribution.shareBelow(bucket, cut, linear);
            boolean unknown = !keepsBelow && Double.isInfinite(stored.lower()) && cut < 0;
            share = unknown ? 0 : keepsBelow ? below : 1 - below;
            middle = linear ? (lower + upper) / 2 : Math.copySign(Math.sqrt(lower * upper), upper);
        }
        changed |= share != 1;
        if (share == 0) {
            return 0;
        }
        count += share * bucket.count();
        sum += share * bucket.count() * middle;
        return share * bucket.count();
    }
}
