package io.gossamer.promql;

import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.syntax.Aggregator;
import io.gossamer.promql.syntax.Expr;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code sum} and {@code avg}, with compensation for rounding. The state has three columns for floats: sums, rounding errors and counts.
 * If there are histograms, their counts and their sums follow.
 */
final class SumAccumulator implements Grouped.Accumulator {
    private final Evaluation evaluation;
    private final Expr operand;
    private final boolean mean;
    private final int steps;
    private final double[] columns;
    private final Map<Integer, HistogramSum> histograms = new HashMap<>();

    SumAccumulator(Evaluation evaluation, Expr.Aggregation aggregation, int steps) {
        this.evaluation = evaluation;
        this.steps = steps;
        operand = aggregation.operand();
        mean = aggregation.aggregator() == Aggregator.AVG;
        columns = evaluation.allocate(3 * steps);
    }

    @Override
    public void add(StepSeries series) {
        double scale = mean ? Statistics.MEAN_SCALE : 1;
        double[] values = series.values;
        for (int step = 0; step < steps; step++) {
            if (!StepSeries.isAbsent(values[step])) {
                add(step, values[step] * scale, 1);
            }
        }
        if (series.hasHistograms()) {
            for (int step = 0; step < steps; step++) {
                Histogram histogram = series.histogram(step);
                if (histogram != null) {
                    histogramSum(step, histogram).add(histogram, series.labels);
                }
            }
        }
    }

    private void add(int step, double value, double count) {
        columns[steps + step] += Statistics.roundingError(columns[step], value);
        columns[step] += value;
        columns[2 * steps + step] += count;
    }

    private HistogramSum histogramSum(int step, @Nullable Histogram first) {
        return histograms.computeIfAbsent(step, absent -> {
            evaluation.hold(first);
            return new HistogramSum(evaluation, operand, mean);
        });
    }

    @Override
    public void merge(StepSeries state) {
        for (int step = 0; step < steps; step++) {
            add(step, state.values[step], state.values[2 * steps + step]);
            columns[steps + step] += state.values[steps + step];
            if (state.values.length > columns.length && state.hasFloat(3 * steps + step)) {
                Histogram partial = state.histogram(4 * steps + step);
                histogramSum(step, partial).merge(partial, state.values[3 * steps + step], state.labels);
            }
        }
    }

    @Override
    public StepSeries state() {
        if (histograms.isEmpty()) {
            return new StepSeries(columns);
        }
        StepSeries state = evaluation.newSeries(5 * steps);
        System.arraycopy(columns, 0, state.values, 0, columns.length);
        histograms.forEach((step, sum) -> {
            state.values[3 * steps + step] = sum.count();
            state.set(4 * steps + step, StepSeries.ABSENT, sum.partial());
        });
        return state;
    }

    @Override
    public StepSeries result() {
        StepSeries result = new StepSeries(new double[steps]);
        for (int step = 0; step < steps; step++) {
            double count = columns[2 * steps + step];
            double sum = Statistics.corrected(columns[step], columns[steps + step]);
            result.values[step] = count == 0 ? StepSeries.ABSENT : mean ? sum / count / Statistics.MEAN_SCALE : sum;
        }
        histograms.forEach((step, sum) -> {
            boolean mixed = result.hasFloat(step);
            if (mixed) {
                evaluation.warn(operand, "encountered a mix of histograms and floats for aggregation");
            }
            result.set(step, StepSeries.ABSENT, mixed ? null : sum.result());
        });
        return result;
    }
}
