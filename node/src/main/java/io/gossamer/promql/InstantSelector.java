package io.gossamer.promql;

import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Steps;
import java.util.function.Consumer;

/** Gives each step the newest sample within the lookback. */
final class InstantSelector {
    private InstantSelector() {}

    /** With {@code timestamps}, a step gets the time of its sample in place of the value. */
    static void evaluate(
            Evaluator evaluator, Expr.Selector selector, Steps steps, boolean timestamps, Consumer<StepSeries> sink) {
        boolean smoothed = selector.edges() == Expr.Edges.SMOOTHED && !timestamps;
        Expr.Shift shift = selector.shift();
        StepSeries out = evaluator.evaluation.newSeries(steps.count());
        long from = shift.apply(steps.start()) - Evaluator.LOOKBACK_MILLIS + 1;
        long to = shift.apply(steps.last()) + (smoothed ? Evaluator.LOOKBACK_MILLIS : 0);
        evaluator.select(selector, from, to, (labels, samples) -> {
            out.begin(labels, timestamps);
            if (smoothed) {
                EdgeRates.requireFloats(samples);
                samples.removeStaleMarkers();
            }
            int next = 0;
            for (int step = 0; step < out.values.length; step++) {
                long time = shift.apply(steps.time(step));
                while (next < samples.size() && samples.time(next) <= time) {
                    next++;
                }
                int index = next - 1;
                if (index < 0
                        || samples.time(index) <= time - Rollups.reach(samples, time, Evaluator.LOOKBACK_MILLIS)
                        || Samples.isStale(samples.value(index))) {
                    out.values[step] = StepSeries.ABSENT;
                } else if (timestamps) {
                    out.values[step] = samples.time(index) / 1000.0;
                } else if (smoothed
                        && samples.time(index) < time
                        && next < samples.size()
                        && samples.time(next) <= time + Evaluator.LOOKBACK_MILLIS) {
                    out.values[step] = EdgeRates.interpolate(samples, index, time, false);
                } else {
                    out.set(step, samples.value(index), samples.histogram(index));
                }
            }
            sink.accept(out);
        });
    }
}
