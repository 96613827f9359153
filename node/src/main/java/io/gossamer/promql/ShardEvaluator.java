package io.gossamer.promql;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Parser;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.PromQlSelection;
import io.gossamer.proto.PromQlShardReply;
import io.gossamer.proto.PromQlShardRequest;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Answers for one node's series. See {@link Coordinator} for the protocol. */
public final class ShardEvaluator {
    /** More are sent only on request, so that a reply does not grow with the number of series. */
    private static final int ORIGINS_MAX = 16;

    private ShardEvaluator() {}

    /** Throws {@link QueryException}. */
    public static PromQlShardReply answer(PromQlShardRequest request, QueryLimits limits, SeriesSource source) {
        Evaluation evaluation = new Evaluation(request.getQuery(), Wire.steps(request.getQuerySteps()), limits);
        PromQlShardReply.Builder reply = PromQlShardReply.newBuilder();
        if (request.hasSelection()) {
            PromQlSelection selection = request.getSelection();
            source.select(
                    Parser.parseMatchers(selection.getSelector()),
                    selection.getFromMillis(),
                    selection.getToMillis(),
                    (labels, samples) -> addRaw(evaluation, reply, labels, samples));
            return reply.build();
        }
        Expr.Span span = new Expr.Span(request.getFragmentStart(), request.getFragmentEnd());
        Expr fragment = Planner.find(evaluation.root, node -> node.span().equals(span))
                .filter(Planner::isFragment)
                .orElseThrow(() -> new QueryException(
                        QueryException.Kind.INVALID, "this node cannot compute that part of the query"));
        Steps steps = Wire.steps(request.getFragmentSteps());
        Evaluation.checkRange(steps, QueryLimits.SUBQUERY_STEPS_MAX);
        Set<Long> origins = new HashSet<>();
        SeriesSource view = request.getOnlyOrigins() || request.getListOriginsCount() > 0
                ? listing(evaluation, source, Set.copyOf(request.getListOriginsList()), origins, reply)
                : withholding(evaluation, source, Set.copyOf(request.getSharedSeriesList()), origins, reply);
        export(new Evaluator(evaluation, view, null), fragment, steps, series -> reply.addSeries(Wire.toProto(series)));
        return reply.addAllOrigins(reply.getManyOrigins() ? Set.of() : origins)
                .addAllWarnings(evaluation.warnings)
                .addAllInfos(evaluation.infos)
                .build();
    }

    /** Computes a fragment up to the state of its reducer, or its series if it has none. */
    static void export(Evaluator evaluator, Expr fragment, Steps steps, Consumer<StepSeries> sink) {
        if (Planner.isPerSeries(fragment)) {
            evaluator.vector(fragment, steps, series -> {
                if (!series.isEmpty()) {
                    evaluator.evaluation.hold(series);
                    sink.accept(series);
                }
            });
        } else {
            Reducer reducer = Planner.reducer(evaluator, fragment, steps);
            evaluator.vector(Planner.operand(fragment), steps, reducer::add);
            reducer.export(sink);
        }
    }

    /** The program or node that a series comes from. Equal series have equal origins, and there are far fewer origins than series. */
    private static long origin(Labels labels) {
        return Labels.fingerprint(labels.get("job"), labels.get("instance"), labels.get("node"));
    }

    /** Shows no series, but puts the fingerprints of those from the wanted origins into the reply. If none is wanted, it notes all origins. */
    private static SeriesSource listing(
            Evaluation evaluation,
            SeriesSource source,
            Set<Long> wanted,
            Set<Long> origins,
            PromQlShardReply.Builder reply) {
        return (matchers, from, to, visitor) -> source.selectLabels(matchers, from, to, labels -> {
            evaluation.spend(QueryLimits.SERIES_OVERHEAD);
            if (wanted.isEmpty()) {
                evaluation.hold(origins.add(origin(labels)) ? 1 : 0);
            } else if (wanted.contains(origin(labels))) {
                evaluation.hold(1);
                reply.addFingerprints(labels.fingerprint());
            }
        });
    }

    /** Puts the samples of shared series into the reply, shows the others, and notes their origins. */
    private static SeriesSource withholding(
            Evaluation evaluation,
            SeriesSource source,
            Set<Long> shared,
            Set<Long> origins,
            PromQlShardReply.Builder reply) {
        return (matchers, from, to, visitor) -> source.select(matchers, from, to, (labels, samples) -> {
            if (!shared.isEmpty() && shared.contains(labels.fingerprint())) {
                addRaw(evaluation, reply, labels, samples);
            } else {
                reply.setDigest(reply.getDigest() + labels.fingerprint());
                if (!reply.getManyOrigins()) {
                    origins.add(origin(labels));
                    reply.setManyOrigins(origins.size() > ORIGINS_MAX);
                }
                visitor.accept(labels, samples);
            }
        });
    }

    private static void addRaw(Evaluation evaluation, PromQlShardReply.Builder reply, Labels labels, Samples samples) {
        evaluation.hold(samples);
        evaluation.spend(samples.size());
        reply.addRaw(Wire.toProto(labels, samples));
    }
}
