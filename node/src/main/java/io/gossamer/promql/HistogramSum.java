package io.gossamer.promql;

import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.syntax.Expr;
import org.jspecify.annotations.Nullable;

/** The sum or mean of histograms, with compensation for rounding. */
final class HistogramSum {
    private final Evaluation evaluation;
    private final Expr about;
    private final boolean mean;
    private @Nullable Histogram total;
    private @Nullable Histogram error;
    private double count;
    private boolean incompatible;
    private boolean sawReset;
    private boolean sawNoReset;

    HistogramSum(Evaluation evaluation, Expr about, boolean mean) {
        this.evaluation = evaluation;
        this.about = about;
        this.mean = mean;
    }

    void add(Histogram histogram, Labels labels) {
        merge(mean ? histogram.times(Statistics.MEAN_SCALE) : histogram, 1, labels);
    }

    /** Adds another sum's {@link #partial} and {@link #count}. */
    void merge(@Nullable Histogram partial, double partialCount, Labels labels) {
        count += partialCount;
        if (partial == null || incompatible) {
            incompatible = true;
            return;
        }
        evaluation.spend(QueryLimits.SERIES_OVERHEAD + partial.positive().size());
        sawReset |= partial.hint() == Histogram.Hint.RESET;
        sawNoReset |= partial.hint() == Histogram.Hint.NOT_RESET;
        if (sawReset && sawNoReset) {
            evaluation.warn(about, "conflicting counter resets during histogram aggregation");
        }
        if (total == null) {
            total = partial;
        } else if (!total.isCompatibleWith(partial)) {
            evaluation.warnOfMixedSchemas(about, labels);
            incompatible = true;
        } else {
            if (total.hasOtherBoundsThan(partial)) {
                evaluation.informOfReconciling(about, "aggregation");
            }
            Histogram lost = total.combine(partial, Statistics::roundingError);
            error = error == null ? lost : error.plus(lost);
            total = total.plus(partial);
        }
    }

    double count() {
        return count;
    }

    /** Null if the histograms do not fit together. */
    @Nullable
    Histogram partial() {
        if (incompatible || total == null) {
            return null;
        }
        return error == null
                ? total
                : total.combine(error, Statistics::corrected).withHint(total.hint());
    }

    @Nullable
    Histogram result() {
        Histogram sum = partial();
        return sum == null || !mean ? sum : sum.map(value -> value / count / Statistics.MEAN_SCALE);
    }
}
