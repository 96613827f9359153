package io.gossamer.promql;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.QueryException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** {@code count_values}. */
final class ValueCounts implements Reducer {
    private final Evaluation evaluation;
    private final Expr.Grouping grouping;
    private final String label;
    private final int steps;
    private final Map<Labels, StepSeries> counts = new HashMap<>();

    ValueCounts(Evaluation evaluation, Expr.Grouping grouping, String label, int steps) {
        if (!Labels.isValidName(label)) {
            throw QueryException.execution("invalid label name " + Formats.quote(label));
        }
        this.evaluation = evaluation;
        this.grouping = grouping;
        this.label = label;
        this.steps = steps;
    }

    @Override
    public void add(StepSeries series) {
        Labels group = grouping.key(series.dropName ? series.labels.withoutMetadata() : series.labels);
        boolean labelled = !grouping.excludes() || !grouping.names().contains(label);
        for (int step = 0; step < steps; step++) {
            if (series.has(step)) {
                evaluation.spend(QueryLimits.SERIES_OVERHEAD);
                Histogram histogram = series.histogram(step);
                String value = histogram == null ? Formats.plain(series.values[step]) : histogram.toString();
                count(labelled ? group.with(label, value) : group, step, 1);
            }
        }
    }

    @Override
    public void merge(StepSeries state) {
        for (int step = 0; step < steps; step++) {
            if (state.hasFloat(step)) {
                count(state.labels, step, state.values[step]);
            }
        }
    }

    private void count(Labels labels, int step, double count) {
        StepSeries series = counts.computeIfAbsent(
                labels, absent -> evaluation.newSeries(steps).begin(labels, false));
        series.values[step] = series.hasFloat(step) ? series.values[step] + count : count;
    }

    @Override
    public void finish(Consumer<StepSeries> sink) {
        new TreeMap<>(counts).values().forEach(sink);
    }
}
