package io.gossamer.promql;

import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.promql.syntax.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.DoubleBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates an expression over all steps at once, one series at a time. Only operators that need several series together keep any, such
 * as one side of a join. A stream may hold two series with the same labels if they share no step.
 */
final class Evaluator {
    static final long LOOKBACK_MILLIS = 300_000;

    final Evaluation evaluation;
    private final SeriesSource source;
    private final @Nullable Coordinator coordinator;
    private final Set<Expr.Span> reportingResets = new HashSet<>();

    /** With a coordinator, every part that the planner allows runs on the shards. */
    Evaluator(Evaluation evaluation, SeriesSource source, @Nullable Coordinator coordinator) {
        this.evaluation = evaluation;
        this.source = source;
        this.coordinator = coordinator;
        findSelectorsReportingResets(evaluation.root, false);
    }

    /** Prometheus marks counter resets, and so warns of adding up across one, only where a query reads just counts or sums. */
    private void findSelectorsReportingResets(Expr node, boolean totalsOnly) {
        if (totalsOnly && node instanceof Expr.Selector) {
            reportingResets.add(node.span());
        }
        boolean below = node instanceof Expr.Call call && call.function().startsWith("histogram_")
                ? Set.of("histogram_count", "histogram_sum", "histogram_avg").contains(call.function())
                : totalsOnly && !(node instanceof Expr.Subquery);
        node.children().forEach(child -> findSelectorsReportingResets(child, below));
    }

    static Steps innerSteps(Expr.Subquery subquery, Steps outer) {
        Steps inner = subquery.steps(outer);
        if (inner.longCount() > QueryLimits.SUBQUERY_STEPS_MAX) {
            throw new QueryException(
                    QueryException.Kind.LIMIT,
                    "a subquery has more than " + QueryLimits.SUBQUERY_STEPS_MAX + " steps; use a longer resolution");
        }
        return inner;
    }

    void select(Expr.Selector selector, long from, long to, BiConsumer<Labels, Samples> visitor) {
        boolean reportsResets = reportingResets.contains(selector.span());
        source.select(selector.matchers(), from, to, (labels, samples) -> {
            evaluation.spend(samples.size() + (long) QueryLimits.SERIES_OVERHEAD);
            if (samples.size() > 0 && samples.time(0) < samples.rolledUpUntil()) {
                Rollups.annotate(evaluation, selector);
            }
            for (int i = 1; reportsResets && samples.mayHaveHistograms() && i < samples.size(); i++) {
                Histogram previous = samples.histogram(i - 1);
                Histogram current = samples.histogram(i);
                if (previous != null
                        && current != null
                        && current.hint() == Histogram.Hint.UNKNOWN
                        && current.isResetSince(previous)) {
                    samples.set(i, current.withHint(Histogram.Hint.RESET));
                }
            }
            visitor.accept(labels, samples);
        });
    }

    void vector(Expr node, Steps steps, Consumer<StepSeries> receiver) {
        int count = steps.count();
        if (count == 0) {
            return;
        }
        Consumer<StepSeries> sink = series -> {
            evaluation.spend(count);
            receiver.accept(series);
        };
        if (coordinator != null && Planner.isFragment(node)) {
            coordinator.evaluate(this, node, steps, sink);
        } else if (node instanceof Expr.Selector selector) {
            InstantSelector.evaluate(this, selector, steps, false, sink);
        } else if (node instanceof Expr.Negation negation) {
            vector(negation.operand(), steps, series -> sink.accept(negate(series)));
        } else if (node instanceof Expr.Binary binary) {
            binary(binary, steps, sink);
        } else if (node instanceof Expr.Aggregation aggregation) {
            Reducer reducer = Reducer.of(this, aggregation, steps);
            vector(aggregation.operand(), steps, reducer::add);
            reducer.finish(sink);
        } else {
            Functions.evaluate(this, (Expr.Call) node, steps, sink);
        }
    }

    List<StepSeries> collect(Expr node, Steps steps) {
        SeriesSet set = new SeriesSet(evaluation);
        vector(node, steps, set);
        return set.toList();
    }

    private static StepSeries negate(StepSeries series) {
        for (int step = 0; step < series.values.length; step++) {
            Histogram histogram = series.histogram(step);
            if (series.has(step)) {
                series.set(step, -series.values[step], histogram == null ? null : histogram.times(-1));
            }
        }
        series.dropName = true;
        return series;
    }

    private void binary(Expr.Binary binary, Steps steps, Consumer<StepSeries> sink) {
        if (binary.operator().isSet()) {
            SetOperators.evaluate(this, binary, steps, sink);
        } else if (binary.left().type() == binary.right().type()) {
            new VectorJoin(this, binary, steps, sink).run();
        } else {
            boolean scalarLeft = binary.left().type() == ValueType.SCALAR;
            double[] scalars = scalar(scalarLeft ? binary.left() : binary.right(), steps);
            Arithmetic arithmetic = new Arithmetic(evaluation, binary);
            vector(
                    scalarLeft ? binary.right() : binary.left(),
                    steps,
                    series -> sink.accept(arithmetic.withScalar(series, scalars, scalarLeft)));
        }
    }

    /** Returns a new array. */
    double[] scalar(Expr node, Steps steps) {
        if (node instanceof Expr.Negation negation) {
            double[] values = scalar(negation.operand(), steps);
            Arrays.setAll(values, step -> -values[step]);
            return values;
        }
        if (node instanceof Expr.Binary binary) {
            return combine(binary.left(), binary.right(), steps, binary.operator()::apply);
        }
        if (node instanceof Expr.NumberLiteral literal) {
            return constant(literal.value(), steps);
        }
        Expr.Call call = (Expr.Call) node;
        Steps query = evaluation.query;
        return switch (call.function()) {
            case "pi" -> constant(Math.PI, steps);
            case "start" -> constant(query.start() / 1000.0, steps);
            case "end" -> constant(query.end() / 1000.0, steps);
            case "step" -> constant(query.interval() / 1000.0, steps);
            case "range" -> constant((query.end() - query.start()) / 1000.0, steps);
            case "time" -> times(steps);
            case "min_of" -> combine(call.arguments().get(0), call.arguments().get(1), steps, Math::min);
            case "max_of" -> combine(call.arguments().get(0), call.arguments().get(1), steps, Math::max);
            case "scalar" -> onlyFloat(call.arguments().get(0), steps);
            default -> throw new IllegalStateException(call.function() + " returns no scalar");
        };
    }

    /** The values of a call's scalar arguments, in their order. */
    List<double[]> scalarArguments(Expr.Call call, Steps steps) {
        List<double[]> scalars = new ArrayList<>();
        for (Expr argument : call.arguments()) {
            if (argument.type() == ValueType.SCALAR) {
                scalars.add(scalar(argument, steps));
            }
        }
        return scalars;
    }

    /** In seconds. */
    double[] times(Steps steps) {
        double[] values = evaluation.allocate(steps.count());
        Arrays.setAll(values, step -> steps.time(step) / 1000.0);
        return values;
    }

    private double[] constant(double value, Steps steps) {
        double[] values = evaluation.allocate(steps.count());
        Arrays.fill(values, value);
        return values;
    }

    private double[] combine(Expr left, Expr right, Steps steps, DoubleBinaryOperator function) {
        double[] values = scalar(left, steps);
        double[] others = scalar(right, steps);
        Arrays.setAll(values, step -> function.applyAsDouble(values[step], others[step]));
        return values;
    }

    private double[] onlyFloat(Expr node, Steps steps) {
        double[] values = constant(Double.NaN, steps);
        BitSet seen = new BitSet();
        vector(node, steps, series -> {
            for (int step = 0; step < values.length; step++) {
                if (series.hasFloat(step)) {
                    values[step] = seen.get(step) ? Double.NaN : series.values[step];
                    seen.set(step);
                }
            }
        });
        return values;
    }
}
