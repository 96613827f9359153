package io.gossamer.promql;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Samples;
import org.jspecify.annotations.Nullable;

/** {@code rate}, {@code increase} and {@code delta}, and their variants that use only the last two samples. */
final class Rates {
    private Rates() {}

    static double extrapolated(Window window, boolean counter, boolean perSecond) {
        int histograms = window.histograms();
        if (histograms > 0 && histograms < window.size()) {
            return window.refuseMixedTypes();
        }
        if (window.size() < 2) {
            return StepSeries.ABSENT;
        }
        if (histograms > 0) {
            Histogram change = histogramChange(window, counter);
            return change == null
                    ? StepSeries.ABSENT
                    : window.give(change.times(factor(
                            window,
                            counter,
                            perSecond,
                            window.histogram(window.from).count(),
                            change.count())));
        }
        Samples samples = window.samples;
        int last = window.to - 1;
        double first = samples.value(window.from);
        double change = samples.value(last) - first;
        if (counter && window.resetsBetween(window.from, last) > 0) {
            for (int i = window.from; i < last; i++) {
                change += samples.value(i + 1) < samples.value(i) ? samples.value(i) : 0;
            }
        }
        return change * factor(window, counter, perSecond, first, change);
    }

    /**
     * Scales the change between the first and last sample to the range. A series whose samples stop well short of a boundary is taken to
     * start or end half an interval beyond them, and a counter is never extended below zero.
     */
    private static double factor(Window window, boolean counter, boolean perSecond, double first, double change) {
        long firstTime = window.samples.time(window.from);
        long lastTime = window.samples.time(window.to - 1);
        double sampled = (double) (lastTime - firstTime);
        double interval = sampled / (window.size() - 1);
        double before = (double) (firstTime - window.start);
        double after = (double) (window.end - lastTime);
        before = before >= interval * 1.1 ? interval / 2 : before;
        after = after >= interval * 1.1 ? interval / 2 : after;
        if (counter && change > 0 && first >= 0 && sampled * first < before * change) {
            before = sampled * (first / change);
        }
        double covered = (sampled + before + after) / sampled;
        long length = window.end - window.start;
        return perSecond
                ? covered / (length * 0.001)
                : length == window.range ? covered : covered * window.range / length;
    }

    private static @Nullable Histogram histogramChange(Window window, boolean counter) {
        int last = window.to - 1;
        // After a reset, nothing of the first sample matters, not even its layout.
        int first = counter && window.resetsBetween(window.from, window.from + 1) > 0 ? window.from + 1 : window.from;
        Histogram change = window.histogram(last);
        int schema = change.schema();
        for (int i = window.from; i <= last; i++) {
            if (counter || i == window.from || i == last) {
                checkKind(window, window.histogram(i), counter);
                if (i >= first && !window.histogram(i).isCompatibleWith(change)) {
                    window.evaluation.warnOfMixedSchemas(window.argument, window.labels);
                    return null;
                }
                schema = i >= first ? Math.min(schema, window.histogram(i).schema()) : schema;
            }
        }
        change = change.withSchema(schema);
        if (first == window.from) {
            change = subtract(window, change, window.histogram(first));
        }
        for (int i = first; counter && i < last; i++) {
            if (window.resetsBetween(i, i + 1) > 0) {
                if (change.hasOtherBoundsThan(window.histogram(i))) {
                    window.evaluation.informOfReconciling(window.argument, "addition");
                }
                change = change.plus(window.histogram(i));
            }
        }
        return change.withHint(Histogram.Hint.GAUGE);
    }

    static double instant(Window window, boolean rate) {
        if (window.size() < 2) {
            return StepSeries.ABSENT;
        }
        Samples samples = window.samples;
        int last = window.to - 1;
        double seconds = rate ? (samples.time(last) - samples.time(last - 1)) / 1000.0 : 1;
        Histogram previous = samples.histogram(last - 1);
        Histogram current = samples.histogram(last);
        if (previous == null && current == null) {
            boolean reset = rate && samples.value(last) < samples.value(last - 1);
            return (samples.value(last) - (reset ? 0 : samples.value(last - 1))) / seconds;
        }
        if (previous == null || current == null) {
            return window.refuseMixedTypes();
        }
        checkKind(window, previous, rate);
        checkKind(window, current, rate);
        if (!rate && !current.isCompatibleWith(previous)) {
            window.evaluation.warnOfMixedSchemas(window.argument, window.labels);
            return StepSeries.ABSENT;
        }
        Histogram change = rate && current.isResetSince(previous) ? current : subtract(window, current, previous);
        return window.give(change.dividedBy(seconds).withHint(Histogram.Hint.GAUGE));
    }

    private static Histogram subtract(Window window, Histogram later, Histogram earlier) {
        if (later.hasOtherBoundsThan(earlier)) {
            window.evaluation.informOfReconciling(window.argument, "subtraction");
        }
        return later.minus(earlier);
    }

    private static void checkKind(Window window, Histogram histogram, boolean counter) {
        if (histogram.isGauge() == counter) {
            window.evaluation.warn(
                    window.argument,
                    "this native histogram metric is not a " + (counter ? "counter: " : "gauge: ")
                            + Formats.quote(window.labels.metricName()));
        }
    }
}
