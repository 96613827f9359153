package io.gossamer.promql.model;

import java.util.Arrays;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The populated buckets on one side of a histogram, by ascending index. Immutable. */
public final class Buckets {
    public static final Buckets NONE = new Buckets(new int[0], new double[0]);

    private final int[] indexes;
    private final double[] counts;

    private Buckets(int[] indexes, double[] counts) {
        this.indexes = indexes;
        this.counts = counts;
    }

    public int size() {
        return indexes.length;
    }

    public int index(int position) {
        return indexes[position];
    }

    public double count(int position) {
        return counts[position];
    }

    Buckets map(DoubleUnaryOperator function) {
        Builder builder = new Builder();
        for (int i = 0; i < indexes.length; i++) {
            builder.add(indexes[i], function.applyAsDouble(counts[i]));
        }
        return builder.build();
    }

    /** Applies the function to the counts of each index that either side has. */
    Buckets combine(Buckets other, DoubleBinaryOperator function) {
        Builder builder = new Builder();
        int i = 0;
        int j = 0;
        while (i < size() || j < other.size()) {
            int index = Math.min(
                    i < size() ? indexes[i] : Integer.MAX_VALUE,
                    j < other.size() ? other.indexes[j] : Integer.MAX_VALUE);
            double left = i < size() && indexes[i] == index ? counts[i++] : 0;
            double right = j < other.size() && other.indexes[j] == index ? other.counts[j++] : 0;
            builder.add(index, function.applyAsDouble(left, right));
        }
        return builder.build();
    }

    boolean anyBelow(Buckets other) {
        return combine(other, (own, theirs) -> own < theirs ? 1 : 0).size() > 0;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Buckets that
                && Arrays.equals(indexes, that.indexes)
                && Arrays.equals(counts, that.counts);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(indexes) + Arrays.hashCode(counts);
    }

    /** Collects buckets by ascending index. Counts of a repeated index are added up. */
    public static final class Builder {
        private int[] indexes = new int[8];
        private double[] counts = new double[8];
        private int size;

        /** Throws {@link IllegalArgumentException} if the index is below the previous one. */
        public void add(int index, double count) {
            if (count == 0) {
                return;
            }
            if (size > 0 && index <= indexes[size - 1]) {
                if (index < indexes[size - 1]) {
                    throw new IllegalArgumentException("the buckets of a histogram are out of order");
                }
                counts[size - 1] += count;
                size -= counts[size - 1] == 0 ? 1 : 0;
                return;
            }
            if (size == indexes.length) {
                indexes = Arrays.copyOf(indexes, 2 * size);
                counts = Arrays.copyOf(counts, 2 * size);
            }
            indexes[size] = index;
            counts[size++] = count;
        }

        public Buckets build() {
            return size == 0 ? NONE : new Buckets(Arrays.copyOf(indexes, size), Arrays.copyOf(counts, size));
        }
    }
}
