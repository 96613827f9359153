package io.gossamer.promql;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** An arithmetic or comparison operator between two vectors, as a hash join. The "one" side is kept, and the "many" side streams. */
final class VectorJoin {
    private final Evaluator evaluator;
    private final Expr.Binary binary;
    private final Expr.Matching matching;
    private final Steps steps;
    private final Consumer<StepSeries> sink;
    private final Arithmetic arithmetic;

    /** Whether the "many" side is on the right. */
    private final boolean swapped;

    private final Map<Labels, List<StepSeries>> ones = new LinkedHashMap<>();

    /** By step, a match group that has several series on the "one" side. It is an error only if the other side has a value then. */
    private final Map<Integer, Labels> ambiguous = new HashMap<>();

    private final StepsByLabels matched;
    private final StepsByLabels results;
    private final StepSeries out;

    VectorJoin(Evaluator evaluator, Expr.Binary binary, Steps steps, Consumer<StepSeries> sink) {
        this.evaluator = evaluator;
        this.binary = binary;
        this.steps = steps;
        this.sink = sink;
        matching = binary.matching();
        swapped = matching.many() == Expr.Many.RIGHT;
        arithmetic = new Arithmetic(evaluator.evaluation, binary);
        matched = new StepsByLabels(evaluator.evaluation);
        results = new StepsByLabels(evaluator.evaluation);
        out = evaluator.evaluation.newSeries(steps.count());
    }

    void run() {
        Double fillOne = swapped ? matching.fillLeft() : matching.fillRight();
        Double fillMany = swapped ? matching.fillRight() : matching.fillLeft();
        if (swapped && !Objects.equals(fillOne, fillMany)) {
            Evaluation.add(
                    evaluator.evaluation.warnings,
                    "with group_right, fill_left and fill_right fill the side that they name, but Prometheus may fill the other; swap the operands and use group_left");
        }
        for (StepSeries one : evaluator.collect(swapped ? binary.left() : binary.right(), steps)) {
            ones.computeIfAbsent(matching.grouping().key(one.labels), absent -> new ArrayList<>())
                    .add(one);
        }
        ones.forEach(this::findAmbiguousSteps);
        StepSeries filler = evaluator.evaluation.newSeries(fillOne == null && fillMany == null ? 0 : steps.count());
        evaluator.vector(swapped ? binary.right() : binary.left(), steps, many -> {
            refuseAmbiguity(many);
            Labels key = matching.grouping().key(many.labels);
            List<StepSeries> partners = ones.getOrDefault(key, List.of());
            partners.forEach(one -> join(key, many, one));
            if (fillOne != null) {
                Arrays.setAll(
                        filler.values,
                        step -> partners.stream().anyMatch(one -> one.has(step)) ? StepSeries.ABSENT : fillOne);
                join(key, many, filler.begin(key, false));
            }
        });
        if (fillMany != null) {
            ones.forEach((key, partners) -> {
                partners.forEach(this::refuseAmbiguity);
                BitSet taken = matched.get(key);
                Arrays.setAll(filler.values, step -> taken.get(step) ? StepSeries.ABSENT : fillMany);
                partners.forEach(one -> join(key, filler.begin(key, false), one));
            });
        }
    }

    private void findAmbiguousSteps(Labels key, List<StepSeries> group) {
        for (int step = 0; group.size() > 1 && step < out.values.length; step++) {
            int present = 0;
            for (StepSeries one : group) {
                present += one.has(step) ? 1 : 0;
            }
            if (present > 1) {
                ambiguous.merge(step, key, (a, b) -> a.compareTo(b) <= 0 ? a : b);
            }
        }
    }

    private void refuseAmbiguity(StepSeries series) {
        ambiguous.forEach((step, key) -> {
            if (series.has(step)) {
                List<Labels> two = ones.getOrDefault(key, List.of()).stream()
                        .filter(one -> one.has(step))
                        .map(one -> one.labels)
                        .sorted()
                        .limit(2)
                        .toList();
                throw QueryException.execution("found duplicate series for the match group " + key + " on the "
                        + (swapped ? "left" : "right") + " hand-side of the operation: " + two
                        + ";many-to-many matching not allowed: matching labels must be unique on one side");
            }
        });
    }

    private void join(Labels key, StepSeries many, StepSeries one) {
        int count = out.values.length;
        evaluator.evaluation.spend(count);
        Labels labels = resultLabels(many.labels, one.labels);
        boolean oneToOne = matching.many() == Expr.Many.NEITHER;
        BitSet paired = matched.of(key, count);
        BitSet taken = oneToOne ? paired : results.of(labels, count);
        StepSeries left = swapped ? one : many;
        StepSeries right = swapped ? many : one;
        out.beginEmpty(
                labels, binary.bool() || (many.dropName && !binary.operator().isArithmetic()));
        for (int step = 0; step < count; step++) {
            if (many.has(step) && one.has(step)) {
                if (taken.get(step)) {
                    throw QueryException.execution("multiple matches for labels: "
                            + (oneToOne
                                    ? "many-to-one matching must be explicit (group_left/group_right)"
                                    : "grouping labels must ensure unique matches"));
                }
                taken.set(step);
                paired.set(step);
                arithmetic.apply(
                        left.values[step], left.histogram(step), right.values[step], right.histogram(step), out, step);
            }
        }
        sink.accept(out);
    }

    private Labels resultLabels(Labels many, Labels one) {
        Labels labels = binary.operator().isArithmetic() ? many.withoutMetadata() : many;
        if (matching.many() == Expr.Many.NEITHER) {
            Expr.Grouping grouping = matching.grouping();
            return labels.filter(name -> grouping.names().contains(name) != grouping.excludes());
        }
        for (String name : matching.include()) {
            labels = labels.with(name, one.get(name));
        }
        return labels;
    }
}
