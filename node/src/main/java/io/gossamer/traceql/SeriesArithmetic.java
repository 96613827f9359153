package io.gossamer.traceql;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.TraceQlSeries;
import io.gossamer.proto.TraceQlValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Combines the results of the two sides of one {@link Formula.Operation}. */
final class SeriesArithmetic {

    private static final class Side {
        final Formula formula;
        final Formula.Result result;
        final Map<Set<TraceQlValue>, TraceQlSeries> byLabels = new LinkedHashMap<>();

        Side(Formula formula, Formula.Result result) {
            this.formula = formula;
            this.result = result;
            result.series().forEach(series -> byLabels.put(Set.copyOf(series.getLabelsList()), series));
        }

        @Nullable
        TraceQlSeries find(Set<TraceQlValue> labels) {
            return byLabels.get(formula.labels().isEmpty() ? Set.of() : labels);
        }

        /** The values of a series by time; NaN where it has none. */
        ToDoubleFunction<Timestamp> values(@Nullable TraceQlSeries series) {
            if (formula instanceof Formula.Constant constant) {
                return time -> constant.value();
            }
            if (series == null) {
                return time -> formula.isZeroIfAbsent() && result.complete() ? 0 : Double.NaN;
            }
            Map<Timestamp, Double> values = new HashMap<>();
            series.getPointsList().forEach(point -> values.put(point.getTime(), point.getValue()));
            return time -> values.getOrDefault(time, Double.NaN);
        }
    }

    private final Formula.Operation operation;
    private final Side left;
    private final Side right;

    SeriesArithmetic(Formula.Operation operation, Formula.Result left, Formula.Result right) {
        this.operation = operation;
        this.left = new Side(operation.left(), left);
        this.right = new Side(operation.right(), right);
    }

    Formula.Result result() {
        Map<Set<TraceQlValue>, TraceQlSeries> shapes = new LinkedHashMap<>();
        for (Side side : List.of(left, right)) {
            if (side.formula.labels().equals(operation.labels())) {
                side.byLabels.forEach(shapes::putIfAbsent);
            }
        }
        List<TraceQlSeries> all = new ArrayList<>();
        shapes.forEach((labels, shape) -> all.add(combine(shape, left.find(labels), right.find(labels))));
        all.removeIf(series -> series.getPointsCount() == 0);
        return new Formula.Result(all, unit(), left.result.complete() && right.result.complete());
    }

    /** The result takes its labels, times and exemplars from {@code shape}. */
    private TraceQlSeries combine(TraceQlSeries shape, @Nullable TraceQlSeries first, @Nullable TraceQlSeries second) {
        ToDoubleFunction<Timestamp> a = left.values(first);
        ToDoubleFunction<Timestamp> b = right.values(second);
        TraceQlSeries.Builder series = shape.toBuilder().clearPoints().clearExemplars();
        NavigableMap<Timestamp, Double> values = new TreeMap<>(Timestamps.comparator());
        for (TraceQlSeries.Point point : shape.getPointsList()) {
            Object value = Values.calculate(
                    operation.operator(), a.applyAsDouble(point.getTime()), b.applyAsDouble(point.getTime()));
            values.put(point.getTime(), value instanceof Double number ? number : Double.NaN);
            if (value instanceof Double number) {
                series.addPoints(point.toBuilder().setValue(number));
            }
        }
        // The exemplars of a side that had no spans would stand for the wrong thing, such as successes for an error
        // ratio.
        if (first != null || left.formula instanceof Formula.Constant) {
            for (TraceQlSeries.Exemplar exemplar : shape.getExemplarsList()) {
                Map.Entry<Timestamp, Double> step = values.floorEntry(exemplar.getTime());
                if (step != null && !step.getValue().isNaN()) {
                    series.addExemplars(exemplar.toBuilder().setValue(step.getValue()));
                }
            }
        }
        return series.build();
    }

    private String unit() {
        boolean adds = operation.operator() == Operator.PLUS || operation.operator() == Operator.MINUS;
        return adds && left.result.unit().equals(right.result.unit()) ? left.result.unit() : "";
    }

    static Formula.Result cut(Formula.Result input, List<Metric.Cut> cuts) {
        record Sample(TraceQlSeries.Builder series, TraceQlSeries.Point point) {}
        List<TraceQlSeries.Builder> all = new ArrayList<>();
        Map<Timestamp, List<Sample>> steps = new TreeMap<>(Timestamps.comparator());
        for (TraceQlSeries series : input.series()) {
            TraceQlSeries.Builder kept = series.toBuilder().clearPoints();
            all.add(kept);
            series.getPointsList()
                    .forEach(point -> steps.computeIfAbsent(point.getTime(), first -> new ArrayList<>())
                            .add(new Sample(kept, point)));
        }
        for (List<Sample> samples : steps.values()) {
            Metric.Cut.apply(cuts, samples, sample -> sample.point().getValue());
            samples.forEach(sample -> sample.series().addPoints(sample.point()));
        }
        return new Formula.Result(
                all.stream()
                        .filter(series -> series.getPointsCount() > 0)
                        .map(TraceQlSeries.Builder::build)
                        .toList(),
                input.unit(),
                input.complete());
    }
}
