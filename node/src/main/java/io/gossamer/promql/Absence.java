package io.gossamer.promql;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.promql.syntax.ValueType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** {@code absent} and {@code absent_over_time}: 1 at each step at which no series has a value. */
final class Absence implements Reducer {
    private final StepSeries present;
    private final Labels labels;

    Absence(Evaluation evaluation, Expr.Call call, Steps steps) {
        present = evaluation.newSeries(steps.count());
        labels = call.arguments().get(0) instanceof Expr.Selector selector ? labelsOf(selector) : Labels.EMPTY;
    }

    static boolean isCall(Expr node) {
        return node instanceof Expr.Call call && call.function().startsWith("absent");
    }

    /** The instant vector whose absence the call reports. */
    static Expr operand(Expr.Call call) {
        return call.function().equals("absent")
                ? call.arguments().get(0)
                : new Expr.Call(call.span(), "present_over_time", call.arguments(), ValueType.VECTOR);
    }

    /** The labels that the selector sets to one value, and does not mention again. */
    private static Labels labelsOf(Expr.Selector selector) {
        Map<String, String> labels = new HashMap<>();
        Set<String> set = new HashSet<>();
        for (Matcher matcher : selector.matchers()) {
            boolean first = matcher.type() == Matcher.Type.EQUAL && set.add(matcher.name());
            labels.put(matcher.name(), first ? matcher.value() : "");
        }
        labels.remove(Labels.NAME);
        return Labels.of(labels);
    }

    @Override
    public void add(StepSeries series) {
        for (int step = 0; step < present.values.length; step++) {
            if (series.has(step)) {
                present.values[step] = 1;
            }
        }
    }

    @Override
    public void export(Consumer<StepSeries> sink) {
        sink.accept(present);
    }

    @Override
    public void finish(Consumer<StepSeries> sink) {
        Arrays.setAll(present.values, step -> present.hasFloat(step) ? StepSeries.ABSENT : 1);
        sink.accept(present.begin(labels, false));
    }
}
