package io.gossamer.promql;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The functions of a range vector. Each is given a window with at least one sample, and may return {@link StepSeries#ABSENT}. */
final class RangeFunctions {
    private RangeFunctions() {}

    static ToDoubleFunction<Window> of(Expr.Call call, List<double[]> scalars, Steps steps) {
        return switch (call.function()) {
            case "rate" -> window -> Rates.extrapolated(window, true, true);
            case "increase" -> window -> Rates.extrapolated(window, true, false);
            case "delta" -> window -> Rates.extrapolated(window, false, false);
            case "irate" -> window -> Rates.instant(window, true);
            case "idelta" -> window -> Rates.instant(window, false);
            case "resets" -> RangeFunctions::resets;
            case "changes" -> window -> changes(window.samples, window.from, window.to);
            case "count_over_time" -> Window::size;
            case "present_over_time" -> window -> 1;
            case "first_over_time" -> window -> window.giveSample(window.from);
            case "last_over_time" -> window -> window.giveSample(window.to - 1);
            case "ts_of_first_over_time" -> window -> window.samples.time(window.from) / 1000.0;
            case "ts_of_last_over_time" -> window -> window.samples.time(window.to - 1) / 1000.0;
            case "sum_over_time" -> window -> sumOrMean(window, false);
            case "avg_over_time" -> window -> sumOrMean(window, true);
            case "min_over_time" -> ofFloats(1, window -> window.samples.value(extreme(window, -1)));
            case "max_over_time" -> ofFloats(1, window -> window.samples.value(extreme(window, 1)));
            case "ts_of_min_over_time" -> ofFloats(1, window -> window.samples.time(extreme(window, -1)) / 1000.0);
            case "ts_of_max_over_time" -> ofFloats(1, window -> window.samples.time(extreme(window, 1)) / 1000.0);
            case "stdvar_over_time" -> ofFloats(1, RangeFunctions::variance);
            case "stddev_over_time" -> ofFloats(1, window -> Math.sqrt(variance(window)));
            case "mad_over_time" -> ofFloats(1, RangeFunctions::medianDeviation);
            case "quantile_over_time" ->
                ofFloats(1, window -> {
                    double quantile = scalars.get(0)[window.step];
                    window.evaluation.checkQuantile(call.arguments().get(0), quantile);
                    return Statistics.quantile(quantile, values(window));
                });
            case "deriv" ->
                ofFloats(
                        2,
                        window -> fit(window, window.samples.time(window.from)).slope());
            case "predict_linear" ->
                ofFloats(2, window -> {
                    Line line = fit(window, steps.time(window.step));
                    return line.slope() * scalars.get(0)[window.step] + line.intercept();
                });
            case "double_exponential_smoothing" ->
                ofFloats(2, window -> smooth(window, scalars.get(0)[window.step], scalars.get(1)[window.step]));
            default -> throw new IllegalStateException(call.function() + " takes no range vector");
        };
    }

    private static ToDoubleFunction<Window> ofFloats(int needed, ToDoubleFunction<Window> function) {
        return window -> {
            Window floats = window.floats();
            return floats.size() < needed ? StepSeries.ABSENT : function.applyAsDouble(floats);
        };
    }

    private static double resets(Window window) {
        int resets = window.resetsBetween(window.from, window.to - 1);
        for (int i = window.from + 1; window.samples.mayHaveHistograms() && i < window.to; i++) {
            Histogram previous = window.samples.histogram(i - 1);
            Histogram current = window.samples.histogram(i);
            if (previous != null && current != null && previous.isGauge() != current.isGauge()) {
                resets += 1 - window.resetsBetween(i - 1, i);
            }
        }
        return resets;
    }

    static double changes(Samples samples, int from, int to) {
        int changes = 0;
        for (int i = from + 1; i < to; i++) {
            Histogram previous = samples.histogram(i - 1);
            Histogram current = samples.histogram(i);
            boolean same = previous == null || current == null
                    ? previous == null
                            && current == null
                            && Double.compare(samples.value(i - 1) + 0.0, samples.value(i) + 0.0) == 0
                    : current.hasSameValuesAs(previous);
            changes += same ? 0 : 1;
        }
        return changes;
    }

    private static double sumOrMean(Window window, boolean mean) {
        int histograms = window.histograms();
        if (histograms == 0) {
            double sum = sum(window, 1);
            if (!mean || Double.isFinite(sum)) {
                return mean ? sum / window.size() : sum;
            }
            return sum(window, Statistics.MEAN_SCALE) / window.size() / Statistics.MEAN_SCALE;
        }
        if (histograms < window.size()) {
            return window.refuseMixedTypes();
        }
        HistogramSum sum = new HistogramSum(window.evaluation, window.argument, mean);
        for (int i = window.from; i < window.to; i++) {
            sum.add(window.histogram(i), window.labels);
        }
        return window.give(sum.result());
    }

    private static double sum(Window window, double scale) {
        double sum = 0;
        double error = 0;
        for (int i = window.from; i < window.to; i++) {
            double value = window.samples.value(i) * scale;
            error += Statistics.roundingError(sum, value);
            sum += value;
        }
        return Statistics.corrected(sum, error);
    }

    /** The index of the last minimum or maximum. NaN counts only if there is nothing else. */
    private static int extreme(Window window, int sign) {
        int best = window.from;
        for (int i = best + 1; i < window.to; i++) {
            if (sign * window.samples.value(i) >= sign * window.samples.value(best)
                    || Double.isNaN(window.samples.value(best))) {
                best = i;
            }
        }
        return best;
    }

    /** Welford's method. */
    private static double variance(Window window) {
        double mean = 0;
        double squares = 0;
        for (int i = window.from; i < window.to; i++) {
            double value = window.samples.value(i);
            double distance = value - mean;
            mean += distance / (i - window.from + 1);
            squares += distance * (value - mean);
        }
        return squares / window.size();
    }

    private static double[] values(Window window) {
        double[] values = new double[window.size()];
        Arrays.setAll(values, i -> window.samples.value(window.from + i));
        return values;
    }

    private static double medianDeviation(Window window) {
        double[] values = values(window);
        if (Arrays.stream(values).anyMatch(Double::isNaN)) {
            return Double.NaN;
        }
        double median = Statistics.quantile(0.5, values);
        Arrays.setAll(values, i -> Math.abs(values[i] - median));
        return Statistics.quantile(0.5, values);
    }

    /** The slope is per second. */
    private record Line(double slope, double intercept) {}

    /** Least squares, with the intercept at {@code origin}. Values are taken relative to the first, so a constant series fits exactly. */
    private static Line fit(Window window, long origin) {
        Samples samples = window.samples;
        double base = samples.value(window.from);
        double meanTime = 0;
        double meanValue = 0;
        for (int i = window.from; i < window.to; i++) {
            meanTime += (samples.time(i) - origin) / 1000.0;
            meanValue += samples.value(i) - base;
        }
        meanTime /= window.size();
        meanValue /= window.size();
        double covariance = 0;
        double variance = 0;
        for (int i = window.from; i < window.to; i++) {
            double time = (samples.time(i) - origin) / 1000.0 - meanTime;
            covariance += time * (samples.value(i) - base - meanValue);
            variance += time * time;
        }
        double slope = covariance / variance;
        return new Line(slope, base + meanValue - slope * meanTime);
    }

    /** Holt's linear method. */
    private static double smooth(Window window, double smoothing, double trendFactor) {
        checkFactor("smoothing", "sf", smoothing);
        checkFactor("trend", "tf", trendFactor);
        double level = window.samples.value(window.from);
        double trend = window.samples.value(window.from + 1) - level;
        for (int i = window.from + 1; i < window.to; i++) {
            double previous = level;
            level = smoothing * window.samples.value(i) + (1 - smoothing) * (level + trend);
            trend = trendFactor * (level - previous) + (1 - trendFactor) * trend;
        }
        return level;
    }

    private static void checkFactor(String name, String symbol, double value) {
        if (value <= 0 || value >= 1) {
            throw QueryException.execution(
                    "invalid " + name + " factor. Expected: 0 < " + symbol + " < 1, got: " + Formats.general(value));
        }
    }
}
