package io.gossamer.promql;

import io.gossamer.promql.model.Labels;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** For each set of labels, the steps at which it has had a value. */
final class StepsByLabels {
    private final Evaluation evaluation;
    private final Map<Labels, BitSet> steps = new HashMap<>();

    StepsByLabels(Evaluation evaluation) {
        this.evaluation = evaluation;
    }

    /** The set that is kept for these labels, which the caller may add to. */
    BitSet of(Labels labels, int stepCount) {
        return steps.computeIfAbsent(labels, absent -> {
            evaluation.hold(QueryLimits.SERIES_OVERHEAD + stepCount / Long.SIZE);
            return new BitSet(stepCount);
        });
    }

    /** An empty set for unknown labels. */
    BitSet get(Labels labels) {
        BitSet known = steps.get(labels);
        return known == null ? new BitSet(0) : known;
    }

    /** Records the series' steps under the labels, and returns whether all of them were new. */
    boolean add(Labels labels, StepSeries series) {
        BitSet known = of(labels, series.values.length);
        boolean disjoint = true;
        for (int step = 0; step < series.values.length; step++) {
            if (series.has(step)) {
                disjoint &= !known.get(step);
                known.set(step);
            }
        }
        return disjoint;
    }
}
