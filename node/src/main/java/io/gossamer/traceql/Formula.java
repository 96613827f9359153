package io.gossamer.traceql;

import io.gossamer.proto.TraceQlSeries;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Arithmetic between metrics queries. Series are matched by their labels, and a side without labels applies to every series of the other.
 * A point exists where both sides have one and the result is finite.
 */
public sealed interface Formula {

    /** The result of one query. {@code complete} is false if series were left out for their number. */
    record Result(List<TraceQlSeries> series, String unit, boolean complete) {}

    /** Runs each query once, from left to right. */
    Result evaluate(Function<Query, Result> run);

    /** The names of the labels that each series has. */
    Set<String> labels();

    /** Whether a series that the result lacks is zero at every step. */
    default boolean isZeroIfAbsent() {
        return false;
    }

    record Leaf(Query query) implements Formula {
        private Metric.Series metric() {
            return (Metric.Series) Objects.requireNonNull(query.metric);
        }

        @Override
        public Result evaluate(Function<Query, Result> run) {
            return run.apply(query);
        }

        @Override
        public Set<String> labels() {
            Set<String> names = new TreeSet<>();
            metric().by().forEach(field -> names.add(field.toString()));
            if (!metric().quantiles().isEmpty()) {
                names.add("p");
            } else if (metric().function() == Metric.Function.HISTOGRAM_OVER_TIME) {
                names.add(SeriesTally.BUCKET);
            }
            return names;
        }

        @Override
        public boolean isZeroIfAbsent() {
            return metric().function().counts() && metric().cuts().isEmpty();
        }
    }

    /** Only as one operand of an {@link Operation}. */
    record Constant(double value) implements Formula {
        @Override
        public Result evaluate(Function<Query, Result> run) {
            return new Result(List.of(), "", true);
        }

        @Override
        public Set<String> labels() {
            return Set.of();
        }
    }

    record Operation(Operator operator, Formula left, Formula right) implements Formula {
        @Override
        public Result evaluate(Function<Query, Result> run) {
            return new SeriesArithmetic(this, left.evaluate(run), right.evaluate(run)).result();
        }

        @Override
        public Set<String> labels() {
            return left.labels().isEmpty() ? right.labels() : left.labels();
        }
    }

    record Filtered(Formula input, List<Metric.Cut> cuts) implements Formula {
        @Override
        public Result evaluate(Function<Query, Result> run) {
            return SeriesArithmetic.cut(input.evaluate(run), cuts);
        }

        @Override
        public Set<String> labels() {
            return input.labels();
        }
    }
}
