package io.gossamer.promql;

import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.promql.syntax.ValueType;
import java.util.function.Consumer;

/** The functions that return an instant vector. */
final class Functions {
    private Functions() {}

    static void evaluate(Evaluator evaluator, Expr.Call call, Steps steps, Consumer<StepSeries> sink) {
        switch (call.function()) {
            case "vector" ->
                sink.accept(new StepSeries(evaluator.scalar(call.arguments().get(0), steps)));
            case "timestamp" -> timestamp(evaluator, call.arguments().get(0), steps, sink);
            case "absent", "absent_over_time" -> absent(evaluator, call, steps, sink);
            case "label_replace", "label_join" -> LabelFunctions.evaluate(evaluator, call, steps, sink);
            case "sort", "sort_desc", "sort_by_label", "sort_by_label_desc" ->
                Sorting.evaluate(evaluator, call, steps, sink);
            case "histogram_quantile", "histogram_quantiles", "histogram_fraction" ->
                new DistributionCall(evaluator, call, steps).run(sink);
            case "info" -> new InfoJoin(evaluator, call, steps).run(sink);
            default -> {
                if (call.input()
                        .filter(input -> input.type() == ValueType.MATRIX)
                        .isPresent()) {
                    new RangeCall(evaluator, call, steps, sink).run();
                } else {
                    SampleFunctions.evaluate(evaluator, call, steps, sink);
                }
            }
        }
    }

    private static void timestamp(Evaluator evaluator, Expr argument, Steps steps, Consumer<StepSeries> sink) {
        if (argument instanceof Expr.Selector selector) {
            InstantSelector.evaluate(evaluator, selector, steps, true, sink);
            return;
        }
        evaluator.vector(argument, steps, series -> {
            for (int step = 0; step < series.values.length; step++) {
                if (series.has(step)) {
                    series.set(step, steps.time(step) / 1000.0, null);
                }
            }
            series.dropName = true;
            sink.accept(series);
        });
    }

    private static void absent(Evaluator evaluator, Expr.Call call, Steps steps, Consumer<StepSeries> sink) {
        Reducer reducer = new Absence(evaluator.evaluation, call, steps);
        evaluator.vector(Absence.operand(call), steps, reducer::add);
        reducer.finish(sink);
    }
}
