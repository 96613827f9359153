package io.gossamer.promql;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Applies a function to the range of each series at each step. */
final class RangeCall {
    private static final List<String> ANCHORED = List.of("changes", "delta", "increase", "rate", "resets");
    private static final List<String> SMOOTHED = List.of("delta", "increase", "rate");

    private final Evaluator evaluator;
    private final Expr.Call call;
    private final Steps steps;
    private final Consumer<StepSeries> sink;
    private final Expr argument;
    private final Expr.Shift shift;
    private final Expr.Edges edges;
    private final ToDoubleFunction<Window> function;
    private final Window window;
    private final StepSeries out;
    private final boolean expectsCounter;
    private String checkedName = "";

    RangeCall(Evaluator evaluator, Expr.Call call, Steps steps, Consumer<StepSeries> sink) {
        this.evaluator = evaluator;
        this.call = call;
        this.steps = steps;
        this.sink = sink;
        argument = call.input().orElseThrow();
        if (argument instanceof Expr.Selector selector) {
            shift = selector.shift();
            edges = selector.edges();
            window = new Window(evaluator.evaluation, argument, selector.range());
        } else {
            Expr.Subquery subquery = (Expr.Subquery) argument;
            shift = subquery.shift();
            edges = Expr.Edges.PLAIN;
            window = new Window(evaluator.evaluation, argument, subquery.range());
        }
        List<String> allowed = edges == Expr.Edges.ANCHORED ? ANCHORED : SMOOTHED;
        if (edges != Expr.Edges.PLAIN && !allowed.contains(call.function())) {
            throw QueryException.execution(edges.name().toLowerCase(Locale.ROOT) + " modifier can only be used with: "
                    + String.join(", ", allowed) + " - not with " + call.function());
        }
        function = edges == Expr.Edges.PLAIN
                ? RangeFunctions.of(call, evaluator.scalarArguments(call, steps), steps)
                : EdgeRates.of(call.function(), edges == Expr.Edges.SMOOTHED);
        out = evaluator.evaluation.newSeries(steps.count());
        expectsCounter = call.function().equals("rate") || call.function().equals("increase");
    }

    void run() {
        if (argument instanceof Expr.Selector selector) {
            long from = shift.apply(steps.start())
                    - window.range
                    + 1
                    - (edges == Expr.Edges.PLAIN ? 0 : Evaluator.LOOKBACK_MILLIS);
            long to = shift.apply(steps.last()) + (edges == Expr.Edges.SMOOTHED ? Evaluator.LOOKBACK_MILLIS : 0);
            evaluator.select(selector, from, to, (labels, samples) -> {
                samples.removeStaleMarkers();
                apply(labels, false, samples);
            });
            return;
        }
        Expr.Subquery subquery = (Expr.Subquery) argument;
        Steps inner = Evaluator.innerSteps(subquery, steps);
        Samples samples = new Samples();
        Consumer<StepSeries> each = series -> {
            series.copyTo(samples, inner);
            // A subquery skips and repeats samples, so a stored hint says nothing about its neighbours.
            for (int i = 0; samples.mayHaveHistograms() && i < samples.size(); i++) {
                Histogram histogram = samples.histogram(i);
                if (histogram != null && !histogram.isGauge()) {
                    samples.set(i, histogram.withHint(Histogram.Hint.UNKNOWN));
                }
            }
            apply(series.labels, series.dropName, samples);
        };
        if (Planner.isPerSeries(subquery.inner())) {
            evaluator.vector(subquery.inner(), inner, each);
        } else {
            evaluator.collect(subquery.inner(), inner).forEach(each);
        }
    }

    private void apply(Labels labels, boolean dropName, Samples samples) {
        if (samples.size() == 0) {
            return;
        }
        boolean keepsName =
                call.function().equals("last_over_time") || call.function().equals("first_over_time");
        boolean rolledUp = samples.time(0) < samples.rolledUpUntil();
        boolean widens = rolledUp && Rollups.widens(call.function());
        if (rolledUp) {
            Rollups.warnIfUnreliable(evaluator.evaluation, call);
        }
        boolean plain = edges == Expr.Edges.PLAIN;
        if (!plain) {
            EdgeRates.requireFloats(samples);
        }
        out.begin(labels, dropName || !keepsName);
        window.begin(labels, samples);
        for (int step = 0; step < out.values.length; step++) {
            long end = shift.apply(steps.time(step));
            window.slide(end - (widens ? Rollups.reach(samples, end, window.range) : window.range), end);
            window.step = step;
            out.values[step] = plain && window.size() == 0 ? StepSeries.ABSENT : function.applyAsDouble(window);
            if (window.result != null) {
                out.set(step, 0, window.result);
                window.result = null;
            }
            evaluator.evaluation.spend(window.size());
        }
        if (expectsCounter) {
            checkCounterName(labels);
        }
        sink.accept(out);
    }

    private void checkCounterName(Labels labels) {
        String name = labels.metricName();
        if (name.isEmpty() || name.equals(checkedName) || out.isEmpty() || out.hasHistograms()) {
            return;
        }
        checkedName = name;
        if (!labels.get("__type__").equals("counter")
                && Stream.of("_total", "_sum", "_count", "_bucket").noneMatch(name::endsWith)) {
            evaluator.evaluation.inform(
                    argument,
                    "metric might not be a counter, name does not end in _total/_sum/_count/_bucket: "
                            + Formats.quote(name));
        }
    }
}
