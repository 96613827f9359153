package io.gossamer.promql;

import io.gossamer.promql.syntax.Expr;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** {@code quantile}, which needs every value. The state is the values of the group's series, one series after the other. */
final class QuantileAccumulator implements Grouped.Accumulator {
    private final Evaluation evaluation;
    private final Expr.Aggregation aggregation;
    private final double[] quantiles;
    private final List<double[]> members = new ArrayList<>();

    private QuantileAccumulator(Evaluation evaluation, Expr.Aggregation aggregation, double[] quantiles) {
        this.evaluation = evaluation;
        this.aggregation = aggregation;
        this.quantiles = quantiles;
    }

    static Reducer grouped(Evaluation evaluation, Expr.Aggregation aggregation, Expr parameter, double[] quantiles) {
        Arrays.stream(quantiles).distinct().forEach(quantile -> evaluation.checkQuantile(parameter, quantile));
        return new Grouped(aggregation.grouping(), () -> new QuantileAccumulator(evaluation, aggregation, quantiles));
    }

    @Override
    public void add(StepSeries series) {
        Reducer.ignoreHistograms(evaluation, aggregation, series);
        merge(series);
    }

    @Override
    public void merge(StepSeries state) {
        evaluation.hold(state.values.length + 4L);
        for (int start = 0; start < state.values.length; start += quantiles.length) {
            members.add(Arrays.copyOfRange(state.values, start, start + quantiles.length));
        }
    }

    @Override
    public StepSeries state() {
        return new StepSeries(members.stream().flatMapToDouble(Arrays::stream).toArray());
    }

    @Override
    public StepSeries result() {
        StepSeries result = evaluation.newSeries(quantiles.length);
        double[] column = new double[members.size()];
        for (int step = 0; step < quantiles.length; step++) {
            evaluation.spend(column.length);
            int size = 0;
            for (double[] member : members) {
                if (!StepSeries.isAbsent(member[step])) {
                    column[size++] = member[step];
                }
            }
            if (size > 0) {
                result.values[step] = Statistics.quantile(quantiles[step], Arrays.copyOf(column, size));
            }
        }
        return result;
    }
}
