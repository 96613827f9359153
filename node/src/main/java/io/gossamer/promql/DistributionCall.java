package io.gossamer.promql;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** {@code histogram_quantile}, {@code histogram_quantiles} and {@code histogram_fraction}, over classic and native histograms. */
final class DistributionCall {
    private final Evaluator evaluator;
    private final Evaluation evaluation;
    private final Expr.Call call;
    private final Expr input;
    private final Steps steps;
    private final List<double[]> scalars;

    /** The series of one histogram, which differ only in {@code le}. */
    private static final class Group {
        final List<Bound> classic = new ArrayList<>();
        final List<StepSeries> natives = new ArrayList<>();
    }

    private record Bound(double value, StepSeries counts) {}

    DistributionCall(Evaluator evaluator, Expr.Call call, Steps steps) {
        this.evaluator = evaluator;
        this.call = call;
        this.steps = steps;
        evaluation = evaluator.evaluation;
        input = call.input().orElseThrow();
        scalars = evaluator.scalarArguments(call, steps);
    }

    void run(Consumer<StepSeries> sink) {
        boolean fraction = call.function().equals("histogram_fraction");
        boolean several = call.function().equals("histogram_quantiles");
        if (several && !Labels.isValidName(call.string(1))) {
            throw QueryException.execution("invalid label name " + Formats.quote(call.string(1)));
        }
        for (int i = 0; !fraction && i < scalars.size(); i++) {
            for (double quantile : scalars.get(i)) {
                evaluation.checkQuantile(call.arguments().get(several ? i + 2 : 0), quantile);
            }
        }
        StepSeries out = evaluation.newSeries(steps.count());
        groups().forEach((labels, group) -> {
            group.classic.sort(Comparator.comparingDouble(Bound::value));
            for (int i = 0; i < (several ? scalars.size() : 1); i++) {
                double[] first = scalars.get(i);
                out.beginEmpty(labels, true);
                for (int step = 0; step < first.length; step++) {
                    if (several && step > 0 && Double.compare(first[step], first[step - 1]) != 0) {
                        emit(out, labels.with(call.string(1), Formats.bound(first[step - 1])), sink);
                    }
                    Distribution distribution = distribution(labels, group, step);
                    if (distribution != null) {
                        out.values[step] = fraction
                                ? distribution.fraction(first[step], scalars.get(1)[step])
                                : first[step] >= 0 && first[step] <= 1
                                        ? distribution.quantile(first[step])
                                        : Statistics.outOfRange(first[step]);
                    }
                }
                emit(out, several ? labels.with(call.string(1), Formats.bound(first[first.length - 1])) : labels, sink);
            }
        });
    }

    private static void emit(StepSeries out, Labels labels, Consumer<StepSeries> sink) {
        sink.accept(out.begin(labels, true));
        out.beginEmpty(labels, true);
    }

    private Map<Labels, Group> groups() {
        Map<Labels, Group> groups = new LinkedHashMap<>();
        for (StepSeries series : evaluator.collect(input, steps)) {
            if (series.hasHistograms()) {
                groups.computeIfAbsent(series.labels, absent -> new Group())
                        .natives
                        .add(series);
            }
            if (IntStream.range(0, series.values.length).noneMatch(series::hasFloat)) {
                continue;
            }
            String le = series.labels.get("le");
            OptionalDouble bound = Formats.parse(le);
            if (bound.isPresent()) {
                groups.computeIfAbsent(series.labels.filter(name -> !name.equals("le")), absent -> new Group())
                        .classic
                        .add(new Bound(bound.getAsDouble(), series));
            } else {
                evaluation.warn(
                        input,
                        "bucket label \"le\" is missing or has a malformed value of " + Formats.quote(le)
                                + Evaluation.forMetric(series.labels));
            }
        }
        return groups;
    }

    private @Nullable Distribution distribution(Labels labels, Group group, int step) {
        evaluation.spend(group.classic.size() + (long) QueryLimits.SERIES_OVERHEAD);
        Consumer<String> inform = message -> evaluation.inform(input, message + Evaluation.forMetric(labels));
        ClassicDistribution classic = new ClassicDistribution(group.classic.size(), inform);
        for (Bound bound : group.classic) {
            if (bound.counts().hasFloat(step)) {
                classic.add(bound.value(), bound.counts().values[step]);
            }
        }
        Histogram histogram = null;
        for (StepSeries series : group.natives) {
            histogram = histogram == null ? series.histogram(step) : histogram;
        }
        if (histogram == null) {
            return classic.isEmpty() ? null : classic;
        }
        if (!classic.isEmpty()) {
            evaluation.warn(
                    input, "vector contains a mix of classic and native histograms" + Evaluation.forMetric(labels));
            return null;
        }
        return new NativeDistribution(histogram, inform);
    }
}
