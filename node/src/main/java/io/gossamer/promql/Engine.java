package io.gossamer.promql;

import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.promql.syntax.Aggregator;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.promql.syntax.ValueType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Runs queries. Every method throws {@link QueryException} if a query is invalid or cannot be answered. */
public final class Engine {
    private static final Set<String> SORTS = Set.of("sort", "sort_desc", "sort_by_label", "sort_by_label_desc");

    private Engine() {}

    /** Runs a query on one source. */
    public static QueryResult query(String text, Steps steps, QueryLimits limits, SeriesSource source) {
        return run(new Evaluator(new Evaluation(text, steps, limits), source, null));
    }

    /** Runs a query on the series of all shards, as if one source held them. */
    public static QueryResult query(
            String text, Steps steps, QueryLimits limits, List<? extends Shard> shards, Overlaps overlaps) {
        Evaluation evaluation = new Evaluation(text, steps, limits);
        Coordinator coordinator = new Coordinator(evaluation, shards, overlaps);
        return run(new Evaluator(evaluation, coordinator, coordinator));
    }

    private static QueryResult run(Evaluator evaluator) {
        Evaluation evaluation = evaluator.evaluation;
        Expr root = evaluation.root;
        Steps steps = evaluation.query;
        if (!steps.isInstant() && root.type() != ValueType.SCALAR && root.type() != ValueType.VECTOR) {
            throw new QueryException(
                    QueryException.Kind.INVALID,
                    "invalid expression type \"" + root.type().description()
                            + "\" for range query, must be scalar or instant vector");
        }
        List<QueryResult.Series> series = switch (root.type()) {
            case STRING -> List.of();
            case SCALAR -> List.of(toResult(new StepSeries(evaluator.scalar(root, steps)), steps));
            case VECTOR -> vector(evaluator, root, steps);
            case MATRIX ->
                root instanceof Expr.Subquery subquery
                        ? vector(evaluator, subquery.inner(), Evaluator.innerSteps(subquery, steps))
                        : rawSamples(evaluator, (Expr.Selector) root, steps.start());
        };
        return new QueryResult(
                steps.isInstant() ? root.type() : ValueType.MATRIX,
                series,
                root instanceof Expr.StringLiteral literal ? literal.value() : "",
                List.copyOf(evaluation.warnings),
                List.copyOf(evaluation.infos),
                evaluation.unreached);
    }

    private static List<QueryResult.Series> vector(Evaluator evaluator, Expr root, Steps steps) {
        SeriesSet set = new SeriesSet(evaluator.evaluation);
        evaluator.vector(root, steps, series -> {
            series.labels = series.dropName ? series.labels.withoutMetadata() : series.labels;
            series.dropName = false;
            set.accept(series);
        });
        List<StepSeries> all = set.toList();
        if (!steps.isInstant() || !root.contains(Engine::setsOrder)) {
            all.sort(Comparator.comparing(series -> series.labels));
        }
        List<QueryResult.Series> result = new ArrayList<>();
        for (StepSeries series : all) {
            evaluator.evaluation.hold(2L * series.values.length);
            result.add(toResult(series, steps));
        }
        return result;
    }

    private static boolean setsOrder(Expr node) {
        return node instanceof Expr.Call call && SORTS.contains(call.function())
                || node instanceof Expr.Aggregation aggregation
                        && (aggregation.aggregator() == Aggregator.TOPK
                                || aggregation.aggregator() == Aggregator.BOTTOMK);
    }

    private static QueryResult.Series toResult(StepSeries series, Steps steps) {
        Samples samples = new Samples();
        series.copyTo(samples, steps);
        return new QueryResult.Series(series.labels, samples);
    }

    private static List<QueryResult.Series> rawSamples(Evaluator evaluator, Expr.Selector selector, long time) {
        if (selector.edges() != Expr.Edges.PLAIN) {
            throw new QueryException(
                    QueryException.Kind.UNSUPPORTED,
                    "an anchored or smoothed range outside a function is not supported");
        }
        List<QueryResult.Series> result = new ArrayList<>();
        long end = selector.shift().apply(time);
        long start = end - selector.range() + 1;
        evaluator.select(selector, start, end, (labels, samples) -> {
            samples.removeStaleMarkers();
            Samples inRange = samples.slice(start, end);
            if (inRange.size() > 0) {
                evaluator.evaluation.hold(inRange);
                result.add(new QueryResult.Series(labels, inRange));
            }
        });
        result.sort(Comparator.comparing(QueryResult.Series::labels));
        return result;
    }
}
