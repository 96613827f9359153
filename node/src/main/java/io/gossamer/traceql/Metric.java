package io.gossamer.traceql;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The end of a query that turns spans into numbers. */
sealed interface Metric {
    /** Everything that is evaluated on each span. */
    List<Expression> expressions();

    /** @param value what is aggregated; the duration for counts, where it picks exemplars */
    record Series(Function function, Expression value, List<Double> quantiles, List<Expression> by, List<Cut> cuts)
            implements Metric {
        @Override
        public List<Expression> expressions() {
            List<Expression> all = new ArrayList<>(by);
            all.add(value);
            return all;
        }
    }

    /** The selection is the spans that meet the condition and start in [from, to). */
    record Compare(Expression selection, int topValues, long fromNanos, long toNanos) implements Metric {
        @Override
        public List<Expression> expressions() {
            return List.of(selection);
        }
    }

    enum Function {
        RATE,
        COUNT_OVER_TIME,
        SUM_OVER_TIME,
        MIN_OVER_TIME,
        MAX_OVER_TIME,
        AVG_OVER_TIME,
        QUANTILE_OVER_TIME,
        HISTOGRAM_OVER_TIME;

        /** Whether a step without spans has the value zero. */
        boolean counts() {
            return this == RATE || this == COUNT_OVER_TIME || this == HISTOGRAM_OVER_TIME;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Removes points from the result. */
    sealed interface Cut {
        /** Removes from the points of one step those that the cuts reject. */
        static <T> void apply(List<Cut> cuts, List<T> points, ToDoubleFunction<T> value) {
            for (Cut cut : cuts) {
                if (cut instanceof Threshold threshold) {
                    points.removeIf(point ->
                            !Values.compare(threshold.operator(), value.applyAsDouble(point), threshold.value()));
                } else if (cut instanceof Rank rank) {
                    points.sort(Comparator.comparingDouble(
                            point -> rank.top() ? -value.applyAsDouble(point) : value.applyAsDouble(point)));
                    points.subList(Math.min(points.size(), rank.count()), points.size())
                            .clear();
                }
            }
        }
    }

    /** {@code topk} or {@code bottomk}, at each step. */
    record Rank(boolean top, int count) implements Cut {}

    record Threshold(Operator operator, double value) implements Cut {}
}
