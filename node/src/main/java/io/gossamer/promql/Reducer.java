package io.gossamer.promql;

import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Steps;
import java.util.function.Consumer;

/**
 * An operator that reads all series before it gives any. One on each node can read that node's series, and one more can merge what they
 * export. The order of the series does not matter, apart from rounding.
 */
interface Reducer {
    void add(StepSeries series);

    void finish(Consumer<StepSeries> sink);

    /** Gives the state in place of the result. Its values may be longer than the number of steps. */
    default void export(Consumer<StepSeries> sink) {
        finish(sink);
    }

    /** Takes what another reducer exported. */
    default void merge(StepSeries state) {
        add(state);
    }

    static Reducer of(Evaluator evaluator, Expr.Aggregation aggregation, Steps steps) {
        Evaluation evaluation = evaluator.evaluation;
        int count = steps.count();
        Expr parameter = aggregation.parameter();
        if (parameter == null) {
            return new Grouped(aggregation.grouping(), () -> switch (aggregation.aggregator()) {
                case SUM, AVG -> new SumAccumulator(evaluation, aggregation, count);
                case STDDEV, STDVAR -> new VarianceAccumulator(evaluation, aggregation, count);
                default -> new SimpleAccumulator(evaluation, aggregation, count);
            });
        }
        if (parameter instanceof Expr.StringLiteral label) {
            return new ValueCounts(evaluation, aggregation.grouping(), label.value(), count);
        }
        double[] values = evaluator.scalar(parameter, steps);
        return switch (aggregation.aggregator()) {
            case QUANTILE -> QuantileAccumulator.grouped(evaluation, aggregation, parameter, values);
            case LIMIT_RATIO -> new RatioSample(evaluation, parameter, values);
            default -> new Ranking(evaluation, aggregation, values);
        };
    }

    /** For aggregations of floats only. */
    static void ignoreHistograms(Evaluation evaluation, Expr.Aggregation aggregation, StepSeries series) {
        if (series.hasHistograms()) {
            evaluation.inform(
                    aggregation.operand(),
                    "ignored histogram in " + aggregation.aggregator().keyword() + " aggregation");
            series.dropHistograms();
        }
    }
}
