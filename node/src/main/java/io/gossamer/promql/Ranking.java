package io.gossamer.promql;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.syntax.Aggregator;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.QueryException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code topk}, {@code bottomk} and {@code limitk}, with one bounded heap per group and step. Labels decide ties. */
final class Ranking implements Reducer {
    /** An entry's size in samples. */
    private static final int ENTRY_SIZE = 5;

    private record Entry(
            StepSeries.Identity identity,
            double value,
            @Nullable Histogram histogram) {}

    private final Evaluation evaluation;
    private final Expr.Aggregation aggregation;
    private final double[] limits;

    /** The best comes first, and NaN last. */
    private final Comparator<Entry> order;

    /** Each heap has its worst entry on top. */
    private final Map<Labels, List<PriorityQueue<Entry>>> groups = new HashMap<>();

    Ranking(Evaluation evaluation, Expr.Aggregation aggregation, double[] limits) {
        for (double limit : limits) {
            if (Double.isNaN(limit)) {
                throw QueryException.execution("Parameter value is NaN");
            }
            if (limit >= 0x1p63) {
                throw QueryException.execution("Scalar value " + Formats.general(limit) + " overflows int64");
            }
        }
        this.evaluation = evaluation;
        this.aggregation = aggregation;
        this.limits = limits;
        Comparator<Entry> byLabels =
                Comparator.comparing(entry -> entry.identity().labels());
        double sign = aggregation.aggregator() == Aggregator.TOPK ? -1 : 1;
        order = aggregation.aggregator() == Aggregator.LIMITK
                ? byLabels
                : Comparator.<Entry>comparingDouble(entry -> sign * entry.value() + 0.0)
                        .thenComparing(byLabels);
    }

    @Override
    public void add(StepSeries series) {
        if (aggregation.aggregator() != Aggregator.LIMITK) {
            Reducer.ignoreHistograms(evaluation, aggregation, series);
        }
        if (series.isEmpty()) {
            return;
        }
        List<PriorityQueue<Entry>> heaps =
                groups.computeIfAbsent(aggregation.grouping().key(series.labels), absent -> {
                    evaluation.hold(QueryLimits.SERIES_OVERHEAD + 8L * limits.length);
                    return Stream.generate(() -> new PriorityQueue<>(1, order.reversed()))
                            .limit(limits.length)
                            .toList();
                });
        StepSeries.Identity identity = series.identity();
        for (int step = 0; step < limits.length; step++) {
            if (!series.has(step) || limits[step] < 1) {
                continue;
            }
            PriorityQueue<Entry> heap = heaps.get(step);
            Entry entry = new Entry(identity, series.values[step], series.histogram(step));
            if (heap.size() < (long) limits[step]) {
                evaluation.hold(ENTRY_SIZE);
                evaluation.hold(entry.histogram());
                heap.add(entry);
            } else if (order.compare(entry, heap.element()) < 0) {
                heap.remove();
                heap.add(entry);
            }
        }
    }

    @Override
    public void finish(Consumer<StepSeries> sink) {
        for (List<PriorityQueue<Entry>> heaps : new TreeMap<>(groups).values()) {
            Map<StepSeries.Identity, StepSeries> chosen = new LinkedHashMap<>();
            for (int step = 0; step < limits.length; step++) {
                for (Entry entry : heaps.get(step).stream().sorted(order).toList()) {
                    chosen.computeIfAbsent(
                                    entry.identity(),
                                    identity -> evaluation
                                            .newSeries(limits.length)
                                            .begin(identity.labels(), identity.dropName()))
                            .set(step, entry.value(), entry.histogram());
                }
            }
            chosen.values().forEach(sink);
        }
    }
}
