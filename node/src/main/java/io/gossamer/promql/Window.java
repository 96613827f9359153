package io.gossamer.promql;

import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.Expr;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The range of one series at one step. It slides forward over the series' samples, which hold no stale markers. */
final class Window {
    final Evaluation evaluation;

    /** The range vector, to which annotations point. */
    final Expr argument;

    /** The length of the range in the query, which rolled-up data may widen. */
    final long range;

    Labels labels = Labels.EMPTY;
    Samples samples = new Samples();

    /** The samples from index {@code from} up to, but not including, {@code to} lie after {@code start} and not after {@code end}. */
    int from;

    int to;
    long start;
    long end;
    int step;

    /** Set by a function whose result is a histogram. */
    @Nullable
    Histogram result;

    /** For each sample, the number of counter resets up to it. Filled on first use. */
    private int[] resets = new int[0];

    private boolean resetsKnown;

    Window(Evaluation evaluation, Expr argument, long range) {
        this.evaluation = evaluation;
        this.argument = argument;
        this.range = range;
    }

    void begin(Labels newLabels, Samples newSamples) {
        labels = newLabels;
        samples = newSamples;
        from = 0;
        to = 0;
        resetsKnown = false;
    }

    /** Neither boundary may move back. */
    void slide(long newStart, long newEnd) {
        start = newStart;
        end = newEnd;
        int size = samples.size();
        while (to < size && samples.time(to) <= newEnd) {
            to++;
        }
        while (from < to && samples.time(from) <= newStart) {
            from++;
        }
    }

    int size() {
        return to - from;
    }

    int histograms() {
        int count = 0;
        for (int i = from; samples.mayHaveHistograms() && i < to; i++) {
            count += samples.histogram(i) == null ? 0 : 1;
        }
        return count;
    }

    /** For an index that is known to hold one. */
    Histogram histogram(int index) {
        return Objects.requireNonNull(samples.histogram(index));
    }

    /** Sets a histogram as the result, and returns what the function then has to return. */
    double give(@Nullable Histogram histogram) {
        result = histogram;
        return StepSeries.ABSENT;
    }

    double giveSample(int index) {
        result = samples.histogram(index);
        return samples.value(index);
    }

    double refuseMixedTypes() {
        evaluation.warn(argument, "encountered a mix of histograms and floats" + Evaluation.forMetric(labels));
        return StepSeries.ABSENT;
    }

    /** This window without its histograms. */
    Window floats() {
        if (histograms() == 0) {
            return this;
        }
        Window floats = new Window(evaluation, argument, range);
        for (int i = from; i < to; i++) {
            if (samples.histogram(i) == null) {
                floats.samples.add(samples, i);
            }
        }
        floats.slide(start, end);
        floats.step = step;
        if (floats.size() > 0) {
            evaluation.inform(
                    argument,
                    "ignored histograms in a range containing both floats and histograms"
                            + Evaluation.forMetric(labels));
        }
        return floats;
    }

    /** The number of counter resets after sample {@code first}, up to and including sample {@code last}. */
    int resetsBetween(int first, int last) {
        if (!resetsKnown) {
            findResets();
        }
        return resets[last] - resets[first];
    }

    private void findResets() {
        int size = samples.size();
        if (resets.length < size) {
            resets = new int[size + size / 4];
        }
        boolean floats = !samples.mayHaveHistograms();
        int count = 0;
        for (int i = 1; i < size; i++) {
            if (floats ? samples.value(i) < samples.value(i - 1) : isReset(i)) {
                count++;
            }
            resets[i] = count;
        }
        resetsKnown = true;
    }

    private boolean isReset(int index) {
        Histogram previous = samples.histogram(index - 1);
        Histogram current = samples.histogram(index);
        if (previous == null || current == null) {
            return previous != null || current != null || samples.value(index) < samples.value(index - 1);
        }
        return current.isResetSince(previous);
    }
}
