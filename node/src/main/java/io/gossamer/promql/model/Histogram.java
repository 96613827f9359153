package io.gossamer.promql.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;

/**
 * A native histogram. With an exponential schema, bucket {@code i} ends at {@code 2^(i / 2^schema)}. With {@link #CUSTOM}, it ends at
 * {@code bounds[i]}, the last bucket has no end, and there are neither negative buckets nor a zero bucket.
 */
public record Histogram(
        int schema,
        double count,
        double sum,
        double zeroThreshold,
        double zeroCount,
        Buckets positive,
        Buckets negative,
        List<Double> bounds,
        Hint hint) {
    public static final int CUSTOM = -53;
    public static final int SCHEMA_MIN = -4;
    public static final int SCHEMA_MAX = 8;

    /** What is known about a counter reset since the previous sample. */
    public enum Hint {
        UNKNOWN,
        RESET,
        NOT_RESET,
        GAUGE
    }

    /** One bucket with its boundaries. */
    public record Bucket(double lower, double upper, double count) {
        public boolean containsZero() {
            return lower <= 0 && upper >= 0;
        }
    }

    public boolean isCustom() {
        return schema == CUSTOM;
    }

    /** Whether the layout is possible and no count is negative, as must hold for a histogram that is stored. */
    public boolean isValid() {
        boolean valid = count >= 0 && zeroCount >= 0 && zeroThreshold >= 0 && Double.isFinite(zeroThreshold);
        for (Buckets side : List.of(positive, negative)) {
            for (int i = 0; i < side.size(); i++) {
                valid &= side.count(i) >= 0
                        && (isCustom()
                                ? side.index(i) >= 0 && side.index(i) <= bounds.size()
                                : Math.abs((long) side.index(i)) < 1 << 30);
            }
        }
        for (int i = 0; i < bounds.size(); i++) {
            valid &= bounds.get(i) < Double.POSITIVE_INFINITY && (i == 0 || bounds.get(i - 1) < bounds.get(i));
        }
        return valid
                && (isCustom()
                        ? negative.size() == 0 && zeroCount == 0 && zeroThreshold == 0
                        : bounds.isEmpty() && schema >= SCHEMA_MIN && schema <= SCHEMA_MAX);
    }

    public boolean isGauge() {
        return hint == Hint.GAUGE;
    }

    public Histogram withHint(Hint other) {
        return other == hint
                ? this
                : new Histogram(schema, count, sum, zeroThreshold, zeroCount, positive, negative, bounds, other);
    }

    /** The populated buckets in ascending order. */
    public List<Bucket> buckets() {
        List<Bucket> all = new ArrayList<>();
        for (int i = negative.size() - 1; i >= 0; i--) {
            int index = negative.index(i);
            all.add(new Bucket(-upperBound(index), -lowerBound(index), negative.count(i)));
        }
        if (zeroCount != 0) {
            all.add(new Bucket(-zeroThreshold, zeroThreshold, zeroCount));
        }
        for (int i = 0; i < positive.size(); i++) {
            int index = positive.index(i);
            all.add(new Bucket(lowerBound(index), upperBound(index), positive.count(i)));
        }
        return all;
    }

    /** Of a positive bucket, which the zero bucket may overlap. */
    public double lowerBound(int index) {
        return isCustom() ? upperBound(index - 1) : Math.max(zeroThreshold, upperBound(index - 1));
    }

    /** Of a positive bucket. */
    public double upperBound(int index) {
        if (isCustom()) {
            return index < 0
                    ? Double.NEGATIVE_INFINITY
                    : index < bounds.size() ? bounds.get(index) : Double.POSITIVE_INFINITY;
        }
        double exponent = Math.scalb((double) index, -schema);
        // The last finite bucket ends at the largest double; the next one holds infinite observations.
        return exponent == 1024 ? Double.MAX_VALUE : Math.pow(2, exponent);
    }

    /** Exponential and custom buckets cannot be combined. */
    public boolean isCompatibleWith(Histogram other) {
        return isCustom() == other.isCustom();
    }

    /** Whether combining the two loses custom bounds. */
    public boolean hasOtherBoundsThan(Histogram other) {
        return !bounds.equals(other.bounds);
    }

    public Histogram plus(Histogram other) {
        return combine(other, Double::sum);
    }

    public Histogram minus(Histogram other) {
        return combine(other, (a, b) -> a - b);
    }

    public Histogram times(double factor) {
        return map(value -> value * factor).withHint(factor < 0 ? Hint.GAUGE : hint);
    }

    /** Division by zero leaves no regular buckets. */
    public Histogram dividedBy(double divisor) {
        if (divisor == 0) {
            return new Histogram(
                    schema,
                    count / divisor,
                    sum / divisor,
                    zeroThreshold,
                    isCustom() ? 0 : zeroCount / divisor,
                    Buckets.NONE,
                    Buckets.NONE,
                    bounds,
                    hint);
        }
        return map(value -> value / divisor).withHint(divisor < 0 ? Hint.GAUGE : hint);
    }

    /** Applies the function to the sum and to every count. */
    public Histogram map(DoubleUnaryOperator function) {
        return new Histogram(
                schema,
                function.applyAsDouble(count),
                function.applyAsDouble(sum),
                zeroThreshold,
                isCustom() ? 0 : function.applyAsDouble(zeroCount),
                positive.map(function),
                negative.map(function),
                bounds,
                hint);
    }

    /** Applies the function to the sums and to each pair of counts, in the finest layout that both compatible histograms fit. */
    public Histogram combine(Histogram other, DoubleBinaryOperator function) {
        Histogram a = this;
        Histogram b = other;
        if (!isCustom()) {
            a = a.withSchema(Math.min(schema, other.schema));
            b = b.withSchema(a.schema);
            while (a.zeroThreshold < b.zeroThreshold || b.zeroThreshold < a.zeroThreshold) {
                a = a.widenZeroBucket(b.zeroThreshold);
                b = b.widenZeroBucket(a.zeroThreshold);
            }
        } else if (hasOtherBoundsThan(other)) {
            a = a.withBounds(commonBounds(other));
            b = b.withBounds(a.bounds);
        }
        return new Histogram(
                a.schema,
                function.applyAsDouble(count, other.count),
                function.applyAsDouble(sum, other.sum),
                a.zeroThreshold,
                function.applyAsDouble(a.zeroCount, b.zeroCount),
                a.positive.combine(b.positive, function),
                a.negative.combine(b.negative, function),
                a.bounds,
                hint == other.hint ? hint : isGauge() || other.isGauge() ? Hint.GAUGE : Hint.UNKNOWN);
    }

    /** Whether a count has fallen, or the layout has changed in a way that only a restart explains. */
    public boolean isResetSince(Histogram previous) {
        if (hint == Hint.RESET || count < previous.count || !isCompatibleWith(previous)) {
            return true;
        }
        if (isCustom()) {
            List<Double> common = hasOtherBoundsThan(previous) ? commonBounds(previous) : bounds;
            return withBounds(common).positive.anyBelow(previous.withBounds(common).positive);
        }
        if (schema > previous.schema || zeroThreshold < previous.zeroThreshold) {
            return true;
        }
        Histogram before = previous.widenZeroBucket(zeroThreshold).withSchema(schema);
        return before.zeroThreshold != zeroThreshold
                || zeroCount < before.zeroCount
                || positive.anyBelow(before.positive)
                || negative.anyBelow(before.negative);
    }

    /** Equality apart from the hint. */
    public boolean hasSameValuesAs(Histogram other) {
        return map(value -> value + 0.0).equals(other.withHint(hint).map(value -> value + 0.0));
    }

    /** Lowers a resolution that is finer than {@link #SCHEMA_MAX}. */
    public Histogram withSupportedSchema() {
        return schema > SCHEMA_MAX && schema <= 52 ? withSchema(SCHEMA_MAX) : this;
    }

    /** Lowers the resolution of an exponential histogram. */
    public Histogram withSchema(int lower) {
        if (lower == schema) {
            return this;
        }
        int shift = schema - lower;
        return new Histogram(
                lower,
                count,
                sum,
                zeroThreshold,
                zeroCount,
                coarsen(positive, shift),
                coarsen(negative, shift),
                bounds,
                hint);
    }

    private static Buckets coarsen(Buckets buckets, int shift) {
        Buckets.Builder builder = new Buckets.Builder();
        for (int i = 0; i < buckets.size(); i++) {
            builder.add((int) (((buckets.index(i) - 1L) >> shift) + 1), buckets.count(i));
        }
        return builder.build();
    }

    /** A threshold inside a populated bucket moves up to the end of that bucket. */
    private Histogram widenZeroBucket(double wanted) {
        if (!(wanted > zeroThreshold)) {
            return this;
        }
        double threshold = wanted;
        double absorbed = 0;
        List<Buckets> sides = new ArrayList<>();
        for (Buckets side : List.of(positive, negative)) {
            Buckets.Builder rest = new Buckets.Builder();
            for (int i = 0; i < side.size(); i++) {
                if (upperBound(side.index(i) - 1) < wanted) {
                    absorbed += side.count(i);
                    threshold = Math.max(threshold, upperBound(side.index(i)));
                } else {
                    rest.add(side.index(i), side.count(i));
                }
            }
            sides.add(rest.build());
        }
        return new Histogram(
                schema, count, sum, threshold, zeroCount + absorbed, sides.get(0), sides.get(1), bounds, hint);
    }

    private List<Double> commonBounds(Histogram other) {
        return bounds.stream().filter(new HashSet<>(other.bounds)::contains).toList();
    }

    private Histogram withBounds(List<Double> subset) {
        if (subset.size() == bounds.size()) {
            return this;
        }
        Buckets.Builder builder = new Buckets.Builder();
        int target = 0;
        for (int i = 0; i < positive.size(); i++) {
            while (target < subset.size() && subset.get(target) < upperBound(positive.index(i))) {
                target++;
            }
            builder.add(target, positive.count(i));
        }
        return new Histogram(schema, count, sum, 0, 0, builder.build(), Buckets.NONE, subset, hint);
    }

    /** As Prometheus prints it, such as {@code {count:3, sum:4, (0.5,1]:1, (1,2]:2}}. */
    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(", ", "{", "}");
        text.add("count:" + Formats.general(count)).add("sum:" + Formats.general(sum));
        for (Bucket bucket : buckets()) {
            text.add((includesLower(bucket) ? "[" : "(") + Formats.general(bucket.lower) + ","
                    + Formats.general(bucket.upper) + (includesUpper(bucket) ? "]:" : "):")
                    + Formats.general(bucket.count));
        }
        return text.toString();
    }

    public boolean includesLower(Bucket bucket) {
        return isCustom() ? bucket.lower == Double.NEGATIVE_INFINITY : bucket.lower < 0 || bucket.upper == 0;
    }

    public boolean includesUpper(Bucket bucket) {
        return isCustom() || bucket.upper >= 0;
    }
}
