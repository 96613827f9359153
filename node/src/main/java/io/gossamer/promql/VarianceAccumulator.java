package io.gossamer.promql;

import io.gossamer.promql.syntax.Aggregator;
import io.gossamer.promql.syntax.Expr;

/** {@code stddev} and {@code stdvar}, by Chan's method. The state has three columns: counts, means and summed squared distances. */
final class VarianceAccumulator implements Grouped.Accumulator {
    private final Evaluation evaluation;
    private final Expr.Aggregation aggregation;
    private final int steps;
    private final double[] columns;

    VarianceAccumulator(Evaluation evaluation, Expr.Aggregation aggregation, int steps) {
        this.evaluation = evaluation;
        this.aggregation = aggregation;
        this.steps = steps;
        columns = evaluation.allocate(3 * steps);
    }

    @Override
    public void add(StepSeries series) {
        Reducer.ignoreHistograms(evaluation, aggregation, series);
        for (int step = 0; step < steps; step++) {
            if (series.hasFloat(step)) {
                add(step, 1, series.values[step], Double.isFinite(series.values[step]) ? 0 : Double.NaN);
            }
        }
    }

    @Override
    public void merge(StepSeries state) {
        for (int step = 0; step < steps; step++) {
            if (state.values[step] > 0) {
                add(step, state.values[step], state.values[steps + step], state.values[2 * steps + step]);
            }
        }
    }

    private void add(int step, double count, double mean, double squares) {
        double share = count / (columns[step] + count);
        double distance = mean - columns[steps + step];
        columns[2 * steps + step] += squares + columns[step] * share * distance * distance;
        columns[steps + step] += distance * share;
        columns[step] += count;
    }

    @Override
    public StepSeries state() {
        return new StepSeries(columns);
    }

    @Override
    public StepSeries result() {
        StepSeries result = new StepSeries(new double[steps]);
        for (int step = 0; step < steps; step++) {
            double variance = columns[2 * steps + step] / columns[step];
            result.values[step] = columns[step] == 0
                    ? StepSeries.ABSENT
                    : aggregation.aggregator() == Aggregator.STDDEV ? Math.sqrt(variance) : variance;
        }
        return result;
    }
}
