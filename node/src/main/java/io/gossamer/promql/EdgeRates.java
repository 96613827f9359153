package io.gossamer.promql;

import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.QueryException;
import java.util.function.ToDoubleFunction;

/** Functions over {@code anchored} and {@code smoothed} ranges, which use the samples next to the range and do not extrapolate. */
final class EdgeRates {
    private EdgeRates() {}

    static ToDoubleFunction<Window> of(String function, boolean smoothed) {
        return window -> {
            Samples samples = window.samples;
            boolean before =
                    window.from > 0 && samples.time(window.from - 1) > window.start - Evaluator.LOOKBACK_MILLIS;
            boolean after = smoothed
                    && window.to < samples.size()
                    && samples.time(window.to) <= window.end + Evaluator.LOOKBACK_MILLIS
                    && (window.size() == 0 || samples.time(window.to - 1) < window.end);
            if (window.size() == 0 && !(before && after)) {
                return StepSeries.ABSENT;
            }
            int first = before ? window.from - 1 : window.from;
            int last = after ? window.to : window.to - 1;
            return switch (function) {
                case "changes" -> RangeFunctions.changes(samples, first, last + 1);
                case "resets" -> window.resetsBetween(first, last);
                case "delta" -> change(window, first, last, smoothed, false);
                case "increase" -> change(window, first, last, smoothed, true);
                default -> change(window, first, last, smoothed, true) / (window.range / 1000.0);
            };
        };
    }

    private static double change(Window window, int first, int last, boolean smoothed, boolean counter) {
        Samples samples = window.samples;
        double left = smoothed && samples.time(first) < window.start
                ? interpolate(samples, first, window.start, counter)
                : samples.value(first);
        double right = samples.time(last) > window.end
                ? interpolate(samples, last - 1, window.end, counter)
                : samples.value(last);
        double change = right - left;
        double previous = left;
        for (int i = window.from; counter && i <= window.to; i++) {
            double current = i < window.to ? samples.value(i) : right;
            change += current < previous ? previous : 0;
            previous = current;
        }
        return change;
    }

    /** The value at a time between a sample and the next. A counter that was reset is taken to rise from zero. */
    static double interpolate(Samples samples, int index, long time, boolean counter) {
        double next = samples.value(index + 1);
        double base = counter && next < samples.value(index) ? 0 : samples.value(index);
        return base + (next - base) * (time - samples.time(index)) / (samples.time(index + 1) - samples.time(index));
    }

    static void requireFloats(Samples samples) {
        if (samples.mayHaveHistograms()) {
            throw new QueryException(
                    QueryException.Kind.UNSUPPORTED,
                    "anchored and smoothed modifiers are not supported with native histograms");
        }
    }
}
