package io.gossamer.promql;

import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Steps;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** The functions that order the result of an instant query. */
final class Sorting {
    private Sorting() {}

    static void evaluate(Evaluator evaluator, Expr.Call call, Steps steps, Consumer<StepSeries> sink) {
        if (!evaluator.evaluation.query.isInstant()) {
            evaluator.evaluation.warn(
                    call, "sort is ineffective for range queries since results are always ordered by labels");
        }
        boolean descending = call.function().endsWith("_desc");
        List<StepSeries> all = evaluator.collect(call.arguments().get(0), steps);
        Comparator<StepSeries> byLabels = Comparator.comparing(series -> series.labels);
        if (call.function().startsWith("sort_by_label")) {
            Comparator<StepSeries> order = (a, b) -> {
                int result = 0;
                for (int i = 1; result == 0 && i < call.arguments().size(); i++) {
                    result = compareNaturally(a.labels.get(call.string(i)), b.labels.get(call.string(i)));
                }
                return result == 0 ? byLabels.compare(a, b) : result;
            };
            all.sort(descending ? order.reversed() : order);
        } else {
            all.forEach(StepSeries::dropHistograms);
            // NaN comes last in both directions.
            all.sort(Comparator.<StepSeries>comparingDouble(series -> descending ? -series.values[0] : series.values[0])
                    .thenComparing(byLabels));
        }
        all.forEach(sink);
    }

    /** Compares runs of digits by their value. */
    private static int compareNaturally(String a, String b) {
        int i = 0;
        int j = 0;
        while (i < a.length() && j < b.length()) {
            int endA = endOfDigits(a, i);
            int endB = endOfDigits(b, j);
            boolean numbers = endA > i && endB > j;
            int result = numbers
                    ? new BigInteger(a.substring(i, endA)).compareTo(new BigInteger(b.substring(j, endB)))
                    : Character.compare(a.charAt(i), b.charAt(j));
            if (result != 0) {
                return result;
            }
            i = numbers ? endA : i + 1;
            j = numbers ? endB : j + 1;
        }
        return Integer.compare(a.length() - i, b.length() - j);
    }

    private static int endOfDigits(String text, int start) {
        int end = start;
        while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
            end++;
        }
        return end;
    }
}
