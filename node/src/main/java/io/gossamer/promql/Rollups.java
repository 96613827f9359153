package io.gossamer.promql;

import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.Expr;
import java.util.Set;

/** How queries read old data, of which only a few samples per hour are left (see {@link Samples#rolledUpUntil}). */
final class Rollups {
    /** Functions whose result keeps its meaning over a longer range. */
    private static final Set<String> WIDENED = Set.of(
            "rate",
            "increase",
            "delta",
            "irate",
            "deriv",
            "predict_linear",
            "avg_over_time",
            "min_over_time",
            "max_over_time",
            "last_over_time",
            "present_over_time",
            "absent_over_time");

    /** Of those, the ones that are close to their result on all samples. */
    private static final Set<String> RELIABLE = Set.of(
            "rate",
            "increase",
            "delta",
            "min_over_time",
            "max_over_time",
            "last_over_time",
            "present_over_time",
            "absent_over_time");

    private Rollups() {}

    static boolean widens(String function) {
        return WIDENED.contains(function);
    }

    /** How far to look back from {@code time}. */
    static long reach(Samples samples, long time, long wanted) {
        return time <= samples.rolledUpUntil() ? Math.max(wanted, Samples.ROLLUP_REACH_MILLIS) : wanted;
    }

    static void annotate(Evaluation evaluation, Expr.Selector selector) {
        evaluation.inform(
                selector, "older data comes from hourly rollups, and ranges there are at least two hours long");
    }

    static void warnIfUnreliable(Evaluation evaluation, Expr.Call call) {
        if (!RELIABLE.contains(call.function())) {
            evaluation.warn(call, call.function() + " sees only a few samples per hour in rolled-up data");
        }
    }
}
