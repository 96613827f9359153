package io.gossamer.promql;

import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.promql.syntax.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which parts of a query run where the data is. Such a fragment reads one selector, treats each of its series alone, and may end
 * in an aggregation. The evaluator sends out the largest fragments, and computes the rest from their results.
 */
final class Planner {
    /** Functions that need other series, or that can give two series the same labels. */
    private static final Set<String> ACROSS_SERIES = Set.of(
            "absent",
            "absent_over_time",
            "histogram_quantile",
            "histogram_quantiles",
            "histogram_fraction",
            "info",
            "label_join",
            "label_replace",
            "sort",
            "sort_desc",
            "sort_by_label",
            "sort_by_label_desc",
            "scalar");

    private Planner() {}

    static boolean isFragment(Expr node) {
        return node.type() == ValueType.VECTOR
                && (node instanceof Expr.Aggregation || Absence.isCall(node) ? hasOneInput(node) : isPerSeries(node));
    }

    /** Whether each series of the result comes from one stored series alone, and has its labels. */
    static boolean isPerSeries(Expr node) {
        if (node instanceof Expr.Aggregation
                || (node instanceof Expr.Call call && ACROSS_SERIES.contains(call.function()))) {
            return false;
        }
        return node instanceof Expr.Selector || hasOneInput(node);
    }

    /** Whether one operand is computed per series, and the others are scalars or strings that read no data. */
    private static boolean hasOneInput(Expr node) {
        List<Expr> inputs = node.children().stream()
                .filter(child -> child.type() == ValueType.VECTOR || child.contains(Expr.Selector.class::isInstance))
                .toList();
        return inputs.size() == 1 && isPerSeries(inputs.get(0));
    }

    /** The reducer that a fragment ends in. Not for one that is computed per series. */
    static Reducer reducer(Evaluator evaluator, Expr fragment, Steps steps) {
        if (fragment instanceof Expr.Aggregation aggregation) {
            return Reducer.of(evaluator, aggregation, steps);
        }
        return new Absence(evaluator.evaluation, (Expr.Call) fragment, steps);
    }

    /** What the fragment's reducer reads. */
    static Expr operand(Expr fragment) {
        return fragment instanceof Expr.Aggregation aggregation
                ? aggregation.operand()
                : Absence.operand((Expr.Call) fragment);
    }

    static Optional<Expr.Selector> firstSelector(Expr node) {
        return find(node, Expr.Selector.class::isInstance).map(Expr.Selector.class::cast);
    }

    static Optional<Expr> find(Expr node, Predicate<Expr> test) {
        Optional<Expr> found = Optional.of(node).filter(test);
        for (Expr child : node.children()) {
            found = found.isPresent() ? found : find(child, test);
        }
        return found;
    }
}
