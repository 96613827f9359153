package io.gossamer.promql;

import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Operator;
import io.gossamer.promql.syntax.Steps;
import java.util.BitSet;
import java.util.function.Consumer;

/** {@code and}, {@code or} and {@code unless}. They keep one bit per step of one side, and stream both. */
final class SetOperators {
    private SetOperators() {}

    static void evaluate(Evaluator evaluator, Expr.Binary binary, Steps steps, Consumer<StepSeries> sink) {
        Expr.Grouping grouping = binary.matching().grouping();
        StepsByLabels present = new StepsByLabels(evaluator.evaluation);
        boolean union = binary.operator() == Operator.OR;
        evaluator.vector(union ? binary.left() : binary.right(), steps, series -> {
            present.add(grouping.key(series.labels), series);
            if (union) {
                sink.accept(series);
            }
        });
        evaluator.vector(union ? binary.right() : binary.left(), steps, series -> {
            BitSet matched = present.get(grouping.key(series.labels));
            for (int step = 0; step < series.values.length; step++) {
                if (matched.get(step) != (binary.operator() == Operator.AND)) {
                    series.remove(step);
                }
            }
            sink.accept(series);
        });
    }
}
