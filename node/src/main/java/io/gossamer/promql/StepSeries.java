package io.gossamer.promql;

import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.Steps;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One series with a value per step. Series stream from operator to operator in a reused buffer: the receiver may change it, but must copy
 * what it keeps.
 */
final class StepSeries {
    /** Stands for no float. Stale markers never get this far, so their NaN is free. */
    static final double ABSENT = Samples.STALE;

    final double[] values;
    Labels labels = Labels.EMPTY;

    /** The metric's name is removed only from the final result, so that {@code label_replace} can still read it. */
    boolean dropName;

    private @Nullable Histogram @Nullable [] histograms;

    /** What tells series apart until their names are removed. */
    record Identity(Labels labels, boolean dropName) {}

    StepSeries(double[] values) {
        this.values = values;
    }

    static boolean isAbsent(double value) {
        return Samples.isStale(value);
    }

    /** Starts another series in this buffer. The caller sets every value. */
    StepSeries begin(Labels newLabels, boolean newDropName) {
        labels = newLabels;
        dropName = newDropName;
        histograms = null;
        return this;
    }

    /** Starts another series that has no values yet. */
    StepSeries beginEmpty(Labels newLabels, boolean newDropName) {
        Arrays.fill(values, ABSENT);
        return begin(newLabels, newDropName);
    }

    Identity identity() {
        return new Identity(labels, dropName);
    }

    boolean hasFloat(int step) {
        return !isAbsent(values[step]);
    }

    boolean has(int step) {
        return hasFloat(step) || histogram(step) != null;
    }

    boolean isEmpty() {
        for (int step = 0; step < values.length; step++) {
            if (has(step)) {
                return false;
            }
        }
        return true;
    }

    @Nullable
    Histogram histogram(int step) {
        return histograms == null ? null : histograms[step];
    }

    boolean hasHistograms() {
        return histograms != null && Arrays.stream(histograms).anyMatch(Objects::nonNull);
    }

    void dropHistograms() {
        histograms = null;
    }

    /** The histogram counts if there is one, and otherwise the float, which may be absent. */
    void set(int step, double value, @Nullable Histogram histogram) {
        values[step] = histogram == null ? value : ABSENT;
        if (histograms == null && histogram != null) {
            histograms = new Histogram[values.length];
        }
        if (histograms != null) {
            histograms[step] = histogram;
        }
    }

    void remove(int step) {
        set(step, ABSENT, null);
    }

    /** Replaces the buffer's content with this series' values. */
    void copyTo(Samples samples, Steps steps) {
        samples.clear();
        for (int step = 0; step < values.length; step++) {
            Histogram histogram = histogram(step);
            if (histogram != null) {
                samples.add(steps.time(step), histogram);
            } else if (hasFloat(step)) {
                samples.add(steps.time(step), values[step]);
            }
        }
    }
}
