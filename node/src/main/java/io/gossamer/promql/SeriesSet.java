package io.gossamer.promql;

import io.gossamer.promql.syntax.QueryException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Keeps the series that it receives, in order. Two with the same labels become one, unless they share a step. */
final class SeriesSet implements Consumer<StepSeries> {
    private final Evaluation evaluation;
    private final Map<StepSeries.Identity, StepSeries> all = new LinkedHashMap<>();

    SeriesSet(Evaluation evaluation) {
        this.evaluation = evaluation;
    }

    static QueryException duplicate() {
        return QueryException.execution("vector cannot contain metrics with the same labelset");
    }

    @Override
    public void accept(StepSeries series) {
        if (series.isEmpty()) {
            return;
        }
        StepSeries known = all.get(series.identity());
        if (known == null) {
            all.put(series.identity(), evaluation.retain(series));
            return;
        }
        for (int step = 0; step < series.values.length; step++) {
            if (series.has(step)) {
                if (known.has(step)) {
                    throw duplicate();
                }
                known.set(step, series.values[step], series.histogram(step));
                evaluation.hold(series.histogram(step));
            }
        }
    }

    List<StepSeries> toList() {
        return new ArrayList<>(all.values());
    }
}
