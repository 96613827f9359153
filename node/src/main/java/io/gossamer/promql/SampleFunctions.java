package io.gossamer.promql;

import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Steps;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;

/** The functions that turn each sample into one float. They ignore samples of the other kind. */
final class SampleFunctions {
    private SampleFunctions() {}

    private interface FloatFunction {
        double apply(double value, int step);
    }

    static void evaluate(Evaluator evaluator, Expr.Call call, Steps steps, Consumer<StepSeries> sink) {
        Consumer<StepSeries> transform = call.function().startsWith("histogram_")
                ? ofHistograms(histogramFunction(call.function()))
                : ofFloats(floatFunction(call.function(), evaluator.scalarArguments(call, steps)));
        Consumer<StepSeries> each = series -> {
            transform.accept(series);
            series.dropHistograms();
            series.dropName = true;
            sink.accept(series);
        };
        if (call.arguments().isEmpty()) {
            each.accept(new StepSeries(evaluator.times(steps)));
        } else {
            evaluator.vector(call.arguments().get(0), steps, each);
        }
    }

    private static Consumer<StepSeries> ofFloats(FloatFunction function) {
        return series -> {
            for (int step = 0; step < series.values.length; step++) {
                if (series.hasFloat(step)) {
                    series.values[step] = function.apply(series.values[step], step);
                }
            }
        };
    }

    private static Consumer<StepSeries> ofHistograms(ToDoubleFunction<Histogram> function) {
        return series -> Arrays.setAll(series.values, step -> {
            Histogram histogram = series.histogram(step);
            return histogram == null ? StepSeries.ABSENT : function.applyAsDouble(histogram);
        });
    }

    private static ToDoubleFunction<Histogram> histogramFunction(String name) {
        return switch (name) {
            case "histogram_count" -> Histogram::count;
            case "histogram_sum" -> Histogram::sum;
            case "histogram_avg" -> histogram -> histogram.sum() / histogram.count();
            case "histogram_stdvar" -> NativeDistribution::variance;
            case "histogram_stddev" -> histogram -> Math.sqrt(NativeDistribution.variance(histogram));
            default -> throw new IllegalStateException("unknown function " + name);
        };
    }

    private static FloatFunction floatFunction(String name, List<double[]> scalars) {
        return switch (name) {
            case "clamp_min" -> (value, step) -> Math.max(value, scalars.get(0)[step]);
            case "clamp_max" -> (value, step) -> Math.min(value, scalars.get(0)[step]);
            case "clamp" ->
                (value, step) -> scalars.get(0)[step] > scalars.get(1)[step]
                        ? StepSeries.ABSENT
                        : Math.max(scalars.get(0)[step], Math.min(scalars.get(1)[step], value));
            case "round" ->
                (value, step) -> {
                    // Dividing by the inverse gives 0.3 where multiplying by 0.1 gives 0.30000000000000004.
                    double inverse = scalars.isEmpty() ? 1 : 1 / scalars.get(0)[step];
                    return Math.floor(value * inverse + 0.5) / inverse;
                };
            default -> {
                DoubleUnaryOperator function = unaryFunction(name);
                yield (value, step) -> function.applyAsDouble(value);
            }
        };
    }

    private static DoubleUnaryOperator unaryFunction(String name) {
        return switch (name) {
            case "abs" -> Math::abs;
            case "ceil" -> Math::ceil;
            case "floor" -> Math::floor;
            case "exp" -> Math::exp;
            case "ln" -> Math::log;
            case "log2" -> SampleFunctions::log2;
            case "log10" -> Math::log10;
            case "sqrt" -> Math::sqrt;
            case "sgn" -> Math::signum;
            case "deg" -> Math::toDegrees;
            case "rad" -> Math::toRadians;
            case "sin" -> Math::sin;
            case "cos" -> Math::cos;
            case "tan" -> Math::tan;
            case "asin" -> Math::asin;
            case "acos" -> Math::acos;
            case "atan" -> Math::atan;
            case "sinh" -> Math::sinh;
            case "cosh" -> Math::cosh;
            case "tanh" -> Math::tanh;
            case "asinh" ->
                x -> Math.copySign(
                        Math.abs(x) > 1e150
                                ? Math.log(Math.abs(x)) + Math.log(2)
                                : Math.log1p(Math.abs(x) + x * x / (1 + Math.hypot(1, x))),
                        x);
            case "acosh" ->
                x -> x < 1
                        ? Double.NaN
                        : x > 1e150 ? Math.log(x) + Math.log(2) : Math.log1p(x - 1 + Math.sqrt((x - 1) * (x + 1)));
            case "atanh" -> x -> (Math.log1p(x) - Math.log1p(-x)) / 2;
            case "minute" -> ofDate(LocalDateTime::getMinute);
            case "hour" -> ofDate(LocalDateTime::getHour);
            case "day_of_week" -> ofDate(date -> date.getDayOfWeek().getValue() % 7);
            case "day_of_month" -> ofDate(LocalDateTime::getDayOfMonth);
            case "day_of_year" -> ofDate(LocalDateTime::getDayOfYear);
            case "days_in_month" -> ofDate(date -> date.toLocalDate().lengthOfMonth());
            case "month" -> ofDate(LocalDateTime::getMonthValue);
            case "year" -> ofDate(LocalDateTime::getYear);
            default -> throw new IllegalStateException("unknown function " + name);
        };
    }

    /** Exact for powers of two. */
    private static double log2(double value) {
        int exponent = Math.getExponent(value);
        return exponent + Math.log(Math.scalb(value, -exponent)) / Math.log(2);
    }

    /** A value that is no time gives NaN. */
    private static DoubleUnaryOperator ofDate(ToIntFunction<LocalDateTime> field) {
        return seconds -> Math.abs(seconds) < 1e16
                ? field.applyAsInt(LocalDateTime.ofEpochSecond((long) seconds, 0, ZoneOffset.UTC))
                : Double.NaN;
    }
}
