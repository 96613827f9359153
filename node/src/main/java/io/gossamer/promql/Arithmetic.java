package io.gossamer.promql;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Operator;
import org.jspecify.annotations.Nullable;

/** Applies one binary operator to pairs of samples, each of which is a float or a histogram. */
final class Arithmetic {
    private final Evaluation evaluation;
    private final Expr.Binary binary;
    private final Operator operator;

    Arithmetic(Evaluation evaluation, Expr.Binary binary) {
        this.evaluation = evaluation;
        this.binary = binary;
        operator = binary.operator();
    }

    /** Changes the series in place. A comparison keeps the vector's value, on whichever side it stands. */
    StepSeries withScalar(StepSeries series, double[] scalars, boolean scalarLeft) {
        boolean filters = operator.isComparison() && !binary.bool();
        for (int step = 0; step < scalars.length; step++) {
            double value = series.values[step];
            if (!series.has(step)) {
                continue;
            }
            if (scalarLeft) {
                apply(scalars[step], null, value, series.histogram(step), series, step);
            } else {
                apply(value, series.histogram(step), scalars[step], null, series, step);
            }
            if (filters && series.hasFloat(step)) {
                series.values[step] = value;
            }
        }
        series.dropName |= operator.isArithmetic() || binary.bool();
        return series;
    }

    /** Sets or removes the value of {@code out} at the step. */
    void apply(
            double left,
            @Nullable Histogram leftHistogram,
            double right,
            @Nullable Histogram rightHistogram,
            StepSeries out,
            int step) {
        out.remove(step);
        if (leftHistogram == null && rightHistogram == null && !operator.isTrim()) {
            double result = operator.apply(left, right);
            out.values[step] =
                    operator.isArithmetic() || binary.bool() ? result : result == 1 ? left : StepSeries.ABSENT;
        } else if (leftHistogram != null
                && rightHistogram != null
                && (operator == Operator.EQUAL || operator == Operator.NOT_EQUAL)) {
            boolean holds = leftHistogram.hasSameValuesAs(rightHistogram) == (operator == Operator.EQUAL);
            if (binary.bool()) {
                out.values[step] = holds ? 1 : 0;
            } else if (holds) {
                out.set(step, 0, leftHistogram);
            }
        } else if (leftHistogram != null
                && rightHistogram != null
                && (operator == Operator.ADD || operator == Operator.SUBTRACT)) {
            out.set(step, StepSeries.ABSENT, addOrSubtract(leftHistogram, rightHistogram));
        } else if (leftHistogram == null && rightHistogram != null && operator == Operator.MULTIPLY) {
            out.set(step, 0, rightHistogram.times(left));
        } else if (leftHistogram != null && rightHistogram == null && operator == Operator.MULTIPLY) {
            out.set(step, 0, leftHistogram.times(right));
        } else if (leftHistogram != null && rightHistogram == null && operator == Operator.DIVIDE) {
            out.set(step, 0, leftHistogram.dividedBy(right));
        } else if (leftHistogram != null && rightHistogram == null && operator.isTrim()) {
            out.set(step, 0, new HistogramTrim(leftHistogram, right, operator == Operator.TRIM_UPPER).result());
        } else {
            evaluation.inform(
                    binary,
                    "incompatible sample types encountered for binary operator " + Formats.quote(operator.symbol())
                            + ": " + (leftHistogram == null ? "float " : "histogram ") + operator.symbol()
                            + (rightHistogram == null ? " float" : " histogram"));
        }
    }

    private @Nullable Histogram addOrSubtract(Histogram left, Histogram right) {
        if (!left.isCompatibleWith(right)) {
            evaluation.warn(binary, "incompatible bucket layout encountered for binary operator " + operator.symbol());
            return null;
        }
        if (left.hasOtherBoundsThan(right)) {
            evaluation.informOfReconciling(binary, operator == Operator.ADD ? "addition" : "subtraction");
        }
        return operator == Operator.ADD ? left.plus(right) : left.minus(right).withHint(Histogram.Hint.GAUGE);
    }
}
