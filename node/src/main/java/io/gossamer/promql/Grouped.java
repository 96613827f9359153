package io.gossamer.promql;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.syntax.Expr;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** An aggregation that gives one series per group. */
final class Grouped implements Reducer {
    /** The state of one group, for all steps. */
    interface Accumulator {
        void add(StepSeries series);

        /** Takes another accumulator's {@link #state}. */
        void merge(StepSeries state);

        StepSeries state();

        StepSeries result();
    }

    private final Expr.Grouping grouping;
    private final Supplier<Accumulator> factory;
    private final Map<Labels, Accumulator> groups = new HashMap<>();

    /** Groups by metric name of which a member has lost its name. */
    private final Set<Labels> unnamed = new HashSet<>();

    Grouped(Expr.Grouping grouping, Supplier<Accumulator> factory) {
        this.grouping = grouping;
        this.factory = factory;
    }

    @Override
    public void add(StepSeries series) {
        if (!series.isEmpty()) {
            group(grouping.key(series.labels), series.dropName).add(series);
        }
    }

    @Override
    public void merge(StepSeries state) {
        group(state.labels, state.dropName).merge(state);
    }

    private Accumulator group(Labels key, boolean dropName) {
        if (dropName) {
            unnamed.add(key);
        }
        return groups.computeIfAbsent(key, absent -> factory.get());
    }

    @Override
    public void export(Consumer<StepSeries> sink) {
        emit(Accumulator::state, sink);
    }

    @Override
    public void finish(Consumer<StepSeries> sink) {
        emit(Accumulator::result, sink);
    }

    private void emit(Function<Accumulator, StepSeries> content, Consumer<StepSeries> sink) {
        new TreeMap<>(groups).forEach((key, accumulator) -> {
            StepSeries series = content.apply(accumulator);
            series.labels = key;
            series.dropName = unnamed.contains(key);
            sink.accept(series);
        });
    }
}
