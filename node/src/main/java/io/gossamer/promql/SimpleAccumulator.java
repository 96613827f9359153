package io.gossamer.promql;

import io.gossamer.promql.syntax.Aggregator;
import io.gossamer.promql.syntax.Expr;

/** {@code count}, {@code group}, {@code min} and {@code max}, whose state is their result so far. */
final class SimpleAccumulator implements Grouped.Accumulator {
    private final Evaluation evaluation;
    private final Expr.Aggregation aggregation;
    private final StepSeries result;

    SimpleAccumulator(Evaluation evaluation, Expr.Aggregation aggregation, int steps) {
        this.evaluation = evaluation;
        this.aggregation = aggregation;
        result = evaluation.newSeries(steps);
    }

    @Override
    public void add(StepSeries series) {
        if (aggregation.aggregator() == Aggregator.COUNT || aggregation.aggregator() == Aggregator.GROUP) {
            for (int step = 0; step < series.values.length; step++) {
                series.values[step] = series.has(step) ? 1 : StepSeries.ABSENT;
            }
        } else {
            Reducer.ignoreHistograms(evaluation, aggregation, series);
        }
        merge(series);
    }

    @Override
    public void merge(StepSeries state) {
        Aggregator aggregator = aggregation.aggregator();
        double[] values = result.values;
        for (int step = 0; step < values.length; step++) {
            double value = state.values[step];
            if (StepSeries.isAbsent(value)) {
                continue;
            }
            // An absent value is NaN too.
            if (Double.isNaN(values[step])
                    || (aggregator == Aggregator.MIN
                            ? value < values[step]
                            : aggregator == Aggregator.MAX && value > values[step])) {
                values[step] = value;
            } else if (aggregator == Aggregator.COUNT) {
                values[step] += value;
            }
        }
    }

    @Override
    public StepSeries state() {
        return result;
    }

    @Override
    public StepSeries result() {
        return result;
    }
}
