package io.gossamer.promql;

import com.google.re2j.Pattern;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Replacement;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.text.Regexes;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** {@code label_replace} and {@code label_join}. */
final class LabelFunctions {
    /** Nested calls could otherwise double a value at each level. */
    private static final int VALUE_LENGTH_MAX = 65_536;

    private LabelFunctions() {}

    static void evaluate(Evaluator evaluator, Expr.Call call, Steps steps, Consumer<StepSeries> sink) {
        String target = validName(call, 1, "destination");
        Function<Labels, Optional<String>> value = call.function().equals("label_join") ? join(call) : replace(call);
        StepsByLabels seen = new StepsByLabels(evaluator.evaluation);
        evaluator.vector(call.arguments().get(0), steps, series -> {
            value.apply(series.labels).ifPresent(text -> {
                evaluator.evaluation.hold(text.length() / Long.BYTES);
                series.labels = series.labels.with(target, text);
                series.dropName &= !target.equals(Labels.NAME);
            });
            if (!seen.add(series.labels, series)) {
                throw SeriesSet.duplicate();
            }
            sink.accept(series);
        });
    }

    private static String validName(Expr.Call call, int index, String role) {
        String name = call.string(index);
        if (!Labels.isValidName(name)) {
            throw QueryException.execution(
                    "invalid " + role + " label name in " + call.function() + "(): " + Formats.quote(name));
        }
        return name;
    }

    private static Function<Labels, Optional<String>> join(Expr.Call call) {
        List<String> sources = IntStream.range(3, call.arguments().size())
                .mapToObj(index -> validName(call, index, "source"))
                .toList();
        return labels -> {
            StringBuilder joined = new StringBuilder();
            for (int i = 0; i < sources.size() && joined.length() <= VALUE_LENGTH_MAX; i++) {
                joined.append(i == 0 ? "" : call.string(2)).append(labels.get(sources.get(i)));
            }
            return Optional.of(checked(joined));
        };
    }

    private static Function<Labels, Optional<String>> replace(Expr.Call call) {
        Pattern pattern;
        try {
            pattern = Regexes.compile(call.string(4));
        } catch (IllegalArgumentException invalid) {
            throw QueryException.execution("invalid regular expression in label_replace(): " + call.string(4));
        }
        return labels -> {
            com.google.re2j.Matcher match = pattern.matcher(labels.get(call.string(3)));
            return match.matches()
                    ? Optional.of(checked(Replacement.expand(call.string(2), match, VALUE_LENGTH_MAX)))
                    : Optional.empty();
        };
    }

    private static String checked(CharSequence value) {
        if (value.length() > VALUE_LENGTH_MAX) {
            throw new QueryException(
                    QueryException.Kind.LIMIT, "a label value would exceed " + VALUE_LENGTH_MAX + " characters");
        }
        return value.toString();
    }
}
